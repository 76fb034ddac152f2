// The members of a series, as far as this device has heard. Kept here, so that a restored relay cannot shorten the list.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { RoomAccess } from '../../../shared/invite/invite.ts';
import { readSecretOf } from '../../../shared/invite/room-keys.ts';
import type { Settings } from '../../storage/settings.ts';
import type { Member } from '../sync-types.ts';

export function seriesMembersKey(series: RoomAccess): `series.members.${string}` {
  return `series.members.${bytesToHex(sha256(readSecretOf(series)))}`;
}

export function readSeriesMembers(settings: Settings, series: RoomAccess): Promise<readonly Member[]> {
  return settings.get(seriesMembersKey(series));
}
