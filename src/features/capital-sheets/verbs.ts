import type { VerbsOf } from '../slice.ts';
import type { contract } from './contract.ts';
import { exportCapitalSheet } from './verbs/export.ts';
import { importCapitalSheet, previewCapitalSheet } from './verbs/import.ts';

export const verbs: VerbsOf<typeof contract> = {
  previewCapitalSheet,
  importCapitalSheet,
  exportCapitalSheet,
};
