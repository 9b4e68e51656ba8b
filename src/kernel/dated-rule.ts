// Legal thresholds and deadlines as data. A record is judged by the rule in force on its own date, not today's.
import { z } from 'zod';
import { Day } from './schemas.ts';

export const RuleBasis = z.object({
  /** "Luật 58/2024/QH15". */
  basis: z.string(),
  validFrom: Day,
  /** The last day in force; null while it still is. */
  validTo: Day.nullable(),
  /** False where the values were not read in the legal text; pages then mark them as unconfirmed. */
  isConfirmed: z.boolean(),
});
export type RuleBasis = z.output<typeof RuleBasis>;

export type DatedRule<Value> = RuleBasis & { value: Value };

export const findRuleOn = <Value>(rules: readonly DatedRule<Value>[], day: string): DatedRule<Value> | null =>
  rules.find(({ validFrom, validTo }) => validFrom <= day && (validTo === null || day <= validTo)) ?? null;
