// The links of one room: finds peers through the relays, decides whom to admit, and keeps the number of links in bounds.

import { debounce } from '../../../shared/base/debounce.ts';
import type { RoomKeys } from '../../../shared/invite/room-keys.ts';
import type { Hello, RelayView } from '../transport.ts';
import type { BanList } from '../validation/ban-list.ts';
import type { CloseReason, Connection } from './connection.ts';
import { startDiscovery } from './discovery.ts';
import { createLink, type Link } from './link.ts';
import type { MessageKind } from './messages.ts';
import { isOpen, type Peer } from './peer.ts';
import { openSignaling } from './signaling.ts';
import type { SimplePeer } from './y-webrtc-adapters.ts';

export interface Links {
  relays(): readonly RelayView[];
  /** Call once a second. */
  tick(): void;
  retryNow(): void;
  disconnect(device: string): void;
  /** Lets those who were refused connect again now. */
  endCooldowns(): void;
  close(): void;
}

export interface LinksOptions {
  readonly hello: Hello;
  readonly keys: RoomKeys;
  /** WebSocket addresses, `wss://host/signal`. */
  readonly relays: readonly string[];
  /** Incoming signals, and with them new connections, wait for this, and are dropped if it says no. */
  readonly beforeSignal?: (() => Promise<boolean> | null) | undefined;
}

export interface LinkEvents {
  /** Called again when a link's connection is replaced. */
  onOpen(hello: Hello, connection: Connection): Peer;
  onMessage(peer: Peer, kind: MessageKind, bytes: Uint8Array): void;
  onDatagram(peer: Peer, bytes: Uint8Array): void;
  onClose(peer: Peer): void;
  onRelayChange(): void;
}

/** Anyone beyond these is reached through them. */
const MAX_LINKS = 12;
const MAX_CONNECTING = 16;
const MAX_BEFORE_PRUNING = 64;
const ANNOUNCE_MS = 10_000;
/** How long y-webrtc remembers a peer that was refused, and so does not connect to it again. */
const COOLDOWN_MS = 30_000;

export function openLinks(options: LinksOptions, banList: BanList, events: LinkEvents): Links {
  const { hello: self, keys } = options;
  /** `null` until the link has opened. */
  const links = new Map<Link, Peer | null>();
  const cooldowns = new Map<SimplePeer, number>();
  const announceLater = debounce(announce, ANNOUNCE_MS);
  const signaling = openSignaling({
    ...options,
    onMessage: (message) => discovery.receive(message),
    onChange: (isBack) => {
      if (isBack) {
        announce();
        for (const link of links.keys()) link.retryNow();
      }
      events.onRelayChange();
    },
  });
  const discovery = startDiscovery(signaling.publish, attach);

  const peers = (): Peer[] => [...links.values()].filter((peer) => peer !== null);

  /** In a large room half of the limit is enough. Asking for all would only make others drop theirs, over and over. */
  function announce(): void {
    const others = Math.max(0, ...signaling.relays().map(({ members }) => members ?? 0)) - 1;
    if (peers().filter(isOpen).length < (others <= MAX_LINKS ? others : MAX_LINKS / 2)) discovery.announce();
    announceLater();
  }

  function closeWhere(matches: (peer: Peer) => boolean, reason: CloseReason): void {
    for (const [link, peer] of links) if (peer && matches(peer)) link.close(reason);
  }

  function admits(link: Link, { session, device, client }: Hello): boolean {
    const isTaken = peers().some(({ hello }) => hello.client === client && hello.session !== session);
    const isSwapped = (links.get(link)?.hello.session ?? session) !== session;
    const isSelf = session === self.session || client === self.client;
    return !isTaken && !isSwapped && !isSelf && !banList.isDropped(device);
  }

  function attach(remote: SimplePeer): void {
    const coolDown = (): void => void cooldowns.set(remote, performance.now() + COOLDOWN_MS);
    if (links.size >= MAX_BEFORE_PRUNING || links.size - peers().length >= MAX_CONNECTING) {
      banList.refuse('too many links');
      coolDown();
      return;
    }
    let peer: Peer | null = null;
    const link = createLink({
      hello: self,
      proofKey: keys.proofKey,
      iceServers: signaling.iceServers,
      onSignal: (signal) => remote.emit('signal', [signal]),
      onOpen: (hello, connection) => {
        if (!admits(link, hello)) return link.close('refused');
        // The session has left and joined again, and its goodbye was lost.
        closeWhere((other) => other !== peer && other.hello.session === hello.session, 'unreachable');
        peer = events.onOpen(hello, connection);
        links.set(link, peer);
      },
      onMessage: (kind, bytes) => peer && events.onMessage(peer, kind, bytes),
      onDatagram: (bytes) => peer && events.onDatagram(peer, bytes),
      onClose: (reason) => {
        links.delete(link);
        if (peer) events.onClose(peer);
        if (reason === 'refused') coolDown();
        else remote.emit('close', []);
      },
    });
    links.set(link, null);
    remote.on('remoteSignal', (signal) => {
      const permission = options.beforeSignal?.();
      if (permission) void permission.then((passes) => passes && link.signal(signal));
      else link.signal(signal);
    });
  }

  /** Closes one link whose peer two others reach. At random, or that peer would lose all of its links at once. */
  function prune(): void {
    const open = peers().filter(isOpen);
    if (open.length <= MAX_LINKS) return;
    const spare = open.filter(
      ({ hello }) => open.filter(({ neighbours }) => neighbours.get(hello.client)?.isOpen).length > 1,
    );
    const chosen = spare[Math.floor(Math.random() * spare.length)];
    closeWhere((peer) => peer === chosen, 'refused');
  }

  function endCooldowns(until: number): void {
    for (const [remote, endsAt] of cooldowns)
      if (endsAt <= until && cooldowns.delete(remote)) remote.emit('close', []);
  }

  return {
    relays: signaling.relays,
    tick: () => {
      for (const link of links.keys()) link.tick();
      endCooldowns(performance.now());
      prune();
    },
    retryNow: () => {
      signaling.retryNow();
      for (const link of links.keys()) link.retryNow();
      announce();
    },
    disconnect: (device) => closeWhere(({ hello }) => hello.device === device, 'refused'),
    endCooldowns: () => endCooldowns(Number.POSITIVE_INFINITY),
    close: () => {
      announceLater.cancel();
      for (const link of links.keys()) link.close('left');
      discovery.close();
      signaling.close();
    },
  };
}
