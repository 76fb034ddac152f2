import type { MeetingId } from '../../../shared/domain/ids.ts';
import { type Member, type Membership, resolveMembership } from '../../../shared/domain/series/membership.ts';
import type { MeetingRow, SummaryRow } from '../library-db.ts';

/** Says for any document which series it is in. A series that is deleted here has no say. */
export function membershipIn(
  meetings: readonly MeetingRow[],
  summaries: readonly SummaryRow[],
): (member: Member) => Membership {
  const here = new Set<MeetingId>(meetings.flatMap(({ id, deletedAt }) => (deletedAt === null ? id : [])));
  return resolveMembership(
    summaries.flatMap(({ id, summary }) => (summary.plan && here.has(id) ? summary : [])),
  );
}
