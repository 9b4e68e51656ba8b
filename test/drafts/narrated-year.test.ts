// Articles that tell a year in their own words.
import { expect, it } from 'vitest';
import { listTodos, plainText } from '../../src/features/announcements/rules.ts';
import { contract as indicators } from '../../src/features/indicators/contract.ts';
import { contract as readings } from '../../src/features/readings/contract.ts';
import { contract as resolutions } from '../../src/features/resolutions/contract.ts';
import { openSharedApp } from '../harness/index.ts';
import { composeDraft, must, readIn } from '../harness/read-documents.ts';

const { newWorld } = await openSharedApp();

const RESOLUTION = `NGHỊ QUYẾT
Về nhiệm vụ năm 2024

Các chỉ tiêu chủ yếu năm 2024:
- Thu hút vốn FDI 1 tỷ USD
- Sản lượng thủy sản 80.000 tấn`;
const INVESTORS =
  'Bến Tre đón vốn mới\n20/12/2024\nNăm 2024, các nhà đầu tư nước ngoài đã rót 1,2 tỷ USD vào Bến Tre.';

const readYear = async (...articles: string[]) => {
  const world = await newWorld();
  const { resolutionId } = await readIn(world, 'nghi-quyet.txt', RESOLUTION, true);
  must(await world.call('nga', resolutions.adoptResolution, { id: resolutionId!, adoptedOn: '2023-12-08' }));
  for (const [i, article] of articles.entries()) await readIn(world, `${i}.txt`, article);
  return world;
};
const draftOf = async (...articles: string[]) => (await composeDraft(await readYear(...articles))).content;

it('rates a target by a result that has none of its words', async () =>
  expect(plainText(await draftOf(INVESTORS))).toMatch(/Thu hút vốn FDI \D+1,2 tỷ USD\D+120%/u));

it('keeps the results of an article that names a district as its example', async () => {
  const text = plainText(
    await draftOf(
      'Một năm được mùa\n20/12/2024\nNăm 2024, Bến Tre được mùa. Sản lượng thủy sản đạt 83.100 tấn.\nTại huyện Ba Tri, sản lượng thủy sản đạt 21.700 tấn.',
    ),
  );
  expect(text).toContain('83.100 tấn');
  expect(text).not.toContain('21.700');
});

it('asks for the final figure of a target that has only an early forecast', async () => {
  const draft = await draftOf(
    'Biển được mùa\n10/07/2024\nƯớc cả năm 2024, sản lượng thủy sản đạt 84.000 tấn.',
    INVESTORS,
  );
  expect(
    listTodos(draft)
      .map(({ prompt }) => prompt)
      .join(),
  ).toMatch(/Sản lượng thủy sản.*số ước nêu ngày 10\/0?7\/2024/u);
});

it('does not call a part of the growth a share of the economy', async () => {
  const text = plainText(
    await draftOf('Kinh tế năm 2024\n28/12/2024\nKhu vực dịch vụ tăng 6,5%, đóng góp 27,8%.'),
  );
  expect(text).toContain('tăng 6,5%');
  expect(text).not.toContain('27,8%');
});

it('remembers the correction of an inferred name for those words only', async () => {
  const world = await readYear();
  const fields = {
    code: 'KCN',
    nameVi: 'Vốn của khu công nghiệp',
    unit: 'tỷ USD',
    direction: 'up',
    area: 'economy',
  } as const;
  const indicatorId = must(await world.call('nga', indicators.createIndicator, fields)).id;
  const open = async (text: string) => {
    const { id } = must(await world.upload('nga', readings.startReading, { name: 'tin.txt', bytes: text }));
    return must(await world.call('nga', readings.getReading, { id }));
  };
  const { id, revision: since } = await open(INVESTORS);
  const state = { status: 'accepted', link: { to: 'indicator', indicatorId } } as const;
  const { revision } = must(
    await world.call('nga', readings.saveDecisions, { id, since, decisions: [{ factId: 'm0', state }] }),
  );
  const document = { type: 'khac', title: 'Tin' } as const;
  must(
    await world.call('nga', readings.commitReading, {
      id,
      expectedRevision: revision,
      period: '2024',
      document,
    }),
  );

  const suggestedFor = async (text: string) => (await open(text)).suggestions.m0?.[0]?.nameVi;
  expect(await suggestedFor(INVESTORS.replace('1,2', '1,3'))).toBe(fields.nameVi);
  expect(await suggestedFor('Năm 2024, thu hút vốn FDI đạt 1,4 tỷ USD.')).toBe('Thu hút vốn FDI');
});
