// "Sở đã tiếp nhận 4.210 hồ sơ": every agency has capital, files and staff, and reports them under the same names as its
// locality. The results of its sector stay the locality's.
import { upperFirst } from '../../../kernel/format.ts';
import { readNumber, withoutNumber } from '../frame/outline.ts';
import type { Draft } from '../site.ts';
import type { Line } from '../text/lines.ts';
import type { LocatedText } from './home.ts';

const AGENCY = /^(?:sở|phòng|cục|chi cục|văn phòng|thanh tra|ban(?! chấp hành| thường vụ| chỉ đạo)) /iu;
const LOCALITY = / (?:tỉnh|huyện|quận|thành phố|thị xã) (?!ủy|uỷ).*$/u;

/** The names of such figures, and the agencies that also report them for the whole locality. */
type Topic = readonly [name: RegExp, inCharge: RegExp];
const TOPICS: readonly Topic[] = [
  [
    /giải ngân(?!.*(?:vay|tín dụng|FDI|nước ngoài))|đầu tư công|kế hoạch vốn|vốn được giao/iu,
    /tài chính|kế hoạch|thống kê|văn phòng/iu,
  ],
  [
    /hồ sơ(?! sức kh| bệnh án)|thủ tục hành chính|TTHC|dịch vụ công|hài lòng|văn bản (?:đến|đi)/iu,
    /nội vụ|văn phòng|thông tin và/iu,
  ],
  [/biên chế|công chức|viên chức/iu, /nội vụ|tổ chức/iu],
  [/đảng viên|chi bộ/iu, /tổ chức|văn phòng \S+(?: \S+)? (?:ủy|uỷ)/iu],
  [/thanh tra|tiếp (?:lượt )?công dân|khiếu nại|tố cáo|đơn thư/iu, /thanh tra|nội chính|văn phòng/iu],
];

const SELF = '(?:Sở|Phòng|Ban|Cục|Chi cục|Văn phòng|[Cc]ơ quan)';
/** Not "của Sở Tài chính", "của cơ quan nhà nước". */
const ENDS_NAME = '(?=$|[,;:.)]| (?:đạt|là|đã|được|có|ước|năm|trong|quản lý|làm chủ|\\d))';
const OF_SELF = `(?:của|thuộc|tại|do|[Tt]oàn|[Đđ]ảng bộ|[Đđ]ảng ủy|[Cc]hi bộ) (?:${SELF}|sở)${ENDS_NAME}`;
const OWN_HEADING = new RegExp(OF_SELF, 'iu');
const INTERNAL = /nội bộ/iu;
const NAMES_SELF = new RegExp(`(?<!(?:báo cáo|số liệu|thống kê|đánh giá) )${OF_SELF}`, 'u');
const HEDGE = 'được|tổng số|tổng cộng|hơn|trên|gần|khoảng|mới|thêm';
const OBJECT =
  'và|xử lý|giải quyết|thụ lý|đúng hạn|trước hạn|tổng|số|kế hoạch|vốn|đầu tư công|hồ sơ|thủ tục hành chính|TTHC|công dân|biên chế|năm|là|ước|đạt';
const HANDLES = `(?:được (?:giao|bố trí|phân bổ)|tiếp(?: nhận)?|giải (?:quyết|ngân)|kết nạp)(?:,? (?:${HEDGE}|${OBJECT})){0,8}:? \\d`;
/** These verbs take any object: "Sở đã tổ chức 4 hội nghị" says nothing of whose capital follows. */
const COUNTS = `(?:có|tiến hành|thực hiện|triển khai|tổ chức)(?: (?:${HEDGE})){0,2} \\d[\\d.,/%]* (?:cuộc|đoàn|cán bộ|người|công chức|viên chức|biên chế|đảng viên|chi bộ|hồ sơ|thủ tục|TTHC|dịch vụ công)(?! họp)`;
const OWN_WORK = new RegExp(
  `(?:^|[,;:+-] |\\d[.)] |Thanh tra )${SELF} (?:đã |hiện )?(?:${HANDLES}|${COUNTS})`,
  'u',
);
const OF_POPULATION = /(?:tỷ lệ|tỉ lệ|chỉ số|mức).* (?:người dân|nhân dân|dân số|hộ)(?![A-Za-zÀ-ỹ])|SIPAS/iu;
/** The agency speaks of the locality, or of the work of others. */
const OF_WHOLE =
  /(?:toàn|cả|của|địa bàn) (?:tỉnh|huyện|thành phố|thị xã|quận|ngành)|trên địa bàn|tham mưu|tổng hợp|đôn đốc|các (?:sở|huyện|xã|địa phương|chủ đầu tư)|cấp (?:huyện|xã)/iu;
const LONGEST_HEADING = 120;

/** From `start` on, the open headings are these, the innermost last. */
type Headings = { start: number; titles: string[] };

function listHeadings(lines: readonly Line[]): Headings[] {
  let open: { style: string; title: string }[] = [];
  return lines.flatMap(({ text, start }) => {
    const number = readNumber(text);
    if (number === null) return [];
    const at = open.findLastIndex(({ style }) => style === number.style);
    const [title = ''] = withoutNumber(text).split(/[:.]/, 1);
    const own = { style: number.style, title: title.length > LONGEST_HEADING ? '' : title };
    open = [...(at < 0 ? open : open.slice(0, at)), own];
    return { start, titles: open.map((one) => one.title) };
  });
}

/** The letterhead is in capitals, so the spelling of the text is preferred. */
function nameAgency(issuer: string, text: string): string {
  const name = issuer.toLowerCase().replace(/\s+/g, ' ').replace(LOCALITY, '');
  const spelled = text.match(new RegExp(RegExp.escape(name), 'giu'));
  return upperFirst(spelled?.find((one) => one !== one.toUpperCase()) ?? name);
}

export function markAgencyFigures(
  { text, sentences }: LocatedText,
  drafts: readonly Draft[],
  { issuer, lines }: { issuer: string; lines: readonly Line[] },
): void {
  if (!AGENCY.test(issuer)) return;
  const agency = nameAgency(issuer, text);
  const headings = listHeadings(lines);
  // The words about the agency, or about the locality, hold for the rest of their paragraph.
  const lastIn = new Map<number | undefined, { isOwn: boolean; topic: Topic }>();
  for (const draft of drafts) {
    const topic = TOPICS.find(([name]) => name.test(`${draft.indicator} ${draft.unit ?? ''}`));
    if (topic === undefined || draft.place !== undefined) continue;
    const sentence = draft.fromTable ? undefined : sentences[draft.sentence];
    const words = sentence ? text.slice(sentence.start, draft.end) : draft.indicator;
    const isInCharge = topic[1].test(agency);
    const last = lastIn.get(sentence?.paragraph);
    const carried = last?.isOwn && isInCharge && last.topic !== topic ? undefined : last?.isOwn;
    const ofWork = OWN_WORK.test(words) || carried;
    const inherited = ofWork && OF_POPULATION.test(draft.indicator) ? undefined : ofWork;
    const stated = OF_WHOLE.test(words) ? false : NAMES_SELF.test(words) || inherited;
    if (sentence && stated !== undefined) lastIn.set(sentence.paragraph, { isOwn: stated, topic });
    const isOwnHeading = (title: string) => INTERNAL.test(title) || (OWN_HEADING.test(title) && !isInCharge);
    const title = headings
      .findLast(({ start }) => start <= draft.start)
      ?.titles.findLast((one) => OF_WHOLE.test(one) || isOwnHeading(one));
    if (stated ?? (title !== undefined && !OF_WHOLE.test(title))) draft.place = agency;
  }
}
