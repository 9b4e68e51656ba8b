// The words that tell a unit before a merger from the one after it, which often has the same name.

/** Most provinces and communes were merged in the middle of this year. */
export const YEAR_OF_MERGERS = 2025;

export const MERGING = '(?:sáp nhập|hợp nhất|sắp xếp)';
export const BEFORE_MERGER = `trước(?: khi)? ${MERGING}`;
export const AFTER_MERGER = `sau(?: khi)? ${MERGING}`;

/** Behind a name: " (cũ)", " cũ", " trước sáp nhập". */
export const FORMER_MARK = `(?: ?\\((?:cũ|${BEFORE_MERGER})\\)| (?:cũ|${BEFORE_MERGER})(?![A-Za-zÀ-ỹ]))`;
/** Without brackets, "mới" can end the name itself: "huyện Chợ Mới". */
export const MERGED_MARK = `(?: ?\\((?:mới|${AFTER_MERGER})\\)| ${AFTER_MERGER})`;

/** No body or unit has such a name, so its figures are those of another place. */
export const asFormer = (place: string): string => `${place} (cũ)`;
export const isFormer = (place: string | undefined): boolean => place?.endsWith(' (cũ)') === true;
