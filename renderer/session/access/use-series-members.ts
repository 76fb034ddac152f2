import type { RoomAccess } from '../../../shared/invite/invite.ts';
import { useSetting } from '../library/use-setting.ts';
import type { Member } from '../sync-types.ts';
import { seriesMembersKey } from './series-members.ts';

const NOBODY: readonly Member[] = [];

/** Those who have joined by a series link, as far as this device has heard. */
export function useSeriesMembers(series: RoomAccess | undefined): readonly Member[] {
  return useKnownSeriesMembers(series) ?? NOBODY;
}

/** `null` without a link, and until the stored list has been read. */
export function useKnownSeriesMembers(series: RoomAccess | undefined): readonly Member[] | null {
  const [members, isKnown] = useSetting(series ? seriesMembersKey(series) : 'series.members.none');
  return series && isKnown ? members : null;
}
