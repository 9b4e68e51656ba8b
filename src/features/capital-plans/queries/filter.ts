import { sql } from 'kysely';
import { fold } from '../../../kernel/folding.ts';
import type { Context } from '../../../store/context.ts';
import { type LineFilter, PAGE_SIZE } from '../contract.ts';
import { selectVisibleLines } from './lines.ts';

export const offsetOf = (page: number): number => (page - 1) * PAGE_SIZE;

/** A condition on `project as p`. */
export const hasWords = (q = '') =>
  sql<boolean>`(${sql.join(
    [
      sql`true`,
      ...fold(q)
        .split(/\s+/)
        .filter(Boolean)
        .map((word) => sql`strpos(p.folded, ${word}) > 0`),
    ],
    sql` and `,
  )})`;

/** The visible lines of all plans that match the filter. */
export const selectMatchingLines = (ctx: Context, filter: Omit<LineFilter, 'id' | 'page'>) => {
  let query = selectVisibleLines(ctx).where(hasWords(filter.q));
  if (filter.unitId) query = query.where('p.owner_unit_id', '=', filter.unitId);
  if (filter.projectId) query = query.where('p.id', '=', filter.projectId);
  if (filter.source) query = query.where('l.source', '=', filter.source);
  if (filter.kind) query = query.where('l.kind', '=', filter.kind);
  if (filter.programme) query = query.where('l.programme', '=', filter.programme);
  return query;
};

export const PLANNED = sql<string>`(l.assigned + l.added + l.adjusted)`;
export const COUNT = sql<number>`count(*)::int`.as('count');
