// Messages of any size over one reliable data channel. SCTP does retransmission and congestion control. Large messages are
// sent in chunks while the channel's buffer is low, so that small ones overtake them.

import { decode, encode } from '../../../shared/relay/codec.ts';
import { type MessageKind, PACKET, type Packet } from './messages.ts';

export interface Channel {
  sendPacket(packet: Packet): void;
  send(kind: MessageKind, body: Uint8Array): void;
  /** Of large messages that the data channel has not been given yet. */
  readonly queuedBytes: number;
}

export interface ChannelOptions {
  readonly maxMessageBytes: () => number;
  /** Any packet has arrived, even if only a chunk. */
  readonly onActivity: () => void;
  /** Chunks arrive here joined, as a `message`. `null`: the peer has broken the protocol. */
  readonly onPacket: (packet: Packet | null) => void;
}

type Chunk = Extract<Packet, { type: 'firstChunk' | 'nextChunk' }>;

const CHUNK_BYTES = 16_000;
const BUFFER_BYTES = 4 * CHUNK_BYTES;

export function createChannel(rtc: RTCDataChannel, options: ChannelOptions): Channel {
  const queue: Chunk[] = [];
  let queuedBytes = 0;
  let lastId = 0;
  let incoming: { id: number; kind: MessageKind; body: Uint8Array; filled: number } | null = null;

  function sendPacket(packet: Packet): void {
    if (rtc.readyState !== 'open') return;
    try {
      rtc.send(encode(PACKET, packet));
    } catch (error) {
      if (!(error instanceof DOMException)) throw error;
      // The browser's buffer has overflowed. The link replaces a connection whose channel closes.
      rtc.close();
    }
  }

  function drain(): void {
    while (rtc.readyState === 'open' && rtc.bufferedAmount < BUFFER_BYTES) {
      const chunk = queue.shift();
      if (!chunk) return;
      queuedBytes -= chunk.body.length;
      sendPacket(chunk);
    }
  }

  function send(kind: MessageKind, whole: Uint8Array): void {
    const total = whole.length;
    if (total <= CHUNK_BYTES) {
      sendPacket({ type: 'message', kind, body: whole });
      return;
    }
    const id = ++lastId;
    for (let offset = 0; offset < total; offset += CHUNK_BYTES) {
      const body = whole.subarray(offset, offset + CHUNK_BYTES);
      queue.push(
        offset === 0 ? { type: 'firstChunk', kind, id, total, body } : { type: 'nextChunk', id, body },
      );
    }
    queuedBytes += total;
    drain();
  }

  /** Returns whether the chunk fits the message that is being received. */
  function reassemble(chunk: Chunk): boolean {
    if (chunk.type === 'firstChunk') {
      if (incoming || chunk.total > options.maxMessageBytes()) return false;
      incoming = { id: chunk.id, kind: chunk.kind, body: new Uint8Array(chunk.total), filled: 0 };
    }
    if (incoming?.id !== chunk.id || incoming.filled + chunk.body.length > incoming.body.length) return false;
    const { kind, body } = incoming;
    body.set(chunk.body, incoming.filled);
    incoming.filled += chunk.body.length;
    if (incoming.filled < body.length) return true;
    incoming = null;
    options.onPacket({ type: 'message', kind, body });
    return true;
  }

  rtc.binaryType = 'arraybuffer';
  rtc.bufferedAmountLowThreshold = BUFFER_BYTES / 2;
  rtc.onbufferedamountlow = drain;
  rtc.onmessage = ({ data }: MessageEvent<unknown>) => {
    options.onActivity();
    const packet = data instanceof ArrayBuffer ? decode(PACKET, new Uint8Array(data)) : null;
    if (packet?.type === 'firstChunk' || packet?.type === 'nextChunk') {
      if (!reassemble(packet)) options.onPacket(null);
    } else if (packet?.type !== 'receipt') options.onPacket(packet);
  };

  return {
    sendPacket,
    send,
    get queuedBytes() {
      return queuedBytes;
    },
  };
}
