// Validates the fields of projects. What they refer to is read once for all of them.
import { SOURCE_NAMES } from '../../../kernel/capital-sources.ts';
import { decimal } from '../../../kernel/decimal.ts';
import { fold } from '../../../kernel/folding.ts';
import { localDay } from '../../../kernel/format.ts';
import { invalidField } from '../../../kernel/problem.ts';
import { textsIn } from '../../../kernel/record-fields.ts';
import type { Context } from '../../../store/context.ts';
import { getDocumentRef, readerOf, refuseSecretWords, SEES_ALL } from '../../documents/index.ts';
import { requireUnitOfToday } from '../../people/index.ts';
import { type ProjectFields, projectFields } from '../contract.ts';
import { documentIdsOf, type StoredProject } from '../queries/details.ts';

const checkDays = (ctx: Context, { startsOn, endsOn, milestones, decisions = [] }: ProjectFields): void => {
  if (startsOn && endsOn && endsOn < startsOn)
    throw invalidField('endsOn', 'before_start', {
      vi: 'Ngày hoàn thành sớm hơn ngày khởi công',
      en: 'The end is before the start',
    });
  for (const [at, one] of milestones.entries())
    requirePastDay(ctx, `milestones.${at}.actualOn`, one.actualOn);
  for (const [at, one] of decisions.entries())
    requirePastDay(ctx, `decisions.${at}.decidedOn`, one.decidedOn);
};

export const requirePastDay = (ctx: Context, field: string, day: string | null | undefined): void => {
  if (day && day > localDay(ctx.now))
    throw invalidField(field, 'future', {
      vi: 'Ngày thực tế chưa đến',
      en: 'What has happened cannot lie ahead',
    });
};

/** Milestones are identified by their names, also in the workbook. */
const checkNames = ({ milestones }: ProjectFields): void => {
  const seen = new Set<string>();
  for (const [at, { name }] of milestones.entries()) {
    if (seen.has(fold(name)))
      throw invalidField(`milestones.${at}.name`, 'twice', {
        vi: `Mốc “${name}” có hai lần`,
        en: `The milestone “${name}” is there twice`,
      });
    seen.add(fold(name));
  }
};

const checkMoney = ({ totalCost, sources = [] }: ProjectFields): void => {
  if (totalCost && decimal(totalCost).isNegative())
    throw invalidField('totalCost', 'negative', {
      vi: 'Tổng mức đầu tư không thể âm',
      en: 'A cost is not below 0',
    });
  for (const [at, { source }] of sources.entries())
    if (sources.findIndex((one) => one.source === source) < at)
      throw invalidField(`sources.${at}.source`, 'twice', {
        vi: `Nguồn “${SOURCE_NAMES[source].vi}” có hai lần`,
        en: `The source “${SOURCE_NAMES[source].en}” is there twice`,
      });
};

const checkCoordinates = ({ latitude, longitude }: ProjectFields): void => {
  if (!latitude !== !longitude)
    throw invalidField(latitude ? 'longitude' : 'latitude', 'required', {
      vi: 'Cần cả vĩ độ và kinh độ, hoặc để trống cả hai',
      en: 'Give both latitude and longitude, or neither',
    });
  if (latitude && decimal(latitude).abs().gt(90))
    throw invalidField('latitude', 'out_of_range', {
      vi: 'Vĩ độ phải từ −90 đến 90 (Việt Nam: 8 đến 24); có thể đã đổi chỗ với kinh độ',
      en: 'A latitude is between −90 and 90 (Vietnam: 8 to 24); it may be swapped with the longitude',
    });
  if (longitude && decimal(longitude).abs().gt(180))
    throw invalidField('longitude', 'out_of_range', {
      vi: 'Kinh độ phải từ −180 đến 180, tính bằng độ (ví dụ 106,375)',
      en: 'A longitude is between −180 and 180 degrees (for example 106.375)',
    });
};

const textsOf = (fields: ProjectFields) => {
  const { nextDecision: next, decisions = [] } = fields;
  return [
    fields.name,
    ...textsIn(projectFields, fields),
    ...decisions.flatMap(({ decider, symbol, note }) => [decider, symbol, note]),
    next?.subject,
    next?.decider,
    ...(next?.options ?? []).flatMap(({ name, note }) => [name, note]),
  ].filter(Boolean);
};

const requireTarget = async ({ db }: Context, field: string, id: string): Promise<void> => {
  if (!(await db.selectFrom('target').select('id').where('id', '=', id).executeTakeFirst()))
    throw invalidField(field, 'no_target', { vi: 'Không có chỉ tiêu này', en: 'No such target' });
};

/** Returns the check of one project; a unit, document or target that has passed is not queried again. */
export const createFieldCheck = (ctx: Context) => {
  const passed = new Set<string>();
  const once = async (key: string, check: () => Promise<unknown>) => {
    if (!passed.has(key)) await check();
    passed.add(key);
  };
  const reader = ctx.actor ? readerOf(ctx) : SEES_ALL;
  return async (fields: ProjectFields, before: StoredProject | null): Promise<void> => {
    const old = before?.fields;
    refuseSecretWords(textsOf(fields));
    if (fields.ownerUnitId !== old?.ownerUnitId)
      await once(`unit ${fields.ownerUnitId}`, () =>
        requireUnitOfToday(ctx, 'ownerUnitId', fields.ownerUnitId),
      );
    for (const [at, id] of fields.contributorIds.entries())
      if (!old?.contributorIds.includes(id))
        await once(`unit ${id}`, () => requireUnitOfToday(ctx, `contributorIds.${at}`, id));
    const linked = old ? documentIdsOf(old) : [];
    for (const id of documentIdsOf(fields))
      if (!linked.includes(id)) await once(`document ${id}`, () => getDocumentRef(ctx.db, reader, id));
    for (const [at, id] of (fields.targetIds ?? []).entries())
      await once(`target ${id}`, () => requireTarget(ctx, `targetIds.${at}`, id));
    checkMoney(fields);
    checkCoordinates(fields);
    checkDays(ctx, fields);
    checkNames(fields);
  };
};

export const codeTaken = (code: string) =>
  invalidField('code', 'taken', {
    vi: `Mã ${code} đã dùng cho công trình, dự án khác`,
    en: `Another project has the code ${code}`,
  });

export const requireFreeCode = async ({ db }: Context, code: string, ownId: string | null): Promise<void> => {
  const other = await db.selectFrom('project').select('id').where('code', '=', code).executeTakeFirst();
  if (other && other.id !== ownId) throw codeTaken(code);
};
