// The links that lead back to a meeting or its series: the one that ends an email, and the one that Copy link gives.

import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Series } from '../../../shared/domain/series/series-registers.ts';
import { emailLink, hashedPath, linkTo } from '../../../shared/invite/place-link.ts';
import { isOnlyLocal, type OwnPage, pageOfInvite } from '../../platform/invite-address.ts';
import { isLoopback } from '../../platform/relay-places.ts';
import type { Room } from '../sync-types.ts';

type Shared = Pick<Room, 'invite' | 'ended'> | null;

/** The page that invites open, if others can reach it. Links lead there, since a browser keeps its meetings per site. */
function reachablePage(room: Shared, own: OwnPage | null): string | null {
  const found = room && !room.ended && pageOfInvite(room.invite, own);
  return found && !isLoopback(found.relay) ? found.page : null;
}

/**
 * Whoever has both the meeting and its series gets the one that `opens` names. It is `undefined` where nothing is shared, or no
 * server has a page that others can reach.
 */
export function linkBack(
  meeting: MeetingId | null,
  series: Pick<Series, 'id' | 'all'> | null,
  sharingOf: (id: MeetingId) => { readonly room: Shared },
  own: OwnPage | null,
  opens: 'meeting' | 'series' = 'series',
): string | undefined {
  const pageOf = (id: MeetingId, isOfSeries: boolean): readonly string[] => {
    const { room } = sharingOf(id);
    const page = (room?.invite.series || !isOfSeries) && reachablePage(room, own);
    return page ? [page] : [];
  };
  const [page] = [
    ...(series?.all.flatMap((each) => pageOf(each.meeting, true)) ?? []),
    ...(meeting ? pageOf(meeting, false) : []),
  ];
  // Both are named, since either may be shared after the email is sent.
  const documents = [series?.id, meeting].flatMap((id) => id ?? []);
  return page && emailLink(page, opens === 'series' ? documents : documents.toReversed());
}

export interface CopiedLink {
  readonly link: string;
  /** Where it opens: in colleagues' browsers, in their desktop apps, or only on this device. */
  readonly reach: 'browser' | 'desktop' | 'device';
}

/** The link to `route` in the first of `documents`. `here` is the address of this page, and `null` in the desktop app. */
export function copiedLink(
  documents: readonly MeetingId[],
  route: string,
  room: Shared,
  { own, here }: { readonly own: OwnPage | null; readonly here: string | null },
): CopiedLink {
  const path = hashedPath(documents, route);
  if (!room || room.ended || isOnlyLocal(room.invite)) return { link: linkTo(here, path), reach: 'device' };
  const page = reachablePage(room, own);
  return { link: linkTo(page, path), reach: page ? 'browser' : 'desktop' };
}
