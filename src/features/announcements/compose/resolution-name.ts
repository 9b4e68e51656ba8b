// The name of the year's resolution inside a sentence, whatever the form of its title.
import { upperFirst } from '../../../kernel/format.ts';
import { getPeriod, partName, periodName } from '../../../kernel/period.ts';
import { type SnapshotContent, showsProgress } from '../../assessments/index.ts';

const VOWEL = /[AEIOUY]/u;
const ABBREVIATED = /^(?:QPAN|ANQP|ANTT|UBND)$/;
const EXCERPT = /\s*\(trích(?: yếu)?\)/iu;
/** "(Thông qua ngày 20/12/2025)", "(Kỳ họp thứ 9)". */
const OCCASION = /\s*\((?:(?:được )?thông qua|kỳ họp|ban hành)[^()]*\)/iu;
const ORGANS = [
  'Ban Chấp hành',
  'Ban Thường vụ',
  'Đảng bộ',
  'Đảng ủy',
  'Tỉnh ủy',
  'Thành ủy',
  'Huyện ủy',
  'Hội đồng nhân dân',
];
const ORGAN = new RegExp(ORGANS.join('|').toLowerCase(), 'gu');

/** "VỀ NHIỆM VỤ NĂM 2026" → "về nhiệm vụ năm 2026"; abbreviations such as GRDP and KT-XH stay. */
const withoutCapitals = (title: string): string =>
  title
    .replace(/(?<!\p{L})\p{Lu}+(?:[\s,–-]+(?:\p{Lu}+|\d+)(?!\p{L}))+/gu, (words) =>
      words.replace(/\p{L}+/gu, (word) =>
        VOWEL.test(word.normalize('NFD')) && !ABBREVIATED.test(word) ? word.toLocaleLowerCase('vi') : word,
      ),
    )
    .replace(/(?<=QP ?[-–] ?)an(?!\p{L})|(?<!\p{L})an(?= ?[-–] ?QP)/gu, 'AN')
    .replace(/(?<=kh(?:óa|oá) )[ivx]+(?!\p{L})/gu, (term) => term.toUpperCase())
    .replace(ORGAN, (name) => ORGANS.find((one) => one.toLowerCase() === name) ?? name);

const OF_PLACE = '(?:CỦA |TRÊN ĐỊA BÀN )?(?:TỈNH|THÀNH PHỐ|HUYỆN|QUẬN|THỊ XÃ|THỊ TRẤN|XÃ(?! HỘI)|PHƯỜNG) ';
/** Lower case would spoil the name, and the announcement is that of the same place. */
const PLACE_IN_CAPITALS = new RegExp(
  `(?<=\\d{4}),? ${OF_PLACE}[\\p{Lu}\\s–-]+$|(?<=HỘI|NINH|VỤ|PHÒNG) ${OF_PLACE}(?:[\\p{Lu}–-]+ ){0,4}?[\\p{Lu}]+(?= NĂM \\d)`,
  'u',
);

const NAMES_ITSELF =
  /^(?:nghị quyết|quyết định|kết luận|chỉ thị|kế hoạch|chương trình|nhiệm vụ|chỉ tiêu|mục tiêu)(?!\p{L})/iu;

/** A title that continues "Nghị quyết" is completed; a headline that names no document gives way to the year. */
export const resolutionName = ({
  resolution,
  period,
}: Pick<SnapshotContent, 'resolution' | 'period'>): string => {
  const title =
    resolution &&
    withoutCapitals(
      resolution.title
        .replace(EXCERPT, '')
        .replace(OCCASION, '')
        .trim()
        .replace(PLACE_IN_CAPITALS, '')
        .replace(/^(?:V\/v|Thông qua) /iu, 'về '),
    );
  const year = periodName(getPeriod(period.replace(/-.*/, '')));
  if (!title) return `Nghị quyết ${year}`;
  if (/^(?:về|của|lãnh đạo|phương hướng)\s/iu.test(title))
    return `Nghị quyết ${title.replace(/^./u, (letter) => letter.toLowerCase())}`;
  return NAMES_ITSELF.test(title) ? upperFirst(title) : `các chỉ tiêu ${year}`;
};

/** The sentences of a draft do not repeat its period, so its title and heading name a part of the year. */
export const withPartOfYear = (subject: string, snapshot: SnapshotContent): string =>
  showsProgress(snapshot) ? `${subject} trong ${partName(getPeriod(snapshot.period))}` : subject;
