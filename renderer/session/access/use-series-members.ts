import type { RoomAccess } from '../../../shared/invite/invite.ts';
import { useSetting } from '../library/use-setting.ts';
import type { Member } from '../sync-types.ts';
import { seriesMembersKey } from './series-members.ts';

/** Those who have joined by a series link, as far as this device has heard. */
export function useSeriesMembers(series: RoomAccess | undefined): readonly Member[] {
  return useSetting(series ? seriesMembersKey(series) : 'series.members.none')[0];
}
