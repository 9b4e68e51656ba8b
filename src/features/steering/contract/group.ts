import { z } from 'zod';
import type { Words } from '../../../kernel/problem.ts';
import { Id, Line, OptionalLine } from '../../../kernel/schemas.ts';

export const MEMBER_ROLES = ['head', 'deputy', 'member', 'secretary'] as const;
export type MemberRole = (typeof MEMBER_ROLES)[number];

export const MEMBER_ROLE_NAMES: Record<MemberRole, Words> = {
  head: { vi: 'Trưởng ban', en: 'Head' },
  deputy: { vi: 'Phó Trưởng ban', en: 'Deputy head' },
  member: { vi: 'Thành viên', en: 'Member' },
  secretary: { vi: 'Thư ký', en: 'Secretary' },
};

export const MAX_MEMBERS = 60;

export const GroupFields = z.object({
  name: Line(200),
  /** The decision that set it up. */
  basis: OptionalLine(300),
  members: z
    .array(
      z.object({
        /** With an account, the member gets notices and sees the figures of all projects in meetings. */
        personId: Id.nullish().transform((id) => id ?? null),
        name: Line(120),
        title: OptionalLine(200),
        role: z.enum(MEMBER_ROLES),
        /** The sectors, places or projects that the member follows. */
        area: OptionalLine(500),
      }),
    )
    .min(1, { error: 'required' })
    .max(MAX_MEMBERS),
  illustrative: z.boolean().default(false),
});

export const Group = z.object({
  name: z.string(),
  basis: z.string().nullable(),
  members: z.array(
    z.object({
      personId: Id.nullable(),
      name: z.string(),
      title: z.string().nullable(),
      role: z.enum(MEMBER_ROLES),
      area: z.string().nullable(),
    }),
  ),
  illustrative: z.boolean(),
});
export type Group = z.output<typeof Group>;
