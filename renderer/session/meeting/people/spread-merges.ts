// Repeats a merge of two people, or its reversal, in the series document and in the meetings that are still to come.

import type * as Y from 'yjs';
import { editPerson, mergePeople, separatePerson } from '../../../../shared/doc/commands/people.ts';
import type { Merge } from '../../../../shared/doc/people/watch-merges.ts';
import { addAttendee } from '../../../../shared/doc/people/write-claims.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import type { MeetingId, PersonId } from '../../../../shared/domain/ids.ts';
import type { Person } from '../../../../shared/domain/meeting.ts';
import { findPerson } from '../../../../shared/domain/people/aliases.ts';
import { editStored } from '../../library/edit-stored.ts';
import type { SeriesServices } from '../../series/series-services.ts';
import { comingMeetings } from './coming-meetings.ts';

/** `people` are those of `source`. */
export async function spreadMerges(
  services: SeriesServices,
  source: MeetingId,
  merges: readonly Merge[],
  people: readonly Person[],
): Promise<void> {
  for (const meeting of await comingMeetings(services, source)) {
    await editStored(services)(meeting, (doc) =>
      merges
        .map(({ id, into }) => (into ? mergeThere(doc, id, into, people) : separatePerson(doc, id)))
        .includes(true),
    );
  }
}

/** A series that lists only "Carl" gets the "Carl Ostrom" who was added in one of its meetings. */
function mergeThere(doc: Y.Doc, id: PersonId, into: PersonId, people: readonly Person[]): boolean {
  const full = findPerson(readMeeting(doc).people, id) && findPerson(people, into);
  if (full && addAttendee(doc, { ids: [into], name: full.name, kind: 'named' })) {
    const { shortName, email, organisation, role, timeZone } = full;
    editPerson(doc, into, { ...(shortName && { shortName }), email, organisation, role, timeZone });
  }
  return mergePeople(doc, id, into);
}
