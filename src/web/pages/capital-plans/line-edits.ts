// Changes of lines that are typed but not saved yet. They are kept across pages, filters and a reload.
import type { CapitalLine, LineInput, PlanHead, Priority } from '../../../features/capital-plans/contract.ts';
import { keyOfLine, plannedOf } from '../../../features/capital-plans/rules.ts';
import { useDraft } from '../../use-draft.ts';
import { readAmount, typedAmount } from './typed-amount.ts';

export const PARTS = ['assigned', 'added', 'adjusted'] as const;
type Part = (typeof PARTS)[number];

type EditedLine = Pick<CapitalLine, 'projectId' | 'projectName' | 'source' | 'kind' | 'programme'>;
/** Only the fields that were touched; amounts as typed. */
type Typed = Partial<Record<Part, string>> & {
  priority?: Priority | null;
  payableUntil?: string;
  remove?: boolean;
};
export type LineEdit = { line: EditedLine; stored: CapitalLine | null; typed: Typed };

/** Null while an amount is not valid. */
export const toLineInput = ({ line, typed }: LineEdit): LineInput | null => {
  const key = { projectId: line.projectId, source: line.source, kind: line.kind, programme: line.programme };
  if (typed.remove) return { ...key, remove: true };
  const input: LineInput = { ...key, priority: typed.priority, payableUntil: typed.payableUntil };
  for (const part of PARTS) {
    const text = typed[part];
    if (text === undefined) continue;
    const { amount } = readAmount(text, part === 'adjusted');
    if (amount === undefined) return null;
    input[part] = amount;
  }
  return input;
};

/** Null for a removed line, and while an amount is not valid. */
export const plannedAfter = (edit: LineEdit): string | null => {
  const input = toLineInput(edit);
  if (!input || input.remove) return null;
  const amount = (part: Part) => input[part] ?? edit.stored?.[part] ?? '0';
  return plannedOf({ assigned: amount('assigned'), added: amount('added'), adjusted: amount('adjusted') });
};

const isUnchanged = ({ stored, typed }: LineEdit): boolean =>
  stored !== null &&
  !typed.remove &&
  typed.payableUntil === undefined &&
  (typed.priority === undefined || typed.priority === stored.priority) &&
  PARTS.every((part) => typed[part] === undefined || typed[part] === typedAmount(stored[part]));

export const useLineEdits = (plan: PlanHead) => {
  const empty = { baseVersion: plan.version, edits: {} as Record<string, LineEdit> };
  const { value, change, reset } = useDraft(`capital.lines.${plan.id}`, empty);
  const undo = (line: EditedLine) =>
    change(({ baseVersion, edits: { [keyOfLine(line)]: _, ...edits } }) => ({ baseVersion, edits }));
  const set = (line: EditedLine, stored: CapitalLine | null, typed: Typed) =>
    change(({ baseVersion, edits: { [keyOfLine(line)]: earlier, ...others } }) => {
      const edit = { line, stored, typed: { ...earlier?.typed, ...typed } };
      return {
        baseVersion: earlier || Object.keys(others).length ? baseVersion : plan.version,
        edits: isUnchanged(edit) ? others : { ...others, [keyOfLine(line)]: edit },
      };
    });
  const of = (line: EditedLine): LineEdit | undefined => value.edits[keyOfLine(line)];
  return { baseVersion: value.baseVersion, all: Object.values(value.edits), of, set, undo, reset };
};
export type LineEdits = ReturnType<typeof useLineEdits>;
