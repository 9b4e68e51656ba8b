// "Xuất khẩu đạt 182 triệu USD [năm ngoái]", "mức tăng 9% [của năm 2025]": an earlier time directly behind a figure dates
// it, unless the figure is a change or a share, which is compared with that time.
import { parsePeriod } from '../../../../kernel/period.ts';
import { endOfFigure } from '../../layout/notes.ts';
import { NUMBER_WORDS } from '../../lexicon/number-words.ts';
import { comparesWithPlan, type Draft, isResult, type Prose, type Step } from '../../site.ts';

const LAST_YEAR = '(?:cùng kỳ )?năm (?:ngoái|trước(?: đó)?)|(?<=của )cùng kỳ';
const YEARS_AGO = `năm kia|cách đây (?<count>\\d{1,2}|${NUMBER_WORDS.join('|')}) năm`;
const NOUN = '(?: (?!so |hơn |bằng |như |từ |với |vượt |tăng |giảm |sang |cho )[a-zà-ỹ]+){0,2}?';
/** Before another figure, the time is that one's: "đạt 500 tỷ đồng năm trước 400 tỷ đồng". */
const ENDS = '(?=[,;.)]|$| (?:và|đã|lên|xuống|đưa|giúp|tạo|là(?! (?:\\S+ )?\\d)) )';
const PAST = new RegExp(
  `^${NOUN} (?<lead>\\(|(?:của|vào|trong|hồi|ở) )?(?:(?<ago>${YEARS_AGO})|(?<ended>năm (?:vừa )?qua)|${LAST_YEAR})${ENDS}`,
  'u',
);
const MAY_BE_PAST = /năm (?:ngoái|trước|kia|qua|vừa)|cách đây|của /u;
const NAMES_AIM = /mục tiêu|chỉ tiêu|kế hoạch|dự toán|nghị quyết|kịch bản/iu;
const COMPARES = /(?:bằng|gấp) (?:\S+ )?$/u;
const REACH = 60;

function readPast(draft: Draft, end: number, { text, paper }: Prose): string | undefined {
  const found = PAST.exec(text.slice(end, end + REACH))?.groups;
  const today = paper.writtenIn ?? paper.year;
  if (found === undefined || today === null) return undefined;
  const { lead, ago, count = 'hai', ended } = found;
  const isChange = draft.growth || draft.change === 'by';
  if (ended) return isResult(draft) ? undefined : String(Number(draft.period) - 1);
  if (isChange && !ago && (lead === undefined || lead === '(')) return undefined;
  return String(today - (ago ? Number(count) || NUMBER_WORDS.indexOf(count) + 1 : 1));
}

const readOwnTime = ({ sentence }: Draft, end: number, { text, cuesOf }: Prose): string | undefined =>
  text.startsWith(' của ', end)
    ? cuesOf[sentence]?.find(({ start }) => start > end && start <= end + ' của cả '.length)?.period
    : undefined;

export const dateByPastBehind: Step = (drafts, prose) => {
  const { text, sentences } = prose;
  for (const draft of drafts) {
    if (draft.value === undefined || draft.period === undefined || draft.kind === 'plan') continue;
    const at = draft.at ?? draft.start;
    const end = endOfFigure(draft, prose);
    if (!MAY_BE_PAST.test(text.slice(end, end + REACH)) || comparesWithPlan(draft)) continue;
    const before = text.slice(Math.max(sentences[draft.sentence]?.start ?? 0, at - REACH), at);
    if (COMPARES.test(before) || (!isResult(draft) && NAMES_AIM.test(before))) continue;
    const period = readOwnTime(draft, end, prose) ?? readPast(draft, end, prose);
    const year = parsePeriod(period ?? '')?.toYear;
    if (year === undefined || !(year < Number(draft.period.slice(0, 4)))) continue;
    Object.assign(draft, { period }, !isResult(draft) && { kind: 'actual' });
  }
};
