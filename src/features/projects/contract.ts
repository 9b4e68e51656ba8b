// Projects: the key works of a term and public investment projects, with the units responsible, milestones and
// changes.
import { z } from 'zod';
import { DecimalString } from '../../kernel/decimal.ts';
import { endpoint } from '../../kernel/endpoint.ts';
import { Day, Download, Id, Line, OptionalText, Text, Upload } from '../../kernel/schemas.ts';
import { Project, ProjectFields, ProjectFilter, ProjectHead } from './contract/project.ts';

export * from './contract/decisions.ts';
export { projectFields } from './contract/fields.ts';
export * from './contract/project.ts';

export const WORKBOOK_MAX_BYTES = 5 * 1024 * 1024;
export const PHOTO_MAX_BYTES = 5 * 1024 * 1024;

const One = z.object({ id: Id });
const AtRevision = One.extend({ expectedRevision: z.number().int() });

export const contract = {
  listProjects: endpoint({
    method: 'GET',
    path: '/api/projects',
    permission: 'projects.read',
    summary: 'Projects the reader may see, those that are behind first, with how many stand how',
    input: ProjectFilter.extend({
      /** Without it, all projects are returned. Counts and cost are always those of all that match. */
      limit: z.coerce.number().int().min(1).max(500).optional(),
      offset: z.coerce.number().int().min(0).max(1_000_000).optional(),
    }),
    output: z.object({
      projects: z.array(ProjectHead),
      counts: z.object({
        total: z.number().int(),
        onCourse: z.number().int(),
        behind: z.number().int(),
        finished: z.number().int(),
        halted: z.number().int(),
      }),
      /** Million đồng; the total of all matching projects that have a cost. */
      totalCost: DecimalString,
    }),
  }),
  listSimilarProjects: endpoint({
    method: 'GET',
    path: '/api/projects/similar',
    permission: 'projects.manage',
    summary: 'Up to five projects that are probably the same as one with this name and place',
    input: z.object({ name: Text(500), place: OptionalText(300), exceptId: Id.optional() }),
    output: z.array(z.object({ id: Id, code: z.string(), name: z.string(), place: z.string().nullable() })),
  }),
  getProject: endpoint({
    method: 'GET',
    path: '/api/projects/:id',
    permission: 'projects.read',
    summary: 'One project with its milestones and every change with its reason',
    input: One,
    output: Project,
  }),
  createProject: endpoint({
    method: 'POST',
    path: '/api/projects',
    permission: 'projects.manage',
    summary: 'Enter a project',
    input: ProjectFields,
    output: Project,
  }),
  updateProject: endpoint({
    method: 'PUT',
    path: '/api/projects/:id',
    permission: 'projects.manage',
    summary: 'Change a project; the reason is kept beside what it was before',
    input: ProjectFields.extend({ ...AtRevision.shape, reason: Text(1000) }),
    output: Project,
  }),
  reportMilestone: endpoint({
    method: 'POST',
    path: '/api/projects/:id/milestones/:milestoneId',
    permission: 'projects.report',
    summary:
      'Say when a milestone was reached or is expected, or that it was not reached after all; for the unit that answers for the project',
    input: AtRevision.extend({
      milestoneId: Id,
      actualOn: Day.nullable(),
      /** Left out: the milestone keeps its forecast. */
      forecastOn: Day.nullish(),
      note: OptionalText(1000),
    }),
    output: Project,
  }),
  uploadProjectPhoto: endpoint({
    method: 'POST',
    path: '/api/projects/:id/photo',
    permission: 'projects.manage',
    summary: 'Set the photo of a project (JPEG, PNG or WebP) with a description for those who cannot see it',
    input: One.extend({ alt: Line(300), file: Upload }),
    output: Project,
    upload: { maxBytes: PHOTO_MAX_BYTES, isStored: true },
  }),
  removeProjectPhoto: endpoint({
    method: 'DELETE',
    path: '/api/projects/:id/photo',
    permission: 'projects.manage',
    summary: 'Delete the photo of a project',
    input: One,
    output: Project,
  }),
  downloadProjectPhoto: endpoint({
    method: 'GET',
    path: '/api/projects/:id/photo/:photoId',
    permission: 'projects.read',
    summary: 'The current photo of a project',
    input: One.extend({ photoId: Id }),
    output: Download,
    download: true,
  }),
  exportProjects: endpoint({
    method: 'GET',
    path: '/api/projects/workbook',
    permission: 'projects.read',
    summary: 'The projects with their milestones, sources and decisions as a workbook that can be read back',
    input: ProjectFilter,
    output: Download,
    download: true,
  }),
  importProjects: endpoint({
    method: 'POST',
    path: '/api/projects/workbook',
    permission: 'projects.manage',
    summary: 'Take projects, milestones, sources and decisions from a workbook; all rows or none',
    input: z.object({ file: Upload, reason: OptionalText(1000) }),
    output: z.object({
      created: z.number().int(),
      updated: z.number().int(),
      unchanged: z.number().int(),
    }),
    upload: { maxBytes: WORKBOOK_MAX_BYTES },
  }),
};
