// What the Devices page does with the personal room: begins it, enters it by its secret, and shuts a lost device out.

import { equalBytes } from '@noble/ciphers/utils.js';
import { randomBytes } from '@noble/hashes/utils.js';
import { message, UserError } from '../../../../shared/i18n/message.ts';
import { SECRET_LENGTH } from '../../../../shared/invite/invite.ts';
import type { RelayClient } from '../../../../shared/relay/client-types.ts';
import { maySleep, relayName, relayPage, WAKE_MS } from '../../../platform/relay-places.ts';
import { createDeviceKey, relayKeysOf } from '../../../sync/relay/keys.ts';
import { readPersonalLog, rewriteAfterLoss } from '../../../sync/relay/personal-log.ts';
import { writeMemberRecord } from '../../../sync/relay/records.ts';
import { RelayError, withLog } from '../../../sync/relay/room-admin.ts';
import { appendAll, rotateRoom } from '../../../sync/relay/rotate-room.ts';
import { readMemories } from '../../library/rooms/shared-meetings.ts';
import type { SyncHub } from '../sync-hub.ts';
import { takePerson } from './personal-keys.ts';
import { type Personal, personalRelays } from './personal-state.ts';

const CONNECT_MS = 15_000;

export type ThisDevice = Pick<Personal, 'deviceSeed' | 'self'>;

export function newDevice(id: string, name: string): ThisDevice {
  const deviceSeed = randomBytes(SECRET_LENGTH);
  return { deviceSeed, self: { key: createDeviceKey(deviceSeed).id, user: id, name, role: 'edit' } };
}

/** Resolves with the first value that `start` reports, or rejects when the relays have had their time. */
async function within<T>(
  relays: readonly string[],
  start: (resolve: (value: T) => void, reject: (error: Error) => void) => () => void,
): Promise<[value: T, stop: () => void]> {
  let stop = (): void => {};
  let timer: ReturnType<typeof setTimeout> | undefined;
  try {
    const value = await new Promise<T>((resolve, reject) => {
      timer = setTimeout(
        () => reject(new RelayError('offline')),
        relays.some(maySleep) ? WAKE_MS : CONNECT_MS,
      );
      stop = start(resolve, reject);
    });
    return [value, stop];
  } catch (error) {
    stop();
    throw error;
  } finally {
    clearTimeout(timer);
  }
}

export async function withRelay<T>(
  { pool }: SyncHub,
  relays: readonly string[],
  use: (client: RelayClient) => Promise<T>,
): Promise<T> {
  const [client, stop] = await within<RelayClient>(relays, (resolve, reject) =>
    pool.use(
      relays,
      (relay) => {
        resolve(relay.client);
        return () => {};
      },
      false,
      () =>
        reject(
          new UserError(
            message('share.devices.tokenChanged', {
              server: relays.map((relay) => relayPage(relay) ?? relayName(relay)).join(', '),
            }),
          ),
        ),
    ),
  );
  return use(client).finally(stop);
}

async function relaysOf({ library }: SyncHub, personal: Personal | null): Promise<readonly string[]> {
  return personalRelays(
    personal,
    [...(await readMemories(library)).values()].map(({ room }) => room),
  );
}

/** Begins the personal room if there is none, and resolves once background sync has filled it. */
export async function storedPersonal(hub: SyncHub, device: ThisDevice): Promise<Personal> {
  const { settings } = hub.library;
  const relays = await relaysOf(hub, await settings.get('secret:personal'));
  if (relays.length === 0) throw new UserError(message('share.devices.error.nothingShared'));
  await settings.update(
    'secret:personal',
    (kept) => kept ?? { ...device, devices: [], rotations: [], relays, secret: randomBytes(SECRET_LENGTH) },
  );
  const [personal, stop] = await within<Personal>(relays, (resolve) =>
    settings.watch('secret:personal', (state) => {
      if (state?.isStored) resolve(state);
    }),
  );
  stop();
  return { ...personal, relays };
}

/** Makes this device one of the person's whose secret that is. The app must start again afterwards. */
export async function enterPersonal(
  hub: SyncHub,
  secret: Uint8Array,
  relays: readonly string[],
  device: ThisDevice,
): Promise<void> {
  const { library } = hub;
  const present = await library.settings.get('secret:personal');
  if (present && !present.isShutOut && equalBytes(present.secret, secret))
    throw new UserError(message('share.devices.error.same'));
  const target = { keys: relayKeysOf({ secret }), device: createDeviceKey(device.deviceSeed) };
  const log = await withRelay(hub, relays, (client) =>
    withLog({ ...target, client }, async (room, entries, end) => {
      const read = end ? null : readPersonalLog(entries);
      // At once, so that a loss that is reported next does not leave this device out.
      if (read?.person) await appendAll(room, [writeMemberRecord(room.keys, target.device, device.self)]);
      return read;
    }),
  );
  if (!log) throw new UserError(message('share.devices.error.replaced'));
  if (!log.person) throw new UserError(message('share.devices.error.empty'));
  // First, so that the room that this device leaves gets none of the new keys.
  await library.settings.put('secret:personal', null);
  await takePerson(library, log);
  for (const key of ['personal.listed', 'personal.taken'] as const) await library.settings.put(key, {});
  await library.settings.put('secret:personal', { ...device, devices: [], rotations: [], secret, relays });
}

/**
 * Moves all devices but `lost` to a new personal secret. Each then replaces the person's keys, and background sync takes
 * the old ones out of the meetings. With `null`, only the recovery code is in the wrong hands.
 */
export async function shutOut(hub: SyncHub, lost: string | null): Promise<void> {
  const personal = await hub.library.settings.get('secret:personal');
  if (!personal) return;
  const secret = randomBytes(SECRET_LENGTH);
  const moved = await withRelay(hub, await relaysOf(hub, personal), (client) =>
    rotateRoom(
      { secret: personal.secret },
      {
        client,
        device: createDeviceKey(personal.deviceSeed),
        next: { secret },
        known: personal.devices,
        always: [personal.self],
        roles: lost === null ? {} : { [lost]: null },
        carry: ({ entries }, to) =>
          appendAll(to, rewriteAfterLoss(readPersonalLog(entries), to.keys, secret)),
      },
    ),
  );
  if (!moved) throw new UserError(message('share.devices.shutOut'));
}
