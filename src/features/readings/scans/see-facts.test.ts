import { expect, it } from 'vitest';
import type { WordPlace } from '../../../formats/read/scan/join-pages.ts';
import { readFacts } from '../../../prose/read/index.ts';
import { toReview } from '../from-facts.ts';
import { suggestHeader } from '../header.ts';
import { seeFacts } from './see-facts.ts';

/** All words in one line, read without doubt but for those in `doubts`. */
const see = (text: string, doubts: Record<string, Partial<WordPlace>> = {}) => {
  const facts = readFacts(text);
  const places = [...text.matchAll(/\S+/g)].map(
    (word): WordPlace => ({
      text: word[0],
      start: word.index,
      end: word.index + word[0].length,
      page: 1,
      x1: word.index / 1000,
      x2: (word.index + word[0].length) / 1000,
      y1: 0.1,
      y2: 0.12,
      confidence: 95,
      ...doubts[word[0]],
    }),
  );
  const read = { ...toReview(facts, text), text, header: suggestHeader(facts, text, 'a.pdf', undefined) };
  const { facts: seen, sights } = seeFacts(read, places);
  return seen.map((fact) => ({
    value: fact.kind === 'measure' ? fact.value : null,
    isDoubtful: fact.confidence < 0.8,
    doubts: sights[fact.id]?.doubts,
  }));
};

it('marks the fact whose number has two readings, and no other', () => {
  expect(
    see('Thu ngân sách đạt 168,4 tỷ đồng. Chi ngân sách đạt 497,2 tỷ đồng.', {
      '168,4': { other: '163,4', confidence: 40 },
    }),
  ).toEqual([
    { value: '168.4', isDoubtful: true, doubts: [{ read: '168,4', other: '163,4' }] },
    { value: '497.2', isDoubtful: false, doubts: [] },
  ]);
});

it('doubts a quarter that looks like the one in the title', () => {
  const title = 'BÁO CÁO\nTình hình kinh tế - xã hội quý III năm 2021\n\n';
  expect(see(`${title}Giá trị sản xuất công nghiệp quý II ước đạt 612,4 tỷ đồng.`)).toEqual([
    { value: '612.4', isDoubtful: true, doubts: [{ read: 'quý II', other: 'quý III' }] },
  ]);
  expect(see(`${title}Giá trị sản xuất công nghiệp quý III ước đạt 612,4 tỷ đồng.`)).toEqual([
    { value: '612.4', isDoubtful: false, doubts: [] },
  ]);
});

it.each([
  ['title', 'BÁO CÁO\nTình hình kinh tế - xã hội quý II năm 2021\n\nThu ngân sách đạt 612,4 tỷ đồng.'],
  ['table header', 'Chỉ tiêu\tĐVT\tThực hiện quý II năm 2021\nThu ngân sách\ttỷ đồng\t612,4'],
])('doubts a figure that takes a disputed quarter from the %s', (_, text) => {
  expect(see(text, { II: { other: 'III', confidence: 40 } })).toEqual([
    { value: '612.4', isDoubtful: true, doubts: [{ read: 'quý II', other: 'quý III' }] },
  ]);
});

it.each([
  ['Thu ngân sách đạt 612,4 tỷ đồng, bằng 58% dự toán.', true],
  ['Thu ngân sách 6 tháng đạt 612,4 tỷ đồng, bằng 58% dự toán.', false],
])('doubts a total since January only if a disputed quarter dates it: %s', (sentence, isDoubtful) => {
  const text = `BÁO CÁO\nTình hình kinh tế - xã hội quý II năm 2021\n\n${sentence}`;
  expect(see(text, { II: { other: 'III', confidence: 40 } })).toMatchObject([{ isDoubtful }]);
});

it('doubts a result that follows its plan in the row of a table', () => {
  const table = 'Chỉ tiêu\tĐVT\tKế hoạch 2021\tThực hiện 2021\nThu ngân sách\ttỷ đồng\t150\t168,4';
  expect(see(table, { '168,4': { other: '163,4', confidence: 40 } })).toEqual([
    { value: '168.4', isDoubtful: true, doubts: [{ read: '168,4', other: '163,4' }] },
  ]);
});
