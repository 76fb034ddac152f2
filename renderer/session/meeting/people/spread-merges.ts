// Repeats a merge of two people, or its reversal, in the series document and in the meetings that are still to come.

import { mergePeople, separatePerson } from '../../../../shared/doc/commands/people.ts';
import type { Merge } from '../../../../shared/doc/people/watch-merges.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { isPast, seriesOfMeeting } from '../../../../shared/domain/series/series-registers.ts';
import { editStored } from '../../library/edit-stored.ts';
import { readRegisters } from '../../library/read-library.ts';
import { type SeriesServices, todayIn } from '../../series/series-services.ts';

export async function spreadMerges(
  services: SeriesServices,
  source: MeetingId,
  merges: readonly Merge[],
): Promise<void> {
  const series = seriesOfMeeting(await readRegisters(services.library), source, source);
  const today = todayIn(services, null);
  for (const each of series?.all ?? []) {
    // An untouched occurrence has its people from the series.
    const isComing = !each.kind && !each.isUntouched && !each.isFinal && !isPast(each, today);
    if (each.meeting === source || !(isComing || each.kind === 'series')) continue;
    await editStored(services)(each.meeting, (doc) =>
      merges
        .map(({ id, into }) => (into ? mergePeople(doc, id, into) : separatePerson(doc, id)))
        .includes(true),
    );
  }
}
