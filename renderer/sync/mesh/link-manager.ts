// The links of one room: makes them, says who is at their ends, and lets go of them. y-webrtc above it decides whom to
// connect to, begins and answers the exchange of documents.

import type { CloseReason, CreateLink, Hello, LinkState, MessageKind } from '../link/link-types.ts';
import { kickSockets } from '../signal/signal-rooms.ts';
import type { BanList } from '../validation/ban-list.ts';
import type { Peer, PeerEnd, PeerHost } from '../y-webrtc/peer.ts';
import { createConnectionLimit } from './connection-limit.ts';
import type { LinkHandler } from './link-handler.ts';
import type { MeshOptions } from './mesh-types.ts';
import type { Wire } from './wire.ts';

/** Links that have not proven yet whose they are. */
const MAX_UNPROVEN = 16;
/** y-webrtc is left in the belief of a connection, so that it does not make one anew at once. */
const MUTE_MS = 30_000;

export interface LinkManagerOptions extends Pick<MeshOptions, 'beforeSignal'> {
  readonly self: Hello;
  readonly proofKey: Uint8Array;
  readonly createLink: CreateLink;
  readonly iceServers: () => readonly RTCIceServer[];
  readonly wires: Set<Wire>;
  readonly banList: Pick<BanList, 'isDropped' | 'refuse'>;
}

export interface LinkManager extends PeerHost {
  /** `mute`: y-webrtc learns of it only later. */
  shut(wire: Wire, reason: CloseReason, mute: boolean): void;
  /** Many who came at once made more links than are kept: lets go of one whose end is reached through others. */
  thin(): void;
  /** Those who were shut out may try again. */
  unmute(): void;
  /** Says goodbye to all. */
  stop(): void;
}

export function createLinkManager(options: LinkManagerOptions, handler: LinkHandler): LinkManager {
  const { self, wires, banList } = options;
  const limit = createConnectionLimit(self, wires);
  let stopped = false;
  const muted = new Map<Peer, ReturnType<typeof setTimeout>>();

  const unmute = (peer: Peer) => {
    clearTimeout(muted.get(peer));
    muted.delete(peer);
    peer.emit('close', undefined);
  };
  const mute = (peer: Peer) =>
    muted.set(
      peer,
      setTimeout(() => unmute(peer), MUTE_MS),
    );

  /** The link is closed, by whomever. */
  const forget = (wire: Wire) => {
    if (!wires.delete(wire)) return;
    wire.link = null;
    const { open } = wire;
    wire.open = null;
    if (!stopped) handler.closed(wire, open);
  };

  const shut = (wire: Wire, reason: CloseReason, isMuted: boolean) => {
    const { link, peer } = wire;
    forget(wire);
    link?.close(reason);
    if (isMuted) mute(peer);
    else peer.emit('close', undefined);
  };

  const opened = (wire: Wire, hello: Hello) => {
    if (banList.isDropped(hello.device)) return shut(wire, 'dropped', true);
    if (hello.session === self.session || limit.isTaken(wire, hello)) return shut(wire, 'refused', true);
    if (!wire.open && limit.isFull(hello)) {
      banList.refuse('too many links');
      return shut(wire, 'destroyed', true);
    }
    for (const other of [...wires])
      if (other !== wire && other.open?.hello.session === hello.session) shut(other, 'destroyed', false);
    handler.opened(wire, hello);
  };

  const onMessage = (wire: Wire, kind: MessageKind, bytes: Uint8Array) => {
    try {
      handler.message(wire, kind, bytes);
    } catch (error) {
      // A bug of ours must not be laid to the other's charge, as the link would.
      queueMicrotask(() => {
        throw error;
      });
    }
  };

  const onState = (wire: Wire, state: LinkState, before: LinkState) => {
    if (state === 'suspect' || state === 'restarting') kickSockets('link-lost');
    handler.stateChanged(wire, state === 'open' && before !== 'connecting');
  };

  const onClose = (wire: Wire, reason: CloseReason) => {
    if (!wires.has(wire)) return;
    const { open, peer } = wire;
    forget(wire);
    if (open && reason === 'left') handler.left(open.hello);
    if (reason === 'given-up') kickSockets('link-lost');
    if (reason === 'refused' || reason === 'dropped') mute(peer);
    else peer.emit('close', undefined);
  };

  const attach = (peer: Peer): PeerEnd => {
    const wire = handler.createWire(peer);
    if ([...wires].filter(({ open }) => !open).length >= MAX_UNPROVEN) {
      banList.refuse('too many links');
      mute(peer);
      return { signal: () => {}, send: () => {}, close: () => clearTimeout(muted.get(peer)) };
    }
    wires.add(wire);
    let state: LinkState = 'connecting';
    wire.link = options.createLink({
      hello: self,
      proofKey: options.proofKey,
      // Read at each gathering: credentials for TURN run out.
      get iceServers() {
        return options.iceServers();
      },
      beat: () => handler.heartbeat(wire),
      events: {
        onSignal: (signal) => peer.emit('signal', signal),
        onOpen: (hello) => opened(wire, hello),
        onMessage: (kind, bytes) => onMessage(wire, kind, bytes),
        onDatagram: (bytes) => {
          if (wire.open) handler.datagram(wire.open.hello.session, bytes);
        },
        onState: (next) => {
          const before = state;
          state = next;
          onState(wire, next, before);
        },
        // The relay is there again, too: with it, a new connection is quicker than the old one finds its way back.
        onBack: () => kickSockets('path-back'),
        onClose: (reason) => onClose(wire, reason),
      },
    });
    return {
      signal: (message) => {
        const wait = options.beforeSignal?.();
        if (wait) void wait.then((passes) => passes && wire.link?.signal(message));
        else wire.link?.signal(message);
      },
      send: (message) => handler.outgoing(wire, message),
      close: () => {
        clearTimeout(muted.get(peer));
        muted.delete(peer);
        const { link } = wire;
        forget(wire);
        link?.close('left');
      },
    };
  };

  return {
    attach,
    shut,
    thin: () => {
      const spare = limit.spare();
      if (spare) shut(spare, 'destroyed', true);
    },
    unmute: () => {
      for (const peer of [...muted.keys()]) unmute(peer);
    },
    stop: () => {
      stopped = true;
      for (const timer of muted.values()) clearTimeout(timer);
      muted.clear();
      for (const wire of [...wires]) {
        const { link } = wire;
        forget(wire);
        link?.close('left');
      }
    },
  };
}
