import { bytesToHex } from '@noble/hashes/utils.js';
import type { MemberRole } from '../../../shared/invite/invite.ts';
import type { Room } from '../../session/sync-types.ts';

export const ROLE_WORDS: Readonly<Record<MemberRole, string>> = { edit: 'Can edit', view: 'Can view' };

export const ENDED_WORDS: Readonly<Record<NonNullable<Room['ended']>, string>> = {
  removed: 'The owner removed you from this meeting.',
  expired: 'This invite link no longer works. Ask for a new one.',
  deleted: 'The owner stopped sharing this meeting.',
};

export function ownerKey({ invite }: Room): string | null {
  return invite.owner ? bytesToHex(invite.owner) : null;
}

/** A meeting shared by version 0.1.0 has no owner: there every editor counts as one. */
export function isOwner(room: Room): boolean {
  return !room.invite.writeKey && (!room.invite.owner || ownerKey(room) === room.self);
}

const FAILURES: Readonly<Partial<Record<string, string>>> = {
  offline: 'The sync server cannot be reached, or is too old for this. Try again when it is connected.',
  forbidden: 'Only the owner can do this.',
  'storage-full': 'The sync server is out of space.',
  'stale-policy': 'Access was just changed from another window. Try again.',
};

export function failureWords(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  return ('code' in error && FAILURES[String(error.code)]) || error.message;
}
