import { slice } from '../slice.ts';
import { contract } from './contract.ts';
import { edits } from './edits.ts';
import { downloadProjectPackage, downloadProjectTable } from './verbs/open-data.ts';
import { getPublicProject, listPublicProjects } from './verbs/projects.ts';
import { getOpenDataSettings, setOpenDataSettings } from './verbs/settings.ts';

export { getPublicProject, listPublicProjects };
export const publicProjects = slice({
  name: 'public-projects',
  contract,
  verbs: { listPublicProjects, getPublicProject, getOpenDataSettings, setOpenDataSettings },
  stepped: { downloadProjectPackage, downloadProjectTable },
  edits,
});
