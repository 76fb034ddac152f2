// Follows a person's room on one relay: lists this device, exchanges keys and invites, and moves on when a device was lost.

import { equalBytes } from '@noble/ciphers/utils.js';
import { debounce } from '../../../../shared/base/debounce.ts';
import { createDeviceKey, relayKeysOf } from '../../../sync/relay/keys.ts';
import type { Payload } from '../../../sync/relay/payloads.ts';
import { readPersonalLog } from '../../../sync/relay/personal-log.ts';
import { type LogEntry, mergeMembers, writeMemberRecord, writeRecord } from '../../../sync/relay/records.ts';
import type { OnlineRelay } from '../../../sync/relay/relay-pool.ts';
import { deliverPolicy, orThrow } from '../../../sync/relay/room-admin.ts';
import { openRoomLog } from '../../../sync/relay/room-log.ts';
import { cleanName } from '../../identity.ts';
import { untilRestored } from '../../library/restoring.ts';
import type { BackgroundContext } from '../background-pass.ts';
import type { MeetingWatcher } from '../meeting-watcher.ts';
import { rotationsOf } from '../stored-rotations.ts';
import { leavePersonalRoom } from './follow-loss.ts';
import { listInvites, takeInvites } from './personal-invites.ts';
import { syncKeys } from './personal-keys.ts';
import { type Personal, updatePersonal } from './personal-state.ts';

/** Milliseconds. Settings stores the name with each letter, and a rotation changes the keys of many meetings. */
const CALM_MS = 1_000;
const RETRY_MS = 15_000;

export function watchPersonal(
  context: BackgroundContext,
  personal: Personal,
  { client, info }: OnlineRelay,
): MeetingWatcher {
  const { library } = context.hub;
  const { settings } = library;
  const device = createDeviceKey(personal.deviceSeed);
  const log = openRoomLog({ client, device, keys: relayKeysOf({ secret: personal.secret }) }, null);
  const append = (payload: Payload): Promise<void> => orThrow(log.append(writeRecord(log.keys, payload)));
  let entries: LogEntry[] = [];
  let working: Promise<void> = Promise.resolve();

  async function currentState(): Promise<Personal | null> {
    const state = await settings.get('secret:personal');
    return state && equalBytes(state.secret, personal.secret) ? state : null;
  }

  async function reconcile(): Promise<void> {
    await untilRestored();
    const [state, known, { user }] = [await currentState(), readPersonalLog(entries), context.me()];
    // A window that was open while the device was linked is still somebody else's.
    if (!state || !log.live || (known.person && known.person.user !== user)) return;
    if (!known.devices.some(({ key }) => key === device.id))
      await orThrow(log.append(writeMemberRecord(log.keys, device, state.self)));
    await syncKeys(library, user, known, append);
    await takeInvites(context, personal, known);
    await listInvites(context, known, append);
    const listed = readPersonalLog(entries).devices.map((each) => ({ ...each, name: cleanName(each.name) }));
    const devices = mergeMembers([...state.devices, ...listed]);
    if (!state.isStored || (state.isInMemory && info.durable) || devices.length !== state.devices.length)
      await updatePersonal(settings, personal, ({ isStored, isInMemory }) => ({
        devices,
        isStored: true,
        isInMemory: !info.durable && (isInMemory || !isStored),
      }));
  }

  const recheck = debounce(() => {
    working = working.then(reconcile).catch((error: unknown) => {
      if (!log.live) return;
      console.warn('The devices could not be synced', error);
      recheck.after(RETRY_MS);
    });
  }, CALM_MS);

  // A restored relay may have the earlier rooms open, and their codes would work again.
  for (const policy of rotationsOf(personal.rotations))
    deliverPolicy(client, device, policy).catch(console.warn);
  log.listen({
    onReset: () => {
      entries = [];
    },
    onEntries: (more) => {
      entries.push(...more);
      recheck();
    },
    onLive: () => recheck.after(0),
    onEnd: (end) => {
      working = working.then(() => leavePersonalRoom(library, personal, end)).catch(console.warn);
    },
  });
  const offName = settings.watch('preferences', () => log.live && recheck());
  return {
    recheck,
    stop: () => {
      offName();
      recheck.cancel();
      log.close();
    },
  };
}
