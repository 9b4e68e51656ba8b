// The sixty projects of the demonstration, with their decisions and decided sources.
import { type ProjectDraft, saveProjects } from '../../../src/features/projects/index.ts';
import { localDay } from '../../../src/kernel/format.ts';
import { mustGet } from '../../../src/kernel/must-get.ts';
import { addDays } from '../../../src/kernel/public-holidays.ts';
import { millions, sumOf } from '../../demo-capital.ts';
import type { Seeder } from '../../seeder.ts';
import { MEDIUM_TERM_LINES, YEAR_2020_LINES } from './capital-lines.ts';
import { type DemoDay, KEY_PROJECTS } from './key-projects.ts';
import { OTHER_PROJECTS } from './other-projects.ts';

const OFFICE = 'vanphong';
const COUNCIL = 'HĐND tỉnh';
const COMMITTEE = 'UBND tỉnh';

type Units = ReadonlyMap<string, string>;

const toDay = (day: DemoDay): string =>
  typeof day === 'string' ? day : addDays(localDay(new Date().toISOString()), day);

const sourcesOf = (code: string) =>
  MEDIUM_TERM_LINES.filter((line) => line.code === code).map(({ source }) => ({ source }));

const draftKeyProjects = (units: Units): ProjectDraft[] =>
  KEY_PROJECTS.map(
    ({ owner, with: others, cost, position, approvedOn, starts, ends, milestones, next, ...project }) => {
      const totalCost = String(millions(cost[0]));
      return {
        ...project,
        kind: 'key_work',
        ownerUnitId: mustGet(units, owner),
        contributorIds: others.map((code) => mustGet(units, code)),
        investor: 'Ban Quản lý dự án tỉnh',
        totalCost,
        latitude: position[0],
        longitude: position[1],
        startsOn: toDay(starts),
        endsOn: toDay(ends),
        sources: sourcesOf(project.code),
        milestones: milestones.map(([name, planned, actual]) => ({
          name,
          plannedOn: toDay(planned),
          actualOn: actual === undefined ? null : toDay(actual),
        })),
        decisions: [
          { kind: 'policy', decider: COUNCIL, decidedOn: project.decidedOn },
          { kind: 'approval', decider: COMMITTEE, decidedOn: approvedOn, amount: totalCost },
        ],
        nextDecision: next && {
          subject: next.subject,
          decider: COMMITTEE,
          dueOn: toDay(next.inDays),
          options: next.options.map(([name, billions, note]) => ({
            name,
            amount: String(millions(billions)),
            note,
          })),
        },
        note: 'Số liệu, ngày tháng minh họa của bản trình diễn.',
      };
    },
  );

const draftOtherProjects = (units: Units): ProjectDraft[] =>
  OTHER_PROJECTS.map(({ code, name, owner, place, sector, fieldClass, firstYear }) => {
    const lines = [...YEAR_2020_LINES, ...MEDIUM_TERM_LINES].filter((line) => line.code === code);
    const totalCost = String(Math.ceil(sumOf(lines, (line) => line.assigned + line.added) / 500) * 500);
    return {
      code,
      name,
      place,
      sector,
      fieldClass,
      totalCost,
      kind: 'public_investment',
      ownerUnitId: mustGet(units, owner),
      status: 'finished',
      decidedOn: `${firstYear}-01-06`,
      startsOn: `${firstYear}-03-01`,
      endsOn: `${firstYear + 2}-12-31`,
      sources: sourcesOf(code),
      decisions: [
        { kind: 'approval', decider: COMMITTEE, decidedOn: `${firstYear}-01-08`, amount: totalCost },
      ],
    };
  });

const draftOverruns = (drafts: readonly ProjectDraft[]): ProjectDraft[] =>
  KEY_PROJECTS.flatMap(({ code, cost: [, adjusted] }) => {
    if (adjusted === undefined) return [];
    const totalCost = String(millions(adjusted));
    const earlier = drafts.find((draft) => draft.code === code)?.decisions ?? [];
    const decision = {
      kind: 'adjustment',
      decider: COMMITTEE,
      decidedOn: '2021-11-18',
      amount: totalCost,
    } as const;
    return [{ code, totalCost, decisions: [...earlier, decision] }];
  });

/** Returns the project ids by code. */
export const seedProjects = async ({ run }: Seeder, units: Units): Promise<Map<string, string>> => {
  const drafts = [...draftKeyProjects(units), ...draftOtherProjects(units)].map((draft) => ({
    ...draft,
    isPublic: true,
    illustrative: true,
  }));
  const saved = await run(OFFICE, `${toDay(-3)} 08:30`, (ctx) =>
    saveProjects(ctx, drafts, { reason: 'Lập danh mục' }),
  );
  await run(OFFICE, `${toDay(-2)} 09:05`, (ctx) =>
    saveProjects(ctx, draftOverruns(drafts), {
      reason: 'Cập nhật tổng mức đầu tư theo giá vật liệu (minh họa)',
    }),
  );
  return new Map(saved.map(({ code, id }) => [code, id]));
};
