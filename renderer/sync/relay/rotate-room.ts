// Key rotation of one room. The policy that closes the old room is the only commit point: the owner learns the new keys from
// it like everyone else, so a crash leaves either the old room or the new one in force.

import { equalBytes } from '@noble/ciphers/utils.js';
import type { MemberRole, RoomAccess } from '../../../shared/invite/invite.ts';
import type { RelayClient } from '../../../shared/relay/client-types.ts';
import { MAX_POLICY_KEYS, type Policy, type SignedRecord } from '../../../shared/relay/protocol.ts';
import { blobNamesOf, MANIFEST } from './blob-names.ts';
import { decrypt, encrypt } from './cipher.ts';
import { type DeviceKey, ownerSigner, relayKeysOf } from './keys.ts';
import { type LogEntry, type Member, mergeMembers, writeMemberRecord, writeRecord } from './records.ts';
import { orThrow, RelayError, withLog } from './room-admin.ts';
import type { RoomLog } from './room-log.ts';
import { makeFinal, membersAfter, writeRotation } from './rotation-policy.ts';

export interface RotationPlan {
  readonly client: RelayClient;
  readonly device: DeviceKey;
  /** The next room. A rotation to it that has happened already is not repeated. Another owner makes it a hand-over. */
  readonly next: RoomAccess;
  /** Members known locally: a restored or new relay may not list them all. */
  readonly known: readonly Member[];
  /** Members of the next room, whatever the old one says. */
  readonly always: readonly Member[];
  /** New roles by key; `null` removes. */
  readonly roles: Readonly<Record<string, MemberRole | null>>;
  /** The keys that take the places of lost ones; `null` for none. */
  readonly successors?: Readonly<Record<string, string | null>>;
  /** Puts more into the next room, before the old one closes. */
  readonly carry?: ((from: OldRoom, to: RoomLog) => Promise<void>) | undefined;
}

export interface OldRoom {
  readonly access: RoomAccess;
  readonly log: RoomLog;
  readonly entries: readonly LogEntry[];
}

export interface Rotated {
  /** The room that was closed, which is a later one than was given if that had been closed before. */
  readonly from: RoomAccess;
  readonly policy: Policy;
}

/** `null`: the room is gone, has another owner, or is past this rotation. */
export function rotateRoom(access: RoomAccess, plan: RotationPlan): Promise<Rotated | null> {
  const { client, device, next, known } = plan;
  return withLog({ client, device, keys: relayKeysOf(access) }, async (log, entries, end) => {
    const listed = entries.flatMap((entry) => (entry.type === 'member' ? [entry.member] : []));
    const present = mergeMembers([...known, ...listed]);
    if (end && end.kind !== 'rotated') return null;
    if (end && equalBytes(end.next.secret, next.secret)) return { from: access, policy: end.rotation };
    if (end) return rotateRoom(end.next, { ...plan, known: membersAfter(end.rotation, present) });
    const owner = ownerSigner(access, device);
    if (!owner || equalBytes(access.secret, next.secret)) return null;
    const members = nextMembers(present, plan);
    const nextOwner = ownerSigner(next, device);
    const isUnused = await withLog({ client, device, keys: relayKeysOf(next) }, async (to, _, isClosed) => {
      if (isClosed) return false;
      // Only a room's owner can list others in it.
      if (nextOwner)
        await appendAll(
          to,
          members.map((member) => writeMemberRecord(to.keys, nextOwner, member)),
        );
      await plan.carry?.({ access, log, entries }, to);
      return true;
    });
    // This rotation has happened, and later ones have followed. Going back would make a circle.
    if (!isUnused) return null;
    const rotation = writeRotation(owner, log.keys.policy, next, members);
    const policy = equalBytes(owner.publicKey, relayKeysOf(next).policy.owner)
      ? rotation
      : makeFinal(owner, rotation);
    const reply = await log.requests.setPolicy(policy);
    if (reply.ok) return { from: access, policy };
    // Another window or device was quicker.
    if (reply.error === 'stale-policy') return rotateRoom(access, plan);
    throw new RelayError(reply.error);
  });
}

function nextMembers(
  present: readonly Member[],
  { always, roles, successors = {} }: RotationPlan,
): readonly Member[] {
  const staying = present
    .filter(({ key }) => roles[key] !== null)
    .map((member) => ({ ...member, role: roles[member.key] ?? member.role }));
  const replaced = staying.flatMap((member) => {
    const key = successors[member.key];
    return key && !(key in successors) && roles[key] !== null ? { ...member, key } : [];
  });
  const others = mergeMembers([...replaced, ...staying.filter(({ key }) => !(key in successors))]);
  return [...always, ...others.filter(({ key }) => !always.some((member) => member.key === key))].slice(
    0,
    MAX_POLICY_KEYS,
  );
}

export async function appendAll(log: RoomLog, records: readonly SignedRecord[]): Promise<void> {
  for (const record of records) await orThrow(log.append(record));
}

/** Encrypts a meeting and its attachments again, for a room that this device will not fill from its own disk. */
export async function copyContent({ log, entries }: OldRoom, to: RoomLog): Promise<void> {
  for (const entry of entries)
    if (entry.type === 'update' || entry.type === 'state') await appendAll(to, [writeRecord(to.keys, entry)]);
  const [old, next] = [blobNamesOf(log.keys), blobNamesOf(to.keys)];
  const copy = async (name: string, newName: string): Promise<void> => {
    const plain = decrypt(old.key, name, await orThrow(log.requests.getBlob(name)));
    if (plain) await orThrow(to.requests.putBlob(newName, encrypt(next.key, newName, plain)));
  };
  for (const hash of (await orThrow(log.requests.listBlobs(MANIFEST))).flatMap(old.hashOf)) {
    const prefix = old.piecesOf(hash);
    for (const name of await orThrow(log.requests.listBlobs(prefix)))
      await copy(name, next.piecesOf(hash) + name.slice(prefix.length));
    await copy(old.manifestOf(hash), next.manifestOf(hash));
  }
}
