import { sql } from 'kysely';
import { notFound } from '../../../kernel/problem.ts';
import type { Verb } from '../../slice.ts';
import { type contract, PAGE_SIZE } from '../contract.ts';
import { COUNT, hasWords, offsetOf } from '../queries/filter.ts';
import { getPlanRow, seesAllProjects } from '../queries/plans.ts';
import {
  readChanges,
  readVersions,
  selectTotalsAt,
  selectVersions,
  selectVisibleChanges,
} from '../queries/versions.ts';

export const listCapitalVersions: Verb<typeof contract.listCapitalVersions> = async (ctx, { id, page }) => {
  await getPlanRow(ctx, id);
  const query = selectVersions(ctx).where('v.plan_id', '=', id);
  const versions = await readVersions(ctx, query.limit(PAGE_SIZE).offset(offsetOf(page)));
  const { count } = await query.select(COUNT).executeTakeFirstOrThrow();
  if (seesAllProjects(ctx)) return { versions, count };
  const own = await selectVisibleChanges(ctx)
    .select(['c.version', COUNT])
    .where('c.plan_id', '=', id)
    .groupBy('c.version')
    .execute();
  const countOf = new Map(own.map((row) => [row.version, row.count]));
  return {
    count,
    versions: versions.map((one) => ({ ...one, changedLines: countOf.get(one.version) ?? 0 })),
  };
};

export const getCapitalVersion: Verb<typeof contract.getCapitalVersion> = async (ctx, input) => {
  const { id, version, show, q, page } = input;
  const [found] = await readVersions(
    ctx,
    selectVersions(ctx).where('v.plan_id', '=', id).where('v.version', '=', version),
  );
  if (!found) throw notFound({ vi: 'phiên bản này', en: 'version' });
  const ofPlan = selectVisibleChanges(ctx).where('c.plan_id', '=', id).where(hasWords(q));
  const query =
    show === 'changes'
      ? ofPlan.where('c.version', '=', version)
      : ofPlan.where('c.assigned', 'is not', null).where(sql<boolean>`c.version = (
          select max(version) from capital_line_change where line_id = c.line_id and version <= ${version})`);
  return {
    ...found,
    totals: await selectTotalsAt(ctx, id, version),
    totalsBefore: await selectTotalsAt(ctx, id, version - 1),
    lines: await readChanges(
      query.orderBy('p.code').orderBy('c.line_id').limit(PAGE_SIZE).offset(offsetOf(page)),
    ),
    ...(await query.select(COUNT).executeTakeFirstOrThrow()),
  };
};
