// Routes the events of a link to the parts of the mesh protocol, and counts traffic.

import type { Hello, MessageKind } from '../link/link-types.ts';
import { PeerChange } from '../validation/peer-change.ts';
import type { Peer } from '../y-webrtc/peer.ts';
import type { MeshProtocol } from './mesh-protocol.ts';
import type { MeshCounters, MeshOptions } from './mesh-types.ts';
import { createWire, reopenWire, type Wire } from './wire.ts';

export interface LinkHandler {
  createWire(peer: Peer): Wire;
  /** Authenticated and admitted; called again after the link's path is replaced. */
  opened(wire: Wire, hello: Hello): void;
  closed(wire: Wire, was: Wire['open']): void;
  /** The peer said goodbye. */
  left(hello: Hello): void;
  stateChanged(wire: Wire, recovered: boolean): void;
  message(wire: Wire, kind: MessageKind, bytes: Uint8Array): void;
  datagram(session: string, bytes: Uint8Array): void;
  heartbeat(wire: Wire): Uint8Array;
  /** A message that y-webrtc wants to send. */
  outgoing(wire: Wire, message: Uint8Array): void;
  counters(): MeshCounters;
}

export function createLinkHandler(
  protocol: MeshProtocol,
  onChange: () => void,
  datagram: LinkHandler['datagram'],
  onSeal: MeshOptions['onSeal'],
): LinkHandler {
  const { roster, outbox, validator, sync, frames, files, presence, beats, catchUps, now } = protocol;
  const traffic = { framesSent: 0, framesReceived: 0, bytesSent: 0, bytesReceived: 0 };

  const countSent = (bytes: number): void => {
    traffic.framesSent += 1;
    traffic.bytesSent += bytes;
  };

  const release = (change: PeerChange): void => {
    catchUps.settled(change);
    validator.forget(change);
  };

  return {
    createWire: (peer) => createWire(peer, now, () => protocol.broadcast.version, countSent),
    opened: (wire, hello) => {
      if (wire.open) release(wire.open.change);
      const change = new PeerChange(hello);
      reopenWire(wire, hello, change);
      roster.greet(hello, now(), true);
      catchUps.opened(change);
      // The roster goes first: presence of unknown peers is refused.
      beats.send(wire);
      presence.renew();
      wire.opening = true;
      wire.peer.emit('connect', undefined);
      wire.opening = false;
      beats.tell(wire);
      files.opened(wire);
      onChange();
    },
    closed: (wire, was) => {
      outbox.close(wire);
      if (was) {
        release(was.change);
        files.closed(was.hello);
        beats.tell();
      }
      sync.tick();
      onChange();
    },
    left: ({ client }) => {
      roster.leave(client);
      presence.remove(client);
      onChange();
    },
    stateChanged: (wire, recovered) => {
      // The peer may have timed us out meanwhile.
      if (recovered && wire.open) {
        presence.renew();
        outbox.presence([protocol.self.client], [wire]);
      }
      onChange();
    },
    message: (wire, kind, bytes) => {
      if (kind === 'beat') return beats.take(wire, bytes);
      if (kind === 'file') return files.take(wire, bytes);
      if (kind === 'seal') {
        if (wire.open && !onSeal?.(bytes)) protocol.banList.strike(wire.open.hello, 'bad frame');
        return;
      }
      traffic.framesReceived += 1;
      traffic.bytesReceived += bytes.byteLength;
      frames.take(wire, bytes);
    },
    datagram,
    heartbeat: beats.write,
    outgoing: frames.pass,
    counters: () => ({
      ...traffic,
      framesSuppressed: validator.suppressed,
      beatsSent: beats.written,
      resyncs: sync.resyncs,
      refused: protocol.banList.refused,
    }),
  };
}
