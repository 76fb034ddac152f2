// A meeting's roster on one relay: delivers known removals there, exchanges the roster, and tracks who else uses that relay.

import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { RelayClient, RelayStatus } from '../../../../shared/relay/client-types.ts';
import { rosterKeysOf } from '../../../sync/relay/keys.ts';
import type { Ephemeral } from '../../../sync/relay/payloads.ts';
import { writeRecord } from '../../../sync/relay/records.ts';
import { offerPolicy, readPolicy } from '../../../sync/relay/room-admin.ts';
import { openRoomLog } from '../../../sync/relay/room-log.ts';
import { updateRoom } from '../../library/rooms/shared-meetings.ts';
import type { Room } from '../../sync-types.ts';
import { roomOf } from '../series-keys.ts';
import { rotationsOf } from '../stored-rotations.ts';
import type { SyncHub } from '../sync-hub.ts';
import { isRetired } from './retire-keys.ts';
import { addToRoster, EMPTY_ROSTER, missingFrom, rosterOf, withRoster } from './roster.ts';
import type { StandIn } from './stand-in-list.ts';

type Present = Extract<Ephemeral, { type: 'present' }>;

export interface RosterVisit {
  /** The other devices that use this relay for the meeting. */
  others(): readonly Present[];
  /** Passes on what the room has learnt. `replaces` is this computer's stand-in, if nobody here needs it. */
  update(replaces: string): void;
  readonly close: Dispose;
}

export interface VisitOptions {
  readonly room: () => Room;
  readonly device: string;
  readonly own: StandIn | undefined;
  /** The relay has the meeting's room, or the policy that closed it. */
  readonly onUsable: (isUsable: boolean) => void;
  readonly onChange: () => void;
}

const MAX_PRESENT = 500;

/** The rotations that each connection has delivered. All meetings of a series hold the series' rotations. */
const delivered = new WeakMap<RelayStatus, Set<string>>();

export function visitRoster(hub: SyncHub, client: RelayClient, options: VisitOptions): RosterVisit {
  const { room, device, own, onUsable, onChange } = options;
  const { invite } = room();
  const keys = rosterKeysOf(invite);
  const meetingRoom = roomOf(invite);
  const present = new Map<string, Present>();
  const offered = new Set<string>();
  let listed = EMPTY_ROSTER;
  let announced: string | null = null;
  let isWriting = false;
  let isClosed = false;

  function deliverRotations(): void {
    const done = delivered.get(client.status) ?? new Set();
    delivered.set(client.status, done);
    for (const text of rosterOf(room()).carriedRotations) {
      if (done.has(text) || offered.has(text)) continue;
      done.add(text);
      offered.add(text);
      for (const policy of rotationsOf([text]))
        void offerPolicy(client, keys.signer, policy).then((isTaken) => isTaken || done.delete(text));
    }
  }

  async function write(): Promise<void> {
    if (isWriting || !keys.canWrite || !log.live) return;
    const [payload] = missingFrom(listed, rosterOf(room(), own));
    if (!payload) return;
    isWriting = true;
    const before = listed;
    await log.append(writeRecord(keys, payload));
    isWriting = false;
    if (listed !== before) await write();
  }

  function take(): void {
    if (!log.live || missingFrom(rosterOf(room()), listed).length === 0) return;
    updateRoom(hub.library, invite, (kept) => (kept.nextAccess ? {} : withRoster(kept, listed))).catch(
      console.warn,
    );
  }

  /** A stand-in knows no roster under other keys than its holder's, so one of the two may have missed a rotation. */
  async function compareKeys(): Promise<void> {
    offered.clear();
    deliverRotations();
    const policy = await readPolicy(client, hub.device, meetingRoom).catch(() => null);
    if (!isClosed && !log.live) onUsable((policy?.version ?? 0) > 0);
  }

  deliverRotations();
  const log = openRoomLog(
    { client, keys, device: hub.device, isRetired: () => isRetired(hub, room()) },
    null,
  );
  log.listen({
    onReset: () => {
      listed = EMPTY_ROSTER;
    },
    onEntries: (entries) => {
      listed = entries.reduce(addToRoster, listed);
      take();
    },
    onLive: () => {
      announced = null;
      take();
      onUsable(true);
      onChange();
    },
    onInterrupted: (reason) => {
      present.clear();
      onChange();
      if (reason !== 'offline') void compareKeys();
    },
    onEnd: () => void compareKeys(),
    onEphemeral: (message, peer) => {
      if (message.type !== 'present' || message.device === device || present.size >= MAX_PRESENT) return;
      if (!present.has(peer) && announced !== null)
        log.send({ type: 'present', device, replaces: announced }, peer);
      present.set(peer, message);
      onChange();
    },
    onPeerLeft: (peer) => {
      if (present.delete(peer)) onChange();
    },
  });

  return {
    others: () => [...present.values()],
    update: (replaces) => {
      deliverRotations();
      write().catch(console.warn);
      if (!log.live || replaces === announced) return;
      announced = replaces;
      log.send({ type: 'present', device, replaces });
    },
    close: () => {
      isClosed = true;
      log.close();
    },
  };
}
