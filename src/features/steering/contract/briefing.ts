// What a meeting looks at. It is stored at the closing, so a field added later must be optional.
import { z } from 'zod';
import { DecimalString } from '../../../kernel/decimal.ts';
import { Day, Id } from '../../../kernel/schemas.ts';
import { Figures, Pace } from '../../disbursements/contract.ts';
import { Move } from '../../investment-reports/contract.ts';
import { Obstacle } from '../../obstacles/contract.ts';
import { Conclusion } from './conclusion.ts';

const SlowProject = z.object({
  id: Id,
  name: z.string(),
  unit: z.object({ id: Id, name: z.string() }),
  plan: DecimalString,
  paid: DecimalString,
  percent: DecimalString.nullable(),
  expectedPercent: DecimalString.nullable(),
  pointsBehind: DecimalString.nullable(),
  pace: Pace,
});
export type SlowProject = z.output<typeof SlowProject>;

/** The slowest ones; `slowCount` counts all. */
export const MAX_SLOW_PROJECTS = 100;

export const Briefing = z.object({
  /** Obstacles and earlier conclusions are as of this day. */
  takenOn: Day,
  cutOffOn: Day,
  paymentEndsOn: Day,
  illustrative: z.boolean(),
  /** Null where the year has no plan. Million đồng. */
  total: Figures.pick({
    plan: true,
    paid: true,
    registered: true,
    atRisk: true,
    assignedRate: true,
    planRate: true,
  }).nullable(),
  carriedOver: Figures.pick({ plan: true, paid: true, planRate: true }),
  projectCount: z.number().int(),
  slowCount: z.number().int(),
  slow: z.array(SlowProject),
  obstacles: z.array(Obstacle),
  moves: z.array(Move),
  /** The sum of the transfers that await a decision. */
  pendingTransfers: DecimalString,
  followUp: z.array(Conclusion),
  /** Disagreeing sums and missing reports, in Vietnamese. */
  warnings: z.array(z.string()),
});
export type Briefing = z.output<typeof Briefing>;
