// Repeats a merge of two people, or its reversal, in the series document and in the meetings that are still to come.

import { mergePeople, separatePerson } from '../../../../shared/doc/commands/people.ts';
import type { Merge } from '../../../../shared/doc/people/watch-merges.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { editStored } from '../../library/edit-stored.ts';
import type { SeriesServices } from '../../series/series-services.ts';
import { comingMeetings } from './coming-meetings.ts';

export async function spreadMerges(
  services: SeriesServices,
  source: MeetingId,
  merges: readonly Merge[],
): Promise<void> {
  for (const meeting of await comingMeetings(services, source)) {
    await editStored(services)(meeting, (doc) =>
      merges
        .map(({ id, into }) => (into ? mergePeople(doc, id, into) : separatePerson(doc, id)))
        .includes(true),
    );
  }
}
