// What peers say to each other over open links: document updates, presence, heartbeats and files. Opens no links itself.

import type { Hello } from '../link/link-types.ts';
import { type BanList, createBanList } from '../validation/ban-list.ts';
import { createUpdateValidator, type UpdateValidator } from '../validation/update-validator.ts';
import { type Broadcast, createBroadcast } from './broadcast.ts';
import { type CatchUps, createCatchUps } from './catch-up.ts';
import { createDigest, type Digest } from './digest.ts';
import { createFileRouter, type FileRouter } from './file-router.ts';
import { createFrameRouter, type FrameRouter } from './frame-router.ts';
import { createHeartbeats, type Heartbeats } from './heartbeats.ts';
import type { MeshOptions } from './mesh-types.ts';
import { createOutbox, type Outbox } from './outbox.ts';
import { createPresenceGossip, encodePresence, type PresenceGossip } from './presence-gossip.ts';
import { createResync, type Resync } from './resync.ts';
import { createRoster, type Roster } from './roster.ts';
import type { Wire } from './wire.ts';

export interface MeshProtocol {
  readonly self: Hello;
  readonly now: () => number;
  readonly wires: Set<Wire>;
  readonly digest: Digest;
  readonly roster: Roster;
  readonly catchUps: CatchUps;
  readonly banList: BanList;
  readonly sync: Resync;
  readonly validator: UpdateValidator;
  readonly outbox: Outbox;
  readonly broadcast: Broadcast;
  readonly presence: PresenceGossip;
  readonly beats: Heartbeats;
  readonly frames: FrameRouter;
  readonly files: FileRouter;
  /** Sends what is queued and detaches from the document. */
  stop(): void;
}

export function createMeshProtocol(
  options: MeshOptions,
  onChange: () => void,
  onBan: (device: string) => void,
): MeshProtocol {
  const { doc, awareness, hello, now } = options;
  const wires = new Set<Wire>();
  const digest = createDigest(doc);
  const roster = createRoster(hello, now);
  const catchUps = createCatchUps(doc, now);
  const banList = createBanList(now, onBan);
  const sync = createResync(doc, digest, wires, now);
  const validator = createUpdateValidator({ doc, banList, now, onChange: catchUps.changing });
  const outbox = createOutbox({
    now,
    lanes: () => [...wires].filter(({ open }) => open).length,
    writers: () => broadcast.writers,
    encodePresence: (clients) => encodePresence(awareness, clients),
  });
  const broadcast = createBroadcast({
    doc,
    self: hello,
    wires,
    outbox,
    unsent: options.unsent,
    now,
    onChange: () => {
      sync.changed();
      onChange();
    },
  });
  const presence = createPresenceGossip({ awareness, wires, roster, banList, outbox });
  const beats = createHeartbeats({
    whenDurable: options.whenDurable,
    wires,
    roster,
    digest,
    sync,
    presence,
    banList,
    catchUps,
    now,
    broadcast,
    onChange,
  });
  const frames = createFrameRouter({
    banList,
    validator,
    sync,
    presence,
    beats,
    version: () => broadcast.version,
  });
  const files = createFileRouter(wires, banList);
  const stop = (): void => {
    outbox.flush();
    outbox.stop();
    presence.clear();
    for (const part of [presence, broadcast, digest]) part.dispose();
  };
  return {
    self: hello,
    now,
    wires,
    digest,
    roster,
    catchUps,
    banList,
    sync,
    validator,
    outbox,
    broadcast,
    presence,
    beats,
    frames,
    files,
    stop,
  };
}
