// Extracts text, facts and metadata of an uploaded document. Slow; must run before the transaction.
import type { z } from 'zod';
import { MAX_SCAN_PAGES } from '../../formats/limits.ts';
import { toPaperProblem } from '../../formats/paper-problem.ts';
import { type Paper, PaperError, type PaperNote, refuseManyFigures } from '../../formats/read/index.ts';
import { countPicturePages } from '../../formats/read/scan/scan-thread.ts';
import { readPaperInWorker } from '../../formats/read/worker.ts';
import type { Words } from '../../kernel/problem.ts';
import type { Upload } from '../../kernel/schemas.ts';
import { contentTypeOf, refuseSecrets, sha256Of } from '../documents/index.ts';
import type { ReadingHeader } from './contract.ts';
import type { ReadFacts } from './from-facts.ts';
import { type Question, readForReview } from './review-thread.ts';

export type UploadRead = ReadFacts & {
  format: string;
  contentType: string;
  sha256: string;
  text: string;
  notes: Words[];
  header: z.input<typeof ReadingHeader>;
  /** Of a scan, whose text is still to be read. */
  scannedPages?: number;
};

/**
 * Replaces characters that PostgreSQL cannot store (NUL, unpaired surrogates), keeping the length so that offsets
 * stay valid.
 */
const clean = (text: string): string => text.replaceAll('\u0000', ' ').toWellFormed();

/** Throws unreadable_file, too_large, or state_secret. */
export const readUpload = async (file: Upload, home: string): Promise<UploadRead> => {
  const { bytes, fileName } = file;
  try {
    const paper = await readPaperInWorker(bytes, fileName);
    refuseManyFigures(paper);
    return paper.scannedPages ? await toScan(file, 'pdf', paper.pages) : await toRead(file, paper, home);
  } catch (error) {
    if (!(error instanceof PaperError) || error.code !== 'scanned') throw toPaperProblem(error);
    const { format, pages } = error.params;
    return toScan(file, String(format), typeof pages === 'number' ? pages : undefined);
  }
};

/** The facts of a text, with the metadata of its document. */
export const readTextFacts = async (
  raw: string,
  about: Omit<Question, 'text'>,
): Promise<ReadFacts & Pick<UploadRead, 'text' | 'header'>> => {
  const text = clean(raw);
  refuseSecrets({ text });
  try {
    return { ...(await readForReview({ ...about, text })), text };
  } catch (error) {
    throw toPaperProblem(error);
  }
};

const toRead = async ({ bytes, fileName }: Upload, paper: Paper, home: string): Promise<UploadRead> => ({
  ...(await readTextFacts(paper.text, { fileName, title: paper.title, home })),
  format: paper.format,
  contentType: contentTypeOf(paper.format),
  sha256: sha256Of(bytes),
  notes: paper.notes.map(noteWords),
});

const toScan = async ({ bytes, fileName }: Upload, format: string, pages?: number): Promise<UploadRead> => {
  try {
    if (format === 'gif') throw new PaperError('unsupported', { format });
    const scannedPages = pages ?? (await countPicturePages(bytes));
    if (scannedPages > MAX_SCAN_PAGES)
      throw new PaperError('too_many_pages', { count: scannedPages, limit: MAX_SCAN_PAGES });
    return {
      ...(await readTextFacts('', { fileName })),
      format,
      contentType: contentTypeOf(format),
      sha256: sha256Of(bytes),
      notes: [],
      scannedPages,
    };
  } catch (error) {
    throw toPaperProblem(error);
  }
};

const noteWords = (note: PaperNote): Words => {
  switch (note.code) {
    case 'mislabelled':
      return {
        vi: `Tên tệp ghi .${note.named} nhưng nội dung là ${note.found}; đã đọc theo nội dung`,
        en: `The name says .${note.named} but the content is ${note.found}; it was read as what it is`,
      };
    case 'legacy_encoding':
      return {
        vi: `Văn bản dùng bảng mã cũ ${note.encoding}; đã chuyển sang Unicode`,
        en: `The text was in the old encoding ${note.encoding} and was converted to Unicode`,
      };
    case 'hidden_sheet_left_out':
      return {
        vi: `Không đọc trang tính ẩn “${note.name}”`,
        en: `The hidden sheet “${note.name}” was left out`,
      };
    case 'hidden_cells_left_out': {
      const count = (rows: string, columns: string, and: string) =>
        [note.rows && `${note.rows} ${rows}`, note.columns && `${note.columns} ${columns}`]
          .filter(Boolean)
          .join(and);
      return {
        vi: `Không đọc ${count('dòng', 'cột', ' và ')} đang bị ẩn, lọc hoặc thu gọn ở trang tính “${note.name}”. Nếu cần các số đó, hãy cho hiện lại trong bảng tính rồi tải tệp lên lần nữa`,
        en: `Left out of the sheet “${note.name}” as hidden, filtered or collapsed: ${count(note.rows === 1 ? 'row' : 'rows', note.columns === 1 ? 'column' : 'columns', ' and ')}. If you need their figures, show them in the workbook and upload it again`,
      };
    }
    case 'damaged_text':
      return {
        vi: `Có ${note.count} chỗ chữ bị hỏng trong tệp`,
        en: `${note.count} places of the text were damaged`,
      };
  }
};
