// The key projects of the term on one page: milestones, money, obstacles and the next decision of each.
import { z } from 'zod';
import { DecimalString } from '../../kernel/decimal.ts';
import { endpoint } from '../../kernel/endpoint.ts';
import { Day, Year } from '../../kernel/schemas.ts';
import { ProjectFigures } from '../disbursements/contract.ts';
import { Obstacle } from '../obstacles/contract.ts';
import { Project } from '../projects/contract.ts';

const KeyProject = Project.omit({ changes: true, mayReport: true }).extend({
  /** The figures of the disbursement page; null where the project has no capital in the year. */
  money: ProjectFigures.nullable(),
  /** Million đồng, from all sources and yearly plans up to this year. */
  paidToDate: DecimalString,
  /** Those that are open today, the earliest due first. */
  obstacles: z.array(Obstacle),
});
export type KeyProject = z.output<typeof KeyProject>;

export const contract = {
  listKeyProjects: endpoint({
    method: 'GET',
    path: '/api/key-projects',
    permission: 'investment.read',
    summary: 'The key projects that the caller may see with the money of a year, those that are behind first',
    input: z.object({ year: Year }),
    output: z.object({
      year: z.number().int(),
      /** Of the payments; null while nothing is reported. */
      cutOffOn: Day.nullable(),
      projects: z.array(KeyProject),
      /** Sums over these projects, in million đồng. `percent` is null where the plan is 0. */
      total: z.object({
        cost: DecimalString,
        plan: DecimalString,
        paid: DecimalString,
        percent: DecimalString.nullable(),
      }),
    }),
  }),
};
