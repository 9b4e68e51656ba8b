import type { SteppedOf, VerbsOf } from '../slice.ts';
import type { contract } from './contract.ts';
import { commitReading } from './verbs/commit-reading.ts';
import { listChanges, saveDecisions } from './verbs/decisions.ts';
import { correctReadingFrame, listReadingFrames } from './verbs/frames.ts';
import { getReading, listReadingFacts } from './verbs/get-reading.ts';
import { listReadings, restoreReading, startReading, throwAwayReading } from './verbs/readings.ts';
import { addDocumentFigure } from './verbs/saved/add-figure.ts';
import { addTargetFromFigure } from './verbs/saved/add-target.ts';
import { correctDocumentFigure } from './verbs/saved/correct-figure.ts';
import { listUnreadPassages } from './verbs/saved/unread-passages.ts';
import { restoreDocumentFigures, withdrawDocumentFigures } from './verbs/saved/withdraw-figures.ts';
import { continueScan, getScannedPage, stopScan } from './verbs/scans.ts';
import { suggestIndicators } from './verbs/suggest-indicators.ts';

export const stepped = { getReading, listReadingFacts } satisfies SteppedOf<typeof contract>;

export const verbs: Omit<VerbsOf<typeof contract>, keyof typeof stepped> = {
  listUnreadPassages,
  addDocumentFigure,
  correctDocumentFigure,
  addTargetFromFigure,
  withdrawDocumentFigures,
  restoreDocumentFigures,
  listReadingFrames,
  correctReadingFrame,
  listReadings,
  startReading,
  getScannedPage,
  stopScan,
  continueScan,
  suggestIndicators,
  listChanges,
  saveDecisions,
  throwAwayReading,
  restoreReading,
  commitReading,
};
