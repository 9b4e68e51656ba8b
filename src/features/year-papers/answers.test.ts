// Giving and changing answers, and what becomes of them when the documents change.
import { describe, expect, it } from 'vitest';
import { openSharedApp } from '../../../test/harness/index.ts';
import { must } from '../../../test/harness/read-documents.ts';
import { startReading } from '../../../test/harness/reading.ts';
import { firstOf, itemAt } from '../../kernel/must-get.ts';
import { contract as documentFigures } from '../document-figures/contract.ts';
import { contract as readings } from '../readings/contract.ts';
import { contract, type Question, type QuestionKind, type YearPapers } from './contract.ts';
import { toAnswerRequest } from './rules.ts';

const { newWorld } = await openSharedApp();

const RESOLUTION = `NGHỊ QUYẾT
Về nhiệm vụ năm 2024

Các chỉ tiêu chủ yếu năm 2024:
- Thu ngân sách nhà nước 4.200 tỷ đồng`;
const report = (day: string, text: string, place = '') =>
  `Ngày ${day}\nBÁO CÁO\nKết quả năm 2024${place}\n\n${text}`;
const revenue = (amount: string) => `Thu ngân sách nhà nước năm 2024 đạt ${amount} tỷ đồng.`;
const undated = (amount: string) =>
  `Ngân sách khởi sắc\n\nThu ngân sách nhà nước cả năm đạt ${amount} tỷ đồng.`;
const SALT = 'Sản lượng muối năm 2024 đạt 8.400 tấn.';
const ELSEWHERE = ' của tỉnh Sơn Trà';
const DECEMBER = report('20 tháng 12 năm 2024', revenue('4.350'));
const JANUARY = report('15 tháng 1 năm 2025', revenue('4.410'));

const getQuestion = ({ questions }: YearPapers, kind: QuestionKind): Question =>
  firstOf(questions.filter((one) => one.kind === kind));

const requestOf = (page: YearPapers, kind: QuestionKind, answerId: string) =>
  toAnswerRequest(
    page.papers,
    firstOf(getQuestion(page, kind).answers.filter(({ id }) => id === answerId)).decisions,
  );

const openYear = async (...documents: string[]) => {
  const world = await newWorld();
  await startReading(world, RESOLUTION);
  const ids: string[] = [];
  for (const text of documents) ids.push(await startReading(world, text));
  const list = async () => must(await world.call('nga', contract.listYearPapers, { year: 2024 }));
  return {
    world,
    lastId: itemAt(ids, ids.length - 1),
    list,
    getResult: async () => (await list()).columns[0]?.result?.value,
    listChosen: async () => (await list()).questions.map(({ kind, chosen }) => [kind, chosen]),
    answer: async (kind: QuestionKind, answerId: string) =>
      must(await world.call('nga', contract.answerQuestions, requestOf(await list(), kind, answerId))),
    reopen: async (kind: QuestionKind) => {
      const page = await list();
      const request = toAnswerRequest(page.papers, getQuestion(page, kind).reopening);
      must(await world.call('nga', contract.answerQuestions, request));
    },
    save: async () => {
      const papers = (await list()).papers
        .filter(({ status }) => status === 'draft')
        .map(({ readingId, revision }) => ({ readingId, expectedRevision: revision }));
      must(await world.call('nga', contract.saveYearPapers, { year: 2024, papers, adoptedOn: '2023-12-08' }));
    },
  };
};

type Year = Awaited<ReturnType<typeof openYear>>;

describe('an answer about two documents', () => {
  it('is recorded for both', async () => {
    const year = await openYear(DECEMBER, JANUARY);
    expect((await year.answer('two_papers', 'use-older')).papers).toMatchObject([
      { revision: 1 },
      { revision: 1 },
    ]);
    expect((await year.world.events()).slice(-2)).toMatchObject([
      { verb: 'readings.decide' },
      { verb: 'readings.decide' },
    ]);
    expect(await year.getResult()).toBe('4350');
  });

  it('changes neither when one was removed meanwhile', async () => {
    const { world, list, lastId, getResult } = await openYear(DECEMBER, JANUARY);
    const request = requestOf(await list(), 'two_papers', 'use-newer');
    must(await world.call('nga', readings.throwAwayReading, { id: lastId }));
    expect(await world.call('nga', contract.answerQuestions, request)).toMatchObject({
      status: 409,
      body: { reason: 'question_changed' },
    });
    expect((await list()).papers.map(({ revision }) => revision)).toEqual([0, 0]);
    expect(await getResult()).toBe('4350');
  });

  it('is refused when the opposite one arrives at the same time', async () => {
    const { world, list, listChosen } = await openYear(DECEMBER, JANUARY);
    const page = await list();
    const answers = ['use-older', 'use-newer'];
    const responses = await Promise.all(
      answers.map((id) => world.call('nga', contract.answerQuestions, requestOf(page, 'two_papers', id))),
    );
    const statuses = responses.map(({ status }) => status);
    expect(statuses.toSorted()).toEqual([200, 409]);
    expect(await listChosen()).toEqual([['two_papers', answers[statuses.indexOf(200)]]]);
  });

  it('is stored although another fact was decided meanwhile', async () => {
    const { world, list, lastId } = await openYear(DECEMBER, JANUARY);
    const request = requestOf(await list(), 'two_papers', 'use-newer');
    const decisions = [{ factId: 'other', state: { status: 'left_out' as const } }];
    must(await world.call('nga', readings.saveDecisions, { id: lastId, since: 0, decisions }));
    expect((await world.call('nga', contract.answerQuestions, request)).status).toBe(200);
  });

  it('is refused for other people and for bad input', async () => {
    const { world, list } = await openYear(DECEMBER, JANUARY);
    const request = requestOf(await list(), 'two_papers', 'use-newer');
    expect((await world.call('mai', contract.answerQuestions, request)).status).toBe(403);
    expect((await world.call('stranger', contract.answerQuestions, request)).status).toBe(404);
    expect(await world.call('nga', contract.answerQuestions, { papers: [] })).toMatchObject({
      status: 400,
      body: { errors: [{ field: 'papers' }] },
    });
  });
});

it('keeps the answer about the place for figures that wait after a partial save', async () => {
  const rival = report('20 tháng 12 năm 2024', `${revenue('4.410')} ${SALT}`, ELSEWHERE);
  const year = await openYear(DECEMBER, rival);
  await year.answer('place', 'own');
  await year.save();
  expect((await year.listChosen()).filter(([, chosen]) => !chosen)).toEqual([['two_papers', null]]);
});

describe('changing an answer', () => {
  const correct = async ({ world, lastId: id }: Year, change: { value: string }) => {
    const { facts, revision, decisions } = must(await world.call('nga', readings.getReading, { id }));
    const read = firstOf(facts.filter((one) => one.kind === 'measure'));
    const state = decisions.find(({ factId }) => factId === read.id)?.state;
    const fact = { ...(state?.fact?.kind === 'measure' ? state.fact : read), ...change };
    const decision = { factId: read.id, state: { ...state, status: 'accepted' as const, fact } };
    must(await world.call('nga', readings.saveDecisions, { id, since: revision, decisions: [decision] }));
  };
  const listValues = async ({ list }: Year, kind: QuestionKind) =>
    getQuestion(await list(), kind).figures.map(({ value }) => value);

  it.each(['use-older', 'use-newer'])('%s keeps a correction of the figure', async (answerId) => {
    const year = await openYear(DECEMBER, report('15 tháng 1 năm 2025', revenue('4.140')));
    await correct(year, { value: '4410' });
    await year.answer('two_papers', answerId);
    await year.reopen('two_papers');
    expect(await year.listChosen()).toEqual([['two_papers', null]]);
    expect(await listValues(year, 'two_papers')).toEqual(['4350', '4410']);
  });

  it.each(['use-older', 'use-newer'])('%s keeps the answer about the place', async (answerId) => {
    const year = await openYear(DECEMBER, report('15 tháng 1 năm 2025', revenue('4.410'), ELSEWHERE));
    await year.answer('place', 'own');
    const before = await year.listChosen();
    await year.answer('two_papers', answerId);
    expect(await year.listChosen()).toContainEqual(['place', 'own']);
    await year.reopen('two_papers');
    expect(await year.listChosen()).toEqual(before);
  });

  it.each([
    ['place', 'own', report('15 tháng 1 năm 2025', revenue('4.140'), ELSEWHERE)],
    ['place', 'document_only', report('15 tháng 1 năm 2025', revenue('4.140'), ELSEWHERE)],
    ['year', 'use', undated('4.140')],
    ['year', 'drop', undated('4.140')],
  ] as const)('about the %s from %s keeps a later correction', async (kind, answerId, text) => {
    const year = await openYear(text);
    await year.answer(kind, answerId);
    await correct(year, { value: '4410' });
    // Correcting a dropped figure uses it again.
    if (answerId === 'drop') await year.answer(kind, answerId);
    await year.reopen(kind);
    expect(await year.listChosen()).toEqual([[kind, null]]);
    expect(await listValues(year, kind)).toEqual(['4410']);
  });

  it('against a saved figure asks again', async () => {
    const year = await openYear(DECEMBER);
    await year.save();
    await startReading(year.world, JANUARY);
    for (const answerId of ['use-older', 'use-newer']) {
      await year.answer('two_papers', answerId);
      await year.reopen('two_papers');
      expect(await year.listChosen()).toEqual([['two_papers', null]]);
    }
  });
});

describe('a rejected figure', () => {
  const FORECAST = report('5 tháng 11 năm 2024', 'Thu ngân sách nhà nước năm 2024 ước đạt 4.100 tỷ đồng.');
  const reject = async () => {
    const year = await openYear(FORECAST, DECEMBER, JANUARY);
    await year.answer('two_papers', 'use-newer');
    return year;
  };
  const listResults = async (year: Year) => {
    const before = await year.getResult();
    await year.save();
    return [before, await year.getResult()];
  };
  const getSavedId = async ({ world }: Year, value: string) => {
    const { figures } = must(await world.call('nga', documentFigures.listDocumentFigures, {}));
    return firstOf(figures.filter((one) => one.value === value)).id;
  };

  it('is used while the chosen document is removed', async () => {
    const year = await reject();
    const { world, lastId: id } = year;
    must(await world.call('nga', readings.throwAwayReading, { id }));
    must(await world.call('nga', readings.restoreReading, { id }));
    expect(await year.listChosen()).toEqual([['two_papers', 'use-newer']]);
    must(await world.call('nga', readings.throwAwayReading, { id }));
    expect(await listResults(year)).toEqual(['4350', '4350']);
  });

  it('is used when the chosen one gets another period', async () => {
    const year = await reject();
    const { world, lastId: id } = year;
    const { revision, groups } = must(await world.call('nga', readings.listReadingFrames, { id }));
    const factIds = firstOf(groups).figures.map((one) => one.id);
    const change = { id, expectedRevision: revision, factIds, period: '2023' };
    must(await world.call('nga', readings.correctReadingFrame, change));
    expect(await listResults(year)).toEqual(['4350', '4350']);
  });

  it.each([
    ['place', 'own', 'document_only', report('15 tháng 1 năm 2025', revenue('4.410'), ELSEWHERE)],
    ['year', 'use', 'drop', undated('4.410')],
  ] as const)('is used when the %s of the chosen one is answered anew', async (kind, first, second, text) => {
    const year = await openYear(DECEMBER, text);
    await year.answer(kind, first);
    await year.answer('two_papers', 'use-newer');
    await year.reopen(kind);
    await year.answer(kind, second);
    expect(await listResults(year)).toEqual(['4350', '4350']);
  });

  it.each([
    [{ place: 'tỉnh Sơn Trà' }, '4350'],
    [{ period: '2023' }, '4350'],
    [{ value: '4300' }, '4300'],
  ])('after the saved choice is corrected to %j leaves %s', async (change, result) => {
    const year = await reject();
    await year.save();
    const id = await getSavedId(year, '4410');
    must(await year.world.call('nga', readings.correctDocumentFigure, { id, ...change }));
    expect(await year.getResult()).toBe(result);
  });

  it('is restored when the saved choice is withdrawn, but not over a later result', async () => {
    const year = await reject();
    await year.save();
    await startReading(year.world, report('25 tháng 1 năm 2025', revenue('4.420')));
    await year.answer('two_papers', 'use-newer');
    await year.save();
    for (const [value, result] of [
      ['4410', '4420'],
      ['4420', '4350'],
    ] as const) {
      const ids = [await getSavedId(year, value)];
      must(await year.world.call('nga', readings.withdrawDocumentFigures, { ids }));
      expect(await year.getResult()).toBe(result);
    }
  });
});
