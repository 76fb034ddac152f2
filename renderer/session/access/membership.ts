// Follows what a meeting's log says about access: who has joined, new keys, its series, removal, and a move to other relays.

import { equalBytes } from '@noble/ciphers/utils.js';
import { fromBase64Url, toBase64Url } from '../../../shared/invite/base64url.ts';
import { roleOf, withAccess } from '../../../shared/invite/invite.ts';
import { isRelayAddress } from '../../../shared/invite/relay-address.ts';
import { decode, encode } from '../../../shared/relay/codec.ts';
import { POLICY } from '../../../shared/relay/messages.ts';
import type { Policy } from '../../../shared/relay/protocol.ts';
import { roomIdOf } from '../../../shared/relay/signing.ts';
import { openEnvelope } from '../../sync/relay/envelopes.ts';
import { ownerSigner, relayKeysOf } from '../../sync/relay/keys.ts';
import type { Grant, Payload } from '../../sync/relay/payloads.ts';
import { type Member, mergeMembers, writeMemberRecord } from '../../sync/relay/records.ts';
import type { RoomEnd, RoomLog } from '../../sync/relay/room-log.ts';
import { endOf } from '../../sync/relay/room-log.ts';
import { isFinal, membersAfter } from '../../sync/relay/rotation-policy.ts';
import { hasSeriesOwner } from '../../sync/relay/series-entry.ts';
import { cleanName } from '../identity.ts';
import { sameInvite, unsentIn } from '../library/rooms/room-memory.ts';
import { updateMemory, updateRoom } from '../library/rooms/shared-meetings.ts';
import type { Me } from '../services.tsx';
import type { Room } from '../sync-types.ts';
import type { Checkpoint } from './checkpoints.ts';
import type { SyncHub } from './sync-hub.ts';

type Registration = Pick<Checkpoint, 'registeredAs' | 'registeredBy'>;

export interface Membership {
  registration(): Registration;
  /** Adds this device to the member list, or renames it, if that is due. */
  register(me: Me): void;
}

const MAX_ROTATIONS = 20;

export function followMembership(
  { library, device }: SyncHub,
  { invite, self = device.id, members }: Room,
  log: RoomLog,
  known: Registration | null,
): Membership {
  let registeredAs = self === device.id ? (known?.registeredAs ?? null) : null;
  let registeredBy = known?.registeredBy;
  let listedUser = members?.find(({ key }) => key === device.id)?.user;
  /** While the log is read from its start: the members whom it has not listed so far. */
  let unlisted = known ? [] : (members ?? []);
  let attempted: string | null = null;
  let move: Extract<Payload, { type: 'relays' }> | null = null;

  const update = (change: (room: Room) => Partial<Room>): void =>
    void updateRoom(library, invite, change).catch(console.warn);

  /** Only once caught up: a later entry may undo the move. */
  function applyMove(): void {
    if (!move || !log.live) return;
    const { relays, revision } = move;
    move = null;
    update((room) =>
      revision > (room.relaysRevision ?? 0)
        ? { invite: { ...room.invite, relays }, relaysRevision: revision }
        : {},
    );
  }

  function takeSeries(grant: Grant): void {
    const series = equalBytes(grant.recipient, device.publicKey) && openEnvelope(grant, device);
    if (series && hasSeriesOwner(series, invite)) update((room) => ({ invite: { series, ...room.invite } }));
  }

  log.listen({
    onReset: () => {
      registeredAs = null;
      unlisted = members ?? [];
    },
    onEntries: (entries) => {
      const joined: Member[] = [];
      for (const entry of entries) {
        if (entry.type === 'member') joined.push({ ...entry.member, name: cleanName(entry.member.name) });
        if (entry.type === 'grant') takeSeries(entry.grant);
        if (entry.type !== 'relays' || entry.revision <= (move?.revision ?? 0)) continue;
        if (entry.relays.length > 0 && entry.relays.every(isRelayAddress)) move = entry;
      }
      unlisted = unlisted.filter(({ key }) => !joined.some((member) => member.key === key));
      const own = joined.findLast(({ key, role }) => key === device.id && role === roleOf(invite));
      registeredAs = own?.name ?? registeredAs;
      listedUser = own?.user ?? listedUser;
      if (joined.length > 0)
        update(({ members = [] }) => ({ members: mergeMembers([...members, ...joined]), self: device.id }));
      applyMove();
    },
    onLive: () => {
      attempted = null;
      // After a hand-over or a restore the log lacks those who are away.
      for (const member of invite.owner && ownerSigner(invite, device) ? unlisted : [])
        if (member.key !== device.id) void log.append(writeMemberRecord(log.keys, device, member));
      applyMove();
    },
  });

  return {
    registration: () => ({ registeredAs, registeredBy }),
    register: (me) => {
      const name = cleanName(me.name);
      if (!log.live) return;
      // A restored key is listed under the user of its backup. Corrected once only: that computer may still be in use.
      const isMisattributed = registeredBy !== me.user && (listedUser ?? me.user) !== me.user;
      registeredBy = me.user;
      if (!isMisattributed && (name === registeredAs || name === attempted)) return;
      attempted = name;
      void log.append(
        writeMemberRecord(log.keys, device, { key: device.id, user: me.user, name, role: roleOf(invite) }),
      );
    },
  };
}

export function applyRoomEnd({ library, device }: SyncHub, { invite }: Room, end: RoomEnd): Promise<void> {
  const changeOf = (room: Room, unsent: number): Partial<Room> => {
    if (end.kind === 'deleted') return { ended: 'deleted' };
    if (end.kind === 'excluded')
      return { ended: room.members?.some(({ key }) => key === device.id) ? 'removed' : 'expired' };
    const hasUnsendable = roleOf(end.next) === 'view' && (unsent > 0 || room.hasUnsendable);
    return {
      invite: withAccess(room.invite, end.next),
      members: membersAfter(end.rotation, room.members ?? []),
      seals: withRotation(room.seals, end.rotation),
      hasUnsendable: hasUnsendable || undefined,
      ...(isFinal(end.rotation) && { wasHandedOver: true }),
    };
  };
  return updateMemory(library, invite.meeting, (memory) => {
    const { room } = memory;
    return room && sameInvite(room.invite, invite)
      ? { room: { ...room, ...changeOf(room, unsentIn(memory)) } }
      : {};
  });
}

/** Stores a rotation that came from a peer. A remaining member moves on only after reading the rest of the old log. */
export async function adoptRotation(shared: SyncHub, room: Room, rotation: Policy): Promise<void> {
  const hub = await shared.inRoom(room);
  const end = endOf(rotation, hub.device);
  if (end.kind !== 'rotated') return applyRoomEnd(hub, room, end);
  return updateRoom(hub.library, room.invite, ({ seals }) => ({ seals: withRotation(seals, rotation) }));
}

/** The rotation of the room that this device has yet to move on from. */
export function pendingRotation({ invite, seals }: Room): Policy | undefined {
  return rotationsOf(seals?.slice(-1)).find((rotation) => roomIdOf(rotation) === relayKeysOf(invite).room);
}

export function withRotation(seals: Room['seals'], rotation: Policy): readonly string[] {
  return [...new Set([...(seals ?? []), toBase64Url(encode(POLICY, rotation))])].slice(-MAX_ROTATIONS);
}

export function rotationsOf(seals: Room['seals'] = []): readonly Policy[] {
  return seals.flatMap((rotation) => decode(POLICY, fromBase64Url(rotation) ?? new Uint8Array()) ?? []);
}
