import type { Verb } from '../../slice.ts';
import type { contract } from '../contract.ts';
import { openYear } from './open-year.ts';

export const listYearPapers: Verb<typeof contract.listYearPapers> = async (ctx, input) =>
  (await openYear(ctx, input)).view;
