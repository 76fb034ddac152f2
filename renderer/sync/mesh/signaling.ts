// Peer discovery: runs y-webrtc 10.3.0, unmodified, on our signaling sockets and hands each peer it finds to the mesh.

import { WebrtcProvider } from 'y-webrtc';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { announceAgain, registerSignalRoom } from '../signal/signal-rooms.ts';
import type { RelayView } from '../transport.ts';
import type { PeerHost } from '../y-webrtc/peer.ts';
import type { MeshOptions } from './mesh-types.ts';

export interface Signaling {
  start(host: PeerHost): void;
  relays(): readonly RelayView[];
  iceServers(): readonly RTCIceServer[];
  announce(): void;
  /** Resolves when the room can be joined again. */
  stop(): Promise<void>;
}

/** y-webrtc allows one room of a name at a time, so rejoining waits for the previous provider to stop. */
const stopping = new Map<string, Promise<void>>();
const MAX_CONNECTIONS = 64;

export function createSignaling(options: MeshOptions, onChange: (reconnected: boolean) => void): Signaling {
  const { doc, awareness } = options;
  const { topic, signalKey } = options.keys;
  const relays = new Map<string, RelayView>(
    options.relays.map((url) => [url, { url, state: 'trying', members: null }]),
  );
  let iceServers: readonly RTCIceServer[] = [];
  let provider: WebrtcProvider | null = null;
  let unregister: Dispose = () => {};
  let stopped = false;

  const connect = (host: PeerHost): void => {
    if (stopped) return;
    unregister = registerSignalRoom(topic, {
      signalKey,
      onState: (url, state, members) => {
        const reconnected = state === 'up' && relays.get(url)?.state !== 'up';
        relays.set(url, { url, state, members });
        onChange(reconnected);
      },
      onIce: (servers) => {
        iceServers = servers;
      },
    });
    const made = new WebrtcProvider(topic, doc, {
      signaling: [...options.relays],
      awareness,
      maxConns: MAX_CONNECTIONS,
      filterBcConns: false,
      peerOpts: { mesh: host },
    });
    provider = made;
    // Its answer to a destroyed document leaves the sockets behind; joinMesh has its own.
    doc.off('destroy', made.destroy);
    // Nothing is left before it is certain that the window closes: a close that is called off must not disconnect.
    void made.key.then(() => {
      if (made.room) globalThis.window?.removeEventListener('beforeunload', made.room._beforeUnloadHandler);
    });
  };

  const disconnect = async (): Promise<void> => {
    const own = awareness.getLocalState();
    stopped = true;
    unregister();
    provider?.disconnect();
    provider?.destroy();
    // y-webrtc lets go of the room's name once it has its key, which is at the end of this task.
    await provider?.key;
    // y-webrtc takes the state away, for good; it is wanted again at the next stay.
    if (own && awareness.getLocalState() === null && !doc.isDestroyed) awareness.setLocalState(own);
  };

  return {
    start: (host) => {
      const previous = stopping.get(topic);
      if (previous) void previous.then(() => connect(host));
      else connect(host);
    },
    relays: () => [...relays.values()],
    iceServers: () => iceServers,
    announce: () => announceAgain(topic),
    stop: () => {
      const done = disconnect();
      stopping.set(topic, done);
      void done.then(() => {
        if (stopping.get(topic) === done) stopping.delete(topic);
      });
      return done;
    },
  };
}
