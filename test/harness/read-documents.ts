// The steps from a document to a draft announcement, without corrections.
import { expect } from 'vitest';
import { type Announcement, contract as announcements } from '../../src/features/announcements/contract.ts';
import { plainText } from '../../src/features/announcements/rules.ts';
import { contract as conferences } from '../../src/features/conferences/contract.ts';
import { type CommitResult, contract as readings } from '../../src/features/readings/contract.ts';
import { contract as resolutions } from '../../src/features/resolutions/contract.ts';
import { open, startReading } from './reading.ts';
import type { World } from './world.ts';

export const must = <T>({ status, body }: { status: number; body: T }): T => {
  expect(status, JSON.stringify(body)).toBe(200);
  return body;
};

export const saveReading = async (
  world: World,
  id: string,
  asResolution: boolean,
  year = 2024,
): Promise<CommitResult> => {
  const { header, revision } = must(await world.call('nga', readings.getReading, { id }));
  return must(
    await world.call('nga', readings.commitReading, {
      id,
      expectedRevision: revision,
      period: header.period ?? String(year),
      document: { type: header.type, issuedOn: header.issuedOn, issuer: header.issuer, title: header.title },
      ...(asResolution && {
        resolution: { title: header.title, period: header.targetPeriod ?? String(year) },
      }),
    }),
  );
};

/** Reads and saves a document of 2024 as proposed, which leaves out its doubtful facts. */
export const readIn = async (
  world: World,
  name: string,
  text: string,
  asResolution = false,
): Promise<CommitResult> => saveReading(world, await startReading(world, text, name), asResolution);

/** Saves a reading with all its facts accepted. `year`: its period, if it names none. */
export const acceptReading = async (
  world: World,
  id: string,
  asResolution: boolean,
  year: number,
): Promise<CommitResult> => {
  const { facts, revision } = await open(world, id);
  const decisions = facts.map((fact) => ({ factId: fact.id, state: { status: 'accepted' as const } }));
  if (decisions.length)
    must(await world.call('nga', readings.saveDecisions, { id, since: revision, decisions }));
  return saveReading(world, id, asResolution, year);
};

/** Reads and saves a document with all its facts accepted. */
export const acceptAll = async (
  world: World,
  text: string,
  asResolution = false,
  year = 2024,
): Promise<CommitResult> => acceptReading(world, await startReading(world, text), asResolution, year);

/** Reads and adopts a resolution with these targets, and returns its text. */
export const adoptTargets = async (
  world: World,
  targets: readonly string[],
  year = 2024,
): Promise<string> => {
  const items = targets.map((target, i) => `${i + 1}. ${target.replace(/\.?$/, '.')}`);
  const text = [
    'NGHỊ QUYẾT',
    `Về nhiệm vụ năm ${year}`,
    `Điều 1. Các chỉ tiêu chủ yếu năm ${year}`,
    ...items,
  ].join('\n');
  const { resolutionId } = await acceptAll(world, text, true);
  must(
    await world.call('nga', resolutions.adoptResolution, {
      id: resolutionId ?? '',
      adoptedOn: `${year - 1}-12-08`,
    }),
  );
  return text;
};

/** The text of the draft for a year with these targets, after these articles were saved with all their facts. */
export const draftOf = async (
  world: World,
  targets: readonly string[],
  articles: readonly string[],
): Promise<string> => {
  await adoptTargets(world, targets);
  for (const article of articles) await acceptAll(world, article);
  return plainText((await composeDraft(world)).content);
};

/** Opens the year's conference and composes its announcement. */
export const composeDraft = async (world: World, year = 2024): Promise<Announcement> => {
  const { id } = must(
    await world.call('nga', conferences.createConference, {
      title: `Hội nghị tổng kết năm ${year}`,
      organ: 'Ban Chấp hành Đảng bộ tỉnh',
      period: String(year),
      days: [`${year}-12-30`],
      place: 'Bến Tre',
      incumbents: 50,
    }),
  );
  must(await world.call('nga', conferences.openConference, { id }));
  return must(await world.call('nga', announcements.composeAnnouncement, { conferenceId: id }));
};
