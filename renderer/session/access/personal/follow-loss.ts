// Another device of this person has shut a lost one out: this one moves to the next personal secret, and replaces its keys.

import { equalBytes } from '@noble/ciphers/utils.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { isSeed, publicKeyOf } from '../../../storage/keys/choose-key.ts';
import type { Library } from '../../../storage/library.ts';
import { createDeviceKey, relayKeysOf } from '../../../sync/relay/keys.ts';
import { seedAfterLoss } from '../../../sync/relay/personal-log.ts';
import { withLog } from '../../../sync/relay/room-admin.ts';
import { endOf, type RoomEnd } from '../../../sync/relay/room-log.ts';
import { membersAfter } from '../../../sync/relay/rotation-policy.ts';
import { addLostKeys } from '../lost-keys.ts';
import { withRotation } from '../stored-rotations.ts';
import type { SyncHub } from '../sync-hub.ts';
import { type Personal, updatePersonal } from './personal-state.ts';

export async function leavePersonalRoom(library: Library, personal: Personal, end: RoomEnd): Promise<void> {
  const { settings } = library;
  const state = await settings.get('secret:personal');
  if (!state || !equalBytes(state.secret, personal.secret)) return;
  if (end.kind !== 'rotated') return updatePersonal(settings, personal, () => ({ isShutOut: true }));
  const next = bytesToHex(seedAfterLoss(end.next.secret));
  // Another window may be further on already.
  if ((await settings.get('secret:lost-keys')).includes(publicKeyOf(next))) return;
  const all = (await library.signingKeys()).filter(isSeed);
  await library.adoptSigningKeys(next, []);
  await addLostKeys(settings, all.filter((seed) => seed !== next).map(publicKeyOf));
  await updatePersonal(settings, personal, ({ devices, rotations }) => ({
    secret: end.next.secret,
    devices: membersAfter(end.rotation, devices),
    rotations: withRotation(rotations, end.rotation),
    isStored: false,
    hasNewCode: true,
  }));
}

/** All the meetings of a series ask at once. */
const checks = new WeakMap<Library, Promise<void>>();

/** A rotation that has nothing for this device may be for a key that the person got while the device was away. */
export async function withLatestKeys(hub: SyncHub, end: RoomEnd): Promise<RoomEnd> {
  if (end.kind !== 'excluded') return end;
  const check =
    checks.get(hub.library) ??
    catchUp(hub)
      .catch(console.warn)
      .finally(() => checks.delete(hub.library));
  checks.set(hub.library, check);
  await check;
  return endOf(end.rotation, (await hub.inRoom(null)).device);
}

async function catchUp(hub: SyncHub): Promise<void> {
  const personal = await hub.library.settings.get('secret:personal');
  const [relay] = hub.pool.online(personal?.relays ?? []);
  if (!personal || personal.isShutOut || !relay) return;
  const [keys, device] = [relayKeysOf({ secret: personal.secret }), createDeviceKey(personal.deviceSeed)];
  const end = await withLog({ client: relay.client, keys, device }, async (_log, _entries, found) => found);
  if (!end) return;
  await leavePersonalRoom(hub.library, personal, end);
  const after = await hub.library.settings.get('secret:personal');
  if (after && !equalBytes(after.secret, personal.secret)) await catchUp(hub);
}
