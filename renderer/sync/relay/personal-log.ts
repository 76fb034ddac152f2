// What the log of a person says. It holds their keys and invites, so that each of their devices has them.

import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js';
import { deriveKey } from '../../../shared/invite/room-keys.ts';
import type { SignedRecord } from '../../../shared/relay/protocol.ts';
import type { RelayKeys } from './keys.ts';
import type { Payload } from './payloads.ts';
import { type LogEntry, type Member, writeRecord } from './records.ts';

export interface PersonalLog {
  /** The latest record whose key is not lost. */
  readonly person: { readonly user: string; readonly name: string; readonly seed: string } | null;
  /** By seed, in hexadecimal: whether a lost device has it. */
  readonly keys: ReadonlyMap<string, boolean>;
  /** By meeting, the latest. */
  readonly invites: ReadonlyMap<string, Extract<Payload, { type: 'invite' }>>;
  readonly devices: readonly Member[];
}

export function readPersonalLog(entries: readonly LogEntry[]): PersonalLog {
  const keys = new Map<string, boolean>();
  const invites = new Map<string, Extract<Payload, { type: 'invite' }>>();
  const people: NonNullable<PersonalLog['person']>[] = [];
  const devices: Member[] = [];
  for (const entry of entries) {
    if (entry.type === 'member') devices.push(entry.member);
    if (entry.type === 'invite') invites.set(entry.meeting, entry);
    if (entry.type !== 'person' && entry.type !== 'key') continue;
    const seed = bytesToHex(entry.seed);
    keys.set(seed, keys.get(seed) === true || (entry.type === 'key' && entry.state === 'lost'));
    if (entry.type === 'person') people.push({ user: entry.user, name: entry.name, seed });
  }
  return { person: people.findLast(({ seed }) => !keys.get(seed)) ?? null, keys, invites, devices };
}

/** The person's key after a device was lost. Every device that gets the new personal secret derives the same one. */
export function seedAfterLoss(secret: Uint8Array): Uint8Array {
  return deriveKey(secret, 'person');
}

/** The log for the room of `secret`, in which every key so far counts as lost. */
export function rewriteAfterLoss(
  { person, keys, invites }: PersonalLog,
  to: RelayKeys,
  secret: Uint8Array,
): readonly SignedRecord[] {
  const payloads: Payload[] = [
    ...[...keys.keys()].map((seed) => ({ type: 'key', seed: hexToBytes(seed), state: 'lost' }) as const),
    ...(person ? [{ ...person, type: 'person', seed: seedAfterLoss(secret) } as const] : []),
    ...invites.values(),
  ];
  return payloads.map((payload) => writeRecord(to, payload));
}
