import type { MeetingId } from '../../../shared/domain/ids.ts';
import { isPast } from '../../../shared/domain/run/meeting-over.ts';
import { seriesOfMeeting } from '../../../shared/domain/series/series-registers.ts';
import { listMeetings, readRegisters } from '../library/read-library.ts';
import { type SeriesServices, todayIn } from './series-services.ts';

/** The documents that a change to the people of `source` goes on into: its series, and the meetings that are still to come. */
export async function comingMeetings(
  services: SeriesServices,
  source: MeetingId,
): Promise<readonly MeetingId[]> {
  // An occurrence that this change is the first to touch has no register yet.
  const listed = (await listMeetings(services.library)).find(({ id }) => id === source);
  const seriesId = listed?.mergedFrom ?? listed?.seriesId ?? source;
  const series = seriesOfMeeting(await readRegisters(services.library), source, seriesId);
  const today = todayIn(services, null);
  return (series?.all ?? []).flatMap((each) => {
    // An untouched occurrence has its people from the series.
    const isComing = !each.kind && !each.isUntouched && !each.isFinal && !isPast(each, today);
    return each.meeting !== source && !each.isApart && (isComing || each.kind === 'series')
      ? each.meeting
      : [];
  });
}
