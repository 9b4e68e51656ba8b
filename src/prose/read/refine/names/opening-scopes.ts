// "Ở các xã bãi ngang, tỷ lệ hộ nghèo là 4,6%": a group or an area that opens a clause limits its figures. Without
// it in their names, they would pass for those of the whole locality.

import { readQualifier } from '../../lexicon/qualifiers.ts';
import type { Draft, Prose } from '../../site.ts';
import { unwrap } from '../../text/clause.ts';
import { openingTimeLength } from '../../text/connectives.ts';
import { nameWords } from '../../text/word-keys.ts';

const PLACES =
  '(?:các|những|(?:\\d+|hai|ba|bốn|năm|sáu|bảy|tám|chín)(?= \\S+ (?:biên|vùng|miền|ven|đặc biệt|nghèo|thuộc|còn lại|30a))) (?:xã|huyện|phường|thôn|bản|ấp) (?!trong |trên |của |và |đã (?!đạt)|đều )';
const AREAS = 'vùng |(?:khu vực )?(?:nông thôn|thành thị|đô thị|miền núi|biên giới|ngoại thành|nội thành)';
const SECTORS =
  '(?:bậc|cấp)(?: học)? (?:mầm non|tiểu học|trung học|TH)|(?:khối|(?<=(?:ở|trong|với) )khu vực) (?:FDI|công lập|tư nhân|doanh nghiệp|ngoài )';
const GROUPS =
  'đồng bào |nhóm (?:hộ|lao động|người|cư dân|trẻ)|hội viên |cơ cấu lao động|(?:lao động|thí sinh) tự do|(?:những |các )(?:gia đình|hộ) |cộng đồng (?!dân cư|doanh)';
/** Up to a comma, a verb, or the start of the measure. */
const REST =
  '(?:[^,;:()\\d]|30a|135(?=,)){0,45}?(?=,| (?:hiện |vẫn |cũng )?(?:có|còn|giảm|(?<!và )tăng|ước|dự kiến|đã(?= $)) | $)';
const ONLY = '(?:(?:chỉ |tính )*riêng|(?:nếu )?chỉ tính|chỉ(?= trong (?:lĩnh|ngành))) ';
const PART = `${PLACES}|${AREAS}|${SECTORS}|${GROUPS}`;
const OPENING = new RegExp(
  `^[-+•\\s]*(?:${[
    `(?:${ONLY})?(?<within>(?:ở|tại|trong|đối với) (?:${PART})${REST})`,
    `(?:${ONLY}(?=${PART}|trong (?:nông|công|ngành|lĩnh)|doanh nghiệp |cửa khẩu |hội (?!an )|hệ |UBKT |ủy ban kiểm tra )|(?=${SECTORS}))(?<alone>${REST})`,
    `(?:riêng )?(?:đối )?với (?<goods>(?:mặt hàng|ngành hàng|thị trường|cấp (?=huyện|xã))[^,;:()\\d]{2,14})(?=, (?:tổng |số )*(?:$|kim ngạch|thu ))`,
    `(?:nếu )?(?<counting>(?:kể cả|(?<=nếu )tính theo(?= giá trị)|tính cả(?! năm| đợt này)) ${REST})`,
  ].join('|')})`,
  'iu',
);
const ENDS_SCOPE = /;|(?:toàn|cả|chung) (?:tỉnh|huyện|xã|phường|thành phố)|, (?:còn|ở|tại) /u;
/** A name taken from the figure of the whole locality. */
const OF_WHOLE = / (?:của )?(?:toàn|cả) (?:tỉnh|huyện|xã|thành phố)$/u;
/** "Mức giảm chung còn thấp, song [trong đồng bào Chăm], …". */
const CONTRAST = /^.*, (?:song|nhưng) /su;
const ENDS_YEAR = / (?:về|cán) đích với$/u;
const REACH = 300;

/** The words to append to the name of the first measure after `start`; null where the words there open with no scope. */
function readScope(text: string, start: number, first: Draft): string | null {
  const end = (first.after ? first.at : undefined) ?? first.start;
  if (end <= start) return null;
  const words = unwrap(text.slice(start, Math.min(end, start + REACH)));
  const opening = words
    .slice(openingTimeLength(words))
    .replace(/[A-Za-zÀ-ỹ]/u, (letter) => letter.toLowerCase());
  const qualifier = readQualifier(opening.replace(/^[-+•\s]*(?:còn )?/u, ''), false);
  // An area that opens a sentence is often only its topic, so those that limit it are listed.
  if (qualifier?.kind === 'basis') return qualifier.words;
  const { within, goods, alone = goods, counting } = OPENING.exec(opening)?.groups ?? {};
  if (within !== undefined) return within;
  if (alone !== undefined) return `(riêng ${alone.replace(ENDS_YEAR, '')})`;
  return counting === undefined ? null : `(${counting.replace(/ thì$/u, '')})`;
}

export const isNamed = (scope: string, name: string): boolean =>
  nameWords(scope)
    .slice(-2)
    .every((word) => nameWords(name).includes(word));

export function nameOpeningScopes(drafts: readonly Draft[], { text, sentences }: Prose): void {
  let scope: string | null = null;
  let from = 0;
  for (const [i, draft] of drafts.entries()) {
    const previous = drafts[i - 1];
    const isFirst = previous?.sentence !== draft.sentence;
    const semicolon = isFirst ? -1 : text.slice(previous.end, draft.start).lastIndexOf('; ');
    if (isFirst || semicolon >= 0) {
      from = isFirst ? (sentences[draft.sentence]?.start ?? 0) : previous.end + semicolon + '; '.length;
      scope = readScope(text, from, draft);
      const turn =
        scope === null ? CONTRAST.exec(text.slice(from, Math.min(draft.start, from + REACH))) : null;
      if (turn !== null) {
        from += turn[0].length;
        scope = readScope(text, from, draft);
      }
    }
    const at = draft.at ?? draft.start;
    if (scope === null || at - from > REACH) continue;
    const before = text.slice(from, at);
    if (ENDS_SCOPE.test(before.slice(openingTimeLength(before)))) continue;
    if (!isNamed(scope, draft.indicator))
      draft.indicator = `${draft.indicator.replace(OF_WHOLE, '')} ${scope}`;
  }
}
