import type { VerbsOf } from '../slice.ts';
import type { contract } from './contract.ts';
import { createProject } from './verbs/create-project.ts';
import { exportProjects } from './verbs/export-projects.ts';
import { importProjects } from './verbs/import-projects.ts';
import { downloadProjectPhoto, removeProjectPhoto, uploadProjectPhoto } from './verbs/photo.ts';
import { getProject, listProjects, listSimilarProjects } from './verbs/projects.ts';
import { reportMilestone } from './verbs/report-milestone.ts';
import { updateProject } from './verbs/update-project.ts';

export const verbs: VerbsOf<typeof contract> = {
  listProjects,
  listSimilarProjects,
  getProject,
  createProject,
  updateProject,
  reportMilestone,
  uploadProjectPhoto,
  removeProjectPhoto,
  downloadProjectPhoto,
  exportProjects,
  importProjects,
};
