import type { VerbsOf } from '../slice.ts';
import type { contract } from './contract.ts';
import {
  createDocument,
  deleteDocument,
  getDocument,
  listDocuments,
  updateDocument,
} from './verbs/documents.ts';
import {
  addDocumentFile,
  downloadDocumentFile,
  removeDocumentFile,
  restoreDocumentFile,
} from './verbs/files.ts';
import { getDocumentText } from './verbs/get-document-text.ts';
import { addRelation, getFamily, removeRelation } from './verbs/relations.ts';
import { setDocumentPublic } from './verbs/set-document-public.ts';
import { suggestNumber } from './verbs/suggest-number.ts';
import { createTerm, listTerms, updateTerm } from './verbs/terms.ts';

export const verbs: VerbsOf<typeof contract> = {
  listDocuments,
  suggestNumber,
  getDocument,
  createDocument,
  updateDocument,
  setDocumentPublic,
  deleteDocument,
  addDocumentFile,
  downloadDocumentFile,
  removeDocumentFile,
  restoreDocumentFile,
  getDocumentText,
  addRelation,
  removeRelation,
  getFamily,
  listTerms,
  createTerm,
  updateTerm,
};
