// One client's socket: framing, heartbeats, and backpressure in both directions. Messages are handled one at a time.
// A client over its rate is slowed down and not refused, because what it sends may be someone's minutes.

import { setTimeout as delay } from 'node:timers/promises';
import type { WebSocket } from 'ws';
import { TokenBucket } from '../../../shared/base/token-bucket.ts';
import { decode, encode } from '../../../shared/relay/codec.ts';
import { createReassembler, toFrames } from '../../../shared/relay/frames.ts';
import {
  CLIENT_MESSAGE,
  type ClientMessage,
  SERVER_MESSAGE,
  type ServerMessage,
} from '../../../shared/relay/messages.ts';
import { ALERT_HEARTBEAT_MS, type Refusal } from '../../../shared/relay/protocol.ts';
import type { Limits } from '../limits.ts';

const HIGH_WATER_BYTES = 256 * 1024;
const MAX_QUEUED_FRAMES = 16;
const THROTTLE_MS = 20;
/** Generous, because on a slow line a ping waits behind whatever the network has buffered. */
const MAX_SILENT_BEATS = 3;
/** RFC 6455 registry: try again later. */
const TRY_LATER = 1013;

export interface Transport {
  readonly open: boolean;
  readonly congested: boolean;
  /** Memory held for this client: a partial message in, and unsent bytes out. */
  readonly heldBytes: number;
  send(message: ServerMessage): void;
  /** Resolves when the socket is no longer congested, or closed. */
  drained(): Promise<void>;
  heartbeat(): void;
  /** While set, a heartbeat follows each second in which nothing else was sent. */
  setAlert(alert: boolean): void;
  goodbye(reason: Refusal): void;
  terminate(): void;
}

export interface TransportEvents {
  onMessage(message: ClientMessage): Promise<void>;
  /** This many bytes were added to `heldBytes`. */
  onHeld(bytes: number): void;
}

export function sayGoodbye(socket: WebSocket, reason: Refusal): void {
  socket.send(encode(SERVER_MESSAGE, { type: 'goodbye', reason }));
  socket.close(TRY_LATER, reason);
}

export function createTransport(socket: WebSocket, limits: Limits, events: TransportEvents): Transport {
  const rate = new TokenBucket(limits.syncFrameBurst, limits.syncFramesPerSecond, () => performance.now());
  const reassemble = createReassembler();
  const inbox: Buffer[] = [];
  const waiting: (() => void)[] = [];
  let partialBytes = 0;
  let bytesSincePing = 0;
  let silentBeats = 0;
  let alertTimer: NodeJS.Timeout | undefined;

  const wake = (): void => {
    if (waiting.length > 0 && !transport.congested) for (const resolve of waiting.splice(0)) resolve();
  };

  const handle = async (frame: Buffer): Promise<void> => {
    while (!rate.take()) await delay(THROTTLE_MS);
    silentBeats = 0;
    partialBytes += frame.length;
    events.onHeld(frame.length);
    const whole = reassemble(frame);
    if (whole === 'incomplete') return;
    if (whole === 'too-large') return transport.goodbye('too-large');
    const message = decode(CLIENT_MESSAGE, whole);
    if (message === null) return transport.goodbye('malformed');
    await events.onMessage(message);
    partialBytes = 0;
  };

  const work = async (): Promise<void> => {
    for (; inbox[0] && transport.open; inbox.shift()) await handle(inbox[0]);
    socket.resume();
  };

  socket.on('message', (data, isBinary) => {
    if (!transport.open) return;
    if (!isBinary) return transport.goodbye('malformed');
    const queued = inbox.push(data as Buffer);
    if (queued >= MAX_QUEUED_FRAMES) socket.pause();
    if (queued > 1) return;
    work().catch((error: unknown) => {
      console.error('Could not handle a message:', error);
      socket.terminate();
    });
  });
  socket.on('pong', () => {
    silentBeats = 0;
  });
  socket.on('ping', (data) => {
    if (!transport.congested && rate.take()) socket.pong(data);
  });
  socket.on('close', () => {
    transport.setAlert(false);
    wake();
  });

  const ping = (): void => {
    bytesSincePing = 0;
    socket.ping();
  };

  const transport: Transport = {
    get open() {
      return socket.readyState === socket.OPEN;
    },
    get congested() {
      return transport.open && socket.bufferedAmount > HIGH_WATER_BYTES;
    },
    get heldBytes() {
      return transport.open ? partialBytes + socket.bufferedAmount : 0;
    },
    send(message) {
      if (!transport.open) return;
      alertTimer?.refresh();
      const encoded = encode(SERVER_MESSAGE, message);
      for (const frame of toFrames(encoded)) {
        socket.send(frame, wake);
        // Pongs to these show that a long download is making progress.
        bytesSincePing += frame.length;
        if (bytesSincePing >= HIGH_WATER_BYTES) ping();
      }
      events.onHeld(encoded.length);
    },
    async drained() {
      while (transport.congested) await new Promise<void>((resolve) => waiting.push(resolve));
    },
    heartbeat() {
      silentBeats += 1;
      if (silentBeats > MAX_SILENT_BEATS) return socket.terminate();
      transport.send({ type: 'heartbeat' });
      ping();
    },
    setAlert(alert) {
      clearInterval(alertTimer);
      const beat = (): void => transport.send({ type: 'heartbeat' });
      alertTimer = alert && transport.open ? setInterval(beat, ALERT_HEARTBEAT_MS) : undefined;
    },
    goodbye: (reason) => sayGoodbye(socket, reason),
    terminate: () => socket.terminate(),
  };
  return transport;
}
