// One WebSocket to a relay: handshake, framing, a watchdog for silence, and reconnection with jittered backoff.

import { decode, encode } from './codec.ts';
import { createReassembler, toFrames } from './frames.ts';
import { CLIENT_MESSAGE, type ClientMessage, SERVER_MESSAGE, type ServerMessage } from './messages.ts';
import { PROTOCOL_VERSION, type Refusal, syncAddressOf } from './protocol.ts';

/** The part of the standard WebSocket that is used. Browsers, Node and `ws` all provide it. */
export interface SocketLike {
  binaryType: string;
  send(data: Uint8Array<ArrayBuffer>): void;
  close(): void;
  addEventListener(type: 'message', listener: (event: { readonly data: unknown }) => void): void;
  addEventListener(type: 'close' | 'error', listener: () => void): void;
}

export interface RelayEnvironment {
  openSocket(url: string): SocketLike;
  /** Returns a function that cancels the timer. */
  setTimer(callback: () => void, ms: number): () => void;
  /** From 0 to 1, for jitter. */
  random(): number;
}

export type Hello = Extract<ServerMessage, { readonly type: 'hello' }>;
/** A relay without the `/sync` route is `unreachable` too: browsers do not say why a handshake failed. */
export type DisconnectReason = Refusal | 'unreachable' | 'version';

interface ConnectionEvents {
  onOpen(hello: Hello): void;
  onMessage(message: ServerMessage): void;
  onClose(reason: DisconnectReason): void;
}

export interface Connection {
  /** Dropped while there is no connection. */
  send(message: ClientMessage): void;
  retryNow(): void;
  close(): void;
}

const CONNECT_TIMEOUT_MS = 10_000;
const FIRST_RETRY_MS = 250;
const MAX_RETRY_MS = 15_000;

export function connect(
  address: string,
  environment: RelayEnvironment,
  events: ConnectionEvents,
): Connection {
  let socket: SocketLike | null = null;
  let greeted = false;
  let heard = false;
  let closed = false;
  let failures = 0;
  let cancelTimer = (): void => {};

  const schedule = (callback: () => void, ms: number): void => {
    cancelTimer();
    cancelTimer = environment.setTimer(callback, ms);
  };

  const release = (): void => {
    const previous = socket;
    socket = null;
    greeted = false;
    previous?.close();
  };

  const drop = (reason: DisconnectReason): void => {
    release();
    schedule(open, Math.min(MAX_RETRY_MS, FIRST_RETRY_MS * 2 ** failures) * (0.5 + environment.random() / 2));
    failures += 1;
    events.onClose(reason);
  };

  const watch = (ms: number): void => {
    heard = false;
    schedule(() => (heard ? watch(ms) : drop('unreachable')), ms);
  };

  const receive = (message: ServerMessage | null): void => {
    if (message?.type === 'goodbye') drop(message.reason);
    else if (message === null || greeted === (message.type === 'hello')) drop('malformed');
    // Backoff ends only when a connection has lasted: a relay whose database is down greets and then hangs up.
    else if (message.type === 'heartbeat') failures = 0;
    else if (message.type !== 'hello') events.onMessage(message);
    else if (message.version !== PROTOCOL_VERSION) drop('version');
    else {
      greeted = true;
      watch(2 * Math.min(Math.max(message.heartbeatMs, 1_000), 60_000));
      events.onOpen(message);
    }
  };

  const open = (): void => {
    try {
      socket = environment.openSocket(syncAddressOf(address));
    } catch {
      // Browsers throw for a `ws:` address on an HTTPS page.
      schedule(() => drop('unreachable'), 0);
      return;
    }
    const current = socket;
    const reassemble = createReassembler();
    const lost = (): void => {
      if (socket === current) drop('unreachable');
    };
    schedule(lost, CONNECT_TIMEOUT_MS);
    current.binaryType = 'arraybuffer';
    current.addEventListener('close', lost);
    current.addEventListener('error', lost);
    current.addEventListener('message', ({ data }) => {
      if (socket !== current) return;
      heard = true;
      const whole = typeof data === 'string' ? null : reassemble(new Uint8Array(data as ArrayBuffer));
      if (whole !== 'incomplete')
        receive(whole === null || whole === 'too-large' ? null : decode(SERVER_MESSAGE, whole));
    });
  };

  open();
  return {
    send(message) {
      if (greeted) for (const frame of toFrames(encode(CLIENT_MESSAGE, message))) socket?.send(frame);
    },
    retryNow() {
      failures = 0;
      if (socket === null && !closed) open();
    },
    close() {
      closed = true;
      cancelTimer();
      release();
    },
  };
}
