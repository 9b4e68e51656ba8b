import { describe, expect, test } from 'vitest';
import type { Area } from '../../../kernel/figures.ts';
import { itemAt } from '../../../kernel/must-get.ts';
import type { Content, Run } from '../contract/content.ts';
import { plainText } from './content.ts';
import { removeOnlyResult, removeResult } from './remove-result.ts';
import { addResult } from './results.ts';

/** "[a:5.317 tỷ đồng]" is a live number with the id a. */
const runs = (text: string): Run[] =>
  text
    .split(/(\[\w+:[^\]]+\])/)
    .filter(Boolean)
    .map((part) => {
      const [, factId, number] = /^\[(\w+):(.+)\]$/.exec(part) ?? [];
      return factId ? { text: number!, factId } : { text: part };
    });
const content = (text: string): Content => ({
  lead: '',
  sections: [
    {
      heading: 'Kết quả',
      blocks: [
        { kind: 'heading', text: 'Kinh tế' },
        { kind: 'paragraph', runs: runs(text) },
      ],
    },
  ],
});
const paragraph = (of: Content) => plainText(of).split('\n')[2] ?? '';

describe('taking a result out', () => {
  const LISTED =
    'Thu ngân sách đạt [a:5.317 tỷ đồng]; xuất khẩu đạt [b:1,7 tỷ USD]. Khách đạt [c:2,3 triệu].';

  test.each([
    ['the first clause', 'a', 'Xuất khẩu đạt 1,7 tỷ USD. Khách đạt 2,3 triệu.'],
    ['the last clause of a sentence', 'b', 'Thu ngân sách đạt 5.317 tỷ đồng. Khách đạt 2,3 triệu.'],
    ['a whole sentence', 'c', 'Thu ngân sách đạt 5.317 tỷ đồng; xuất khẩu đạt 1,7 tỷ USD.'],
  ])('%s', (_, factId, rest) => expect(paragraph(removeResult(content(LISTED), [factId]))).toBe(rest));

  const PARTS = 'Khách đạt [a:2 triệu]. Thu đạt [b:9 tỷ]. Trong đó, thuế đạt [c:5 tỷ]; phí đạt [d:4 tỷ].';

  test.each([
    ['a whole, whose parts then stand alone', 'b', 'Khách đạt 2 triệu. Thuế đạt 5 tỷ; phí đạt 4 tỷ.'],
    ['the first of its parts', 'c', 'Khách đạt 2 triệu. Thu đạt 9 tỷ. Trong đó, phí đạt 4 tỷ.'],
  ])('%s', (_, factId, rest) => expect(paragraph(removeResult(content(PARTS), [factId]))).toBe(rest));

  test('a clause goes with its comparisons', () => {
    const text =
      'Thu ngân sách đạt [a:5.317 tỷ đồng], tăng [b:9,1%] so với cùng kỳ. Khách đạt [c:2,3 triệu].';
    expect(paragraph(removeResult(content(text), ['a', 'b']))).toBe('Khách đạt 2,3 triệu.');
  });

  test('a figure without a name goes with the one before it', () => {
    const text = 'Hộ nghèo giảm [a:1%], bằng [b:125%] kế hoạch; còn [c:2%]. Khách đạt [d:2 triệu].';
    expect(paragraph(removeResult(content(text), ['a', 'b']))).toBe('Khách đạt 2 triệu.');
  });

  test('the only sentence leaves nothing behind', () =>
    expect(paragraph(removeResult(content('Khách đạt [c:2,3 triệu].'), ['c']))).toBe(''));
});

const result = (text: string, theme = 0, area: Area = 'economy') => ({
  area,
  theme,
  runs: runs(text),
  factIds: runs(text).flatMap(({ factId }) => factId ?? []),
});

describe('putting a result in', () => {
  const TEXT = 'Lúa đạt [a:9 tấn]. Thu đạt [d:9 tỷ]. Trong đó, thuế đạt [e:5 tỷ]. Vốn đạt [g:7 tỷ].';
  const ALL = [
    result('GRDP tăng [z:7%].', 0),
    result('Lúa đạt [a:9 tấn].', 1),
    result('Tôm đạt [b:2 tấn].', 1),
    result('Tổng thu đạt [c:12 tỷ].', 2),
    result('Thu đạt [d:9 tỷ].', 2),
    result('Chi đạt [f:8 tỷ].', 2),
    result('Vốn đạt [g:7 tỷ].', 2),
    result('Hộ nghèo còn [h:1,9%].', 3, 'society'),
  ];
  const withResult = (at: number, before = content(TEXT)) => addResult(before, itemAt(ALL, at), ALL);

  test.each([
    ['before all later ones', 0, /^GRDP tăng 7%\. Lúa/],
    ['after the one before it', 2, /9 tấn\. Tôm đạt 2 tấn\. Thu/],
    ['after the parts of the one before it', 5, /5 tỷ\. Chi đạt 8 tỷ\. Vốn/],
  ])('places it %s', (_, at, words) => expect(paragraph(withResult(at))).toMatch(words));

  test('places it in the paragraph of its theme', () => {
    const blocks = ['Lúa đạt [a:9 tấn].', 'Thu đạt [d:9 tỷ].'].map((text) => ({
      kind: 'paragraph' as const,
      runs: runs(text),
    }));
    const after = withResult(3, { lead: '', sections: [{ heading: 'Kết quả', blocks }] });
    expect(plainText(after)).toContain('Lúa đạt 9 tấn.\nTổng thu đạt 12 tỷ. Thu đạt 9 tỷ.');
  });

  test.each([0, 2, 3, 5, 7])('is undone by taking it out (result %i)', (at) => {
    expect(plainText(removeOnlyResult(withResult(at), itemAt(ALL, at).factIds, ALL))).toBe(
      plainText(content(TEXT)),
    );
  });

  test('opens an area that has no paragraph yet', () => {
    expect(plainText(withResult(7))).toContain('Văn hóa – xã hội\nHộ nghèo còn 1,9%.');
  });
});

describe('of two results in one clause', () => {
  const TEXT = 'Kết nạp [a:9 đảng viên]. Kỷ luật [b:4 tổ chức] và [c:16 đảng viên]. Tiếp [d:70 lượt].';
  const ALL = [
    'Kết nạp [a:9 đảng viên].',
    'Kỷ luật [b:4 tổ chức].',
    'Kỷ luật [c:16 đảng viên].',
    'Tiếp [d:70 lượt].',
  ].map((text) => result(text));

  test.each([
    [1, 'Kết nạp 9 đảng viên. Kỷ luật 16 đảng viên. Tiếp 70 lượt.'],
    [2, 'Kết nạp 9 đảng viên. Kỷ luật 4 tổ chức. Tiếp 70 lượt.'],
  ])('the other stays when result %i is taken out', (at, rest) =>
    expect(paragraph(removeOnlyResult(content(TEXT), itemAt(ALL, at).factIds, ALL))).toBe(rest),
  );
});

test('keeps a rate and its plan when the count in its brackets is taken out', () => {
  const all = [result('Tỷ lệ xã đạt [a:68%] (kế hoạch [c:70%]).'), result('Có [b:32/47 xã].')];
  const text = content('Tỷ lệ xã đạt [a:68%] ([b:32/47 xã]; kế hoạch [c:70%]).');
  expect(plainText(removeOnlyResult(text, ['b'], all))).toMatch(/\nTỷ lệ xã đạt 68% \(kế hoạch 70%\)\.$/);
});

describe('what stays when a result is taken out', () => {
  const without = (text: string, factId: string, own: string[] = [], composed = text) =>
    paragraph(
      removeOnlyResult(
        content(text),
        [factId],
        own.map((one) => result(one)),
        [runs(composed)],
      ),
    );

  test.each([
    ['Cơ cấu: nông nghiệp [a:24%]; dịch vụ [b:33%].', 'Cơ cấu: dịch vụ 33%.'],
    ['Xuất khẩu: [a:24 triệu USD]; nhập khẩu [b:33 triệu USD].', 'Nhập khẩu 33 triệu USD.'],
    ['Lúa: sản lượng [a:24 tấn]; ngô: sản lượng [b:33 tấn].', 'Ngô: sản lượng 33 tấn.'],
  ])('keeps only a lead-in of the whole list "%s"', (text, rest) => expect(without(text, 'a')).toBe(rest));

  const TRAINED = 'Tỷ lệ qua đào tạo đạt [a:66%]. Trong đó, tỷ lệ có bằng đạt [b:29%]. Thu đạt [c:9 tỷ].';
  const OWN = ['Tỷ lệ lao động có bằng đạt [b:29%].', 'Tổng thu đạt [c:9 tỷ].'];

  test('gives the parts of a whole their full names', () =>
    expect(without(TRAINED, 'a', OWN)).toBe('Tỷ lệ lao động có bằng đạt 29%. Thu đạt 9 tỷ.'));

  test('keeps the words of parts that the editor has changed', () =>
    expect(without(TRAINED.replace('có bằng', 'thợ lành nghề'), 'a', OWN, TRAINED)).toBe(
      'Tỷ lệ thợ lành nghề đạt 29%. Thu đạt 9 tỷ.',
    ));

  test('keeps the parts behind the other result of their whole', () => {
    const text = 'GRDP đạt [a:90 tỷ], tăng [b:9%]. Trong đó, dịch vụ tăng [c:8%].';
    const own = ['GRDP tăng [b:9%].', 'GRDP đạt [a:90 tỷ].', 'GRDP dịch vụ tăng [c:8%].'];
    expect(without(text, 'a', own)).toBe('GRDP tăng 9%. Trong đó, dịch vụ tăng 8%.');
  });
});
