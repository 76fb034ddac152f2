// Makes two series one. Only the series documents change, so no meeting is written to or changes hands.

import { command } from '../../../shared/doc/entity.ts';
import { joinLists, type PeopleList, separateLists } from '../../../shared/doc/people/join-lists.ts';
import { setMembership, setSkippedMeetings } from '../../../shared/doc/series/plan.ts';
import type { MeetingId, PersonId } from '../../../shared/domain/ids.ts';
import { listMeetings, readRegisters } from '../library/read-library.ts';
import { isReadOnly } from '../library/rooms/room-memory.ts';
import { readMemory } from '../library/rooms/shared-meetings.ts';
import type { Revert } from './change-following.ts';
import { editDocument, type SeriesServices } from './series-services.ts';

export async function storedPeople({ library }: SeriesServices, id: MeetingId): Promise<PeopleList> {
  const [{ people }, { series, registers }] = await Promise.all([library.read(id), readRegisters(library)]);
  return { people, claims: [...series, ...registers].find(({ meeting }) => meeting === id)?.claims ?? {} };
}

/** Tells a series who of `list` it knows already. Call it before they join, or an app may list its user a second time. */
export async function linkPeople(
  services: SeriesServices,
  series: MeetingId,
  list: PeopleList,
  addsMissing = false,
): Promise<Revert> {
  let added: readonly PersonId[] = [];
  if (!isReadOnly((await readMemory(services.library, series)).room))
    await editDocument(services, series, (doc) => {
      added = joinLists(doc, list, addsMissing);
      return true;
    });
  return async () => {
    if (added.length > 0) await editDocument(services, series, (doc) => separateLists(doc, added));
  };
}

/** `into` keeps its rule and standing agenda, and gets the meetings, tasks, topics and people of `other`. */
export async function mergeSeries(
  services: SeriesServices,
  into: MeetingId,
  other: MeetingId,
): Promise<Revert> {
  const [ours, theirs] = await Promise.all([storedPeople(services, into), storedPeople(services, other)]);
  const unlink = [await linkPeople(services, into, theirs, true), await linkPeople(services, other, ours)];
  const skipped = (await listMeetings(services.library)).flatMap(
    ({ id, seriesId, isSkipped, isUntouched }) => (seriesId === other && isSkipped && !isUntouched ? id : []),
  );
  await editDocument(services, into, (doc) =>
    command(doc, () => setSkippedMeetings(doc, skipped, true) && setMembership(doc, [other], true)),
  );
  return async () => {
    await editDocument(services, into, (doc) => setMembership(doc, [other], false));
    for (const revert of unlink) await revert();
  };
}
