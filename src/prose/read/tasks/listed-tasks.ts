// "Giao Sở Tư pháp chủ trì, phối hợp với …:" and the list below it: every item is a task of the body that the line names.
import type { DocumentHeader, TaskFact } from '../../facts.ts';
import type { Line } from '../text/lines.ts';
import type { TimeMention } from '../tokens/dates.ts';
import { splitBodies, startsBody } from './bodies.ts';
import { repeatsIn } from './due.ts';
import { dueBefore, withoutDue } from './tasks.ts';

const MARKER =
  /^(?:[-+*•–]\s*|\(?\d{1,2}[.)]\s*|\d{1,2}(?:\.\d{1,2})+\.?\s*|\(?[a-zđ][.)]\s*|[IVX]{1,4}[.)]\s*)/u;
const GIVES = /^(?:yêu cầu|đề nghị|giao nhiệm vụ cho|giao cho|giao|phân công)\s+/iu;
const MAX_LEAD = 200;
/** "Các chỉ tiêu chủ yếu:", "Huyện đã đạt:": lines that only begin like the name of a body. */
const LISTS_FIGURES =
  /^(?:Các (?:chỉ tiêu|mục tiêu|kết quả|số liệu|khoản|nguồn|sản phẩm|mặt hàng|loại|khu vực|lĩnh vực|mốc)|Thành (?:lập|tựu|tích)|Thị trường|Báo cáo|Ban hành|Hội nghị|Bảo hiểm y tế$|Thuế$|Trường (?:học|đạt|chuẩn))| (?:đã|đạt|có|đề ra|đặt|phấn đấu)(?: |$)/u;
/** "UBND huyện báo cáo như sau:": a body that speaks is given nothing. */
const SPEAKS =
  / (?:(?:báo cáo|thông báo|thông tin|công bố|tổng hợp).* như sau|cho (?:biết|hay)|báo cáo|thông báo)$| (?:trân trọng|kính|xin) (?:thông báo|thông tin|báo cáo|trả lời|giải trình)(?!.*(?:thực hiện|đề nghị|yêu cầu))|^(?:UBND|[ỦU][yỷ] ban).* (?:thông báo|thông tin|công khai|công bố|ghi nhận|đánh giá|báo cáo) (?:để|đến|tới|kết quả|số liệu|tình hình)/u;

/** A sentence about a body, and not its name. */
const JUDGES =
  /\. \p{Lu}| (?:thống nhất|nhận định|nhấn mạnh|ghi nhận|tán thành|xác định|quyết nghị)(?! giao| phân công)| là$/u;

/** "Các cuộc vận động:" is a topic; only such nouns make "các" the start of a body's name. */
const NO_BODIES =
  /^(?:các|những) (?!sở|ban|bộ|ngành(?!, lĩnh| dịch| kinh| sản)|cơ quan|đơn vị|địa phương|huyện|quận|thị |xã|phường|thôn|ấp|khu phố|cấp|chi |đảng|phòng|cục|trung tâm|trường|bệnh viện|trạm|chủ đầu tư|nhà (?:thầu|đầu tư)|doanh nghiệp|hợp tác xã|công ty|ngân hàng|tổ |đoàn|hội|lực lượng|thành viên|[ủu][yỷ] |tiểu ban|đại biểu|cơ sở|UBND)/iu;
/** The heading from which a report speaks of work to come. */
const OPENS_TASKS =
  /^(?:Phần [^:.]*[:.] )?(?:một số |các )?(?:phương hướng|mục tiêu|nhiệm vụ|giải pháp|kế hoạch|tổ chức thực hiện|phân công|kiến nghị|đề xuất)[^.]{0,100}\.?$/iu;

type Given = { lead: string; contributors: string[] };

/** Who is given what follows, where a line ends in a colon after the name of a body. */
function givenIn(text: string, isAmongResults: boolean): Given | null {
  if (!text.endsWith(':') || text.length > MAX_LEAD) return null;
  const plain = text.replace(MARKER, '').replace(/:$/, '').trim();
  const named = plain.replace(GIVES, '');
  const isOrder = named !== plain || /chủ trì|trách nhiệm/u.test(plain);
  if (!isOrder && (isAmongResults || SPEAKS.test(plain) || NO_BODIES.test(plain) || JUDGES.test(plain)))
    return null;
  const [who = '', support = ''] = named.split(/,?\s*phối hợp(?: chặt chẽ)?(?: cùng| với)*\s+/u);
  const lead = who
    .replace(/[,\s]*(?:chủ trì|chịu trách nhiệm|có trách nhiệm|thực hiện|tập trung)[^,]{0,40}$/u, '')
    .trim();
  if (!startsBody(lead) || /\d|đồng chí/u.test(lead) || LISTS_FIGURES.test(named)) return null;
  return {
    lead,
    contributors: splitBodies(support.replace(/\s+(?:thực hiện|triển khai|tập trung)[^,]*$/u, '')),
  };
}

export function listedTasks(
  lines: readonly Line[],
  times: readonly TimeMention[],
  { type, title }: DocumentHeader,
): TaskFact[] {
  const tasks: TaskFact[] = [];
  let given: Given | null = null;
  /** The kind of mark that the items of the list bear: another one ends it. */
  let mark = '';
  /** There, "2. Công an huyện:" heads what that body has done. */
  let isAmongResults = type?.text === 'BÁO CÁO';
  for (const line of lines) {
    if (line.text === '') continue;
    if (isAmongResults && line.start >= (title?.end ?? 0))
      isAmongResults = !OPENS_TASKS.test(line.text.replace(MARKER, ''));
    const next = givenIn(line.text, isAmongResults);
    if (next !== null) {
      given = next;
      mark = '';
      continue;
    }
    if (given === null) continue;
    const own = MARKER.exec(line.text)?.[0].trim() ?? '';
    const kind = own.replace(/\d+/g, '1').replace(/\p{Ll}/u, 'a');
    if (own === '' || (mark !== '' && kind !== mark)) {
      given = null;
      continue;
    }
    mark = kind;
    const text = line.text.replace(MARKER, '');
    if (text.length < 8 || /(?<![A-Za-zÀ-ỹ])chủ trì(?![A-Za-zÀ-ỹ])/u.test(text)) continue;
    const due = dueBefore(text, line.end - text.length, times);
    const repeats = repeatsIn(text);
    tasks.push({
      start: line.start,
      end: line.end,
      text: '',
      title: withoutDue(text.replace(/[.;,]+$/, ''), due !== undefined),
      ...given,
      ...(due === undefined ? {} : { due }),
      ...(repeats === undefined ? {} : { repeats }),
      confidence: 0.9,
    });
  }
  return tasks;
}
