import { isDeepStrictEqual } from 'node:util';
import { decimal } from '../../../../kernel/decimal.ts';
import type { InputOf } from '../../../../kernel/endpoint.ts';
import { HEDGE_FIELDS, hedgeOf } from '../../../../kernel/hedges.ts';
import { newId } from '../../../../kernel/ids.ts';
import { isPlanKind } from '../../../../kernel/measure-kinds.ts';
import { firstOf } from '../../../../kernel/must-get.ts';
import { invalidField, Problem, ruleBroken } from '../../../../kernel/problem.ts';
import type { MeasureRelation } from '../../../../kernel/stated.ts';
import type { Context } from '../../../../store/context.ts';
import { type DocumentFigure, isCount, listFigures, updateFigure } from '../../../document-figures/index.ts';
import { readerOf } from '../../../documents/index.ts';
import { type Indicator, selectIndicators } from '../../../indicators/index.ts';
import type { Verb } from '../../../slice.ts';
import type { contract, FactState, MeasureFact, SideForm } from '../../contract.ts';
import { findMeantSide } from '../../linking/forms.ts';
import { learnName } from '../../queries/learned.ts';
import { listPlanned } from '../../queries/planned.ts';
import {
  cutOffOf,
  findKindAs,
  isGrowthFigure,
  listAlike,
  measuredName,
  toFact,
  whoseOf,
} from '../../rules.ts';
import { type FigureToStore, toStore } from '../commit/values.ts';
import { forgetReplacedLinks } from './learned-links.ts';
import { moveFigures } from './move-figures.ts';
import { openSavedDocument } from './saved-document.ts';
import { storeAgain } from './store-again.ts';
import { listValuesOf, takeBackValues } from './take-back.ts';
import { getFigures, restoreRejected } from './withdraw-figures.ts';

type Input = InputOf<typeof contract.correctDocumentFigure>;

const refuseChange = (figure: DocumentFigure, { expectedAt }: Input): void => {
  if (figure.withdrawnAt !== null)
    throw ruleBroken('figure_withdrawn', {
      vi: 'Số này đã thôi dùng; hãy dùng lại trước khi sửa',
      en: 'This figure is withdrawn; restore it before correcting it',
    });
  if (expectedAt && Date.parse(expectedAt) !== Date.parse(figure.recordedAt))
    throw new Problem('conflict', 'figure_changed', {
      vi: 'Người khác vừa sửa số này; hãy xem lại rồi sửa',
      en: 'Somebody else just corrected this figure; look at it again',
    });
};

/** A growth rate and the numerator of a ratio repeat the value, and change with it. */
const withValue = (figure: DocumentFigure, value: string): DocumentFigure => ({
  ...figure,
  value,
  valueMin: null,
  valueMax: null,
  relations: figure.relations.map((one) => {
    if (one.type === 'yoy_pct' && isGrowthFigure(figure)) return { type: one.type, value };
    return one.type === 'ratio' && one.numerator === figure.value ? { ...one, numerator: value } : one;
  }),
});

const isComplete = ({ value, valueMin, valueMax, numerator, denominator }: MeasureRelation): boolean =>
  (value ?? valueMin ?? valueMax ?? numerator) != null && (denominator == null || decimal(denominator).gt(0));

export const withRelations = (
  figure: DocumentFigure,
  { relations, value }: Pick<Input, 'relations' | 'value'>,
): DocumentFigure => {
  if (!relations) return figure;
  const edited = relations.filter(
    (one) => !figure.relations.some((stored) => isDeepStrictEqual(stored, one)),
  );
  if (!edited.every(isComplete))
    throw invalidField('relations', 'incomplete', {
      vi: 'Mỗi so sánh cần một con số, và tổng số phải lớn hơn 0',
      en: 'Each comparison needs a number, and a total must be above 0',
    });
  if (relations.length === 0 && (value ?? figure.value ?? figure.valueMin ?? figure.valueMax) === null)
    throw invalidField('relations', 'required', {
      vi: 'Cần giá trị hoặc một so sánh; không muốn dùng số này thì bấm “Thôi dùng”',
      en: 'Enter a value or a comparison; to do without this figure, withdraw it',
    });
  return { ...figure, relations };
};

const withFields = (
  figure: DocumentFigure,
  { name, value, hedge, unit, kind, period = figure.period }: Input,
  read: MeasureFact | undefined,
): DocumentFigure => ({
  ...(value === undefined ? figure : withValue(figure, value)),
  ...(hedge && HEDGE_FIELDS[hedge]),
  name: name ?? figure.name,
  unit: unit ?? figure.unit,
  kind: kind ?? figure.kind,
  period,
  countedTo: period === figure.period ? figure.countedTo : read ? cutOffOf({ fact: read, period }) : null,
});

const getIndicator = async ({ db }: Context, figure: DocumentFigure, id: string): Promise<Indicator> => {
  const [indicator] = await selectIndicators(db, { ids: [id] });
  if (!indicator)
    throw invalidField('indicatorId', 'unknown', { vi: 'Không có chỉ tiêu này', en: 'No such indicator' });
  if (!figure.orgUnit || isCount(figure.subjectId))
    throw invalidField('indicatorId', 'not_linkable', {
      vi: 'Số của nơi khác và số đếm chỉ tiêu không gắn với chỉ tiêu được',
      en: 'A figure of another place or a count of targets cannot be linked to an indicator',
    });
  return indicator;
};

/** `form`: of the side figure that was linked in place of the figure. */
type Relinked = { figure: DocumentFigure; also: FigureToStore[]; form?: SideForm };

export const relink = async (
  ctx: Context,
  figure: DocumentFigure,
  indicatorId: Input['indicatorId'],
): Promise<Relinked> => {
  if (indicatorId === undefined || indicatorId === (figure.indicator?.id ?? null))
    return { figure, also: [] };
  if (indicatorId === null) return { figure: { ...figure, indicator: null, subjectId: newId() }, also: [] };
  const indicator = await getIndicator(ctx, figure, indicatorId);
  const plan = figure.orgUnit && (await listPlanned(ctx.db, figure.orgUnit.id)).get(indicatorId);
  const side = findMeantSide(toFact(figure), {
    ...indicator,
    ...plan,
    isGrowth: indicator.method === 'difference',
  });
  await learnName(ctx.db, {
    bodyId: ctx.body.id,
    name: measuredName(side ?? toFact(figure)),
    indicatorId,
    now: ctx.now,
  });
  if (!side)
    return { figure: { ...figure, indicator, subjectId: indicatorId, area: indicator.area }, also: [] };
  const whose = whoseOf(figure);
  return {
    figure,
    form: side.form,
    also: [
      {
        ...toStore({ fact: side, period: figure.period, indicator, whose }, figure.source.documentId),
        note: side.note,
      },
    ],
  };
};

export const summaryOf = ({ name, value, unit, kind, period, indicator, ...rest }: DocumentFigure) => ({
  ...{ name, value, unit, kind, period },
  hedge: hedgeOf(rest),
  relations: rest.relations,
  place: rest.orgUnit?.name ?? rest.place,
  indicator: indicator?.code ?? null,
});

/** Estimates and results stand side by side in a document, so only a change to or from a plan is passed on. */
const frameChange = (figure: DocumentFigure, { period, kind }: Input): Pick<Input, 'period' | 'kind'> => ({
  ...(period && period !== figure.period && { period }),
  ...(kind && isPlanKind(kind) !== isPlanKind(figure.kind) && { kind }),
});

/** A figure that returns to the results is an estimate again if it was read as one. */
const withFrameOf = (
  figure: DocumentFigure,
  { period, kind }: Pick<Input, 'period' | 'kind'>,
  read: MeasureFact | undefined,
): DocumentFigure => {
  const asRead = kind && read && findKindAs(read, isPlanKind(kind));
  return withFields(figure, { id: figure.id, period, kind: asRead ?? kind }, read);
};

const getAlike = async (ctx: Context, figure: DocumentFigure, input: Input): Promise<DocumentFigure[]> => {
  if (!input.withAlike || (input.place === undefined && Object.keys(frameChange(figure, input)).length === 0))
    return [];
  const ofDocument = await listFigures(ctx.db, readerOf(ctx), { documentIds: [figure.source.documentId] });
  const ids = listAlike(figure, ofDocument).map(({ id }) => id);
  return ids.length > 0 ? getFigures(ctx, ids) : [];
};

export const correctDocumentFigure: Verb<typeof contract.correctDocumentFigure> = async (ctx, input) => {
  const before = firstOf(await getFigures(ctx, [input.id]));
  refuseChange(before, input);
  const alike = await getAlike(ctx, before, input);
  const document = await openSavedDocument(ctx, before.source.documentId);
  const values = await listValuesOf(ctx, [before, ...alike]);
  const changed = [
    withFields(withRelations(before, input), input, document.readOf(before)?.fact),
    ...alike.map((one) => withFrameOf(one, frameChange(before, input), document.readOf(one)?.fact)),
  ];
  const placed = input.place === undefined ? changed : await moveFigures(ctx, changed, input.place);
  const { figure, also, form } = await relink(ctx, firstOf(placed), input.indicatorId);
  // A figure of another place loses its indicator, whatever its name means.
  if (input.indicatorId !== undefined && figure.orgUnit)
    await forgetReplacedLinks(ctx, document, { before, indicatorId: input.indicatorId, form });
  const moved = placed.slice(1);
  for (const one of [figure, ...moved])
    await updateFigure(ctx.db, { personId: ctx.actor?.personId ?? null, now: ctx.now }, one);
  const state: FactState = {
    status: 'accepted',
    // A figure that was chosen over that of a newer document stays chosen.
    isPreferred: values.some(
      ({ indicatorId, unit, period }) =>
        indicatorId === figure.subjectId && unit.id === figure.orgUnit?.id && period === figure.period,
    ),
    ...(input.indicatorId === null && { link: { to: 'nothing' } }),
  };
  const isRedefined =
    input.indicatorId === null || figure.subjectId !== before.subjectId || figure.name !== before.name;
  const lost = await storeAgain(ctx, document, {
    ids: placed.map(({ id }) => id),
    values,
    edited: { id: figure.id, state, isRedefined: isRedefined || also.length > 0, also },
  });
  await takeBackValues(ctx, lost, [before, ...alike]);
  ctx.record({
    verb: 'readings.correct_figure',
    objectType: 'document',
    objectId: figure.source.documentId,
    data: {
      figureId: figure.id,
      name: figure.name,
      was: summaryOf(before),
      is: summaryOf(figure),
      ...(moved.length > 0 && { alikeIds: moved.map(({ id }) => id) }),
    },
  });
  await restoreRejected(ctx, [before, ...alike]);
  return { recordedAt: ctx.now };
};
