// Decisions about a plan: its three steps, transfers between projects, and what becomes of unpaid capital.
import { z } from 'zod';
import { DecimalString } from '../../../kernel/decimal.ts';
import { Amount } from '../../../kernel/money.ts';
import type { Words } from '../../../kernel/problem.ts';
import { Day, Id, Instant, OptionalLine } from '../../../kernel/schemas.ts';
import { CapitalLine, DocumentRef, ProjectRef, Ref } from './plan.ts';
import { CapitalKind, NationalProgramme, Source } from './terms.ts';

/** One of `documentId` and `documentNumber` is required. */
export const DecisionInput = z.object({
  decidedOn: Day,
  documentId: Id.nullish(),
  documentNumber: OptionalLine(100),
});
export type DecisionInput = z.output<typeof DecisionInput>;

export const Decision = z.object({
  decidedOn: Day,
  /** Null also where the caller may not see it. */
  document: DocumentRef.nullable(),
  documentNumber: z.string().nullable(),
});
export type Decision = z.output<typeof Decision>;

export const STEPS = ['opinion', 'decision', 'assignment'] as const;
export const StepName = z.enum(STEPS);
export type StepName = z.output<typeof StepName>;
export const STEP_NAMES: Record<StepName, Words> = {
  opinion: { vi: 'Cấp ủy cho ý kiến', en: 'The Party committee gives its opinion' },
  decision: { vi: 'Hội đồng nhân dân quyết định', en: "The People's Council decides" },
  assignment: { vi: 'Ủy ban nhân dân giao vốn', en: "The People's Committee assigns" },
};
export const Step = Decision.extend({ step: StepName, note: z.string().nullable() });
export type Step = z.output<typeof Step>;

/** The receiving line has the source, kind and programme of the giving one; it is created where it is missing. */
export const MoveInput = z.object({ fromLineId: Id, toProjectId: Id, amount: Amount });

export const Transfer = z.object({
  id: Id,
  planId: Id,
  state: z.enum(['proposed', 'decided', 'rejected', 'withdrawn']),
  /** Null for callers who see only some projects, because it may name the others. */
  reason: z.string().nullable(),
  proposedBy: Ref.nullable(),
  proposedAt: Instant,
  decision: Decision.nullable(),
  note: z.string().nullable(),
  version: z.number().int().nullable(),
  total: DecimalString,
  moves: z.array(
    z.object({
      /** Null where the caller may not see the project. */
      from: ProjectRef.nullable(),
      to: ProjectRef.nullable(),
      source: Source,
      kind: CapitalKind,
      programme: NationalProgramme.nullable(),
      amount: DecimalString,
    }),
  ),
});
export type Transfer = z.output<typeof Transfer>;

const CARRY_CASES = [
  'national',
  'land_clearance',
  'finishing',
  'disaster',
  'abroad',
  'only_project',
  'other',
] as const;
export const CarryCase = z.enum(CARRY_CASES);
export type CarryCase = z.output<typeof CarryCase>;
export const CARRY_CASE_NAMES: Record<CarryCase, Words> = {
  national: { vi: 'Dự án quan trọng quốc gia', en: 'Project of national importance' },
  land_clearance: { vi: 'Bồi thường, giải phóng mặt bằng', en: 'Compensation and land clearance' },
  finishing: { vi: 'Hoàn thành, năm sau không có vốn', en: 'Finishing, with no capital next year' },
  disaster: { vi: 'Ảnh hưởng của thiên tai, thảm họa', en: 'Affected by a disaster' },
  abroad: { vi: 'Dự án ở nước ngoài', en: 'Work abroad' },
  only_project: { vi: 'Đơn vị chỉ có một dự án', en: 'The only project of its unit' },
  other: { vi: 'Trường hợp khác được cho phép', en: 'Another permitted case' },
};

/** Replaces what was recorded for the line; two zeros remove the record. */
export const CarryOverInput = z.object({
  lineId: Id,
  carried: Amount.default('0'),
  cancelled: Amount.default('0'),
  case: CarryCase.nullish(),
});
export type CarryOverInput = z.output<typeof CarryOverInput>;

export const UnpaidLine = CapitalLine.extend({
  unpaid: DecimalString,
  outcome: Decision.extend({
    carried: DecimalString,
    cancelled: DecimalString,
    case: CarryCase.nullable(),
    payableUntil: Day.nullable(),
  }).nullable(),
});
export type UnpaidLine = z.output<typeof UnpaidLine>;
