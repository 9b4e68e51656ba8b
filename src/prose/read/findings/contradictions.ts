// Finds one measure with two values: the same name, kind, unit and period; or two growth rates of one sector, one
// stated by name ("khu vực I là −3,7%"), one by its value added ("giá trị tăng thêm Khu vực I … tăng 5,6%").

import { decimal } from '../../../kernel/decimal.ts';
import { isResultKind } from '../../../kernel/measure-kinds.ts';
import { memoize } from '../../../kernel/memoize.ts';
import type { Finding, Relation } from '../../facts.ts';
import type { Draft } from '../site.ts';
import { nameKey, nameWords as words } from '../text/word-keys.ts';
import { say } from './say.ts';

/** Words for a kind of quantity: the growth of X equals the growth of the value added of X. */
const GENERIC = new Set(
  'giá trị tăng thêm so sánh tốc độ tăng trưởng grdp tổng sản phẩm của ngành kinh tế trên địa bàn tỉnh huyện địa phương mức trong năm va'.split(
    ' ',
  ),
);
const scopeOf = memoize((name) =>
  words(name)
    .filter((w) => !GENERIC.has(w))
    .join(' '),
);

/** Of each sort; nobody checks more. */
const MOST_FINDINGS = 200;

type Growth = { draft: Draft; value: string; name: string; scope: string; span: [number, number] };

export function contradictions(text: string, drafts: readonly Draft[]): Finding[] {
  const levels = levelContradictions(text, drafts);
  // Two amounts with a growth each are one question.
  const asked = new Set(levels.map(({ spans }) => spans.join()));
  return [...levels, ...growthContradictions(drafts).filter(({ spans }) => !asked.has(spans.join()))];
}

const sameKind = (a: Draft, b: Draft): boolean => {
  const sideOf = (d: Draft): string => (isResultKind(d.kind) ? 'result' : d.kind);
  return sideOf(a) === sideOf(b);
};

const figure = ({ value, unit }: Draft): string => [say(value ?? ''), unit].filter(Boolean).join(' ');

/** "Có thêm 5 xã đạt chuẩn" and "hiện có 90 xã đạt chuẩn" are both true. */
const isAddition = (text: string, { start, at = start }: Draft): boolean => text.endsWith('thêm ', at);

/** "Số hộ" does not say which households were counted. */
const isBareCount = ({ indicator, unit }: Draft): boolean => indicator.toLowerCase() === `số ${unit}`;

const ROUNDED = 0.03;

/** Equal, or one is the other as a headline rounds it: "gần 20%" for 19,72%. */
const isRounded = (a: Draft, b: Draft): boolean =>
  a.value === b.value ||
  ([a, b].some(({ approx, qualifier }) => approx ?? qualifier) &&
    Math.abs(Number(a.value) / Number(b.value) - 1) < ROUNDED);

const OPENS_PARTS = /(?:trong đó|gồm|\()[^.)\n]*$/iu;
const LONGEST_LIST = 160;
/** "3.1." of the row "3.1.2". */
const GROUP = /^((?:\d+\.)+)\d+\.?\t/;

/** Of a part, something that only the parts of the same whole share; otherwise null. */
function wholeOf(text: string, { fromTable, start, at = start }: Draft): string | null {
  if (fromTable) return GROUP.exec(text.slice(text.lastIndexOf('\n', start) + 1, start + 12))?.[1] ?? null;
  const from = Math.max(0, at - LONGEST_LIST);
  const before = text.slice(from, at).replace(/\.(?=\d)|\([^()]*\)/g, (words) => ' '.repeat(words.length));
  const opening = before.search(OPENS_PARTS);
  return opening < 0 ? null : `at ${from + opening}`;
}

/** "9 thủ tục (cấp tỉnh 5), … 24 thủ tục (cấp tỉnh 16)": if the wholes are one thing, they contradict each other. */
function areOfTwoWholes(text: string, a: Draft, b: Draft): boolean {
  const [x, y] = [wholeOf(text, a), wholeOf(text, b)];
  return x !== null && y !== null && x !== y;
}

function levelContradictions(text: string, drafts: readonly Draft[]): Finding[] {
  const findings: Finding[] = [];
  const byName = new Map<string, Draft[]>();
  for (const draft of drafts) {
    if (findings.length >= MOST_FINDINGS) break;
    if (draft.value === undefined || draft.growth || draft.inheritedName || draft.guessed) continue;
    const key = `${nameKey(draft.indicator)}|${draft.unit}|${draft.period ?? ''}|${draft.priceBasis ?? ''}|${draft.place ?? ''}|${isAddition(text, draft)}|${draft.change === 'by'}`;
    if (words(draft.indicator).length < 2 || isBareCount(draft)) continue;
    const same = byName.get(key) ?? [];
    const other = same.find(
      (d) => !isRounded(d, draft) && sameKind(d, draft) && !areOfTwoWholes(text, d, draft),
    );
    if (other !== undefined) {
      findings.push({
        code: 'contradiction',
        message: `“${draft.indicator}” được nêu hai số khác nhau: ${figure(other)} và ${figure(draft)}. Số nào đúng?`,
        spans: [
          [other.start, other.end],
          [draft.start, draft.end],
        ],
      });
    }
    same.push(draft);
    byName.set(key, same);
  }
  return findings;
}

function growthContradictions(drafts: readonly Draft[]): Finding[] {
  const findings: Finding[] = [];
  const byScope = new Map<string, Growth[]>();
  for (const draft of drafts) {
    for (const relation of draft.relations) {
      if (findings.length >= MOST_FINDINGS) return findings;
      const growth = growthOf(draft, relation);
      if (growth === null) continue;
      const key = `${growth.scope}|${draft.period ?? ''}|${draft.place ?? ''}`;
      const same = byScope.get(key) ?? [];
      const other = same.find((g) => disagrees(g, growth));
      if (other !== undefined) {
        findings.push({
          code: 'contradiction',
          message: `“${other.name}” được nêu ${direction(other.value)} ở một chỗ và “${growth.name}” ${direction(growth.value)} ở chỗ khác, cùng so với cùng kỳ. Cần đối chiếu lại kỳ số liệu và cách tính.`,
          spans: [other.span, growth.span],
        });
      }
      same.push(growth);
      byScope.set(key, same);
    }
  }
  return findings;
}

function growthOf(draft: Draft, relation: Relation): Growth | null {
  if (
    relation.type !== 'yoy_pct' ||
    relation.value === undefined ||
    draft.kind === 'plan' ||
    draft.kind === 'target'
  )
    return null;
  const scope = scopeOf(draft.indicator);
  if (scope === '' || draft.inheritedName) return null;
  return { draft, value: relation.value, name: draft.indicator, scope, span: [draft.start, draft.end] };
}

/** Equal names must agree; names that differ only in the kind of quantity must at least not point opposite ways. */
function disagrees(a: Growth, b: Growth): boolean {
  if (a.draft === b.draft || a.value === b.value) return false;
  if (a.draft.growth && b.draft.growth && isRounded(a.draft, b.draft)) return false;
  const exact = nameKey(a.name) === nameKey(b.name);
  if (exact) return a.draft.unit === b.draft.unit;
  const [x, y] = [decimal(a.value), decimal(b.value)];
  return x.isNegative() !== y.isNegative() && x.minus(y).abs().greaterThan(1);
}

const direction = (value: string): string =>
  value.startsWith('-')
    ? `giảm ${say(value.slice(1))}% (−${say(value.slice(1))}%)`
    : `tăng ${say(value)}% (+${say(value)}%)`;
