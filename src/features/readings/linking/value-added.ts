// A sector's output and its value added have similar names and growth rates, but are different figures.
import type { MeasureRelation } from '../../../kernel/stated.ts';

type Figure = { name: string; clause?: string | undefined; relations?: readonly MeasureRelation[] };

const OUTPUT = /giá trị sản xuất|GTSX/iu;
const VALUE_ADDED = /giá trị (?:tăng thêm|gia tăng)/iu;
const PART_OF_GRDP = /GRDP|^(?:tốc độ tăng(?: trưởng)? |tăng trưởng )?khu vực /iu;
const CONTRIBUTES = /góp [\d,]+ điểm/u;

export const isOutput = (name: string): boolean => OUTPUT.test(name);

/** `hasGrdp`: the body computes one, and states its sectors as parts of it. A district states their output. */
export const isValueAdded = ({ name, clause = '', relations = [] }: Figure, hasGrdp: boolean): boolean =>
  !isOutput(`${name} ${clause}`) &&
  (VALUE_ADDED.test(name) ||
    (hasGrdp && PART_OF_GRDP.test(name)) ||
    CONTRIBUTES.test(clause) ||
    relations.some(({ type }) => type === 'contribution_pp'));

export const areOutputAndValueAdded = (pair: readonly Figure[], hasGrdp: boolean): boolean =>
  pair.some(({ name }) => isOutput(name)) && pair.some((one) => isValueAdded(one, hasGrdp));
