// Which of the documents under review becomes the year's resolution. An office also holds those of the level above, of
// the council beside its committee, and on single subjects.
import { isPlanKind } from '../../../kernel/measure-kinds.ts';
import type { Reading } from './paper.ts';
import { yearOfPaper } from './years.ts';

/** The end of the number: "05-NQ/HU", "45/NQ-HĐND". */
const ISSUERS: Readonly<Record<string, RegExp>> = {
  party: /-\p{L}+\/\p{L}+$/u,
  council: /HĐND$/u,
  administration: /UBND$/u,
};
/** A resolution with fewer targets is on a single subject. */
const FEWEST_OF_YEAR = 5;

type Body = { kind: string; isElsewhere: (reading: Reading) => boolean };

const isCandidate = ({ status, documentId, header, startedAt }: Reading, year: number): boolean => {
  const { type, setsTargets, adjustsTargets, targetPeriod: period, issuedOn } = header;
  if (status !== 'draft' || documentId !== null) return false;
  if (period && yearOfPaper({ period, issuedOn, startedAt }) !== year) return false;
  return type === 'nghi_quyet' ? !adjustsTargets : setsTargets;
};

const hasEnoughPlans = ({ facts }: Reading): boolean =>
  facts.filter((fact) => fact.kind === 'measure' && isPlanKind(fact.measureKind)).length >= FEWEST_OF_YEAR;

/** What speaks for a document, the weightiest first. */
const meritsOf = (reading: Reading, { kind, isElsewhere }: Body): boolean[] => {
  const { type, symbol, adjustsTargets } = reading.header;
  return [
    !isElsewhere(reading),
    !adjustsTargets,
    hasEnoughPlans(reading),
    type === 'nghi_quyet',
    ISSUERS[kind]?.test(symbol ?? '') ?? false,
  ];
};

const rankOf = (reading: Reading, body: Body): string => meritsOf(reading, body).map(Number).join('');

/** Of equal ones, the first. */
export const findSetting = (readings: readonly Reading[], year: number, body: Body): Reading | undefined =>
  readings
    .filter((reading) => isCandidate(reading, year))
    .map((reading) => ({ reading, rank: rankOf(reading, body) }))
    .sort((a, b) => b.rank.localeCompare(a.rank))[0]?.reading;

/** The end of a central body's number: "40-NQ/TW", "01/NQ-CP". Such a document often names no place. */
const CENTRAL_SYMBOL = /[/-](?:TW|CP|TTg)$/u;
const CENTRAL_ISSUER = /trung ương|bộ chính trị|ban bí thư|chính phủ|quốc hội/iu;
/** "Về phương hướng, nhiệm vụ năm 2024", unlike "về phát triển du lịch năm 2024". */
const WHOLE_YEAR =
  /kinh tế\P{L}+xã hội|(?:nhiệm vụ|chỉ tiêu|giải pháp|công tác)(?: trọng tâm| chủ yếu| chính trị)* năm/iu;

const isOwnAndGeneral = (reading: Reading, { isElsewhere }: Body): boolean => {
  const { symbol, issuer, title, adjustsTargets } = reading.header;
  const isCentral = CENTRAL_SYMBOL.test(symbol ?? '') || CENTRAL_ISSUER.test(issuer ?? '');
  const isTopical = !hasEnoughPlans(reading) || (/(?:^| )về /iu.test(title) && !WHOLE_YEAR.test(title));
  return !isElsewhere(reading) && !isCentral && !isTopical && !adjustsTargets;
};

/** The document under review that would have been chosen instead of the saved `setting`, had they arrived together. */
export const findRivalSetting = (
  readings: readonly Reading[],
  setting: Reading,
  year: number,
  body: Body,
): Reading | undefined => {
  const general = readings.filter((reading) => isOwnAndGeneral(reading, body));
  const best = findSetting(general, year, body);
  return best && rankOf(best, body) > rankOf(setting, body) ? best : undefined;
};
