// Stores the facts of long documents compressed: as plain jsonb, those of 1,000 pages occupy the embedded database for
// seconds. They are converted in parts, so that other requests are served in between.
import { promisify } from 'node:util';
import { gunzip, gzip } from 'node:zlib';
import { json } from '../../../store/json.ts';
import type { ReviewFact } from '../contract.ts';
import type { ExtractedFacts } from './readings.ts';

/** Fewer facts are stored as they are. */
const FACTS_IN_PART = 1_000;

/** `starts`: the positions of the measures by their ids, for queries. */
type Packed = Omit<ExtractedFacts, 'facts'> & {
  count: number;
  parts: string[];
  starts?: Record<string, number>;
};

const pack = async (facts: readonly ReviewFact[]): Promise<string> =>
  (await promisify(gzip)(JSON.stringify(facts), { level: 1 })).toString('base64');

const unpack = async (part: string): Promise<ReviewFact[]> =>
  JSON.parse((await promisify(gunzip)(Buffer.from(part, 'base64'))).toString()) as ReviewFact[];

export const packFacts = async (extracted: ExtractedFacts) => {
  const { facts, ...rest } = extracted;
  if (facts.length <= FACTS_IN_PART) return json<unknown>(extracted);
  const parts: string[] = [];
  for (let at = 0; at < facts.length; at += FACTS_IN_PART)
    parts.push(await pack(facts.slice(at, at + FACTS_IN_PART)));
  const starts = Object.fromEntries(
    facts.filter(({ kind }) => kind === 'measure').map(({ id, start }) => [id, start]),
  );
  return json<unknown>({ ...rest, count: facts.length, parts, starts } satisfies Packed);
};

export const unpackFacts = async (stored: unknown): Promise<ExtractedFacts> => {
  if (!('parts' in (stored as ExtractedFacts | Packed))) return stored as ExtractedFacts;
  const { parts, count: _, starts: _starts, ...rest } = stored as Packed;
  const facts: ReviewFact[] = [];
  for (const part of parts) facts.push(...(await unpack(part)));
  return { ...rest, facts };
};
