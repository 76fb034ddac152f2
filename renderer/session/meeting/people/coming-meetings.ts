import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { isPast, seriesOfMeeting } from '../../../../shared/domain/series/series-registers.ts';
import { readRegisters } from '../../library/read-library.ts';
import { type SeriesServices, todayIn } from '../../series/series-services.ts';

/** The documents that a change to the people of `source` goes on into: its series, and the meetings that are still to come. */
export async function comingMeetings(
  services: SeriesServices,
  source: MeetingId,
): Promise<readonly MeetingId[]> {
  const series = seriesOfMeeting(await readRegisters(services.library), source, source);
  const today = todayIn(services, null);
  return (series?.all ?? []).flatMap((each) => {
    // An untouched occurrence has its people from the series.
    const isComing = !each.kind && !each.isUntouched && !each.isFinal && !isPast(each, today);
    return each.meeting !== source && !each.isApart && (isComing || each.kind === 'series')
      ? each.meeting
      : [];
  });
}
