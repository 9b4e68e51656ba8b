// Documents that disagree on a target: what the page shows and what the officer chooses is what saving keeps.
import { describe, expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { must } from '../../../test/harness/read-documents.ts';
import { startReading } from '../../../test/harness/reading.ts';
import { contract as announcements } from '../announcements/contract.ts';
import { plainText } from '../announcements/rules.ts';
import { contract as readings } from '../readings/contract.ts';
import { contract, type Question } from './contract.ts';

const { newWorld } = await openSharedApp();

const GROWTH = 'Tốc độ tăng trưởng GRDP: 7,5%';
const EXPORTS = 'Kim ngạch xuất khẩu: 900 triệu USD';

const article = (text: string, day = '') => `Kết quả kinh tế năm 2024\n${day}\n${text}`;

const upload = async (target: string, documents: readonly string[]) => {
  const world = await newWorld();
  const resolution = `NGHỊ QUYẾT\nVề nhiệm vụ năm 2024\n\nCác chỉ tiêu chủ yếu năm 2024:\n- ${target}.`;
  for (const text of [resolution, ...documents]) await startReading(world, text);
  const list = async () => must(await world.call('nga', contract.listYearPapers, { year: 2024 }));
  const listOpen = async () => (await list()).questions.filter(({ chosen }) => chosen === null);
  const decide = async (decisions: Question['answers'][number]['decisions']) => {
    for (const { readingId: id, revision: since } of (await list()).papers) {
      const own = decisions
        .filter(({ readingId }) => readingId === id)
        .map(({ factId, state }) => ({ factId, state }));
      if (own.length) must(await world.call('nga', readings.saveDecisions, { id, since, decisions: own }));
    }
  };
  /** Chooses a value in the first open question that offers it. */
  const choose = async (value: string) => {
    const answers = (await listOpen()).flatMap(({ answers, figures }) =>
      answers.filter(({ figure }) => figures[figure ?? -1]?.value === value),
    );
    expect(answers).not.toEqual([]);
    await decide(answers[0]?.decisions ?? []);
  };
  const save = async () => {
    const before = await list();
    const papers = before.papers.map(({ readingId, revision }) => ({
      readingId,
      expectedRevision: revision,
    }));
    must(await world.call('nga', contract.saveYearPapers, { year: 2024, papers, adoptedOn: '2023-12-08' }));
    const results = [before, await list()].map(({ columns }) => columns[0]?.result);
    const { content } = must(await world.call('nga', announcements.composeAnnouncement, { period: '2024' }));
    return { results, values: results.map((one) => one?.value), draft: plainText(content) };
  };
  return { world, list, listOpen, decide, choose, save };
};

const exported = (amount: string) => `Kim ngạch xuất khẩu đạt ${amount} triệu USD.`;

describe('the result that the page shows before saving is the saved one', () => {
  it.each([
    [
      'beside a worse match in the same document',
      'Số lượt khách du lịch: 4 triệu lượt',
      [
        article(
          'Số lượt khách du lịch đạt 4,26 triệu lượt, tăng 16%. Các khu, điểm đón 1,72 triệu lượt khách du lịch.',
        ),
      ],
      '4.26',
    ],
    [
      'where a later document gives only a comparison',
      EXPORTS,
      [
        article(exported('951'), '05/12/2024'),
        article('Kim ngạch xuất khẩu vượt 5,7% kế hoạch.', '20/12/2024'),
      ],
      '951',
    ],
    [
      'where a later document has the growth beside an amount',
      GROWTH,
      [
        article('Tốc độ tăng trưởng GRDP ước đạt 7,21%.', '05/12/2024'),
        article('GRDP theo giá so sánh ước đạt 41.300 tỷ đồng, tăng 7,64%.', '06/01/2025'),
      ],
      '7.64',
    ],
  ])('%s', async (_, target, documents, value) => {
    const { values } = await (await upload(target, documents)).save();
    expect(values).toEqual([value, value]);
  });

  it('and stays that of six months where the year has none', async () => {
    const year = await upload(EXPORTS, [`Kinh tế 6 tháng đầu năm 2024\n${exported('410')}`]);
    expect((await year.save()).results).toMatchObject([{ period: '2024-H1' }, { period: '2024-H1' }]);
  });
});

it('puts a document that names no year before the final figures of January', async () => {
  const { list } = await upload(EXPORTS, [article(exported('951'), '06/01/2025'), exported('930')]);
  expect((await list()).papers.map(({ issuedOn }) => issuedOn)).toEqual([null, null, '2025-01-06']);
});

describe('of three values', () => {
  const documents = ['951', '912', '983'].map((amount) => article(exported(amount)));

  it.each([
    [['951', '951'], '951'],
    [['951', '983'], '983'],
    [['912', '912'], '912'],
    [['983', '951'], '951'],
  ])('choosing %j leaves %s and no question', async (choices, value) => {
    const year = await upload(EXPORTS, documents);
    for (const choice of choices) await year.choose(choice);
    expect(await year.listOpen()).toEqual([]);
    const { values, draft } = await year.save();
    expect(values).toEqual([value, value]);
    expect(draft.match(/\d+(?= triệu USD)/g)).toEqual([value]);
  });
});

describe('a rejected figure does not come back', () => {
  const chosen = article('Tốc độ tăng trưởng GRDP đạt 7,78%.');
  const rejected = 'Tốc độ tăng trưởng GRDP đạt 7,76%.';

  it.each([
    [
      'from another sentence of its document',
      [article(`${rejected}\nNăm 2024, tăng trưởng kinh tế của tỉnh đạt 7,76%, xếp thứ 26 cả nước.`)],
    ],
    ['as a later estimate', [article(rejected), article('Tốc độ tăng trưởng GRDP ước đạt 7,76%.')]],
    [
      'as the growth beside an amount',
      [article(rejected), article('GRDP theo giá so sánh đạt 41.300 tỷ đồng, tăng 7,76%.', '06/01/2025')],
    ],
  ])('%s', async (_, others) => {
    const year = await upload(GROWTH, [chosen, ...others]);
    await year.choose('7.78');
    expect((await year.save()).values).toEqual(['7.78', '7.78']);
  });

  it('through its share of the plan', async () => {
    const year = await upload(EXPORTS, [
      article(exported('990')),
      article(`Kim ngạch xuất khẩu vượt 4% kế hoạch.\n${exported('936')}`),
    ]);
    await year.choose('990');
    expect((await year.save()).draft).toContain('110% kế hoạch');
  });

  it('and leaves its target to no other figure of its document', async () => {
    const year = await upload('Số lượt khách du lịch: 4 triệu lượt', [
      article('Số lượt khách du lịch đạt 4,51 triệu lượt.'),
      article(
        'Số lượt khách du lịch đạt 4,26 triệu lượt, tăng 16%. Các khu, điểm đón 3,72 triệu lượt khách du lịch.',
      ),
    ]);
    await year.choose('4.51');
    expect((await year.save()).values).toEqual(['4.51', '4.51']);
  });
});

it.each([
  ['a round one that is near both', ['gần 950', '941', '947']],
  ['a hedge before an exact one', ['khoảng 941', '947']],
])('asks about two figures despite %s', async (_, amounts) => {
  const year = await upload(
    EXPORTS,
    amounts.map((amount) => article(exported(amount))),
  );
  expect((await year.listOpen()).map(({ figures }) => figures.map(({ value }) => value))).toEqual([
    ['941', '947'],
  ]);
});

it('gives a target the figure that the officer linked, and not a better match before it', async () => {
  const year = await upload(EXPORTS, [
    article(`${exported('912')}\nDoanh số bán ra nước ngoài đạt 951 triệu USD.`),
  ]);
  const { papers, columns } = await year.list();
  const readingId = papers[1]?.readingId ?? '';
  const { facts } = must(await year.world.call('nga', readings.getReading, { id: readingId }));
  const factId = facts.find((one) => one.kind === 'measure' && one.value === '951')?.id ?? '';
  const link = { to: 'indicator', indicatorId: columns[0]?.id ?? '' } as const;
  await year.decide([{ readingId, factId, state: { status: 'accepted', link } }]);
  expect((await year.save()).values).toEqual(['951', '951']);
});
