// One room of a meeting: everybody who is connected, and what is known of them. Over it stand presence, status and the
// shared clock (renderer/session/meeting/room); under it links (renderer/sync/link) and signal sockets.

import type { Awareness } from 'y-protocols/awareness';
import type * as Y from 'yjs';
import type { RoomKeys } from '../../../shared/invite/room-keys.ts';
import type { CreateLink, Hello } from '../link/link-types.ts';
import type { Transport } from '../transport.ts';

/** Numbers for the diagnostics panel and the tests. */
export interface MeshCounters {
  readonly framesSent: number;
  readonly framesReceived: number;
  readonly framesSuppressed: number;
  readonly bytesSent: number;
  readonly bytesReceived: number;
  readonly beatsSent: number;
  readonly resyncs: number;
  readonly refused: Readonly<Record<string, number>>;
}

export interface MeshOptions {
  readonly doc: Y.Doc;
  readonly awareness: Awareness;
  readonly keys: RoomKeys;
  /** WebSocket addresses of relays, `wss://host/signal`. */
  readonly relays: readonly string[];
  readonly hello: Hello;
  /** Own changes that nobody had when the last session ended. */
  readonly unsent: number;
  /** Monotonic milliseconds. */
  readonly now: () => number;
  /** Resolves once the document as it is now is on disk; `null` if it already is. Peers are acknowledged only then. */
  readonly whenDurable?: (() => Promise<void> | null) | undefined;
  /** Incoming signals, and with them new links, wait for this, and are dropped if it says no. */
  readonly beforeSignal?: (() => Promise<boolean> | null) | undefined;
  /** A peer says that the owner has sealed the room. Returns whether that is true. */
  readonly onSeal?: ((seal: Uint8Array) => boolean) | undefined;
  readonly createLink?: CreateLink;
}

export interface Mesh extends Transport {
  counters(): MeshCounters;
  /** Looks at every socket and link now. */
  kick(reason: 'online' | 'resume' | 'user'): void;
  allow(device: string): void;
  /** Says goodbye, after passing on `seal`. Resolves when the room can be joined anew. */
  leave(seal?: Uint8Array): Promise<void>;
}
