// Figures that would pass for results of the document's period, but are of a time that has no period ("trước đây", "trong
// đợt này") or did not happen ("lẽ ra", "đủ sức"). They become no facts; a finding lists them for the reviewer.
import { withoutPlaceWords } from '../frame/kind-cues.ts';
import { endOfFigure } from '../layout/notes.ts';
import { AFTER_MERGER, BEFORE_MERGER } from '../lexicon/mergers.ts';
import { addsUpOverYears, isYearlyFlow } from '../refine/periods/years-of-work.ts';
import { comparesWithPlan, type Draft, isResult, type Prose } from '../site.ts';
import { unwrap } from '../text/clause.ts';
import { isMilestone } from './milestones.ts';
import { findUnassigned, isMisnamed } from './misnamed.ts';

const phrasesOf = (...phrases: string[]): RegExp =>
  new RegExp(`(?<![A-Za-zÀ-ỹ])(?:${phrases.join('|')})(?![A-Za-zÀ-ỹ])`, 'gu');
const OPENS = '(?<=^|[.;“"] ?|nếu như |còn nhớ |, trong khi )';

const FORMER_TIME = phrasesOf(
  `${OPENS}(?:(?:khi|lúc|thời điểm|ngày|hồi) (?:mới|còn|chưa|bắt (?:đầu|tay))|(?:(?:những )?(?:ngày|buổi)|những năm) đầu(?! tháng| năm| xuân| tiên)|thuở|xưa kia|ngày (?:trước|xưa)|trước (?:đây|kia|khi có|(?:đại )?dịch)|mọi năm|(?:những|các|mấy|nhiều|vài|(?:hơn )?chục) năm (?:về )?trước|(?:ở )?thời(?! (?:gian|điểm|tiết|vụ|hạn|sự|báo|cơ|kỳ))|thời kỳ (?:dịch|đầu|cao điểm)|khóa trước)`,
  `${OPENS}(?:khi|lúc|thời điểm)(?: vừa)? (?:được )?(?:thành lập|tái lập|chia tách|giải phóng)`,
  `${OPENS}${BEFORE_MERGER}(?!.*(?:${AFTER_MERGER}|\\. ))`,
  `${OPENS}(?:kỷ lục (?:cũ|trước đó)|(?:qua|theo)(?: kết quả)? rà soát đầu năm(?=,))`,
  `${OPENS}(?:bước vào|bắt tay vào) [^\\d]* xuất phát điểm`,
  '(?<!trong |cùng )(?:khi|lúc|ngày|dạo|hồi|hôm|thời(?: kỳ)?|năm) (?:ấy|đó)|bấy giờ',
  '(?<!chưa )từng (?:đạt|đón|lên|là|ở mức|dừng|rơi|chạm|có)(?=[^,;.]*$)|có (?:lúc|thời(?: điểm)?(?! hạn| gian| tiết)|tháng|năm(?= đạt| lên| chỉ))(?=[^,;.]*$)',
);
const FEW_DAYS = phrasesOf(
  `${OPENS}(?:riêng )?tuần (?:đầu tiên|cuối cùng)(?: của năm(?: \\d{4}| mới)?)?`,
  `${OPENS}(?:(?:trong |nhân )?(?:đợt|dịp) này|trong đợt xét [^,]{3,20})(?=,)`,
  'trong vòng \\S+ tuần(?: (?:đầu|cuối) năm(?: \\d{4})?)?',
  '(?:trong|kết thúc|của|riêng) (?:đợt|lứa|kỳ nghỉ)(?: này| ra quân| thi đua| cao điểm|(?= đạt|,))',
  `${OPENS}(?:chỉ |trong )*(?:hai|ba|bốn|năm|bảy|chín|mười|vài|mấy) (?:ngày|tuần)`,
  `${OPENS}(?:tại hội nghị xúc tiến đầu tư(?=, \\S+ (?:đã )?(?:cấp|trao|ký))|sau \\S+ (?:tháng|tuần) (?:ra quân|cao điểm)|tuần (?:văn hóa|du lịch)(?!.*\\. ))`,
  `${OPENS}(?:kỳ nghỉ|tuần lễ|tháng (?:cao điểm|ra quân)|(?:quý|tuần) (?:vừa rồi|vừa qua|trước))`,
);
const MANY_YEARS = phrasesOf(
  `${OPENS}(?:trung bình|bình quân) (?:mỗi|hằng|hàng) năm`,
  'l(?:ũy|uỹ) kế từ (?:khi|ngày đầu)|từ đầu (?:chương trình|đề án)(?: (?:đến|tới) nay)?',
  '(?:kể )?từ (?:khi|ngày|sau(?! tết)|trước|bấy)[^,;.\\d]{0,70} (?:đến|tới) (?:nay|giờ)(?<!nhất từ trước ... nay)',
  `${OPENS}(?:kể từ (?:khi|ngày)|(?:sau|qua|suốt|trong) (?:nhiều|hàng chục) năm|(?:trong )?(?:những|nhiều) năm (?:qua|gần đây))(?=[^.]*$)`,
);
const YEARLY_AVERAGE = /(?:trung bình|bình quân) (?:mỗi|hằng|hàng) năm[^,;\d]*$/u;
/** To the end of its sentence. */
const SUPPOSITION = phrasesOf(
  `${OPENS}(?:giá (?:như|mà)|giả (?:sử|dụ)|muốn(?! (?:trong )?cả năm)|chỉ khi|một khi|theo thiết kế|trên lý thuyết|(?:sau )?khi (?:đi vào hoạt động|hoàn thành),)`,
  `${OPENS}nếu(?! (?:như|(?:chỉ |không )?(?:tính|kể|xét)|so|loại|trừ|cộng|lấy|nhìn|phải|năm))(?=.* (?:có thể|có lẽ|đã) )`,
  `(?:${OPENS}|(?<=, |rõ |rằng |mạnh |định ))(?:muốn|để) (?:trong )?cả năm(?: \\d{4})?`,
  `${OPENS}(?:liệu|(?:theo|bộ) tiêu chí(?=.* (?:phải|(?<!đạt )yêu cầu) ))`,
  '(?<=^|, )khi [^,\\d]{0,40}(?:khép tán|đủ công suất|được lấp đầy)(?=,)',
  `${OPENS}có (?:ý kiến|đại biểu|cử tri) (?:cho rằng|nêu)`,
  'lẽ ra|đáng (?:lẽ|ra)|(?<=^|, )(?:\\d+|vài|hai|ba|năm|mười) năm nữa',
);
/** To the end of its clause. */
const INTENTION = phrasesOf(
  '(?:đủ|thừa) (?:sức|năng lực|để|chỗ)|được thiết kế|có nguy cơ(?= \\S+ (?:lên|xuống))|giả định|bác bỏ|không có chuyện|hy vọng|mong muốn|tham vọng|hứa hẹn|trông đợi|thay vì(?= $)|những tưởng|cứ ngỡ',
  'cam kết (?:với [^,;]{3,20} )?đưa|(?:đề xuất|kiến nghị) (?:sớm )?(?:nâng|đưa|tăng)|(?:tỉnh|huyện|còn) cần(?! giờ| thơ| đước| giuộc)|cần (?:tới|đến)',
  '(?:không (?:thể (?:nào )?)?(?:đạt|chạm|lên được)|(?:chưa|(?<!vượt |vùng |gặp )khó)(?: thể| có thể| lòng)? (?:tới được|chạm|cán|bao giờ đạt)|(?:chưa thể|(?<!vượt |vùng |gặp )khó(?: có thể| lòng)?) đạt|(?<![,;] |loại |mức )chưa đạt|suýt (?:chạm|đạt)|nữa (?:là|thì|mới|để) (?:chạm|đạt|cán|đủ)|không (?:giữ|duy trì|còn đạt|về đích)|chưa (?:năm nào |bao giờ |thể )?vượt|lỡ(?= mốc)|còn cách(?= m[ốứ]c)|có tiềm năng đạt)(?: được)?(?: mốc| mức(?: tăng(?: trưởng)?(?: từ)?)?| ngưỡng)?(?= $)',
);
const MODAL =
  '(chưa|(?<!hàng )không|(?<!vượt |vùng |gặp )khó)(?: thể| kịp)?|(đề nghị|đề xuất|(?<!thành |hiện |đúng )cam kết|(?<!hậu |chuyên )cần|(?<=đang )xúc tiến|xin|sắp|chờ|hoãn|suýt|hứa|mong|tiến tới|(?<=có )chủ trương|(?<=được )yêu cầu|(?<=còn )phải)';
const DEED =
  'công nhận|hoàn thành|giải ngân|giải quyết|thành lập|kết nạp|trồng|thu(?! nhập)|tạo|xây|làm|đón|tăng|giảm|nâng cấp|lắp|bố trí|hỗ trợ|cấp(?= mới)|trao|(?:tặng, )?(?:truy )?tặng';
const NOT_DONE = new RegExp(
  `(?:^| )(?:${MODAL}) (?:${DEED})(?: (?!(?:nhưng|song|còn|và|với|là|đạt|nên|khi|chỉ|mà|vì|do) )[A-Za-zÀ-ỹ]+){0,4} $`,
  'u',
);

/** "Đề nghị công nhận 11 xã", where the name has only the deed. */
function isNotDone({ indicator }: Draft, before: string): boolean {
  const [, denial, modal = denial] = NOT_DONE.exec(before.slice(-60)) ?? [];
  return modal !== undefined && !indicator.toLowerCase().includes(modal);
}

/** "Cứ 100 người dân thì 94 người có thẻ" counts nobody. */
const isProportion = ({ unit, value }: Draft, before: string): boolean =>
  unit !== '%' &&
  (/(?:^|[;,:] )cứ $/u.test(before)
    ? value === '100' || value === '10'
    : /(?:^|[;,:] )cứ 100? [^;%]*$/u.test(before));

const BACK_TO_RESULTS =
  /(?<![A-Za-zÀ-ỹ]|thực |xuất )(?:nay|hiện|giờ|nhưng|song|vậy|thế|vẫn|đang|thực tế|kết quả|mà|chứ|thay vì|(?:cả|trọn|trong|cuối|hết) năm(?! ấy| đó)|năm (?:(?:vừa )?qua|\d{4}))(?![A-Za-zÀ-ỹ])/u;
/** Few sentences have one of these. */
const MAY_QUALIFY =
  /kỷ lục|soát đầu|dịp này|có (?:ý|đại|cử)|khi|lúc|thời|ngày|hồi|buổi|thuở|xưa|trước|mọi|ấy|(?<!trong )đó|từng|đợt|lứa|nghỉ|tuần|có (?:tháng|năm)|cao điểm|ra quân|vừa|từ (?:sau|đầu)|(?:những|nhiều|chục|mỗi|hằng|hàng) năm|năm đầu|giá (?:như|mà)|giả |muốn|để |thiết kế|thuyết|nếu|lẽ|nữa|đáng|đủ|sức|nguy|bác bỏ|không|chưa|khó |vọng|hứa|đợi|tưởng|ngỡ|cam kết|đề xuất|kiến nghị|cần|suýt|lỡ|cách|tiềm|liệu|tiêu chí|thay vì|phát điểm|xúc tiến/u;
const REACH = 300;
const AIM_REACH = 80;

/** The words between the last match and the figure; null where none matches or the text has come back to its results. */
function wordsSince(pattern: RegExp, before: string): string | null {
  const match = [...before.matchAll(pattern)].at(-1);
  const since = match && before.slice(match.index + match[0].length);
  return since === undefined || BACK_TO_RESULTS.test(since) ? null : since;
}

/** "kết luận 71 đảng viên vi phạm, phải thi hành kỷ luật [46]": the finding of one kind of inspection. */
const DUE_SANCTION = /phải (?:thi hành|xử lý) kỷ luật [^,;]*$/u;

/** "Những năm qua, chi đầu tư phát triển [cộng lại] 48.300 tỷ đồng". */
const isSummedUp = (draft: Draft, before: string): boolean =>
  isYearlyFlow(draft) && / (?:cộng lại|cộng dồn|tổng cộng)(?: \S+){0,2} $/u.test(before);

function isUnreported(draft: Draft, own: string, topic: string, formal: boolean): boolean {
  if (isNotDone(draft, own) || isProportion(draft, own) || DUE_SANCTION.test(own)) return true;
  const all = topic + own;
  if (!MAY_QUALIFY.test(all)) return false;
  if (wordsSince(FORMER_TIME, all) !== null || wordsSince(SUPPOSITION, own) !== null) return true;
  // A report lists the work of its campaigns as results.
  if (!formal && wordsSince(FEW_DAYS, all) !== null && !/nâng|đưa|tổng số/u.test(own)) return true;
  if (isYearlyFlow(draft) && YEARLY_AVERAGE.test(own)) return true;
  if ((addsUpOverYears(draft) || isSummedUp(draft, own)) && wordsSince(MANY_YEARS, own) !== null) return true;
  return /^[^,;:\d]*$/.test(wordsSince(INTENTION, own) ?? ',');
}

/** A way of counting or comparing is no condition. */
const CONDITION = /^ nếu (?!(?:chỉ |không |chưa )?(?:tính|kể|xét)|so |loại |trừ |cộng |lấy |quy )/u;

/** "đạt 430 tỷ đồng [nếu đấu giá thành công]". */
function hasCondition(draft: Draft, prose: Prose): boolean {
  const end = endOfFigure(draft, prose);
  return prose.text.startsWith(' nếu ', end) && CONDITION.test(prose.text.slice(end, end + 20));
}

const CALLED_AIM =
  /^ (?:(?:vẫn |hoàn toàn |chỉ )?là (?:trong tầm tay|khả thi|mức sàn|(?:cái )?đích|(?:một )?thách thức|(?:nhiệm vụ |điều )?bất khả thi|không dễ)|(?:nằm )?trong tầm tay|không còn xa|thì mới )/u;
const AFTER_AIM =
  /(?:(?:cái|với) đích|mốc (?:gần nhất|tiếp theo|kế tiếp|phía trước) là)(?![^;]*(?: đã |nhưng|song|nay))[^;]*$/iu;

/** "Thu 900 tỷ đồng [là trong tầm tay]", "[Mốc gần nhất là] 900 tỷ đồng": an aim without a year. */
function isCalledAim(draft: Draft, prose: Prose): boolean {
  const { text, sentences, paper } = prose;
  if (paper.formal || draft.relations.length > (draft.growth ? 1 : 0)) return false;
  const [at, end] = [draft.at ?? draft.start, endOfFigure(draft, prose)];
  const before = text.slice(Math.max(sentences[draft.sentence]?.start ?? 0, at - AIM_REACH), at);
  return CALLED_AIM.test(text.slice(end, end + 30)) || AFTER_AIM.test(before);
}

/** "Giải ngân đạt 95% kế hoạch, trong khi [giữa năm] mới đạt 30%": the clause names only what the result is set against. */
const CONTRAST =
  /, (?:trong khi(?: đó)?,?|dù) (?:(?:hồi |đến )?giữa năm|hồi đầu năm|cùng kỳ|(?:đến |hồi )?(?:cuối|hết|đầu|giữa) (?:quý|tháng) \S+ (?:t[ỷỉ] lệ|con số) này|(?:mức|bình quân|mặt bằng) chung|nhiều nơi|(?:bộ )?tiêu chí (?:yêu cầu|quy định))(?: (?:chỉ|mới|là|đạt|ở mức))* $/u;
const CONTRAST_REACH = 60;

const isContrasted = ({ at, start }: Draft, text: string): boolean =>
  CONTRAST.test(text.slice(Math.max(0, (at ?? start) - CONTRAST_REACH), at ?? start));

/** "Ở vùng cao, [vốn chiếm] 70% dân số, …": "vốn" opens a remark there, and is no capital. */
const isRemarkOnPeople = ({ at = 0 }: Draft, text: string): boolean =>
  /, vốn (?:chỉ )?chiếm (?:\S+ )?[\d,]+% (?:dân số|diện tích)/u.test(
    text.slice(Math.max(0, at - 24), at + 18),
  );

const SOME_MONTHS =
  /^(?:trong )?(?:những|các|mấy|vài) tháng (?:đầu|giữa|cuối) năm(?: \d{4}| nay)?, (?![^;]*(?:, | nên | nhưng | song | đưa | nâng ))/u;
const LEAVES_MONTHS =
  /(?:cả|hết|trong|cuối|khép lại) năm|năm (?:nay|qua|\d{4}),|kế hoạch|dự toán|hiện|đến nay/iu;

/**
 * "Trong những tháng đầu năm, tỉnh đón [2 triệu lượt khách]": nobody knows of how many months. Before the end of the year,
 * so are the other results of that paragraph.
 */
function findOfSomeMonths(drafts: readonly Draft[], { text, sentences, paper }: Prose): Set<Draft> {
  const found = new Set<Draft>();
  let last: Draft | undefined;
  for (const draft of /tháng (?:đầu|giữa|cuối) năm/u.test(text) ? drafts : []) {
    const { start = 0, paragraph } = sentences[draft.sentence] ?? {};
    const { at = draft.start, end } = draft;
    if (!isResult(draft) || draft.period !== String(paper.year) || at - start > REACH) continue;
    const goesOn =
      last !== undefined &&
      sentences[last.sentence]?.paragraph === paragraph &&
      (last.sentence === draft.sentence || !(paper.isLate || paper.isOver)) &&
      !LEAVES_MONTHS.test(text.slice(last.end, end));
    const opens = !comparesWithPlan(draft) && SOME_MONTHS.test(text.slice(start, at).toLowerCase());
    last = opens || goesOn ? draft : undefined;
    if (last !== undefined) found.add(last);
  }
  return found;
}

const OWN_PERIOD = /(?:tháng|năm|l(?:ũy|uỹ) kế)(?!.*(?:tuần|đợt))/u;

export function withoutUnreported(drafts: readonly Draft[], prose: Prose): Draft[] {
  const { text, sentences, paper } = prose;
  const stating = new Set(drafts.map(({ sentence }) => sentence));
  const read = (start: number, end: number) =>
    unwrap(withoutPlaceWords(text.slice(Math.max(start, end - REACH), end)).toLowerCase());
  const unassigned = findUnassigned(drafts, prose);
  const ofSomeMonths = findOfSomeMonths(drafts, prose);
  const periods = [undefined, paper.period, String(paper.year)];
  // A speech on the tasks of a year reports on the one before.
  if (paper.year !== null && (paper.looksBack || paper.mode === 'target'))
    periods.push(String(paper.year - 1));
  return drafts.filter((draft, i) => {
    if (isMilestone(draft, drafts[i + 1], text) || ofSomeMonths.has(draft)) return false;
    if (unassigned.has(draft) || isMisnamed(draft, prose) || isRemarkOnPeople(draft, text)) return false;
    const [sentence, last] = [sentences[draft.sentence], sentences[draft.sentence - 1]];
    const isCompared =
      !draft.growth && draft.relations.some(({ type }) => /plan|estimate|yoy|prior/.test(type));
    if (sentence === undefined || !isResult(draft) || !periods.includes(draft.period)) return true;
    if (paper.isOfDays) return OWN_PERIOD.test(read(sentence.start, draft.at ?? draft.start));
    if (hasCondition(draft, prose) || isCalledAim(draft, prose) || isContrasted(draft, text)) return false;
    if (isCompared || draft.revises !== undefined) return true;
    const hasTopic = last?.paragraph === sentence.paragraph && !stating.has(draft.sentence - 1);
    return !isUnreported(
      draft,
      read(sentence.start, draft.at ?? draft.start),
      hasTopic ? read(last.start, sentence.start) : '',
      paper.formal,
    );
  });
}
