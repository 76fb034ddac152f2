// A meeting shows action items and decisions from all of its series, so changes that were refused anywhere in it concern it.

import type { Dispose } from '../../../shared/base/disposer.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { SettingValue } from '../../../shared/settings/settings.ts';
import type { Library } from '../../storage/library.ts';
import { type SharedMeeting, watchSharedMeetings } from '../library/rooms/shared-meetings.ts';

export type Notice = SettingValue<'refused:'>[number];

/** The writer may never return. If it does and is refused again, it says so again. */
const REMEMBER_MS = 7 * 24 * 60 * 60_000;

export const isCurrent = ({ at }: Notice): boolean => Date.now() - at < REMEMBER_MS;

export interface SeriesRefusals {
  here(): readonly Notice[];
  elsewhere(): readonly Notice[];
  readonly dispose: Dispose;
}

export function watchSeriesRefusals(library: Library, id: MeetingId): SeriesRefusals {
  let stored: ReadonlyMap<string, readonly Notice[]> = new Map();
  let others: readonly SharedMeeting[] = [];
  let offList: Dispose | undefined;
  const seriesOf = ({ summary }: SharedMeeting): string => summary.seriesId || summary.series;
  const offStored = library.settings.watchAll('refused:', (all) => {
    stored = all;
    if (![...all.values()].flat().some(isCurrent)) return;
    offList ??= watchSharedMeetings(library, (shared) => {
      const own = shared.find((each) => each.id === id);
      const series = own && seriesOf(own);
      others = shared.filter(
        (each) =>
          series &&
          each !== own &&
          each.room &&
          !each.room.ended &&
          [each.id, seriesOf(each)].includes(series),
      );
    });
  });
  const noticesOf = (meeting: MeetingId): readonly Notice[] => stored.get(meeting)?.filter(isCurrent) ?? [];
  return {
    here: () => noticesOf(id),
    elsewhere: () => others.flatMap((each) => noticesOf(each.id)),
    dispose: () => {
      offStored();
      offList?.();
    },
  };
}
