// Meetings of the library join the series of an import. Only the series' document says so, and their minutes stay as they are.

import { setMembership } from '../../../../shared/doc/series/plan.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { listMeetings } from '../../../session/library/read-library.ts';
import { useSharingStates } from '../../../session/library/rooms/use-sharing-states.ts';
import { useKeptMeetings } from '../../../session/library/use-meetings.ts';
import { adoptMeetings, isLoose } from '../../../session/series/adopt-meetings.ts';
import { createSeries } from '../../../session/series/create-series.ts';
import { editDocument, type SeriesServices, todayIn } from '../../../session/series/series-services.ts';

/** Those of `ids` that are in no series and are not shared. */
export function useJoinable(ids: readonly (MeetingId | undefined)[]): MeetingId[] {
  const sharingOf = useSharingStates();
  return (useKeptMeetings()?.all ?? []).flatMap((one) =>
    ids.includes(one.id) && isLoose(one) && one.series === '' && !sharingOf(one.id).room ? one.id : [],
  );
}

/** Resolves with the way back. */
export async function joinSeries(
  services: SeriesServices,
  imported: MeetingId,
  joining: readonly MeetingId[],
): Promise<() => Promise<void>> {
  const { library, newId } = services;
  await adoptMeetings(services);
  const existing = (await listMeetings(library)).find(({ id }) => id === imported)?.seriesId;
  const series = existing ?? (newId() as MeetingId);
  const setIn = (isIn: boolean) => editDocument(services, series, (doc) => setMembership(doc, joining, isIn));
  if (existing) await setIn(true);
  else {
    const record = await library.read(imported);
    await createSeries(services, {
      id: series,
      name: record.meta.series,
      from: { id: imported, record },
      members: [imported, ...joining],
      rules: [],
      since: todayIn(services, record.meta.timeZone),
      repeats: () => false,
    });
  }
  return () => setIn(false);
}
