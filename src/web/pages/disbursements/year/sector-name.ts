import { projectFields } from '../../../../features/projects/contract.ts';
import type { Lang, Words } from '../../../../kernel/problem.ts';

const NAMES: Record<string, Words> = projectFields.sector.options;

export const nameSector = (sector: string, lang: Lang): string => NAMES[sector]?.[lang] ?? sector;
