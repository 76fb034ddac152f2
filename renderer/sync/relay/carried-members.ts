// Members whom an editor carries from one relay's log to another's, so that the owner learns of everybody who has joined.

import { bytesToHex, hexToBytes } from '@noble/hashes/utils.js';
import { MAX_POLICY_KEYS } from '../../../shared/relay/protocol.ts';
import type { Payload } from './payloads.ts';
import { type Member, mergeMembers } from './records.ts';

type Carried = Extract<Payload, { type: 'members' }>;

/** The record that lists those of `known` about whom `listed` says less. Empty if there are none. */
export function membersToCarry(known: readonly Member[], listed: readonly Member[]): readonly Carried[] {
  const byKey = new Map(mergeMembers(listed).map((member) => [member.key, member]));
  const members = known
    .filter(({ key, name, role, hasKeys }) => {
      const other = byKey.get(key);
      if (!other) return true;
      return (name && !other.name) || (role === 'edit' && other.role !== role) || (hasKeys && !other.hasKeys);
    })
    .slice(0, MAX_POLICY_KEYS)
    .map(({ hasKeys = false, ...member }) => ({
      member: { ...member, key: hexToBytes(member.key) },
      hasKeys,
    }));
  return members.length > 0 ? [{ type: 'members', members }] : [];
}

export function carriedMembers({ members }: Carried): readonly Member[] {
  return members.map(({ member, hasKeys }) => ({
    ...member,
    key: bytesToHex(member.key),
    ...(hasKeys && { hasKeys }),
  }));
}

/** Adds carried members to the known ones. Only a device itself can change its name. */
export function withCarried(known: readonly Member[], carried: readonly Member[]): readonly Member[] {
  return mergeMembers([...known, ...carried, ...known.filter(({ name }) => name !== '')]);
}
