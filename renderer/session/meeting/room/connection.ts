// One connection to a room: its transports and what runs on them. Fetched only when a meeting is in a room, with y-webrtc and all keys.

import { Awareness } from 'y-protocols/awareness';
import type * as Y from 'yjs';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import { clientsOf, everyWrite } from '../../../../shared/crdt/internals.ts';
import { SCHEMA_VERSION } from '../../../../shared/doc/schema.ts';
import { createExchange } from '../../../sync/blobs/exchange.ts';
import { PROTOCOL } from '../../../sync/direct/messages.ts';
import type { RemotePeer } from '../../../sync/transport.ts';
import { lacksRefusedChanges } from '../../access/refused-changes.ts';
import type { ReplicaOptions } from '../../access/replica.ts';
import type { SyncHub } from '../../access/sync-hub.ts';
import { noteUnseenDeletions } from '../../access/unseen-deletions.ts';
import type { FollowedFiles } from '../../library/files/files.ts';
import { isOwnEdit } from '../../library/rooms/unsent.ts';
import type { Merge } from '../../sync-types.ts';
import { withRelayedCopies } from './file-copies.ts';
import { type MergeOptions, watchMerges } from './merges.ts';
import type { SessionHere } from './people.ts';
import { createPresence, type Place, type Presence } from './presence.ts';
import { readPresence } from './presence-state.ts';
import type { RoomClock } from './room-clock.ts';
import { openTransports, type Transports } from './transports.ts';

export interface Connection extends Transports {
  readonly presence: Presence;
  /** The sessions of other computers. */
  sessions(): readonly SessionHere[];
  /** Somebody has changes that a relay refused, and they are not here yet. */
  lacksChanges(): boolean;
  /** Of the whole document, about. */
  readonly docBytes: number;
  /** Says goodbye before it returns. */
  leave(): Promise<void>;
}

export interface ConnectionOptions {
  readonly hub: SyncHub | null;
  readonly source: ReplicaOptions;
  readonly session: string;
  readonly place: Place;
  readonly unsent: number;
  readonly clock: RoomClock;
  readonly files: Pick<FollowedFiles, 'connect'>;
  readonly newId: () => string;
  readonly apart: MergeOptions['apart'];
  readonly beforeMerge: () => void;
  readonly onMerge: (merge: Merge) => void;
}

export interface Connector {
  connect(options: ConnectionOptions): Connection;
  dispose: Dispose;
}

/** One awareness for all stays in a room: others would not believe a second one that counts from the start again. */
export function createConnector(doc: Y.Doc): Connector {
  let awareness = new Awareness(doc);
  return {
    connect: (options) => {
      // Yjs took another number, because somebody else wrote under this one.
      if (awareness.clientID !== doc.clientID) {
        awareness.destroy();
        awareness = new Awareness(doc);
      }
      return openConnection(doc, awareness, options);
    },
    dispose: () => awareness.destroy(),
  };
}

function openConnection(doc: Y.Doc, awareness: Awareness, options: ConnectionOptions): Connection {
  const { hub, source, session, place, unsent, clock, newId } = options;
  const { user, device, name } = source.me();
  const presence = createPresence(awareness, { identity: { user, device }, name, place });
  const transports = openTransports(hub, source, {
    awareness,
    // Yjs may have changed the document's number since, where somebody else wrote under it; presence goes by this one.
    hello: {
      protocol: PROTOCOL,
      schema: SCHEMA_VERSION,
      user,
      device,
      session,
      client: awareness.clientID,
      get name() {
        return source.me().name;
      },
    },
    unsent,
  });
  const { transport } = transports;
  const size = watchSize(doc);
  const offClock = clock.connect(transport);
  const offFiles = options.files.connect((parts) =>
    withRelayedCopies(
      createExchange({ way: transport.files, device, now: () => performance.now(), ...parts }),
      transport.state,
      device,
      parts.onChange,
    ),
  );
  const offMerges = watchMerges({
    doc,
    transport,
    user,
    newId,
    now: clock.shared.now,
    apart: options.apart,
    isLarge: transports.isLarge,
    beforeMerge: options.beforeMerge,
    onMerge: options.onMerge,
  });
  const offUnseen = hub && noteUnseenDeletions(hub.library.settings, source.stored, transport, source.room);
  const offHeard = transport.state.subscribe(({ peers }) => presence.setHeard(peers.length > 0));
  const onUpdate = (_: Uint8Array, origin: unknown, __: Y.Doc, { local }: Y.Transaction): void => {
    if (isOwnEdit(origin, local)) presence.noteEdit();
  };
  doc.on('update', onUpdate);

  return {
    ...transports,
    presence,
    sessions: () =>
      transport.state
        .getState()
        .peers.filter(({ hello }) => hello.device !== device)
        .map((peer) => ({ peer, ...presenceOf(peer) })),
    lacksChanges: () => lacksRefusedChanges(doc),
    get docBytes() {
      return size.bytes;
    },
    leave: () => {
      doc.off('update', onUpdate);
      offHeard();
      offMerges();
      offUnseen?.();
      offFiles();
      offClock();
      size.dispose();
      presence.dispose();
      return transports.leave();
    },
  };
}

/** Each presence is validated once, however often the people are listed. */
const validated = new WeakMap<object, SessionHere['state']>();

/** Presence counts only for the user whom the transport names. */
function presenceOf({ hello, presence }: RemotePeer): Omit<SessionHere, 'peer'> {
  const wire: object = Object(presence?.state);
  const state = validated.get(wire) ?? readPresence(wire);
  validated.set(wire, state);
  return presence && state?.user === hello.user
    ? { state, activeAt: presence.activeAt }
    : { state: null, activeAt: 0 };
}

/** Counted once; from then on what comes is added. */
function watchSize(doc: Y.Doc): { readonly bytes: number; readonly dispose: Dispose } {
  let bytes = countBytes(doc);
  const onUpdate = (update: Uint8Array): void => {
    bytes += update.length;
  };
  doc.on('update', onUpdate);
  return {
    get bytes() {
      return bytes;
    },
    dispose: () => doc.off('update', onUpdate),
  };
}

/** What each run of letters, or other part, takes beside its letters. */
const PART_BYTES = 20;

/** About. Encoding the document would tell exactly, and hold up the window of a large one for a moment. */
function countBytes(doc: Y.Doc): number {
  let bytes = 0;
  for (const client of clientsOf(doc))
    everyWrite(doc, { client, clock: 0 }, ({ deleted, length }) => {
      bytes += PART_BYTES + (deleted ? 0 : length);
      return true;
    });
  return bytes;
}
