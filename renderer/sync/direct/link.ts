// The link to one peer, across connections. When the active connection falls silent, a replacement is negotiated beside it.
// The old one stays until the new one is active, because without a relay only the old one can recover.

import type { Hello } from '../transport.ts';
import { type CloseReason, type Connection, type Credentials, openConnection } from './connection.ts';
import type { MessageKind } from './messages.ts';
import { createLinkId, type Description, isPolite, type Signal, ufragOf } from './signal.ts';

export interface Link {
  signal(signal: Signal): void;
  /** Call once a second. */
  tick(): void;
  /** The network has changed: an unanswered offer is made anew, with the present addresses. */
  retryNow(): void;
  close(reason: CloseReason): void;
}

export interface LinkOptions extends Credentials {
  /** Read for each connection, because TURN credentials expire. */
  readonly iceServers: () => readonly RTCIceServer[];
  /** Both ends have agreed to send only a rare keepalive. */
  readonly isQuiet: () => boolean;
  readonly onSignal: (signal: Signal) => void;
  /** Called again for each replacement. Messages on the previous connection may have been lost. */
  readonly onOpen: (peer: Hello, connection: Connection) => void;
  readonly onMessage: (kind: MessageKind, bytes: Uint8Array) => void;
  readonly onDatagram: (bytes: Uint8Array) => void;
  readonly onClose: (reason: CloseReason) => void;
}

interface Attempt {
  readonly connection: Connection;
  readonly generation: number;
}

const REPLACE_AFTER_MS = 5_000;
export const KEEPALIVE_MS = 30_000;
/** A connection that is being set up is given up after this long without progress. */
const ATTEMPT_MS = 10_000;
/** How long a link may take to open, and how long an open one may be silent. */
const GIVE_UP_MS = { connecting: 15_000, silent: 150_000 } as const;

export function createLink(options: LinkOptions): Link {
  const id = createLinkId();
  const createdAt = performance.now();
  let remoteId: string | undefined;
  let active: Attempt | null = null;
  let pending: Attempt | null = null;
  let lastGeneration = 0;
  let isClosed = false;
  /** Silence up to this time was agreed. */
  let quietUntil = 0;

  const polite = (): boolean => remoteId !== undefined && isPolite(id, remoteId);

  function dropPending(): void {
    pending?.connection.close('unreachable');
    pending = null;
  }

  function connect(generation: number, offer: Description | null): void {
    dropPending();
    lastGeneration = Math.max(lastGeneration, generation);
    const connection = openConnection({
      ...options,
      iceServers: options.iceServers(),
      offer,
      isPolite: polite,
      onSignal: (signal) => options.onSignal({ ...signal, n: id, r: remoteId, g: generation }),
      onActive: (peer) => {
        active?.connection.close('unreachable');
        active = pending;
        pending = null;
        if (active) options.onOpen(peer, active.connection);
      },
      onEnd: close,
    });
    pending = connection && { connection, generation };
  }

  /** Whether an offer takes the place of the connection that is being set up. */
  function prevails({ g, description }: Signal): boolean {
    if (active && g <= active.generation) return false;
    if (pending?.generation !== g) return g > (pending?.generation ?? 0);
    const { remote } = pending.connection.negotiation;
    if (!remote) return polite();
    // A released app gathers anew within one generation.
    return remote.type === 'offer' && ufragOf(remote) !== ufragOf(description);
  }

  function signal(received: Signal): void {
    const { n, r, g, description } = received;
    if (isClosed || (r !== undefined && r !== id) || n < (remoteId ?? '')) return;
    if (n !== (remoteId ?? n)) {
      // The peer has closed its side of this link and started a new one, which counts from the start.
      dropPending();
      active?.connection.close('unreachable');
      active &&= { ...active, generation: 0 };
    }
    remoteId = n;
    if (description.type === 'offer' && prevails(received)) connect(g, description);
    else [pending, active].find((each) => each?.generation === g)?.connection.negotiation.receive(received);
  }

  function tick(): void {
    if (isClosed) return;
    const now = performance.now();
    if (pending && !pending.connection.isClosed && now - pending.connection.lastHeard < ATTEMPT_MS) {
      // Signals get lost while a relay is away.
      pending.connection.negotiation.resend();
      return;
    }
    dropPending();
    const heardAt = active?.connection.lastHeard ?? createdAt;
    if (options.isQuiet()) quietUntil = Math.min(now, heardAt + KEEPALIVE_MS);
    const silentMs = now - Math.max(heardAt, quietUntil);
    if (silentMs > GIVE_UP_MS[active ? 'silent' : 'connecting']) close('unreachable');
    else if (!active || active.connection.isClosed || silentMs > REPLACE_AFTER_MS)
      connect(lastGeneration + 1, null);
  }

  function close(reason: CloseReason): void {
    if (isClosed) return;
    isClosed = true;
    for (const each of [active, pending]) each?.connection.close(reason);
    options.onClose(reason);
  }

  // A link that is created for an incoming offer gets that offer first, and answers it instead of making its own.
  queueMicrotask(tick);

  return {
    signal,
    tick,
    retryNow: () => {
      if (!pending?.connection.negotiation.remote) dropPending();
      tick();
    },
    close,
  };
}
