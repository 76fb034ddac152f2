// A meeting's roster on one relay: delivers known removals there, exchanges the roster, and tracks who else uses that relay.

import { throttle } from '../../../../shared/base/debounce.ts';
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
import { addToRoster, EMPTY_ROSTER, missingFrom, type Roster, rosterOf, withRoster } from './roster.ts';
import { isSmall, type StandIn } from './stand-in-list.ts';

type Present = Extract<Ephemeral, { type: 'present' }>;

export interface RosterVisit {
  /** The other devices that use this relay for the meeting. */
  others(): readonly Present[];
  /** Passes on what the room has learnt. `isNeeded`: this relay's users should come to this computer's stand-in too. */
  update(isNeeded: boolean): void;
  readonly close: Dispose;
}

export interface VisitOptions {
  readonly room: () => Room;
  readonly device: string;
  readonly own: StandIn | undefined;
  /** The relay runs on this computer. */
  readonly isHolder: boolean;
  /** The relay has the meeting's room, or the policy that closed it. */
  readonly onUsable: (isUsable: boolean) => void;
  readonly onChange: () => void;
}

const MAX_PRESENT = 500;
/** In a large meeting, how long somebody must be missing on a relay before all its users are called elsewhere. */
const MISSING_MS = 5_000;
const WRITE_TURN_MS = 3_000;

/** The rotations that each connection has delivered. All meetings of a series hold the series' rotations. */
const delivered = new WeakMap<RelayStatus, Set<string>>();

export function visitRoster(hub: SyncHub, client: RelayClient, options: VisitOptions): RosterVisit {
  const { room, device, own, isHolder, onUsable, onChange } = options;
  const { invite } = room();
  const keys = rosterKeysOf(invite);
  const meetingRoom = roomOf(invite);
  const present = new Map<string, Present>();
  const offered = new Set<string>();
  let listed = EMPTY_ROSTER;
  let announced: string | null = null;
  let isWriting = false;
  let isClosed = false;
  /** What this device writes now if the relay lacks it, and what it will write in its turn. */
  let [due, waiting]: [Roster, Roster] = [EMPTY_ROSTER, EMPTY_ROSTER];
  const callLater = throttle(() => announce(''), MISSING_MS);
  const writeInTurn = throttle(() => {
    due = waiting;
    onChange();
  });

  function announce(replaces: string): void {
    if (!log.live || replaces === announced) return;
    announced = replaces;
    log.send({ type: 'present', device, replaces });
  }

  /**
   * All hear of a newcomer at once, and one record is enough. So the relay's holder writes first, and the others in turns of
   * doubling size. A device that has just connected does not wait, since it may be the only one with its news.
   */
  function planWrite(): void {
    if (!keys.canWrite || !log.live) return;
    const known = rosterOf(room(), own);
    if (isHolder || announced === null || isSmall(room())) {
      writeInTurn.cancel();
      due = known;
    } else if (!writeInTurn.isPending() && missingFrom(listed, known).length > 0) {
      const rank = [...present.values()].filter((other) => other.device < device).length;
      waiting = known;
      writeInTurn.after(WRITE_TURN_MS * Math.log2(2 + rank));
    }
  }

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
    const [payload] = missingFrom(listed, due);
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
    update: (isNeeded) => {
      deliverRotations();
      planWrite();
      if (!isNeeded) callLater.cancel();
      const waits = isNeeded && announced !== '' && !isSmall(room());
      if (waits) callLater();
      // This goes ahead of the record with the address, so that nobody dials a stand-in that is not needed.
      announce(own && (!isNeeded || waits) ? own.address : '');
      write().catch(console.warn);
    },
    close: () => {
      isClosed = true;
      callLater.cancel();
      writeInTurn.cancel();
      log.close();
    },
  };
}
