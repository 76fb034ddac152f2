// Peers of one room in one process: all of the real transport, with Yjs and y-webrtc, on a network in memory.
import { afterEach, beforeEach, expect, vi } from 'vitest';
import { Awareness } from 'y-protocols/awareness';
import * as Y from 'yjs';
import { joinMesh, type Mesh, type MeshOptions } from '../../../../renderer/sync/direct/mesh.ts';
import { type MessageKind, PACKET, PROTOCOL } from '../../../../renderer/sync/direct/messages.ts';
import { deriveRoomKeys } from '../../../../shared/invite/room-keys.ts';
import { encode } from '../../../../shared/relay/codec.ts';
import { type FakeNetwork, installNetwork, type NetworkOptions } from '../../../doubles/fake-network.ts';

export interface TestPeer {
  readonly name: string;
  readonly doc: Y.Doc;
  readonly awareness: Awareness;
  readonly mesh: Mesh;
  readonly text: Y.Text;
  type(words: string): void;
}

type JoinOptions = Partial<Omit<MeshOptions, 'hello'> & MeshOptions['hello']>;

export interface World {
  readonly net: FakeNetwork;
  readonly peers: TestPeer[];
  join(name: string, options?: JoinOptions): TestPeer;
  leave(peer: TestPeer): void;
  crash(peer: TestPeer): void;
  cut(a: TestPeer, b: TestPeer): void;
  heal(a: TestPeer, b: TestPeer, isNewPath?: boolean): void;
  /** As if `from` had sent it. */
  inject(from: string, to: string, kind: MessageKind, body: Uint8Array): void;
  /** Of all peers together. */
  framesSent(): number;
}

export const KEYS = deriveRoomKeys(new Uint8Array(32).fill(1));

// y-webrtc listens for the end of the process once for each room.
process.setMaxListeners(64);
const joined: TestPeer[] = [];

/** Call it at the top of a test file that creates worlds. */
export function setUpWorlds(): void {
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => {
    for (const { mesh, awareness } of joined.splice(0)) {
      mesh.leave();
      awareness.destroy();
    }
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });
}

export function createWorld(options: NetworkOptions = {}): World {
  const net = installNetwork(options);
  const peers: TestPeer[] = [];
  return {
    net,
    peers,
    join: (name, more = {}) => {
      const { doc = new Y.Doc(), awareness = new Awareness(doc) } = more;
      const { protocol = PROTOCOL, device = `device-${name}`, session = name } = more;
      awareness.setLocalState({ name });
      const mesh = joinMesh({
        keys: KEYS,
        relays: [`ws://${name}/signal`],
        unsent: 0,
        ...more,
        doc,
        awareness,
        hello: { protocol, schema: 1, user: `user-${name}`, device, session, client: doc.clientID, name },
      });
      const text = doc.getText('text');
      const peer = {
        name,
        doc,
        awareness,
        mesh,
        text,
        type: (words: string) => text.insert(text.length, words),
      };
      peers.push(peer);
      joined.push(peer);
      return peer;
    },
    leave: (peer) => {
      peers.splice(peers.indexOf(peer), 1);
      peer.mesh.leave();
    },
    crash: ({ name }) => net.crash(name),
    cut: (a, b) => net.cut(a.name, b.name),
    heal: (a, b, isNewPath) => net.heal(a.name, b.name, isNewPath),
    inject: (from, to, kind, body) =>
      net.inject(from, to, encode(PACKET, { type: 'message', kind, body }).buffer),
    framesSent: () => peers.reduce((sum, { mesh }) => sum + mesh.counters().framesSent, 0),
  };
}

/** Whom `peer` lists, sorted. */
export function names({ mesh }: TestPeer): readonly string[] {
  return mesh.state
    .getState()
    .peers.map(({ hello }) => hello.name)
    .sort();
}

/** The presence of `other` as `peer` has it. */
export function presenceOf({ mesh }: TestPeer, other: TestPeer): unknown {
  return mesh.state.getState().peers.find(({ hello }) => hello.name === other.name)?.presence?.state;
}

/** Lets that much time pass. */
export async function pass(ms: number): Promise<void> {
  await vi.advanceTimersByTimeAsync(ms);
}

/** Same text, same digest, same state vector. */
export function expectEqual(peers: readonly TestPeer[]): void {
  const [first] = peers;
  if (!first) return;
  for (const { doc, text, mesh } of peers) {
    expect(text.toString()).toBe(first.text.toString());
    expect(Y.equalSnapshots(Y.snapshot(doc), Y.snapshot(first.doc))).toBe(true);
    expect(mesh.state.getState().digest).toBe(first.mesh.state.getState().digest);
  }
}

export function seeded(seed: number): () => number {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4_294_967_296;
  };
}
