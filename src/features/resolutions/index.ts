import { slice } from '../slice.ts';
import { contract } from './contract.ts';
import { edits } from './edits.ts';
import { verbs } from './verbs.ts';

export { approvedTextOf as approvedResolutionText } from './approved-text.ts';
export type { Resolution, ResolutionHead, Target, TargetFields } from './contract.ts';
export { readResolution } from './queries/read-resolution.ts';
export { getFirstVersionId, getResolutionHead, selectResolutions } from './queries/resolutions.ts';
export { listHolders, listTargetsOf, readTarget, selectTargets } from './queries/targets.ts';
export { coversYear, nameOfTarget, withParts } from './rules.ts';
export const resolutions = slice({ name: 'resolutions', contract, verbs, edits });
export { adoptResolution, adoptSignedResolution } from './verbs/adopt-resolution.ts';
export { amendPlans } from './verbs/amend-plans.ts';
export { amendResolution } from './verbs/amend-resolution.ts';
export { combineTargets } from './verbs/compound-targets.ts';
export { createResolution, deleteResolution, getResolution } from './verbs/resolutions.ts';
export { addTarget, removeTarget, shareTarget } from './verbs/targets.ts';
export { updateResolution } from './verbs/update-resolution.ts';
