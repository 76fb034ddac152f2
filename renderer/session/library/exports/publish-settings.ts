// Where the choices made in Publish are kept in this computer's settings.

import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { Settings } from '../../../storage/settings.ts';

export const meetingChoicesKey = (id: MeetingId): string => `publish.meeting.${id}`;

/** A meeting without a series keeps these choices for itself. */
export const seriesChoicesKey = (id: MeetingId, series: string): string =>
  series === '' ? `publish.single.${id}` : `publish.series.${series}`;

/** A series that has no choices yet starts with those of the meeting it grew from. */
export async function inheritPublishChoices(
  settings: Settings,
  from: MeetingId,
  series: string,
): Promise<void> {
  const own = await settings.get(seriesChoicesKey(from, ''));
  if (own !== undefined) await settings.update(seriesChoicesKey(from, series), (kept) => kept ?? own);
}
