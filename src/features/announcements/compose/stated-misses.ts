// Reports name the targets that were not met, often without a figure. Where the scorecard disagrees, one of the two is wrong.
import { formatDay } from '../../../kernel/format.ts';
import { meaningOf } from '../../../kernel/name-meaning.ts';
import type { Lang } from '../../../kernel/problem.ts';
import { measuredRows, type ScorecardRow, type SnapshotContent } from '../../assessments/index.ts';
import type { Announcement, Block } from '../contract.ts';
import type { PeriodReport } from '../queries/period-reports.ts';
import { todo } from './blocks.ts';
import { quoteTarget, shortened } from './target-name.ts';

const NOT_MET = '(?:chưa|không) (?:đạt|hoàn thành)';
const NAMES = '((?:[^.\\n]|\\.(?=\\d)){5,600})';
const LISTS = [
  // "3 chỉ tiêu chưa đạt gồm: …"
  `chỉ tiêu (?:duy nhất |còn lại )?(?:ước )?${NOT_MET}[^.;:(\\n]{0,40}?(?:(?: là| gồm):? (?!do |vì )|: | \\((?!\\d))${NAMES}`,
  // "… là hai chỉ tiêu chưa đạt"
  `là (?:\\S+ )?chỉ tiêu (?:duy nhất )?${NOT_MET}(?<=([^.;\\n]{5,200}))`,
  // "các chỉ tiêu về … không đạt"
  `các chỉ tiêu về ((?:(?! đạt(?! chuẩn)| vượt)[^.;\\n]){5,300}) ${NOT_MET}`,
].map((pattern) => new RegExp(pattern, 'giu'));
/** "Thu ngân sách [không đạt dự toán]". "Chưa đạt chuẩn" and "chưa đạt mục tiêu nhiệm kỳ" are other measures. */
const MISSES_PLAN = new RegExp(
  ` (?:(?:đều|vẫn|cũng|còn|ước|đã|thực hiện) )*${NOT_MET}` +
    '(?:(?: được| so với| theo| mức)* (?:kế hoạch|dự toán|chỉ tiêu|nghị quyết|mục tiêu)' +
    '(?![^.;,\\n]{0,25}(?:nhiệm kỳ|đại hội|giai đoạn|5 năm|tháng|quý))|(?=[.;\\n]|$| do | vì ))',
  'giu',
);
/** A supposition, a part of the year or of the locality. */
const LIMITED =
  /(?<!\p{L})(?:nếu|nguy cơ|có thể|tránh|không để|tháng|quý|năm (?:trước|ngoái)|cùng kỳ|nhiệm kỳ|giai đoạn|(?:một số|nhiều|\d+) (?:xã|phường|huyện|đơn vị|địa phương))(?!\p{L})|^\W*(?:ở|tại|riêng (?:xã|phường|huyện)) /iu;
const OPENING =
  /^.*chỉ tiêu (?:về )?|^\P{L}*(?:(?:tuy nhiên|song|nhưng|riêng|còn|trong đó|kết quả|công tác|việc),? )+/iu;
/** In characters. */
const LONGEST_SUBJECT = 250;
const MOST_STATEMENTS = 100;
const TURNS_AWAY = /[,;] (?:còn|các chỉ tiêu|ở lĩnh vực|trong khi|nguyên nhân)| do |\d+ chỉ tiêu/u;
const MOST_LISTS = 20;
const MOST_NAMED = 4;

const wordsOf = (name: string): string[] =>
  meaningOf(name.replace(/tăng trưởng kinh tế/giu, 'GRDP'), { isRate: true, isGrowing: true, level: null })
    .words.split(' ')
    .filter(Boolean);

const LEAST_SHARED = 0.7;

/** Shared words, as a part of those in either name. */
const likeness = (a: readonly string[], b: readonly string[]): number =>
  a.filter((word) => b.includes(word)).length / new Set([...a, ...b]).size;

/** A name can contain a comma or "và", so neighbouring pieces of a list are also tried together. */
const listNames = (list: string): string[][] =>
  (list.split(TURNS_AWAY)[0] ?? '').split(/[;()]/u).flatMap((item) => {
    const pieces = item
      .replace(/^.*(?:nhìn nhận|cho biết|cho thấy|chỉ rõ) |là (?:\S+ )?chỉ tiêu.*/gu, '')
      .split(/, | và /u)
      .map((piece) => piece.replace(/(?: (?:ước|mới|chỉ|đạt))* \d(?! tuổi).*/u, ''));
    return pieces.flatMap((_, at) =>
      [1, 2, 3].map((length) => wordsOf(pieces.slice(at, at + length).join(' '))),
    );
  });

/** Names of targets, each as its words, with the passage that calls them not met. */
type Statement = { names: string[][]; quote: string };

const readLists = (text: string): Statement[] =>
  LISTS.flatMap((pattern) => [...text.matchAll(pattern)].slice(0, MOST_LISTS)).map(([words, list = '']) => ({
    names: listNames(list),
    quote: words.includes(list) ? words : list,
  }));

/** A piece that states a result of its own. A name can open with such a verb: "giảm tỷ lệ hộ nghèo". */
const HAS_RESULT =
  /(?<!tốc độ|mức|tiêu) (?:đạt(?! chuẩn)|vượt|tăng(?! trưởng)|giảm(?! nghèo)|hoàn thành)(?: |$)/iu;

/**
 * Names before the last one are subjects only in an enumeration: not in "A tăng khá, B không đạt kế hoạch", nor in
 * "Về A, ba khoản chưa đạt dự toán".
 */
const subjectNames = (clause: string, verb: string): string[][] => {
  const pieces = clause.split(/, | và | (?=nhưng |song )/u);
  const own = pieces
    .slice(pieces.findLastIndex((piece) => HAS_RESULT.test(piece)) + 1)
    .map((piece) => piece.replace(OPENING, ''));
  if (verb.includes('đều') || clause.endsWith(` và ${pieces.at(-1)}`)) return listNames(own.join(', '));
  return [1, 2, 3].map((length) => wordsOf(own.slice(-length).join(' ')));
};

const readSentences = (text: string, year: string): Statement[] =>
  [...text.matchAll(MISSES_PLAN)].slice(0, MOST_STATEMENTS).flatMap(({ 0: verb, index }) => {
    const sentence =
      text
        .slice(Math.max(0, index - LONGEST_SUBJECT), index)
        .split(/\.\s|\n/u)
        .at(-1) ?? '';
    const own = sentence.replace(new RegExp(` ?(?:cả |trong )?năm ${year}| cả năm`, 'giu'), '');
    if (LIMITED.test(own) || /năm \d{4}/iu.test(own)) return [];
    return [{ names: subjectNames(own.split(/[;:] /).at(-1) ?? '', verb), quote: sentence + verb }];
  });

type Scorecard = Pick<SnapshotContent, 'rows' | 'period'>;
type Target = { row: ScorecardRow; words: string[] };
type Miss = { row: ScorecardRow; report: PeriodReport; quote: string };

const findNamed = (
  targets: readonly Target[],
  report: PeriodReport,
  statements: readonly Statement[],
): Miss[] =>
  statements.flatMap(({ names, quote }) =>
    names.flatMap((name) => {
      const scores = targets.map(({ words }) => likeness(name, words) || 0);
      const best = Math.max(LEAST_SHARED, ...scores);
      const alike = targets.filter((_, at) => scores[at] === best);
      return alike.length === 1 ? alike.map(({ row }) => ({ row, report, quote: quote.trim() })) : [];
    }),
  );

/** A list names all missed targets, so nothing that is older counts. */
const findMisses = (
  rows: readonly ScorecardRow[],
  reports: readonly PeriodReport[],
  year: string,
): Miss[] => {
  const targets = rows.map((row) => ({ row, words: wordsOf(row.name.vi) }));
  const misses: Miss[] = [];
  for (const report of reports) {
    const text = report.text.normalize('NFC');
    const listed = findNamed(targets, report, readLists(text));
    misses.push(...listed, ...findNamed(targets, report, readSentences(text, year)));
    if (listed.length) break;
  }
  return misses;
};

/** A later figure overrules the words, but an estimate does not overrule a review of the closed year. */
const isOverruled = (
  { row: { result, period }, report }: Miss,
  reports: readonly PeriodReport[],
): boolean => {
  const statedOn = reports.find(({ documentId }) => documentId === result?.source?.documentId)?.issuedOn;
  if (!statedOn || !report.issuedOn || statedOn <= report.issuedOn) return false;
  return result?.vintage !== 'estimate' || report.issuedOn <= `${period}-12-31`;
};

const RATED_OTHERWISE: Partial<Record<ScorecardRow['band'], string>> = {
  met_or_exceeded: 'tính là đạt',
  no_data: 'chưa có số liệu',
};

/** A declared rating is the office's decision. */
const listDisputed = ({ rows, period }: Scorecard, reports: readonly PeriodReport[]): Miss[] => {
  const misses = findMisses(measuredRows(rows), reports, period.slice(0, 4));
  return measuredRows(rows.filter(({ declared, planPeriod }) => !declared && !planPeriod))
    .filter(({ band }) => band in RATED_OTHERWISE)
    .flatMap(({ targetId }) => misses.find(({ row }) => row.targetId === targetId) ?? [])
    .filter((miss) => miss.row.band === 'no_data' || !isOverruled(miss, reports));
};

const LONGEST_QUOTE = 200;

const sourceOf = ({ number, title, issuedOn }: PeriodReport, lang: Lang): string => {
  const name = number ?? `“${shortened(title)}”`;
  return issuedOn ? `${name} ${lang === 'vi' ? 'ngày' : 'of'} ${formatDay(issuedOn, lang)}` : name;
};

/** `reports`: the documents on the period, newest first. */
export const statedMisses = (scorecard: Scorecard, reports: readonly PeriodReport[]): Block[] =>
  [...Map.groupBy(listDisputed(scorecard, reports), ({ report }) => report)].map(([report, disputed]) => {
    const listed = disputed
      .slice(0, MOST_NAMED)
      .map(({ row }) => `${quoteTarget(row)} (bảng chỉ tiêu ${RATED_OTHERWISE[row.band]})`);
    const more = disputed.length > MOST_NAMED ? ` và ${disputed.length - MOST_NAMED} chỉ tiêu khác` : '';
    return todo(
      `Văn bản nêu là chưa đạt: ${listed.join(', ')}${more}. Đối chiếu với văn bản ${sourceOf(report, 'vi')} rồi bổ sung vào phần này`,
    );
  });

/** Unlike the reminder, these include documents that were saved after the draft was composed. */
export const statedMissWarnings = (
  scorecard: Scorecard,
  reports: readonly PeriodReport[],
): Announcement['warnings'] =>
  listDisputed(scorecard, reports)
    .filter(({ row }) => row.band === 'met_or_exceeded')
    .map(({ row, report, quote }) => {
      const words = shortened(quote, LONGEST_QUOTE);
      const [vi, en] = row.result?.vintage === 'estimate' ? [' theo số ước', ' by an estimate'] : ['', ''];
      return {
        code: 'stated_as_missed',
        message: {
          vi: `${quoteTarget(row)}: bảng chỉ tiêu tính là đạt${vi}, nhưng văn bản ${sourceOf(report, 'vi')} nêu “${words}”. Nên bổ sung số cuối năm hoặc ghi mức xếp loại, rồi cập nhật bài.`,
          en: `“${row.name.en}” counts as met${en}, but the document ${sourceOf(report, 'en')} states “${words}”. Enter the final figure or decide its rating, then update the text.`,
        },
      };
    });
