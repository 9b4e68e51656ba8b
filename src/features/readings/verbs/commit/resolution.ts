import { upperFirst } from '../../../../kernel/format.ts';
import { Problem, ruleBroken } from '../../../../kernel/problem.ts';
import type { Context } from '../../../../store/context.ts';
import { nameAddition } from '../../../assessments/index.ts';
import { listFigures } from '../../../document-figures/index.ts';
import { SEES_ALL } from '../../../documents/index.ts';
import {
  addTarget,
  adoptSignedResolution,
  createResolution,
  type TargetFields,
  updateResolution,
} from '../../../resolutions/index.ts';
import type { CommitResult, ReviewFact } from '../../contract.ts';
import type { ExtractedFacts } from '../../queries/readings.ts';
import { measuredName, operatorOf } from '../../rules.ts';
import { baselinesOf } from './baselines.ts';
import { listIncidental } from './incidental.ts';
import { unknownOwner } from './owners.ts';
import type { Linked } from './subjects.ts';

type Drafted = Pick<CommitResult, 'resolutionId' | 'targets' | 'taskGroups' | 'errors'>;
type Wanted = {
  title: string;
  theme: string | null;
  period: string;
  documentId: string;
  taskGroups: readonly Extract<ReviewFact, { kind: 'task_group' }>[];
  targets: readonly Linked[];
  clauses: ExtractedFacts['clauses'];
};

/** `isIncidental`: the indicator has the words of a report, which are no name for a target. */
const titleOf = ({ fact, indicator }: Linked, isIncidental: boolean): string | null => {
  const name = isIncidental ? upperFirst(measuredName(fact)) : indicator.nameVi;
  // The indicator measures the reduction; the target keeps the words of the resolution.
  if (fact.change === 'by') return upperFirst(fact.indicator);
  // "Có thêm 2 huyện, [22 xã đạt chuẩn]": the plan's own words do not show that it is an addition.
  if (fact.isAddition && !/thêm/iu.test(fact.text)) return nameAddition(name);
  return name === indicator.nameVi ? null : name;
};

export const targetOf = (
  one: Linked,
  wanted: Pick<Wanted, 'period' | 'documentId'>,
  isIncidental = false,
): TargetFields => ({
  title: titleOf(one, isIncidental)?.slice(0, 300) || null,
  indicatorId: one.indicator.id,
  period: one.fact.period ?? wanted.period,
  operator: operatorOf(one.fact, one.indicator.direction),
  params: {},
  unitId: one.state.unitId ?? null,
  ownerUnitId: one.ownerUnitId,
  illustrative: false,
  parts: [],
  baselines: baselinesOf(one, wanted.documentId),
});

/** Creates a draft resolution with the valid targets, and returns the reasons for the others. */
export const draftResolution = async (ctx: Context, wanted: Wanted): Promise<Drafted> => {
  const { id } = await createResolution(ctx, {
    title: wanted.title,
    theme: wanted.theme,
    period: wanted.period,
    documentId: wanted.documentId,
  });
  // A plan may restart the numbering of groups in each part; here it is continuous.
  const taskGroups = wanted.taskGroups
    .slice(0, 99)
    .map((group, i) => ({ no: i + 1, title: group.title.slice(0, 1000), text: null }));
  await updateResolution(ctx, {
    id,
    title: wanted.title,
    theme: wanted.theme,
    documentId: wanted.documentId,
    clauses: wanted.clauses,
    taskGroups,
  });
  const errors: Drafted['errors'] = [];
  const subjectIds = wanted.targets.map(({ subjectId }) => subjectId);
  const stated = subjectIds.length ? await listFigures(ctx.db, SEES_ALL, { subjectIds }) : [];
  const incidental = await listIncidental(
    ctx,
    stated.filter(({ source }) => source.documentId !== wanted.documentId),
  );
  let targets = 0;
  for (const one of wanted.targets) {
    try {
      await addTarget(ctx, { id, ...targetOf(one, wanted, incidental.has(one.subjectId)) });
      targets += 1;
      if (one.fact.owner && !one.ownerUnitId)
        errors.push({ factId: one.fact.id, message: unknownOwner(one.fact.owner) });
    } catch (error) {
      if (!(error instanceof Problem)) throw error;
      errors.push({ factId: one.fact.id, message: error.fields[0]?.message ?? error.detail });
    }
  }
  return { resolutionId: id, targets, taskGroups: taskGroups.length, errors };
};

/** `missing`: the number of its targets that are doubtful or were rejected. Only an amendment could add them later. */
export const adoptDrafted = async (
  ctx: Context,
  { id, adoptedOn, missing }: { id: string; adoptedOn: string; missing: number },
): Promise<void> => {
  if (missing > 0)
    throw ruleBroken('targets_missing', {
      vi: `Còn ${missing} chỉ tiêu cần xem lại hoặc chưa lưu được; hãy nhận, sửa hoặc bỏ chúng, hoặc lưu nghị quyết là dự thảo`,
      en: `Targets are doubtful or cannot be saved (${missing}); accept, correct or exclude them, or save a draft`,
    });
  try {
    await adoptSignedResolution(ctx, { id, adoptedOn });
  } catch (error) {
    if (!(error instanceof Problem)) throw error;
    const fields = error.fields.map((one) => ({ ...one, field: `resolution.${one.field}` }));
    throw new Problem(error.code, error.reason, error.detail, fields, error.related);
  }
};
