// A room's signaling over all of its relays, encrypted end to end. A relay can neither read nor forge a message, move it
// to another room, or deliver it twice.

import { utf8ToBytes } from '@noble/hashes/utils.js';
import { base64urlnopad } from '@scure/base';
import { orNull } from '../../../shared/base/result.ts';
import { TokenBucket } from '../../../shared/base/token-bucket.ts';
import type { RoomKeys } from '../../../shared/invite/room-keys.ts';
import type { Dialler } from '../open-socket.ts';
import { decrypt, encrypt } from '../relay/cipher.ts';
import type { RelayView } from '../transport.ts';
import { isText, parseObject } from './json.ts';
import { readSignal, type Signal } from './signal.ts';
import { openSignalSocket, type SignalSocketEvents } from './signal-socket.ts';

/** The messages of y-webrtc. `from` and `to` are its peer ids. */
export type SignalingMessage =
  | { readonly type: 'announce'; readonly from: string }
  | { readonly type: 'signal'; readonly from: string; readonly to: string; readonly signal: Signal };

export interface Signaling {
  relays(): readonly RelayView[];
  iceServers(): readonly RTCIceServer[];
  /** Through every relay, because the receiver may have lost one. */
  publish(message: SignalingMessage): void;
  /** What has come through a relay's log. */
  receive(data: string): void;
  retryNow(): void;
  close(): void;
}

export interface SignalingOptions extends Pick<SignalSocketEvents, 'onChange' | 'isSpare'> {
  readonly relays: readonly string[];
  readonly dialler?: Dialler | undefined;
  readonly keys: Pick<RoomKeys, 'topic' | 'signalKey'>;
  /** Sends the data to that peer alone. False: it has to go to everybody. */
  readonly sendTo: (peerId: string, data: string) => boolean;
  readonly onMessage: (message: SignalingMessage) => void;
}

const MAX_ID = 64;
/** The base64url of a message's 24-byte nonce. */
const NONCE_LENGTH = 32;
const REMEMBERED_NONCES = 8_192;
/** Messages that are decrypted for one relay. A dozen peers that all connect at once send 200. */
const RATE = { burst: 500, perSecond: 100 } as const;

export function openSignaling({
  relays,
  dialler,
  keys,
  sendTo,
  isSpare,
  onMessage,
  onChange,
}: SignalingOptions): Signaling {
  const { topic, signalKey } = keys;
  const nonces = new Set<string>();

  function receive(data: string): void {
    const nonce = data.slice(0, NONCE_LENGTH);
    const encrypted = nonces.has(nonce) ? null : orNull(() => base64urlnopad.decode(data));
    const plain = encrypted && decrypt(signalKey, topic, encrypted);
    if (!plain) return;
    nonces.add(nonce);
    const [oldest = ''] = nonces;
    if (nonces.size > REMEMBERED_NONCES) nonces.delete(oldest);
    const message = readMessage(new TextDecoder().decode(plain));
    if (message) onMessage(message);
  }

  function limited(): (data: string) => void {
    const limit = new TokenBucket(RATE.burst, RATE.perSecond, () => performance.now());
    return (data) => limit.take() && receive(data);
  }

  const sockets = relays.map((url) =>
    openSignalSocket(url, topic, { onData: limited(), onChange, isSpare }, dialler),
  );

  return {
    relays: () => sockets.map(({ view }) => view),
    iceServers: () => sockets.flatMap(({ iceServers }) => iceServers),
    publish: (message) => {
      const data = base64urlnopad.encode(encrypt(signalKey, topic, utf8ToBytes(JSON.stringify(message))));
      if (message.type === 'signal' && sendTo(message.to, data)) return;
      for (const socket of sockets) socket.publish(data);
    },
    receive: limited(),
    retryNow: () => {
      for (const socket of sockets) socket.retryNow();
    },
    close: () => {
      for (const socket of sockets) socket.close();
    },
  };
}

function readMessage(json: string): SignalingMessage | null {
  const { type, from, to, signal: value } = parseObject(json) ?? {};
  if (!isText(from, MAX_ID)) return null;
  if (type === 'announce') return { type, from };
  const signal = readSignal(value);
  return type === 'signal' && isText(to, MAX_ID) && signal ? { type, from, to, signal } : null;
}
