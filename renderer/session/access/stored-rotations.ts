// The policies that closed a device's earlier rooms. It keeps them, to deliver them to a relay that is new or was restored.

import { base64urlnopad } from '@scure/base';
import { orNull } from '../../../shared/base/result.ts';
import { decode, encode } from '../../../shared/relay/codec.ts';
import { POLICY } from '../../../shared/relay/messages.ts';
import type { Policy } from '../../../shared/relay/protocol.ts';
import { roomIdOf } from '../../../shared/relay/signing.ts';
import { relayKeysOf } from '../../sync/relay/keys.ts';
import type { Room } from '../sync-types.ts';

const MAX_ROTATIONS = 20;

/** The rotation of the room that this device has yet to move on from. */
export function pendingRotation({ invite, seals }: Room): Policy | undefined {
  return rotationsOf(seals?.slice(-1)).find((rotation) => roomIdOf(rotation) === relayKeysOf(invite).room);
}

export function withRotation(seals: Room['seals'], rotation: Policy): readonly string[] {
  return [...new Set([...(seals ?? []), rotationText(rotation)])].slice(-MAX_ROTATIONS);
}

export function rotationText(rotation: Policy): string {
  return base64urlnopad.encode(encode(POLICY, rotation));
}

export function rotationsOf(seals: Room['seals'] = []): readonly Policy[] {
  return seals.flatMap(
    (rotation) => decode(POLICY, orNull(() => base64urlnopad.decode(rotation)) ?? new Uint8Array()) ?? [],
  );
}
