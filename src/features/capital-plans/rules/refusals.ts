// The reasons for which a proposed line cannot be saved.
import { decimal } from '../../../kernel/decimal.ts';
import { formatDay } from '../../../kernel/format.ts';
import type { Words } from '../../../kernel/problem.ts';
import type { Finding, PlanHead, ProjectRef } from '../contract.ts';
import { inBillions } from './amount-words.ts';
import { keyOfLine, type LineChange, plannedOf } from './lines.ts';

type Refusal = [check: Finding['check'], message: Words];

const refuseRemoval = ({ before }: LineChange): Refusal | null =>
  before && (before.reportedMonth !== null || decimal(before.paid).plus(before.closed).gt(0))
    ? [
        'line_in_use',
        {
          vi: 'Dòng đã có số giải ngân, kéo dài hoặc hủy vốn nên không xóa được; hãy điều chỉnh giảm vốn',
          en: 'The line has payments, carried-over or cancelled capital and cannot be removed; reduce its capital instead',
        },
      ]
    : null;

const refuseKind = (plan: PlanHead, { kind, after }: LineChange): Refusal | null => {
  if (plan.kind === 'medium_term' && kind !== 'current')
    return [
      'wrong_kind',
      {
        vi: 'Vốn kéo dài và vốn khác chỉ có trong kế hoạch năm',
        en: 'Carried-over and other capital exist in yearly plans only',
      },
    ];
  const until = after?.payableUntil;
  if (!until) return null;
  if (kind !== 'carried_over')
    return [
      'wrong_kind',
      {
        vi: 'Chỉ vốn kéo dài mới có hạn giải ngân riêng',
        en: 'Only carried-over capital has its own end date',
      },
    ];
  if (until.startsWith(`${plan.firstYear}-`)) return null;
  return [
    'carry_over_past_end',
    {
      vi: `Hạn ${formatDay(until)} nằm ngoài năm ${plan.firstYear}; vốn chỉ được kéo dài đến hết 31/12/${plan.firstYear}`,
      en: `The end date ${formatDay(until, 'en')} is outside ${plan.firstYear}; capital is carried over until 31 December ${plan.firstYear} at most`,
    },
  ];
};

const refuseAmount = ({ before, after }: LineChange): Refusal | null => {
  const planned = decimal(after ? plannedOf(after) : 0);
  const plan = inBillions(planned);
  if (planned.lt(0))
    return [
      'negative_plan',
      {
        vi: `Kế hoạch sau điều chỉnh là ${plan.vi}; mức giảm không được lớn hơn số đã giao`,
        en: `The plan after the change is ${plan.en}; a decrease cannot exceed what was assigned`,
      },
    ];
  if (!before || planned.gte(plannedOf(before))) return null;
  const used = decimal(before.paid).plus(before.closed);
  if (planned.gte(used)) return null;
  const paid = inBillions(used);
  const how = used.eq(before.paid)
    ? { vi: 'đã giải ngân', en: 'paid' }
    : { vi: 'đã giải ngân, kéo dài hoặc hủy', en: 'paid, carried over or cancelled' };
  return [
    'below_paid',
    {
      vi: `Kế hoạch ${plan.vi} thấp hơn số ${how.vi} ${paid.vi}`,
      en: `The plan of ${plan.en} is below the ${paid.en} already ${how.en}`,
    },
  ];
};

const UNKNOWN_PROJECT: Refusal = [
  'unknown_project',
  { vi: 'Không tìm thấy dự án của dòng này', en: 'The project of this line does not exist' },
];
const DUPLICATE: Refusal = [
  'duplicate_line',
  {
    vi: 'Trùng dự án, nguồn vốn, loại vốn và chương trình với một dòng phía trên; hãy gộp hai dòng',
    en: 'An earlier line has the same project, source, kind and programme; merge the two',
  },
];

export const findRefusals = (
  plan: PlanHead,
  changes: readonly LineChange[],
  projects: ReadonlyMap<string, ProjectRef>,
): Finding[] => {
  const seen = new Set<string>();
  return changes.flatMap((change): Finding[] => {
    const { index, projectId, source } = change;
    const project = projects.get(projectId) ?? null;
    const isRepeated = seen.has(keyOfLine(change));
    seen.add(keyOfLine(change));
    const refusal =
      (project ? null : UNKNOWN_PROJECT) ??
      (isRepeated ? DUPLICATE : null) ??
      (change.after ? (refuseKind(plan, change) ?? refuseAmount(change)) : refuseRemoval(change));
    if (!refusal) return [];
    const [check, message] = refusal;
    const place = { key: `${check}/${index}`, index, projectId, project, source };
    return [
      { ...place, check, severity: 'refused', message, basis: null, exception: null, explanation: null },
    ];
  });
};
