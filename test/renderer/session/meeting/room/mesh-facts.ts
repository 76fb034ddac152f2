// A mesh as the session sees it, in the hands of a test.

import { createStore } from 'zustand/vanilla';
import type { Mesh, MeshOptions } from '../../../../../renderer/sync/direct/mesh.ts';
import type {
  CaughtUp,
  FileChannel,
  RemotePeer,
  TransportState,
} from '../../../../../renderer/sync/transport.ts';

export const RELAY = 'wss://relay.example/signal';

export function meshState(parts: Partial<TransportState> = {}): TransportState {
  return {
    relays: [{ url: RELAY, state: 'up', members: 1 }],
    peers: [],
    dropped: [],
    unsent: 0,
    digest: '00',
    ...parts,
  };
}

/** Another computer, named by its person. */
export function peer(
  user: string,
  parts: Partial<Omit<RemotePeer, 'hello'>> & { hello?: object } = {},
): RemotePeer {
  const { hello, ...rest } = parts;
  return {
    hello: {
      protocol: 1,
      schema: 1,
      user,
      device: `${user}-desk`,
      session: `${user}-1`,
      client: [...user].reduce((sum, letter) => sum * 31 + letter.charCodeAt(0), 7),
      name: user[0]?.toUpperCase() + user.slice(1),
      ...hello,
    },
    link: 'open',
    path: 'direct',
    lastHeard: 0,
    rttMs: 20,
    equal: true,
    differs: false,
    ...rest,
  };
}

const NO_FILES: FileChannel = { listen: () => () => {}, send: () => false, strike: () => {} };

export interface FakeMesh extends Mesh {
  readonly options: MeshOptions;
  readonly set: (parts: Partial<TransportState>) => void;
  readonly catchUp: { begin: (from: RemotePeer) => void; end: (from: RemotePeer) => void };
  readonly datagram: (from: RemotePeer, bytes: Uint8Array) => void;
  readonly retries: number;
  readonly left: boolean;
}

/** `files`: by which way it reaches others' files; nobody's where there is none. */
export function fakeMesh(options: MeshOptions, files: FileChannel = NO_FILES): FakeMesh {
  const state = createStore<TransportState>(() => meshState({ unsent: options.unsent }));
  const listeners = new Set<Parameters<Mesh['onCatchUp']>[0]>();
  const datagrams = new Set<(session: string, bytes: Uint8Array) => void>();
  let retries = 0;
  const nothing = new Uint8Array();
  let left = false;
  return {
    options,
    peerId: () => undefined,
    receiveSignal: () => {},
    state,
    get retries() {
      return retries;
    },
    get left() {
      return left;
    },
    set: (parts) => state.setState({ ...state.getState(), ...parts }, true),
    catchUp: {
      begin: ({ hello }) => {
        for (const { begin } of listeners) begin?.(hello);
      },
      end: ({ hello }) => {
        const caught: CaughtUp = { from: hello, before: nothing, after: nothing };
        for (const { end } of listeners) end?.(caught);
      },
    },
    counters: () => ({
      framesSent: 1,
      framesReceived: 2,
      framesSuppressed: 0,
      bytesSent: 10,
      bytesReceived: 20,
      beatsSent: 3,
      resyncs: 0,
      refused: { 'bad frame': 1 },
    }),
    sendDatagram: () => false,
    onDatagram: (listener) => {
      datagrams.add(listener);
      return () => datagrams.delete(listener);
    },
    datagram: ({ hello }, bytes) => {
      for (const listener of datagrams) listener(hello.session, bytes);
    },
    files,
    onCatchUp: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    retryNow: () => {
      retries += 1;
    },
    allow: () => {},
    leave: () => {
      left = true;
    },
  };
}
