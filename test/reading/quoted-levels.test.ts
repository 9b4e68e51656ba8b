// A second level beside a result: the plan of a rate, an earlier estimate, or last year's cases.
import { expect, test } from 'vitest';
import { measuresInReview } from './in-review.ts';

const relationsOf = (text: string): string[] =>
  measuresInReview(text).flatMap(({ relations }) =>
    relations.map(({ type, value, denominator }) => `${type} ${value ?? denominator}`),
  );

test.each([
  ['chưa đạt chỉ tiêu 88%', 'plan_value 88'],
  ['không hoàn thành kế hoạch đề ra 88%', 'plan_value 88'],
  ['không đạt NQ giao 100%', 'plan_value 100'],
  ['đạt chỉ tiêu 85%', 'plan_value 85'],
  ['đạt và vượt chỉ tiêu 85%', 'plan_value 85'],
  ['đạt kế hoạch 100%', 'pct_of_plan 100'],
  ['đạt 98% chỉ tiêu', 'pct_of_plan 98'],
  ['so với kế hoạch đạt 98%', 'pct_of_plan 98'],
])('after a rate, "%s" is %s', (words, relation) =>
  expect(relationsOf(`Tỷ lệ hộ dùng nước sạch đạt 86,2%, ${words}.`)).toEqual([relation]),
);

test.each([
  'nhỉnh hơn mức ước 610 tỷ đồng đã báo cáo hồi tháng 11',
  'cao hơn mức ước tính 610 tỷ đồng trước đó',
  'tăng so với số ước 610 tỷ đồng tại kỳ họp cuối năm',
  'cao hơn con số 610 tỷ đồng đã báo cáo',
  'nhỉnh hơn mức huyện tự ước tính là 610 tỷ đồng',
  'chứ không phải là 610 tỷ đồng như ước tính',
])('"%s" quotes an estimate, and the share after it is that of the result', (words) => {
  expect(measuresInReview(`Thu ngân sách đạt 628 tỷ đồng, ${words}, bằng 97% dự toán.`)).toMatchObject([
    {
      value: '628',
      relations: [
        { type: 'other_value', value: '610', basis: 'số đã báo cáo' },
        { type: 'pct_of_plan', value: '97' },
      ],
    },
  ]);
});

test('a figure that was not reached is no result', () =>
  expect(relationsOf('Thu ngân sách đạt 92 tỷ đồng chứ không được 96 tỷ đồng theo kế hoạch.')).toEqual([
    'plan_value 96',
  ]));

test('a small amount after "hơn số ước" is a difference', () =>
  expect(relationsOf('Thu ngân sách đạt 628 tỷ đồng, cao hơn số ước 18 tỷ đồng.')).toEqual([
    'vs_other_abs 18',
  ]));

test.each(['45 vụ, giảm 10% (45/50 vụ)', '45/50 vụ, giảm 5 vụ', '45/50 vụ so với cùng kỳ'])(
  '"%s" has the cases of two years',
  (words) => {
    const relations = relationsOf(`Tai nạn giao thông xảy ra ${words}.`);
    expect(relations).toContain('prior_value 50');
    expect(relations).not.toContain('ratio 50');
  },
);

test('a pair that the change does not explain stays a ratio', () =>
  expect(relationsOf('Điều tra, khám phá 45/50 vụ, tăng 3 vụ.')).toEqual(['ratio 50', 'yoy_abs 3']));

test.each([
  [
    'Xảy ra 90 vụ tai nạn, làm chết 45 người, bị thương 60 người; số người chết giảm 10% (giảm 5 người).',
    ['', 'yoy_pct yoy_abs', ''],
  ],
  ['Làm rõ 80/100 vụ, bắt 150 đối tượng, đạt tỷ lệ 80%.', ['ratio share_pct', '']],
])('the last comparison in "%s" is that of an earlier figure', (text, types) =>
  expect(measuresInReview(text).map(({ relations }) => relations.map(({ type }) => type).join(' '))).toEqual(
    types,
  ),
);

test('an average growth is no difference of the amount', () =>
  expect(
    relationsOf('Giá trị sản xuất đạt 900 tỷ đồng, tăng 12%, cao hơn mức bình quân 9% của cả nước.'),
  ).toEqual(['yoy_pct 12']));
