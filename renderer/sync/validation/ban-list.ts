// Peer ban list: what was refused, by name; who did it three times within a while is not listened to until the user
// allows it again.

import type { BanReason, DroppedPeer, Hello } from '../transport.ts';

const STRIKES = 3;
/** A fault that long ago says nothing of a device that stays for days. */
const FORGIVEN_MS = 10 * 60_000;

/** Faults that honest apps do not commit, and the reason given for the ban. */
const FAULTS = {
  'bad frame': 'invalid-message',
  'bad beat': 'invalid-message',
  'bad update': 'invalid-update',
  'failing update': 'invalid-update',
  'changes without ground': 'incomplete-update',
  'bad presence': 'invalid-presence',
  'too many requests': 'too-many-requests',
  'bad file message': 'invalid-message',
  'wrong file': 'wrong-file',
} as const;

export type Fault = keyof typeof FAULTS;

/** What is not taken in, but may happen to honest ones. */
export type Refusal = 'update too large' | 'document full' | 'too many waiting' | 'too many links';

export interface BanList {
  refuse(what: Refusal): void;
  strike(who: Hello, fault: Fault): void;
  drop(device: string, name: string, reason: BanReason): void;
  allow(device: string): void;
  isDropped(device: string): boolean;
  readonly dropped: readonly DroppedPeer[];
  readonly refused: Readonly<Record<string, number>>;
}

export function createBanList(now: () => number, onDrop: (device: string) => void): BanList {
  /** When each device was at fault lately. */
  const strikes = new Map<string, readonly number[]>();
  const dropped = new Map<string, DroppedPeer>();
  const refused = new Map<string, number>();

  const count = (what: string) => refused.set(what, (refused.get(what) ?? 0) + 1);
  const drop = (device: string, name: string, reason: BanReason) => {
    if (dropped.has(device)) return;
    dropped.set(device, { device, name, reason, at: now() });
    onDrop(device);
  };

  return {
    refuse: count,
    strike: ({ device, name }, fault) => {
      count(fault);
      const recent = (strikes.get(device) ?? []).filter((at) => now() - at < FORGIVEN_MS);
      strikes.set(device, [...recent, now()]);
      if (recent.length + 1 >= STRIKES) drop(device, name, FAULTS[fault]);
    },
    drop,
    allow: (device) => {
      strikes.delete(device);
      dropped.delete(device);
    },
    isDropped: (device) => dropped.has(device),
    get dropped() {
      return [...dropped.values()];
    },
    get refused() {
      return Object.fromEntries(refused);
    },
  };
}
