// The WebRTC transport: signaling finds peers, the link manager connects to them, and the mesh protocol runs on the links.

import { createStore } from 'zustand/vanilla';
import { createLink } from '../link/link.ts';
import { kickSockets } from '../signal/signal-rooms.ts';
import type { TransportState } from '../transport.ts';
import { createLinkHandler } from './link-handler.ts';
import { createLinkManager } from './link-manager.ts';
import { createMaintenance } from './maintenance.ts';
import { createMeshProtocol } from './mesh-protocol.ts';
import { readState } from './mesh-state.ts';
import type { Mesh, MeshOptions } from './mesh-types.ts';
import { createSignaling } from './signaling.ts';

/** Throttles state updates caused by edits. Peers coming and going are published at once. */
const PUBLISH_MS = 100;

/** Pass the same awareness each time the same document joins. */
export function joinMesh(options: MeshOptions): Mesh {
  const datagramListeners = new Set<(session: string, bytes: Uint8Array) => void>();
  let left: Promise<void> | null = null;
  let publishing: ReturnType<typeof setTimeout> | undefined;

  const protocol = createMeshProtocol(options, publishSoon, disconnectDevice);
  const { wires, banList } = protocol;
  const signaling = createSignaling(options, (reconnected) => {
    // Broken links need signaling to find another path.
    if (reconnected) checkLinks();
    publish();
  });
  const handler = createLinkHandler(
    protocol,
    publish,
    (session, bytes) => {
      for (const listener of datagramListeners) listener(session, bytes);
    },
    options.onSeal,
  );
  const links = createLinkManager(
    {
      self: options.hello,
      proofKey: options.keys.proofKey,
      createLink: options.createLink ?? createLink,
      iceServers: signaling.iceServers,
      beforeSignal: options.beforeSignal,
      wires,
      banList,
    },
    handler,
  );
  const state = createStore<TransportState>(() => readState(protocol, signaling.relays()));
  const stopMaintenance = createMaintenance(protocol, { links, signaling, onTick: publish });

  function publish(): void {
    clearTimeout(publishing);
    publishing = undefined;
    if (!left) state.setState(readState(protocol, signaling.relays()));
  }

  function publishSoon(): void {
    publishing ??= setTimeout(publish, PUBLISH_MS);
  }

  function checkLinks(): void {
    for (const { link } of wires) link?.check();
  }

  function disconnectDevice(device: string): void {
    for (const wire of [...wires]) if (wire.open?.hello.device === device) links.shut(wire, 'dropped', true);
    for (const { hello } of [...protocol.roster.guests.values()])
      if (hello.device === device) handler.left(hello);
    publish();
  }

  function leave(): Promise<void> {
    if (left) return left;
    options.doc.off('destroy', leave);
    globalThis.window?.removeEventListener('pagehide', leave);
    stopMaintenance();
    protocol.stop();
    links.stop();
    clearTimeout(publishing);
    left = signaling.stop();
    return left;
  }

  options.doc.on('destroy', leave);
  globalThis.window?.addEventListener('pagehide', leave);
  signaling.start(links);

  return {
    state,
    counters: handler.counters,
    sendDatagram: (session, bytes) =>
      [...wires].find(({ open }) => open?.hello.session === session)?.link?.sendDatagram(bytes) ?? false,
    onDatagram: (listener) => {
      datagramListeners.add(listener);
      return () => datagramListeners.delete(listener);
    },
    files: protocol.files.way,
    onCatchUp: protocol.catchUps.listen,
    kick: (reason) => {
      kickSockets(reason);
      checkLinks();
      signaling.announce();
    },
    allow: (device) => {
      banList.allow(device);
      links.unmute();
      publish();
    },
    leave: (seal) => {
      if (seal) for (const { open, link } of wires) if (open) link?.send('seal', seal);
      return leave();
    },
  };
}
