// Where the choices made in Publish are kept in this computer's settings.

import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { Series } from '../../../../shared/domain/series/series-registers.ts';
import type { Settings } from '../../../storage/settings.ts';

export type SeriesChoicesKey = `publish.${'single' | 'series' | 'seriesId'}.${string}`;

/** A meeting without a series keeps these choices for itself. */
const seriesChoicesKey = (id: MeetingId, series: string): SeriesChoicesKey =>
  series === '' ? `publish.single.${id}` : `publish.series.${series}`;

/**
 * Where the choices of a meeting's series are written, then where else they may be: under the names that its meetings give it,
 * as releases before 0.3 kept them, and with the meeting from before it joined.
 */
export function seriesChoicesKeys(
  id: MeetingId,
  name: string,
  series: Series | null,
): readonly SeriesChoicesKey[] {
  const names = [name, ...(series?.all.toReversed() ?? []).map(({ ownSeries = '' }) => ownSeries)].filter(
    Boolean,
  );
  const older = [...new Set([...names, ''])].map((each) => seriesChoicesKey(id, each));
  return series ? [`publish.seriesId.${series.id}`, ...older] : older;
}

/** A series that has no choices yet starts with those of the meeting it grew from. */
export async function inheritPublishChoices(
  settings: Settings,
  from: MeetingId,
  series: string,
): Promise<void> {
  const own = await settings.get(seriesChoicesKey(from, ''));
  if (own) await settings.update(seriesChoicesKey(from, series), (kept) => kept ?? own);
}
