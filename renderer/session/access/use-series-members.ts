import type { RoomAccess } from '../../../shared/invite/invite.ts';
import type { Member } from '../sync-types.ts';
import { membersIn, seriesMembersKey } from './series-members.ts';
import { useSetting } from './use-setting.ts';

/** Those who have joined by a series link, as far as this device has heard. */
export function useSeriesMembers(series: RoomAccess | undefined): readonly Member[] {
  return useSetting(series && seriesMembersKey(series), membersIn)[0];
}
