// WebRTC and a relay's `/signal` route in memory, on Vitest's fake clock. A computer is known by the host of its relay
// address, `ws://NAME/signal`, which the relay gives back as its ICE server, so that connections know whose they are.
import { vi } from 'vitest';

export interface NetworkOptions {
  /** One way. */
  readonly latencyMs?: number;
  readonly msPerKb?: number;
}

/** After this long without a path, ICE gives up on a connection that never had one. */
const ICE_TIMEOUT_MS = 15_000;

export class FakeChannel {
  readyState = 'connecting';
  bufferedAmount = 0;
  bufferedAmountLowThreshold = 0;
  onopen: (() => void) | null = null;
  onbufferedamountlow: (() => void) | null = null;
  onmessage: ((event: { data: unknown }) => void) | null = null;
  readonly label: string;
  readonly #pc: FakeConnection;
  /** `null` closes the other end. */
  readonly #queue: (Uint8Array | null)[] = [];

  constructor(pc: FakeConnection, label: string) {
    this.#pc = pc;
    this.label = label;
  }

  send(bytes: Uint8Array): void {
    this.bufferedAmount += bytes.length;
    network.onSend?.(this.#pc.host, this.#pc.other?.host ?? '', bytes);
    if (this.#queue.push(bytes.slice()) === 1) this.#transmit();
  }

  close(): void {
    this.readyState = 'closed';
    if (this.#queue.push(null) === 1) this.#transmit();
  }

  /** What is sent into a cut waits, as it does in SCTP. */
  #transmit(): void {
    const [bytes] = this.#queue;
    const { other } = this.#pc;
    if (bytes === undefined || !other || this.#pc.signalingState === 'closed') return;
    if (!this.#pc.hasPath()) return void setTimeout(() => this.#transmit(), 250);
    const far = other.channels.get(this.label);
    const finish = (): void => {
      const wasHigh = this.bufferedAmount > this.bufferedAmountLowThreshold;
      this.bufferedAmount -= bytes?.length ?? 0;
      setTimeout(() => {
        if (far?.readyState !== 'open') return;
        if (bytes) far.onmessage?.({ data: bytes.buffer });
        else far.readyState = 'closed';
      }, network.latencyMs);
      this.#queue.shift();
      this.#transmit();
      if (wasHigh && this.bufferedAmount <= this.bufferedAmountLowThreshold) this.onbufferedamountlow?.();
    };
    const ms = ((bytes?.length ?? 0) / 1024) * network.msPerKb;
    if (ms < 1) queueMicrotask(finish);
    else setTimeout(finish, ms);
  }
}

export class FakeConnection {
  readonly id = network.connections.push(this) - 1;
  readonly host: string;
  readonly channels = new Map<string, FakeChannel>();
  signalingState = 'stable';
  localDescription: { sdp: string } | null = null;
  other: FakeConnection | null = null;
  isBroken = false;

  constructor({ iceServers = [] }: RTCConfiguration = {}) {
    this.host = String(iceServers[0]?.urls).replace('stun:', '');
    if (this.host.includes('//')) throw new DOMException('Not an ICE server', 'SyntaxError');
  }

  createDataChannel(label: string): FakeChannel {
    const channel = new FakeChannel(this, label);
    this.channels.set(label, channel);
    return channel;
  }

  async setLocalDescription(): Promise<void> {
    const lines = ['m=application 9', `a=ice-ufrag:${this.id}`, `a=fingerprint:sha-256 ${this.id}`];
    this.localDescription = { sdp: lines.join('\r\n') };
  }

  async setRemoteDescription({ type, sdp }: { type: string; sdp: string }): Promise<void> {
    this.other = network.connections[Number(/ufrag:(\d+)/.exec(sdp)?.[1])] ?? null;
    if (type === 'answer') this.#check(0);
  }

  #check(waitedMs: number): void {
    if (waitedMs > ICE_TIMEOUT_MS) return;
    if (!this.hasPath()) return void setTimeout(() => this.#check(waitedMs + 250), 250);
    const channels = [...this.channels.values(), ...(this.other?.channels.values() ?? [])];
    for (const channel of channels) channel.readyState = 'open';
    for (const channel of channels) channel.onopen?.();
  }

  hasPath(): boolean {
    const { other } = this;
    if (other?.other !== this || network.cuts.has(pair(this.host, other.host))) return false;
    return [this, other].every((end) => end.signalingState !== 'closed' && !end.isBroken);
  }

  close(): void {
    this.signalingState = 'closed';
    for (const channel of this.channels.values()) channel.readyState = 'closed';
  }
}

export class FakeSignalSocket {
  readonly host: string;
  topic: string | null = null;
  onopen: (() => void) | null = null;
  onclose: (() => void) | null = null;
  onmessage: ((event: { data: unknown }) => void) | null = null;

  constructor(url: string) {
    this.host = new URL(url).hostname;
    network.socketsOpened += 1;
    setTimeout(() => {
      if (network.relay === 'down') return this.onclose?.();
      if (network.relay === 'silent' || network.crashed.has(this.host)) return;
      network.sockets.add(this);
      this.onopen?.();
      this.deliver({ type: 'ice', servers: [{ urls: `stun:${this.host}` }] });
    }, 1);
  }

  deliver(message: unknown): void {
    const data = typeof message === 'string' ? message : JSON.stringify(message);
    setTimeout(() => this.onmessage?.({ data }), 1);
  }

  send(text: string): void {
    const message = JSON.parse(text);
    if (network.relay === 'silent' || !network.sockets.has(this)) return;
    if (message.type === 'ping') this.deliver({ type: 'pong' });
    else if (network.relay === 'full') this.deliver({ type: 'refused', reason: 'room-full' });
    else if (message.type === 'subscribe') {
      [this.topic] = message.topics;
      this.#tellMembers();
    } else {
      network.published.push(message.data);
      for (const other of this.#room()) if (other !== this && !network.losesSignal()) other.deliver(message);
    }
  }

  close(): void {
    if (network.sockets.delete(this)) this.#tellMembers();
  }

  #room(): FakeSignalSocket[] {
    return [...network.sockets].filter(({ topic }) => topic === this.topic);
  }

  #tellMembers(): void {
    const room = this.#room();
    for (const each of room) each.deliver({ type: 'members', topic: this.topic, count: room.length });
  }
}

export class FakeNetwork {
  readonly latencyMs: number;
  readonly msPerKb: number;
  readonly connections: FakeConnection[] = [];
  readonly sockets = new Set<FakeSignalSocket>();
  readonly cuts = new Set<string>();
  readonly crashed = new Set<string>();
  /** The data of all that the relay was given to pass on. */
  readonly published: string[] = [];
  socketsOpened = 0;
  relay: 'up' | 'down' | 'silent' | 'full' = 'up';
  losesSignal = (): boolean => false;
  onSend: ((from: string, to: string, bytes: Uint8Array) => void) | null = null;

  constructor({ latencyMs = 1, msPerKb = 0 }: NetworkOptions) {
    this.latencyMs = latencyMs;
    this.msPerKb = msPerKb;
  }

  cut(a: string, b: string): void {
    this.cuts.add(pair(a, b));
  }

  /** `isNewPath`: the connections between them do not recover, and lose what was under way. */
  heal(a: string, b: string, isNewPath = false): void {
    this.cuts.delete(pair(a, b));
    if (isNewPath) for (const pc of this.openConnections(a, b)) pc.isBroken = true;
  }

  crash(host: string): void {
    this.crashed.add(host);
    for (const pc of this.connections) if (pc.host === host) pc.isBroken = true;
    for (const socket of this.sockets) if (socket.host === host) socket.close();
  }

  stopRelay(): void {
    this.relay = 'down';
    for (const socket of [...this.sockets]) socket.onclose?.();
  }

  openConnections(host: string, otherHost: string): FakeConnection[] {
    return this.connections.filter(
      (pc) =>
        pc.host === host && pc.other?.host === otherHost && pc.channels.get('link')?.readyState === 'open',
    );
  }

  /** As if `from` had sent it on its document channel. */
  inject(from: string, to: string, data: unknown): void {
    for (const pc of this.openConnections(to, from)) pc.channels.get('link')?.onmessage?.({ data });
  }
}

let network = new FakeNetwork({});

/** Replaces the globals. Undo it with `vi.unstubAllGlobals()`. */
export function installNetwork(options: NetworkOptions = {}): FakeNetwork {
  network = new FakeNetwork(options);
  vi.stubGlobal('RTCPeerConnection', FakeConnection);
  vi.stubGlobal('WebSocket', FakeSignalSocket);
  return network;
}

function pair(a: string, b: string): string {
  return [a, b].sort().join(' ');
}
