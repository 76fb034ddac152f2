// A relay that is new to a room, or was restored, may still have the room's predecessors open. Or somebody has closed one of them
// a second time, towards other keys: then the members are split between two rooms, and both sides are told.

import { equalBytes } from '@noble/ciphers/utils.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import type { RoomAccess } from '../../../shared/invite/invite.ts';
import type { RelayClient } from '../../../shared/relay/client-types.ts';
import type { Policy } from '../../../shared/relay/protocol.ts';
import { roomIdOf } from '../../../shared/relay/signing.ts';
import { relayKeysOf } from '../../sync/relay/keys.ts';
import { writeRecord } from '../../sync/relay/records.ts';
import { deliverPolicy, offerPolicy, readPolicy, withLog } from '../../sync/relay/room-admin.ts';
import { endOf } from '../../sync/relay/room-log.ts';
import { isFinal } from '../../sync/relay/rotation-policy.ts';
import { updateRoom } from '../library/rooms/shared-meetings.ts';
import type { Room } from '../sync-types.ts';
import { roomOf } from './series-keys.ts';
import { rotationsOf } from './stored-rotations.ts';
import type { SyncHub } from './sync-hub.ts';

export function deliverRotations({ library, device }: SyncHub, client: RelayClient, room: Room): void {
  const nextOf = (rotation: Policy): RoomAccess | null => {
    const end = endOf(rotation, device);
    return end.kind === 'rotated' ? end.next : null;
  };

  function tell(access: RoomAccess): Promise<void> {
    return withLog({ client, device, keys: relayKeysOf(access) }, async (log, entries, end) => {
      if (end?.kind === 'rotated') return tell(end.next);
      if (!end && log.keys.canWrite && !entries.some(({ type }) => type === 'split'))
        await log.append(writeRecord(log.keys, { type: 'split' }));
    });
  }

  async function deliver(own: Policy): Promise<void> {
    // Sent at once, it goes ahead of any content. A final policy waits, because it would replace a rival unseen.
    if (!isFinal(own)) await offerPolicy(client, device, own);
    const held = await readPolicy(client, device, roomIdOf(own));
    if (!held || held.version < own.version) await deliverPolicy(client, device, own);
    if (!held || held.version === 0 || held.deleted || equalBytes(held.data, own.data)) return;
    const [ours, theirs] = [nextOf(own), nextOf(held)];
    // Two devices of an owner can make the same rotation, with other envelopes.
    if (ours && theirs && roomOf(ours) === roomOf(theirs)) return;
    const rival = bytesToHex(held.signature.subarray(0, 8));
    if (room.rival === rival) return;
    if (theirs) await tell(theirs);
    await updateRoom(library, room.invite, () => ({ rival, isSplit: true }));
  }

  for (const rotation of rotationsOf(room.seriesSeals))
    deliverPolicy(client, device, rotation).catch(console.warn);
  for (const rotation of rotationsOf(room.seals)) deliver(rotation).catch(console.warn);
}
