// Which of the documents under review becomes the year's resolution. An office also holds those of the level above, of
// the council beside its committee, and on single subjects.
import type { Reading } from './paper.ts';
import { countPlans, findLongestList, groupParts, isAllocation, type Parts } from './parts.ts';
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

const hasEnoughPlans = (parts: Parts): boolean =>
  parts.reduce((sum, one) => sum + countPlans(one), 0) >= FEWEST_OF_YEAR;

/** The end of a central body's number: "40-NQ/TW", "01/NQ-CP". Such a document often names no place. */
const CENTRAL_SYMBOL = /[/-](?:TW|CP|TTg)$/u;
const CENTRAL_ISSUER = /trung ương|bộ chính trị|ban bí thư|chính phủ|quốc hội/iu;
/** "Về phương hướng, nhiệm vụ năm 2024", unlike "về phát triển du lịch năm 2024". */
const WHOLE_YEAR =
  /kinh tế\P{L}+xã hội|(?:nhiệm vụ|chỉ tiêu|giải pháp|công tác)(?: trọng tâm| chủ yếu| chính trị)* năm/iu;

const isOwnAndGeneral = (parts: Parts, { isElsewhere }: Body): boolean => {
  const [reading] = parts;
  const { symbol, issuer, title, adjustsTargets } = reading.header;
  const isCentral = CENTRAL_SYMBOL.test(symbol ?? '') || CENTRAL_ISSUER.test(issuer ?? '');
  const isTopical = !hasEnoughPlans(parts) || (/(?:^| )về /iu.test(title) && !WHOLE_YEAR.test(title));
  return !isElsewhere(reading) && !isCentral && !isTopical && !adjustsTargets;
};

const SUPPLEMENT = /điều chỉnh|sửa đổi|bổ sung|tháng cuối|quý [IV\d]/iu;

/** Unlike one on the remaining months or on five years, it takes the place of an earlier one, as after a merger. */
const isYearResolution = (parts: Parts, body: Body): boolean => {
  const { type, title } = parts[0].header;
  const period = findLongestList(parts).header.targetPeriod;
  return (
    type === 'nghi_quyet' &&
    isOwnAndGeneral(parts, body) &&
    !SUPPLEMENT.test(title) &&
    (!period || period.length === 4)
  );
};

/** What speaks for a document, the weightiest first. */
const meritsOf = (parts: Parts, body: Body): string => {
  const [first] = parts;
  const { type, symbol, adjustsTargets } = first.header;
  const merits = [
    !body.isElsewhere(first),
    !adjustsTargets,
    hasEnoughPlans(parts),
    !isAllocation(findLongestList(parts)),
    type === 'nghi_quyet',
    ISSUERS[body.kind]?.test(symbol ?? '') ?? false,
    isYearResolution(parts, body),
  ];
  return merits.map(Number).join('');
};

const rankOf = (parts: Parts, body: Body): string =>
  meritsOf(parts, body) + ((isYearResolution(parts, body) && parts[0].header.issuedOn) || '');

/** The best first; of equal ones, the first. */
const listCandidates = (readings: readonly Reading[], year: number, body: Body): Parts[] =>
  groupParts(readings.filter((reading) => isCandidate(reading, year))).sort((a, b) =>
    rankOf(b, body).localeCompare(rankOf(a, body)),
  );

export const findSetting = (readings: readonly Reading[], year: number, body: Body): Parts | undefined =>
  listCandidates(readings, year, body)[0];

/**
 * The one of `others` that would have been chosen instead of a saved `setting`, had they arrived together. While the
 * setting is under review, the one that only its date or the order of upload put second.
 */
export const findRivalSetting = (
  others: readonly Reading[],
  setting: Parts,
  year: number,
  body: Body,
): Parts | undefined => {
  const [{ status, header }] = setting;
  const isRival = (parts: Parts) =>
    status === 'saved'
      ? isOwnAndGeneral(parts, body) && rankOf(parts, body) > rankOf(setting, body)
      : isYearResolution(parts, body) &&
        meritsOf(parts, body) === meritsOf(setting, body) &&
        (parts[0].header.symbol !== header.symbol || parts[0].header.issuedOn !== header.issuedOn);
  return listCandidates(others, year, body).find(isRival);
};
