// Recognises a link to a room that this device has moved on from. Only what the device itself went through counts: the
// rotations in a roster are other people's word.

import type { RoomAccess } from '../../../shared/invite/invite.ts';
import { roomIdOf } from '../../../shared/relay/signing.ts';
import { relayKeysOf } from '../../sync/relay/keys.ts';
import type { Room } from '../sync-types.ts';
import { rotationsOf } from './stored-rotations.ts';

const MAX_LEFT = 200;

/** The value of `leftRooms` once the device has moved on from its present room. */
export function withRoomLeft({ invite, leftRooms = [] }: Room): readonly string[] {
  return [...new Set([...leftRooms, relayKeysOf(invite).room])].slice(-MAX_LEFT);
}

/** True of the edit link and the view link of such a room. Releases up to 0.6.0 stored only the rotations. */
export function isEarlierRoom({ invite, leftRooms = [], seals }: Room, link: RoomAccess): boolean {
  const { room } = relayKeysOf(link);
  return (
    room !== relayKeysOf(invite).room && [...leftRooms, ...rotationsOf(seals).map(roomIdOf)].includes(room)
  );
}

/** A series is rotated before its meetings, so a link may have the meeting's present keys and the series' earlier ones. */
export function isEarlierSeries({ seriesSeals }: Room, series: RoomAccess): boolean {
  return rotationsOf(seriesSeals).map(roomIdOf).includes(relayKeysOf(series).room);
}
