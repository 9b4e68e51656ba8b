// Makes a target of a saved plan by the rules for saving a resolution: with its indicator, source and reported results.
import { newId } from '../../../../kernel/ids.ts';
import { isPlanKind } from '../../../../kernel/measure-kinds.ts';
import { firstOf } from '../../../../kernel/must-get.ts';
import { getPeriod } from '../../../../kernel/period.ts';
import { invalidField, ruleBroken } from '../../../../kernel/problem.ts';
import type { Context } from '../../../../store/context.ts';
import { type DocumentFigure, isCount, setFigureSubject } from '../../../document-figures/index.ts';
import {
  addTarget,
  amendResolution,
  coversYear,
  nameOfTarget,
  type Resolution,
  readResolution,
  withParts,
} from '../../../resolutions/index.ts';
import type { Verb } from '../../../slice.ts';
import type { contract, FactState } from '../../contract.ts';
import { targetOf } from '../commit/resolution.ts';
import { findSubjects, isLinked, type Linked } from '../commit/subjects.ts';
import { linkToTargets } from './link-to-targets.ts';
import { toDecided } from './saved-document.ts';
import { getFigures } from './withdraw-figures.ts';

/** With the figure's indicator, else one that matches its name, else a new one. */
const linkPlan = async (ctx: Context, figure: DocumentFigure): Promise<Linked> => {
  const { kind, orgUnit, indicator, withdrawnAt, subjectId } = figure;
  if (!isPlanKind(kind) || !orgUnit || withdrawnAt !== null || isCount(subjectId))
    throw ruleBroken('not_a_plan', {
      vi: 'Chỉ lập được chỉ tiêu từ số kế hoạch đang dùng của địa phương mình; hãy sửa số này trước',
      en: 'Only a plan of this body that is in use can become a target; correct the figure first',
    });
  const state: FactState = {
    status: 'accepted',
    unitId: orgUnit.id,
    ...(indicator && { link: { to: 'indicator', indicatorId: indicator.id } }),
  };
  const plan = firstOf(
    (await findSubjects(ctx, newId(), [{ ...toDecided(figure), state }], { isResolution: true })).found,
  );
  if (isLinked(plan)) return plan;
  throw ruleBroken('unit_missing', {
    vi: 'Số này chưa có đơn vị tính; hãy bấm “Sửa” để ghi thêm',
    en: 'This figure has no unit of measurement; correct it first',
  });
};

const refuseUnfit = (resolution: Resolution, { indicator, whose, period }: Linked): void => {
  if (!coversYear(resolution.period, getPeriod(period).year))
    throw invalidField('resolutionId', 'other_period', {
      vi: 'Hãy chọn nghị quyết cùng kỳ với số kế hoạch này',
      en: 'Choose a resolution for the period of this plan',
    });
  const same = withParts(resolution.targets).find(
    (one) => one.indicator?.id === indicator.id && one.unit.id === whose.unitId && one.period === period,
  );
  if (same)
    throw ruleBroken('target_exists', {
      vi: `Nghị quyết đã có chỉ tiêu “${nameOfTarget(same).vi}”; muốn đổi mức, hãy sửa ở trang nghị quyết`,
      en: `The resolution already has the target “${nameOfTarget(same).en}”; change its plan there`,
    });
};

export const addTargetFromFigure: Verb<typeof contract.addTargetFromFigure> = async (
  ctx,
  { id, resolutionId },
) => {
  // Two requests for the same target must see each other.
  await ctx.db.selectFrom('resolution').select('id').where('id', '=', resolutionId).forUpdate().execute();
  const resolution = await readResolution(ctx, resolutionId);
  const figure = firstOf(await getFigures(ctx, [id]));
  const { documentId } = figure.source;
  const plan = await linkPlan(ctx, figure);
  refuseUnfit(resolution, plan);
  const draft = resolution.status === 'draft' ? resolution : await amendResolution(ctx, { id: resolutionId });
  const target = await addTarget(ctx, {
    id: draft.id,
    ...targetOf(plan, { period: plan.period, documentId }),
  });
  await setFigureSubject(ctx.db, [id], plan.indicator.id);
  await linkToTargets(ctx, null, [plan]);
  ctx.record({
    verb: 'readings.add_target',
    objectType: 'document',
    objectId: documentId,
    data: { figureId: id, name: figure.name, targetId: target.id },
  });
  return { resolutionId: draft.id, targetId: target.id };
};
