// The documents feature as used by other features. Queries need a Reader (readerOf(ctx)); changes go through the
// verbs.
import { slice } from '../slice.ts';
import { contract } from './contract.ts';
import { edits } from './edits.ts';
import { prepareFiles } from './verbs/files.ts';
import { verbs } from './verbs.ts';

export { DocumentFields } from './contract.ts';
export { openPassages } from './queries/passages.ts';
export { findDocumentsBySymbol, getDocumentRef } from './queries/read-document.ts';
export { listFileTexts } from './queries/text.ts';
export { type Reader, readerOf, SEES_ALL, visibleTo } from './queries/visibility.ts';
export {
  contentTypeOf,
  type FileRead,
  readFileForRegister,
  readFileOrSlides,
  sha256Of,
} from './read-file.ts';
export { passageAt } from './rules.ts';
export { refuseSecrets, refuseSecretWords } from './verbs/refuse-secrets.ts';
export { relateDocuments } from './verbs/relate-documents.ts';
export { attachFile, keepFile, markFilesReplaced } from './verbs/store-files.ts';
export const documents = slice({ name: 'documents', contract, verbs, edits, prepare: prepareFiles });
export { createDocument, getDocument, updateDocument } from './verbs/documents.ts';
export { addDocumentFile } from './verbs/files.ts';
export { findDocumentByNumber } from './verbs/find-by-number.ts';
