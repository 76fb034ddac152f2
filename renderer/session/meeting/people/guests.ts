// Guests and confidential items. A link gives the whole meeting, so nothing here protects an item: whoever runs the meeting is
// told which guests have access, and a guest's page does not show such an item unasked.

import { createStore, type StoreApi } from 'zustand/vanilla';
import { personOfUser } from '../../../../shared/doc/people/read-claims.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { Person } from '../../../../shared/domain/meeting.ts';
import { BLANK_PERSON } from '../../../../shared/domain/people/blank-person.ts';
import type { User } from '../../../../shared/domain/people/known-people.ts';
import { findByName } from '../../../../shared/domain/people/person-search.ts';
import { guestOfSeries, personIdsIn } from '../../../../shared/domain/people/series-guest.ts';
import { confidentialItems } from '../../../../shared/domain/plan/confidential.ts';
import { type Series, seriesOfMeeting } from '../../../../shared/domain/series/series-registers.ts';
import { registerStoreOf } from '../../library/register-store.ts';
import type { Services } from '../../services.tsx';
import type { Member } from '../../sync-types.ts';
import type { OpenMeeting } from '../open-meeting.ts';
import { runnersInRoom } from '../run/use-runners.ts';

interface GuestState {
  /** Members who joined by the series' link. They have this meeting too, even if they never opened it. */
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

/** `null` also until the library has answered. */
export function seriesOfOpen(
  { id, meeting }: OpenMeeting,
  { library }: Pick<Services, 'library'>,
): Series | null {
  const { all } = registerStoreOf(library).getState();
  return all && seriesOfMeeting(all, id, meeting.getState().meta.seriesId);
}

/** A viewer has no claim until an editor has met them, so the name counts until then. */
function listedAs({ doc, meeting }: OpenMeeting, { user, name }: User): Person | null {
  const { people } = meeting.getState();
  return personOfUser(doc, people, user) ?? findByName(people, name);
}

/** The meeting's own list decides. For whoever is not on it, the rest of the series does. */
function asGuest(open: OpenMeeting, services: Pick<Services, 'library'>, user: User): Person | null {
  const person = listedAs(open, user);
  if (person && person.kind !== 'named') return person.kind === 'guest' ? person : null;
  const series = seriesOfOpen(open, services);
  const line = series && guestOfSeries(series, personIdsIn(series, user.user));
  return line && (person ?? { ...BLANK_PERSON, id: line.id, name: line.name, kind: 'guest' });
}

interface GuestWithAccess extends Person {
  /** They joined by the series' link. */
  readonly hasSeries: boolean;
}

/** The guests who have joined and were not removed, online or not. The user is never among them. */
export function guestsWithAccess(
  open: OpenMeeting,
  services: Pick<Services, 'me' | 'library'>,
  seriesMembers: readonly Member[],
): readonly GuestWithAccess[] {
  const { room } = open.sync.room.getState();
  if (!room || room.ended) return [];
  const guests = new Map<Person['id'], GuestWithAccess>();
  for (const member of [...(room.members ?? []), ...seriesMembers]) {
    const guest = member.user !== services.me.user && asGuest(open, services, member);
    if (guest) guests.set(guest.id, { ...guest, hasSeries: seriesMembers.includes(member) });
  }
  return [...guests.values()];
}

/** Whether starting `item` has to wait for an answer about guests. If so, `proceed` is called once the user agrees. */
export function asksAboutGuests(
  open: OpenMeeting,
  services: Pick<Services, 'me' | 'library'>,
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

/** The items that this user's page does not show by itself. A guest who runs the meeting has none; being removed changes nothing. */
export function readWithheld(
  open: OpenMeeting,
  services: Pick<Services, 'me' | 'ownZone' | 'library'>,
): readonly ItemId[] {
  const [{ days, meta }, { room }] = [open.meeting.getState(), open.sync.room.getState()];
  const confidential = confidentialItems(days);
  if (confidential.size === 0 || !room || (room.ended && !room.guest)) return [];
  // Until the series has been read, an invited user who is on no list may be one of its guests.
  const mayBeGuest =
    room.guest &&
    meta.seriesId &&
    !registerStoreOf(services.library).getState().all &&
    (listedAs(open, services.me)?.kind ?? 'named') === 'named';
  if (!mayBeGuest && !asGuest(open, services, services.me)) return [];
  return runnersInRoom(open, services, room).includesMe ? [] : [...confidential];
}
