// Guests and confidential items. A link gives the whole meeting, so nothing here protects an item: whoever runs the meeting is
// told which guests have access, and a guest's page does not show such an item unasked.

import { createStore, type StoreApi } from 'zustand/vanilla';
import { personOfUser } from '../../../../shared/doc/people/read-claims.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { Person } from '../../../../shared/domain/meeting.ts';
import type { User } from '../../../../shared/domain/people/known-people.ts';
import { findByName } from '../../../../shared/domain/people/person-search.ts';
import { confidentialItems } from '../../../../shared/domain/plan/confidential.ts';
import type { Services } from '../../services.tsx';
import type { Member } from '../../sync-types.ts';
import type { OpenMeeting } from '../open-meeting.ts';
import { readRunners } from '../run/use-runners.ts';

interface GuestState {
  /** Those who joined by the series' link. They have this meeting too, even if they never opened it. */
  readonly seriesMembers: readonly Member[];
  /** The guests whom this user has been told of, until the meeting reaches a public item. */
  readonly accepted: readonly Person['id'][];
  /** A move into a confidential item that waits for an answer. */
  readonly pending: { readonly item: ItemId; readonly proceed: () => void } | null;
  /** The confidential items that this user, a guest, has chosen to open. */
  readonly opened: readonly ItemId[];
}

const stores = new WeakMap<OpenMeeting, StoreApi<GuestState>>();

/** What this window remembers about guests while the meeting is open. */
export function guestStateOf(open: OpenMeeting): StoreApi<GuestState> {
  const store =
    stores.get(open) ??
    createStore<GuestState>(() => ({ seriesMembers: [], accepted: [], pending: null, opened: [] }));
  stores.set(open, store);
  return store;
}

/** A viewer has no claim until an editor has met them, so the name counts until then. */
function asGuest({ doc, meeting }: OpenMeeting, { user, name }: User): Person | null {
  const { people } = meeting.getState();
  const person = personOfUser(doc, people, user) ?? findByName(people, name);
  return person?.kind === 'guest' ? person : null;
}

/** The guests who have joined and were not removed, online or not. The user is never among them. */
export function guestsWithAccess(
  open: OpenMeeting,
  { me }: Pick<Services, 'me'>,
  seriesMembers: readonly Member[],
): readonly Person[] {
  const { room } = open.sync.room.getState();
  if (!room || room.ended || !open.meeting.getState().people.some(({ kind }) => kind === 'guest')) return [];
  const members = [...(room.members ?? []), ...seriesMembers];
  return [...new Set(members.flatMap((member) => (member.user !== me.user && asGuest(open, member)) || []))];
}

/** Whether starting `item` has to wait for an answer about guests. If so, `proceed` is called once the user agrees. */
export function asksAboutGuests(
  open: OpenMeeting,
  services: Pick<Services, 'me'>,
  item: ItemId,
  proceed: () => void,
): boolean {
  if (!confidentialItems(open.meeting.getState().days).has(item)) return false;
  const store = guestStateOf(open);
  const { accepted, seriesMembers } = store.getState();
  if (guestsWithAccess(open, services, seriesMembers).every(({ id }) => accepted.includes(id))) return false;
  store.setState({ pending: { item, proceed } });
  return true;
}

/** The items that this user's page does not show by itself. A guest who runs the meeting has none. */
export function readWithheld(
  open: OpenMeeting,
  services: Pick<Services, 'me' | 'ownZone'>,
): readonly ItemId[] {
  const confidential = confidentialItems(open.meeting.getState().days);
  if (confidential.size === 0 || !asGuest(open, services.me)) return [];
  return readRunners(open, services).includesMe ? [] : [...confidential];
}
