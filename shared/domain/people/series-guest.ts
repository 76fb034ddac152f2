// A guest of one meeting is only mentioned in the rest of its series, although the series' link gives them all of it.

import type { PersonId } from '../ids.ts';
import type { PersonLine } from '../registers/register-lines.ts';
import type { Series } from '../series/series-registers.ts';
import { latestClaim, lineOf, ownPersonId } from './claims.ts';

/** The ids that a user's person may have in the meetings of a series. */
export function personIdsIn({ all }: Series, user: string): readonly PersonId[] {
  const claim = latestClaim(all, user);
  return claim ? [claim.person, ...claim.also] : [ownPersonId(user)];
}

/** A person's entry in the last meeting that had them as a guest; `null` if the series or a later meeting has them as an attendee. */
export function guestOfSeries({ all, document }: Series, ids: readonly PersonId[]): PersonLine | null {
  const listed = all.flatMap((roster) => {
    const line = ids.map((id) => lineOf(roster, id)).find(Boolean);
    return line && !line.isMentioned ? { roster, line } : [];
  });
  const visit = listed.findLast(({ roster, line }) => !roster.kind && line.isGuest);
  if (!visit) return null;
  const isAttendee = listed.some(
    ({ roster, line }) =>
      !line.isGuest &&
      (roster === document || (!roster.kind && (roster.firstDay ?? '') > (visit.roster.lastDay ?? ''))),
  );
  return isAttendee ? null : visit.line;
}
