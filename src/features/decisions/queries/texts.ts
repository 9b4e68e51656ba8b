// The current text of a submitted record, and what a card says about it.
import type { Words } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import {
  approvedAnnouncementText,
  getPublishedText,
  loadPicture,
  readAnnouncement,
} from '../../announcements/index.ts';
import type { ApprovedRecord, ApprovedText } from '../../approvals/index.ts';
import { approvedResolutionText, readResolution } from '../../resolutions/index.ts';
import type { TextDecision } from '../contract.ts';

export type RecordText = ApprovedText & {
  title: string;
  /** Adopted, or published without a later change. */
  isDone: boolean;
  /** Why it cannot be adopted or published yet. */
  hindrance: Words | null;
  warnings: TextDecision['warnings'];
  changedAt: string | null;
  facts: Words;
  snapshotId: string | null;
  period: TextDecision['period'];
  /** The version that this text corrects. */
  published: ApprovedText | null;
};

const readResolutionText = async (ctx: Context, id: string): Promise<RecordText> => {
  const resolution = await readResolution(ctx, id);
  const [targets, groups] = [resolution.targets.length, resolution.taskGroups.length];
  return {
    ...approvedResolutionText(resolution),
    title: resolution.title,
    isDone: resolution.status === 'adopted',
    hindrance: resolution.warnings[0]?.message ?? null,
    warnings: [],
    changedAt: null,
    facts: {
      vi: `${targets} chỉ tiêu, ${groups} nhóm nhiệm vụ.`,
      en: `Targets: ${targets}. Groups of tasks: ${groups}.`,
    },
    snapshotId: null,
    period: null,
    published: null,
  };
};

const readAnnouncementText = async (ctx: Context, id: string): Promise<RecordText> => {
  const announcement = await readAnnouncement(ctx, id);
  const changed = announcement.changes.length;
  return {
    ...approvedAnnouncementText({ ...announcement, snapshotId: announcement.snapshot.id }),
    title: announcement.title,
    isDone: !announcement.hasUnpublished,
    hindrance: announcement.hindrances[0]?.message ?? null,
    warnings: announcement.warnings,
    changedAt: announcement.updatedAt,
    facts: changed
      ? {
          vi: `${changed} số trong bài đã khác số liệu hôm nay.`,
          en: `Figures in the text that differ from those of today: ${changed}.`,
        }
      : {
          vi: 'Các số đã gắn nguồn khớp với số liệu hôm nay.',
          en: 'The linked figures are those of today.',
        },
    snapshotId: announcement.snapshot.id,
    period: announcement.snapshot.period,
    published: announcement.slug ? await getPublishedText(ctx, announcement.slug) : null,
  };
};

export const readText = (ctx: Context, { kind, id }: ApprovedRecord): Promise<RecordText> =>
  kind === 'resolution' ? readResolutionText(ctx, id) : readAnnouncementText(ctx, id);

export const listBands = async (ctx: Context, snapshotId: string | null): Promise<TextDecision['bands']> => {
  const picture = snapshotId === null ? null : await loadPicture(ctx, snapshotId);
  if (!picture || picture.isProgress) return [];
  return picture.counts.flatMap(({ band, count }) => (count > 0 ? [{ band, count }] : []));
};

const WORDS_PER_MINUTE = 220;
export const readingMinutesOf = (lines: readonly string[]): number =>
  Math.max(1, Math.round(lines.join(' ').split(/\s+/).length / WORDS_PER_MINUTE));
