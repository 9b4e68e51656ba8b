// The steps of the page of the year: uploading a document, answering its questions and saving it.
import { contract as readings } from '../../src/features/readings/contract.ts';
import { contract } from '../../src/features/year-papers/contract.ts';
import { must } from './read-documents.ts';
import { startReading } from './reading.ts';
import type { World } from './world.ts';

/** Gives this answer to every open question that offers it. Returns the kinds of those questions. */
export const saveOnYearPage = async (
  world: World,
  text: string,
  answerId: string,
  year = 2024,
): Promise<string[]> => {
  const id = await startReading(world, text);
  const list = async () => must(await world.call('nga', contract.listYearPapers, { year }));
  const revision = async () => must(await world.call('nga', readings.getReading, { id })).revision;
  const answered: string[] = [];
  for (const { kind, answers, chosen } of (await list()).questions) {
    const decisions = answers.find((one) => one.id === answerId)?.decisions;
    if (chosen !== null || !decisions) continue;
    must(await world.call('nga', readings.saveDecisions, { id, since: await revision(), decisions }));
    answered.push(kind);
  }
  const papers = [{ readingId: id, expectedRevision: await revision() }];
  must(await world.call('nga', contract.saveYearPapers, { year, papers }));
  return answered;
};
