// Asks for the source of money where the table does not name one, or names another than was decided.
import { SOURCE_NAMES, SOURCES, type Source } from '../../../kernel/capital-sources.ts';
import type { SourceScope } from '../contract.ts';
import { plainOf } from '../read/labels.ts';
import { type Place, type Review, type SKIP, SKIP_OPTION } from '../read/review.ts';
import { isWithin } from './shares.ts';

type Answer = Source | typeof SKIP | null;

const toOption = (source: Source) => ({ value: source, label: SOURCE_NAMES[source] });
const listNames = (sources: readonly Source[], lang: 'vi' | 'en') =>
  sources.map((one) => SOURCE_NAMES[one][lang]).join(', ');

type Unnamed = { label: string; scope: SourceScope | null; rest: string | null };

/** `rest`: the letter of the total whose parts leave this money over. */
export const askSource = (review: Review, place: Place, { label, scope, rest }: Unnamed) =>
  review.ask(place, rest ? `rest:${rest}` : `source:${plainOf(label).slice(0, 300)}`, () => ({
    title: rest
      ? {
          vi: `Phần còn lại của cột ${rest} thuộc nguồn nào?`,
          en: `Which source has the rest of column ${rest}?`,
        }
      : label
        ? { vi: `“${label}” ghi vào nguồn nào?`, en: `Which source is “${label}”?` }
        : { vi: 'Số vốn không ghi nguồn thuộc nguồn nào?', en: 'Which source has the money without one?' },
    evidence: rest
      ? {
          vi: 'Tổng số lớn hơn các cột thành phần cộng lại.',
          en: 'The total is more than the columns of its parts.',
        }
      : {
          vi: 'Plenum ghi vốn theo từng nguồn. Nếu các dòng này thuộc nhiều nguồn, hãy ghi trong tệp mỗi dòng một nguồn, ở cột “Nguồn vốn”.',
          en: 'Plenum keeps capital by source. If these rows have several, give each row one source in a column “Nguồn vốn”.',
        },
    options: [
      ...SOURCES.filter((source) => isWithin(source, scope === 'unknown' ? null : scope)).map(toOption),
      SKIP_OPTION,
    ],
  })) as Answer;

type Other = { name: string; source: Source; decided: readonly Source[]; mayKeep: boolean };

export const askOtherSource = (review: Review, place: Place, { name, source, decided, mayKeep }: Other) =>
  review.ask(place, `decided:${place.row + 1}:${source}`, () => ({
    title: { vi: `“${name}” dùng nguồn nào?`, en: `Which source does “${name}” use?` },
    evidence: {
      vi: `Bảng ghi: ${SOURCE_NAMES[source].vi}. Đã quyết định cho dự án: ${listNames(decided, 'vi')}.`,
      en: `The table says: ${SOURCE_NAMES[source].en}. Decided for the project: ${listNames(decided, 'en')}.`,
    },
    options: [...[...decided, ...(mayKeep ? [source] : [])].map(toOption), SKIP_OPTION],
  })) as Answer;

export const askUndecidedSource = (
  review: Review,
  place: Place,
  source: Source,
  decided: readonly Source[],
) =>
  review.ask(place, `undecided:${source}`, () => ({
    title: {
      vi: `Kế hoạch không có nguồn “${SOURCE_NAMES[source].vi}”; ghi vào nguồn nào?`,
      en: `The plan has no source “${SOURCE_NAMES[source].en}”; which one is it?`,
    },
    evidence: {
      vi: `Tổng vốn đã quyết định chỉ có: ${listNames(decided, 'vi')}.`,
      en: `Totals were decided only for: ${listNames(decided, 'en')}.`,
    },
    options: [...[...decided, source].map(toOption), SKIP_OPTION],
  })) as Answer;
