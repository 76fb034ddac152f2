// "This and following" for a closed standing item. Its title and presenters are in its sessions, so the change goes from this
// meeting's session into those of the standing agenda and of the later meetings, and into no open document.

import type * as Y from 'yjs';
import { addPeople } from '../../../shared/doc/closed/move-words.ts';
import { patchEntity, setMembers } from '../../../shared/doc/entity.ts';
import { LOCAL } from '../../../shared/doc/origins.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { entityOf } from '../../../shared/doc/schema.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { findItem } from '../../../shared/domain/plan/find-item.ts';
import { listMeetings } from '../library/read-library.ts';
import { keepEarlier, laterMeetings, type Place, type Revert } from '../series/change-following.ts';
import type { ClosedEdit } from '../series/route-change.ts';
import { type ClosedServices, inTurn, storedHolder } from './holder.ts';
import { signerFor } from './observed-state.ts';
import { reconcile } from './reconcile.ts';

/** Returns the edit that takes it back. */
function write(doc: Y.Doc, { item, title, presenters }: ClosedEdit): ClosedEdit {
  const { days, people } = readMeeting(doc);
  const [entity, before] = [entityOf(doc, 'items', item), findItem(days, item)?.item];
  if (!entity || !before) return { item };
  doc.transact(() => {
    patchEntity(entity, { title });
    addPeople(doc, presenters ?? []);
    if (presenters)
      setMembers(
        entity,
        'presenters',
        presenters.map(({ id }) => id),
      );
  }, LOCAL);
  const had = before.presenters.flatMap((id) => people.find((person) => person.id === id) ?? []);
  return {
    item,
    ...(title !== undefined && { title: before.title }),
    ...(presenters && { presenters: had }),
  };
}

export function changeFollowingSessions(
  services: ClosedServices,
  place: Place,
  edits: readonly ClosedEdit[],
): Promise<Revert> {
  const apply = async (changes: readonly (readonly [MeetingId, ClosedEdit])[]): Promise<Revert> => {
    const back: [MeetingId, ClosedEdit][] = [];
    for (const [session, edit] of changes)
      await storedHolder(services, session).edit((doc) => void back.push([session, write(doc, edit)]));
    return async () => void (await apply(back));
  };
  return inTurn(services.library, async () => {
    const { series, today, date } = place;
    // Coming meetings before this one begin their sessions first, with the title that they have had.
    await keepEarlier(services, place, date);
    for (const { id, seriesId, kind, firstDay } of await listMeetings(services.library))
      if (
        seriesId === series.id &&
        !kind &&
        firstDay &&
        firstDay >= today &&
        firstDay < date &&
        id !== place.id
      )
        await reconcile(services, storedHolder(services, id));
    const changes: [MeetingId, ClosedEdit][] = [];
    for (const id of [series.id, ...laterMeetings(place, date)]) {
      const state = await reconcile(services, storedHolder(services, id));
      for (const edit of edits)
        for (const session of state.closings.find(({ covered }) => covered.includes(edit.item))?.sessions ??
          [])
          if (signerFor(state, session)) changes.push([session.session, edit]);
    }
    return apply(changes);
  });
}
