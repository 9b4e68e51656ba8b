// A letter that revises results is written after their period, and speaks of plans and of the months that the old figures
// lacked. Its figures are results of the period that it names first, unless their own words say otherwise.
import type { PaperFrame } from '../frame/paper-frame.ts';
import type { Draft, Prose } from '../site.ts';

const HEAD_LENGTH = 1200;
const DAYS = /ngày \d{1,2} tháng \d{1,2} năm \d{4}/gu;
const NAMED = /(?:([69]) tháng (?:đầu )?)?năm (\d{4})|(?:báo cáo|sơ kết) ([69]) tháng/iu;
const MONTHS: Readonly<Record<string, string>> = { '6': '-H1', '9': '-9M' };

function findRevisedPeriod(text: string, { issuedOn }: PaperFrame): string | undefined {
  const named = NAMED.exec(text.slice(0, HEAD_LENGTH).replace(DAYS, ''));
  if (!issuedOn || !named) return undefined;
  const [, inYear, year = issuedOn.slice(0, 4), months = inYear] = named;
  if (months !== undefined) return `${year}${MONTHS[months]}`;
  return issuedOn >= `${year}-11` ? year : undefined;
}

const OF_PLAN = /kế hoạch(?! vốn)|chỉ tiêu|dự toán|nghị quyết|giao (?!quân|thông)|mục tiêu|phấn đấu/iu;
const OF_MONTHS = /tháng|quý|vụ |(?:đến|tại) (?:hết )?(?:ngày )?\d/iu;
const OF_YEAR = /(?:cả|trong) năm/iu;

/** `whole`: the text with its tables. */
export function markRevisedResults(
  drafts: readonly Draft[],
  { text, sentences, paper }: Prose,
  whole: string,
): void {
  const revised = findRevisedPeriod(whole, paper);
  if (revised === undefined) return;
  const year = revised.slice(0, 4);
  const nextYearAt = whole.replace(DAYS, (day) => ' '.repeat(day.length)).indexOf(`năm ${Number(year) + 1}`);
  const inRow = Map.groupBy(drafts, ({ start }) => start);
  for (const draft of drafts) {
    const { period = '', start, at = start, kind, fromTable } = draft;
    const isAhead = period.slice(0, 4) > year;
    if (
      (period !== '' && period < year) ||
      period.includes('/') ||
      (isAhead && nextYearAt >= 0 && nextYearAt < at)
    )
      continue;
    if (fromTable) {
      if (kind !== 'target' && inRow.get(start)?.length === 1) draft.period = revised;
      continue;
    }
    const before = text.slice(sentences[draft.sentence]?.start, at);
    const isPlan = kind === 'target' || kind === 'plan';
    if (isPlan && OF_PLAN.test(before)) continue;
    if (isPlan) draft.kind = 'actual';
    const clause = before.split(/[,;] /).at(-1) ?? '';
    if (isAhead || period === '' || (revised === year && (!OF_MONTHS.test(before) || OF_YEAR.test(clause))))
      draft.period = revised;
  }
}
