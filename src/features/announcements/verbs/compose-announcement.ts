import { newId } from '../../../kernel/ids.ts';
import { getPeriod, periodName } from '../../../kernel/period.ts';
import { invalidField, ruleBroken } from '../../../kernel/problem.ts';
import type { Context } from '../../../store/context.ts';
import { json } from '../../../store/json.ts';
import { getSnapshotContent, takeSnapshot } from '../../assessments/index.ts';
import { type Conference, getConference } from '../../conferences/index.ts';
import { countHeldReviews } from '../../self-reviews/index.ts';
import type { Verb } from '../../slice.ts';
import { composeContent } from '../compose/compose.ts';
import { titleOf } from '../compose/opening.ts';
import { resolutionName, withPartOfYear } from '../compose/resolution-name.ts';
import type { contract } from '../contract.ts';
import { freezeNextYear } from '../queries/next-year.ts';
import { officialFor } from '../queries/official-fields.ts';
import { listUnrestrictedReports } from '../queries/period-reports.ts';
import { readAnnouncement } from '../queries/read-announcement.ts';
import { withoutRestricted } from '../queries/unrestricted.ts';
import { RESULTS_OF, tidyContent } from '../rules.ts';

const conferenceFor = async (
  ctx: Context,
  conferenceId: string,
): Promise<Conference & { snapshotId: string }> => {
  const conference = await getConference(ctx, { id: conferenceId });
  if (!conference.snapshot)
    throw ruleBroken('not_opened', {
      vi: 'Hội nghị chưa khai mạc hoặc chưa chốt số liệu nên chưa viết được thông báo',
      en: 'The conference has not been opened, or has no frozen figures to write from',
    });
  return { ...conference, snapshotId: conference.snapshot.id };
};

const freezeNow = async (ctx: Context, period: string): Promise<string> =>
  (await takeSnapshot(ctx, { period, reason: `Soạn thông báo kết quả ${periodName(getPeriod(period))}` })).id;

export const composeAnnouncement: Verb<typeof contract.composeAnnouncement> = async (
  ctx,
  { conferenceId, snapshotId, period, title },
) => {
  const conference = conferenceId ? await conferenceFor(ctx, conferenceId) : null;
  const chosen = conference?.snapshotId ?? snapshotId ?? (period && (await freezeNow(ctx, period)));
  if (!chosen)
    throw invalidField('conferenceId', 'required', {
      vi: 'Chọn hội nghị hoặc số liệu đã chốt để viết thông báo',
      en: 'Choose a conference or a snapshot to write from',
    });

  const snapshot = await getSnapshotContent(ctx, chosen);
  const next = await freezeNextYear(ctx, snapshot.period, conference?.days);
  const reports = await listUnrestrictedReports(ctx, snapshot.period);
  const selfReviews = conference ? await countHeldReviews(ctx.db, conference.id) : 0;
  const named =
    title ||
    (conference
      ? titleOf(conference)
      : `${RESULTS_OF} ${withPartOfYear(resolutionName(snapshot), snapshot)}`);
  const official = await officialFor(ctx, named.charAt(0).toLocaleLowerCase('vi') + named.slice(1));
  const id = newId();
  await ctx.db
    .insertInto('announcement')
    .values({
      body_id: ctx.body.id,
      id,
      conference_id: conference?.id ?? null,
      snapshot_id: chosen,
      title: named,
      content: json(
        tidyContent(
          composeContent({
            snapshot: await withoutRestricted(ctx, snapshot),
            conference,
            selfReviews,
            next,
            reports,
          }),
        ),
      ),
      official: json(official),
      created_by: ctx.actor?.personId ?? null,
      created_at: ctx.now,
      updated_by: ctx.actor?.personId ?? null,
      updated_at: ctx.now,
    })
    .execute();
  ctx.record({
    verb: 'announcements.compose',
    objectType: 'announcement',
    objectId: id,
    data: { conferenceId: conference?.id, snapshotId: chosen, title: named },
  });
  return readAnnouncement(ctx, id);
};
