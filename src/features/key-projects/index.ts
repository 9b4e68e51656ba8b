import { slice } from '../slice.ts';
import { contract } from './contract.ts';
import { verbs } from './verbs.ts';

export const keyProjects = slice({ name: 'key-projects', contract, verbs });
