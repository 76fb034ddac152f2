// One RTCPeerConnection with its three data channels: the document, files, and datagrams for the clock. Nothing is
// delivered before the handshake has succeeded.

import { orNull } from '../../../shared/base/result.ts';
import type { Hello, LinkPath } from '../transport.ts';
import { createChannel } from './channel.ts';
import { createHandshake, type Handshake } from './handshake.ts';
import { MAX_MESSAGE_BYTES, type MessageKind, type Packet } from './messages.ts';
import { type Negotiation, negotiate, type Outgoing } from './negotiation.ts';
import type { Description } from './signal.ts';

/** `refused`: by either side, which then does not connect again for a while. */
export type CloseReason = 'left' | 'refused' | 'unreachable';

export interface Connection {
  readonly negotiation: Negotiation;
  readonly isClosed: boolean;
  /** `performance.now()` of the last packet, or of the last progress in connecting. */
  readonly lastHeard: number;
  /** Of the document's channel. */
  readonly queuedBytes: number;
  path(): LinkPath;
  /** False: too many files are waiting. */
  send(kind: MessageKind, bytes: Uint8Array): boolean;
  sendDatagram(bytes: Uint8Array): boolean;
  /** Says goodbye first, unless the peer is unreachable. */
  close(reason: CloseReason): void;
}

export interface Credentials {
  readonly hello: Hello;
  readonly proofKey: Uint8Array;
}

export interface ConnectionOptions extends Credentials {
  readonly iceServers: readonly RTCIceServer[];
  /** The peer's offer; `null` to make one. */
  readonly offer: Description | null;
  readonly isPolite: () => boolean;
  readonly onSignal: (signal: Outgoing) => void;
  /** The peer is authenticated, and both sides use this connection from now on. */
  readonly onActive: (peer: Hello) => void;
  readonly onMessage: (kind: MessageKind, bytes: Uint8Array) => void;
  readonly onDatagram: (bytes: Uint8Array) => void;
  /** The peer has said goodbye, or broken the protocol. */
  readonly onEnd: (reason: CloseReason) => void;
}

const MAX_DATAGRAM_BYTES = 1_000;
const MAX_BUFFERED_DATAGRAM_BYTES = 16 * 1024;
const MAX_FILE_MESSAGE_BYTES = 512 * 1024;
const MAX_QUEUED_FILE_BYTES = 4 * 1024 * 1024;
/** How long a goodbye may take to get out. */
const LINGER_MS = 1_000;

/** `null` if the browser allows no more connections. */
export function openConnection(options: ConnectionOptions): Connection | null {
  // One malformed ICE server makes the constructor throw.
  const pc =
    orNull(() => new RTCPeerConnection({ iceServers: [...options.iceServers] })) ??
    orNull(() => new RTCPeerConnection());
  if (!pc) return null;
  const main = pc.createDataChannel('link', { negotiated: true, id: 0 });
  const lossy = pc.createDataChannel('fast', { negotiated: true, id: 1, ordered: false, maxRetransmits: 0 });
  const bulk = pc.createDataChannel('files', { negotiated: true, id: 2 });
  const negotiation = negotiate(pc, options.offer, options.onSignal);
  let handshake: Handshake | null = null;
  let peer: Hello | null = null;
  let isActive = false;
  let lastHeard = performance.now();

  const onActivity = (): void => {
    lastHeard = performance.now();
  };
  const channel = createChannel(main, {
    maxMessageBytes: () => (isActive ? MAX_MESSAGE_BYTES : 0),
    onActivity,
    onPacket: (packet) => {
      if (packet?.type === 'goodbye') options.onEnd(packet.refused ? 'refused' : 'left');
      else if (isActive && packet?.type === 'message' && packet.kind !== 'file')
        options.onMessage(packet.kind, packet.body);
      else if (isActive || !continueHandshake(packet)) options.onEnd('refused');
    },
  });
  const files = createChannel(bulk, {
    maxMessageBytes: () => MAX_FILE_MESSAGE_BYTES,
    onActivity,
    onPacket: (packet) => {
      if (packet?.type !== 'message' || packet.kind !== 'file') options.onEnd('refused');
      // One that overtook `activate` is dropped. The file exchange asks again when a link opens.
      else if (isActive) options.onMessage('file', packet.body);
    },
  });

  function startHandshake(): Handshake {
    if (handshake) return handshake;
    handshake = createHandshake(options.hello, options.proofKey, negotiation.fingerprints());
    channel.sendPacket({ type: 'hello', body: handshake.hello });
    return handshake;
  }

  /** Hello, proof, activate. Returns whether the packet is a valid next step. */
  function continueHandshake(packet: Packet | null): boolean {
    if (packet?.type === 'hello') {
      const proof = startHandshake().receiveHello(packet.body);
      if (proof) channel.sendPacket({ type: 'proof', body: proof });
      return proof !== null;
    }
    if (packet?.type === 'proof') {
      peer = handshake?.receiveProof(packet.body) ?? null;
      if (!peer || options.isPolite()) return peer !== null;
      channel.sendPacket({ type: 'activate' });
    } else if (packet?.type !== 'activate' || !peer) return false;
    isActive = true;
    options.onActive(peer);
    return true;
  }

  pc.oniceconnectionstatechange = () => {
    if (!handshake && ['checking', 'connected'].includes(pc.iceConnectionState)) onActivity();
  };
  main.onopen = startHandshake;
  lossy.binaryType = 'arraybuffer';
  lossy.onmessage = ({ data }: MessageEvent<unknown>) => {
    if (isActive && data instanceof ArrayBuffer && data.byteLength <= MAX_DATAGRAM_BYTES)
      options.onDatagram(new Uint8Array(data));
  };

  return {
    negotiation,
    get isClosed() {
      return pc.signalingState === 'closed' || main.readyState === 'closed' || bulk.readyState === 'closed';
    },
    get lastHeard() {
      return lastHeard;
    },
    get queuedBytes() {
      return channel.queuedBytes;
    },
    path: () => pathOf(pc),
    send: (kind, bytes) => {
      if (kind === 'file' && files.queuedBytes > MAX_QUEUED_FILE_BYTES) return false;
      (kind === 'file' ? files : channel).send(kind, bytes);
      return true;
    },
    sendDatagram: (bytes) => {
      if (lossy.readyState !== 'open' || lossy.bufferedAmount > MAX_BUFFERED_DATAGRAM_BYTES) return false;
      return orNull(() => lossy.send(new Uint8Array(bytes))) !== null;
    },
    close: (reason) => {
      main.onopen = null;
      for (const each of [main, lossy, bulk]) each.onmessage = null;
      if (reason === 'unreachable' || main.readyState !== 'open') return pc.close();
      channel.sendPacket({ type: 'goodbye', refused: reason === 'refused' });
      main.close();
      setTimeout(() => pc.close(), LINGER_MS);
    },
  };
}

function pathOf(pc: RTCPeerConnection): LinkPath {
  const pair = pc.sctp?.transport?.iceTransport?.getSelectedCandidatePair?.();
  if (pair?.local?.type === 'relay' || pair?.remote?.type === 'relay') return 'relayed';
  return pair?.local && pair.remote ? 'direct' : 'unknown';
}
