// The place that a title names as the owner of its table: "KẾT QUẢ NĂM 2025 CỦA XÃ AN HÒA (CŨ)".
import { asFormer, FORMER_MARK, MERGED_MARK, MERGING } from '../lexicon/mergers.ts';
import { NO_PLACE_NAME } from '../text/headline-case.ts';
import { isCapitals } from '../text/lines.ts';
import { isProperName } from './name-kinds.ts';

const LEVEL = 'tỉnh|thành phố|huyện|quận|thị xã|thị trấn|xã|phường';
const ENDS_WITH_PLACE = new RegExp(
  `^(?<before>|.*? )(?<level>${LEVEL}) (?<name>[A-Za-zÀ-ỹ]+(?: [A-Za-zÀ-ỹ]+){1,2}?)(?:(?<former>${FORMER_MARK})|(?<merged>${MERGED_MARK}| mới))?(?: năm \\d{4})?$`,
  'iu',
);
const BARE_FORMER = new RegExp(`^(.+?)${FORMER_MARK}$`, 'u');
/** The place is one of several, a yardstick, or the author of a plan. */
const NOT_OWNER = new RegExp(
  `(?:^|[ (])(?:cũ|gồm|so với|kể cả|từ|${MERGING}|nghị quyết|quyết định)(?![A-Za-zÀ-ỹ])|(?:,| và) $`,
  'iu',
);
/** Capitals do not show whether a name follows the level. */
const NO_NAME = /^(?:ủy|uỷ|đề|đã|được|giao|theo|sau|trước|trong|đến|và|về|quản|mới|đoàn|giai|nhiệm) /iu;
const LONGEST_TITLE = 200;

const withCapitals = (name: string): string =>
  name.toLowerCase().replace(/(?<=^| )\S/gu, (letter) => letter.toUpperCase());

export function findOwnerInTitle(line: string): string | undefined {
  if (line.length > LONGEST_TITLE) return undefined;
  const { before = '', level, name: written = '', former, merged } = ENDS_WITH_PLACE.exec(line)?.groups ?? {};
  if (level === undefined) {
    const bare = BARE_FORMER.exec(line)?.[1];
    return bare !== undefined && isProperName(bare) ? asFormer(bare) : undefined;
  }
  const name = isCapitals(line) ? withCapitals(written) : written;
  if (!isProperName(name) || NO_NAME.test(name) || NO_PLACE_NAME.test(name) || NOT_OWNER.test(before))
    return undefined;
  const place = `${level.toLowerCase()} ${name}`;
  if (former !== undefined) return asFormer(place);
  return merged !== undefined || /\d{4},? của $/iu.test(before) ? place : undefined;
}
