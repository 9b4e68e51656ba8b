// Makes a number of a document the result of a target, with the functions that add, correct and withdraw figures.
import { decimal } from '../../../kernel/decimal.ts';
import type { InputOf } from '../../../kernel/endpoint.ts';
import { invalidField, Problem, ruleBroken } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { type DocumentFigure, listFigures } from '../../document-figures/index.ts';
import { readerOf } from '../../documents/index.ts';
import { addDocumentFigure, correctDocumentFigure, withdrawFigures } from '../../readings/index.ts';
import type { Verb } from '../../slice.ts';
import type { contract } from '../contract.ts';
import { findSide, isTellingName, isYearResult, linkedValue } from '../search/linking.ts';
import type { Target } from '../search/target.ts';
import { indicatorsOf, listTargets, pickTarget } from './open-year.ts';

type Input = InputOf<typeof contract.chooseResult>;

const listFiguresOf = (ctx: Context, documentId: string) =>
  listFigures(ctx.db, readerOf(ctx), { documentIds: [documentId] });

const getChosen = (
  figures: readonly DocumentFigure[],
  input: Input,
  targets: readonly Target[],
): DocumentFigure => {
  const figure = figures.find(({ id }) => id === input.figureId);
  if (!figure)
    throw invalidField('figureId', 'unknown', {
      vi: 'Văn bản không có số này, hoặc số đã thôi dùng',
      en: 'The document has no such figure, or it is withdrawn',
    });
  const value = linkedValue(figure, pickTarget(targets, input.indicatorId), indicatorsOf(targets));
  if (value === null || !decimal(value).eq(input.value))
    throw new Problem('conflict', 'figure_changed', {
      vi: 'Người khác vừa sửa số này; hãy xem lại rồi chọn',
      en: 'Somebody else just changed this figure; look at it again',
    });
  return figure;
};

const frameOf = ({ year, isEstimate }: Input) =>
  ({ kind: isEstimate ? 'estimate' : 'actual', period: String(year) }) as const;

const addFigure = async (ctx: Context, input: Input, { name, unit }: Target): Promise<string> => {
  const { indicatorId, source, value, hedge } = input;
  return (
    await addDocumentFigure(ctx, { ...source, ...frameOf(input), name, value, hedge, unit, indicatorId })
  ).id;
};

const linkFigure = async (
  ctx: Context,
  input: Input,
  target: Target,
  figure: DocumentFigure,
): Promise<string> => {
  const { id } = figure;
  // The name of a linked figure is learned, and "Số chính thức" would take other figures to this target.
  const isRenamed = !findSide(figure, target) && !isTellingName(figure.name, target.name);
  await correctDocumentFigure(ctx, {
    id,
    ...frameOf(input),
    place: null,
    ...(isRenamed && { name: target.name }),
  });
  // Moving a figure gives it a subject by its name, so the link is a second step.
  await correctDocumentFigure(ctx, { id, indicatorId: target.indicatorId });
  return id;
};

/** The figure from which the target has its result: its own, or one with that growth or share. */
const findSource = async (ctx: Context, target: Target): Promise<DocumentFigure | undefined> => {
  const source = target.result?.source;
  const here = (source ? await listFiguresOf(ctx, source.documentId) : []).filter(
    (one) => one.source.start === source?.start && isYearResult(one, target),
  );
  return here.find(({ subjectId }) => subjectId === target.indicatorId) ?? here[0];
};

export const chooseResult: Verb<typeof contract.chooseResult> = async (ctx, input) => {
  const { year, indicatorId, source, value } = input;
  const targets = await listTargets(ctx, year);
  const target = pickTarget(targets, indicatorId);
  const own = await listFiguresOf(ctx, source.documentId);
  const chosen = input.figureId ? getChosen(own, input, targets) : null;

  const withdrawnFigureIds: string[] = [];
  const withdraw = async ({ id, subjectId }: DocumentFigure) => {
    const other = targets.find((one) => one !== target && one.indicatorId === subjectId);
    if (other)
      throw ruleBroken('figure_of_other_target', {
        vi: `Kết quả đang dùng đi kèm số của “${other.name}” trong một văn bản được ưu tiên hơn; hãy sửa số đó ở trang văn bản`,
        en: `The result in use is stated with the figure of “${other.name}” in a document that has precedence; correct it there`,
      });
    await withdrawFigures(ctx, [id]);
    withdrawnFigureIds.push(id);
  };
  // A document has one figure of an indicator for a period.
  for (const one of own)
    if (one.id !== input.figureId && one.subjectId === indicatorId && isYearResult(one, target))
      await withdraw(one);
  const figureId = await (chosen ? linkFigure(ctx, input, target, chosen) : addFigure(ctx, input, target));
  // A newer document precedes it, and so does a result an estimate.
  for (;;) {
    const now = pickTarget(await listTargets(ctx, year), indicatorId);
    if (now.result && decimal(now.result.value).eq(value)) return { figureId, withdrawnFigureIds };
    const rival = await findSource(ctx, now);
    if (!rival || rival.id === figureId)
      throw ruleBroken('result_not_replaced', {
        vi: `“${target.name}” đang dùng số nhập tay hoặc số do Plenum tính; hãy sửa số đó ở trang của chỉ tiêu`,
        en: `“${target.name}” has an entered or computed result; change that on the page of the indicator`,
      });
    await withdraw(rival);
  }
};
