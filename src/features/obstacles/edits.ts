import type { EditsOf } from '../slice.ts';
import type { contract } from './contract.ts';
import { readObstacle } from './queries.ts';

export const edits: EditsOf<typeof contract> = {
  updateObstacle: {
    read: (ctx, { id }) => readObstacle(ctx, id),
    labels: {
      cause: { vi: 'Nguyên nhân', en: 'Cause' },
      text: { vi: 'Nội dung vướng mắc', en: 'Obstacle' },
      sinceOn: { vi: 'Phát sinh từ ngày', en: 'Since' },
    },
  },
};
