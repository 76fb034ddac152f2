// What a session needs from a way of syncing its document. Direct links (direct/) and each relay (relay/) provide it, and
// transport-group.ts makes one of several.

import type { StoreApi } from 'zustand/vanilla';
import type { Dispose } from '../../shared/base/disposer.ts';

export interface Transport {
  readonly state: StoreApi<TransportState>;
  /** A session's datagram channel, for the shared clock. False: no open link to it. */
  sendDatagram(session: string, bytes: Uint8Array): boolean;
  onDatagram(listener: (session: string, bytes: Uint8Array) => void): Dispose;
  readonly files: FileChannel;
  /** Just before the first change of a catch-up gets into the document, and once both ends are equal. */
  onCatchUp(listener: { begin?: (from: Hello) => void; end?: (caught: CaughtUp) => void }): Dispose;
}

export type DatagramListener = Parameters<Transport['onDatagram']>[0];
export type CatchUpListener = Parameters<Transport['onCatchUp']>[0];

/** Who is at the other end. */
export interface Hello {
  /** Of direct links. */
  readonly protocol: number;
  /** Of the document. An app with a lower one can only read. */
  readonly schema: number;
  readonly user: string;
  /** One profile on one computer. */
  readonly device: string;
  /** One opening of one meeting. */
  readonly session: string;
  /** The session's Yjs client id. */
  readonly client: number;
  readonly name: string;
}

export interface FileListener {
  /** Again after a reconnection, when messages may have been lost. Called at once for those who are connected already. */
  onOpen(from: Hello): void;
  onMessage(from: Hello, bytes: Uint8Array): void;
  onClose(from: Hello): void;
}

export type FileFault = 'bad file message' | 'wrong file';

/** Carries the messages of the file exchange (blobs/). */
export interface FileChannel {
  listen(listener: FileListener): Dispose;
  /** False: no link to this session, or too much is queued. */
  send(session: string, bytes: Uint8Array): boolean;
  /** Three strikes ban the peer. */
  strike(who: Hello, fault: FileFault): void;
}

/** A peer that is silent for this long has left. */
export const GONE_MS = 15_000;

/** Up to this many sessions, all link to each other and send heartbeats. See crowd.ts for more. */
export const SMALL_MEETING = 8;

/** `local`: on this computer. `relayed`: through a TURN server. */
export type LinkPath = 'direct' | 'relayed' | 'unknown';

/** Stands for a relay where a sender is expected. No real user or device has these ids. */
export const SERVER: Hello = {
  protocol: 0,
  schema: 0,
  user: 'server',
  device: 'server',
  session: 'server',
  client: 0,
  name: 'Sync server',
};

/** Why changes are not being stored on a relay that is reachable. */
export type StoreProblem =
  | 'server-quota'
  | 'server-full'
  | 'server-unavailable'
  | 'meeting-full'
  | 'relay-refused'
  | 'wrong-token'
  | 'doc-too-big';

/** `refused`: the relay answered, but does not let us in (limits, version). */
export type SignallingState = 'up' | 'trying' | 'down' | 'refused' | 'wrong-token';

export interface RelayView {
  readonly url: string;
  readonly state: SignallingState;
  /** Connections in the room as the relay counts them, this one included; `null` while not known. */
  readonly members: number | null;
}

/** One other device. Two windows of one profile are two sessions of one device. */
export interface RemotePeer {
  readonly hello: Hello;
  /** `suspect`: silent for a few seconds. `none`: known only through others. */
  readonly link: 'open' | 'suspect' | 'none';
  readonly path: LinkPath | 'through-peer' | 'server';
  /** Not validated yet. */
  readonly presence?: { readonly state: unknown; readonly activeAt: number } | undefined;
  /** The attachments that it has, as told through a relay. The mesh tells this on the file channel instead. */
  readonly files?: readonly string[] | undefined;
  /** The peer's id in y-webrtc, as told through a relay. Viewers tell none. */
  readonly peerId?: string | undefined;
  /** A reader in a large meeting. It is present until the relay says otherwise, and seldom says what it has. */
  readonly isQuiet?: boolean;
  /** `performance.now()` when it was last known to be alive, heard directly or through neighbours. */
  readonly lastHeard: number;
  readonly rttMs: number | null;
  /** Its document equals ours as of its last heartbeat. */
  readonly equal: boolean;
  /** It stays unequal whatever is exchanged: one end refuses what the other has, or a copy is damaged. */
  readonly differs: boolean;
}

export type BanReason =
  | 'invalid-message'
  | 'invalid-update'
  | 'incomplete-update'
  | 'invalid-presence'
  | 'too-many-requests'
  | 'wrong-file';

/** Somebody we stopped listening to, for this session or until allowed again. */
export interface DroppedPeer {
  readonly device: string;
  readonly name: string;
  readonly reason: BanReason;
  /** `performance.now()`. */
  readonly at: number;
}

/** What came in over one link between its opening and the moment both ends were equal again. */
export interface CaughtUp {
  readonly from: Hello;
  /** Yjs state vectors before and after: the clients whose clocks moved are the authors. */
  readonly before: Uint8Array;
  readonly after: Uint8Array;
}

export interface TransportState {
  readonly relays: readonly RelayView[];
  readonly peers: readonly RemotePeer[];
  readonly dropped: readonly DroppedPeer[];
  /** Own changes that no other device has confirmed, those of earlier sessions included. */
  readonly unsent: number;
  /** A relay is storing and forwarding changes. */
  readonly forwarded?: boolean;
  /** Direct links are few, so `peers` is complete only with a relay. */
  readonly isSparse?: boolean | undefined;
  readonly problem?: StoreProblem | null;
  /** Digest of the document as the heartbeats carry it, hexadecimal. */
  readonly digest: string;
}
