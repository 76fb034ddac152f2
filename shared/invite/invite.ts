// An invite: the one secret of a room, which meeting it is, and where the others are to be found. Whoever has it is a
// member. It travels as a link whose fragment holds it, so that no server sees it.

import type { MeetingId } from '../domain/ids.ts';

/** Random bytes. */
export const SECRET_LENGTH = 32;
/** Letters. */
export const MAX_TITLE = 120;

/** The keys to one room: a meeting, or the list of a series' meetings. All are 32 bytes. */
export interface RoomAccess {
  /** The edit secret; with `writeKey`, the read secret that derives from it. */
  readonly secret: Uint8Array;
  /** Marks view-only access: the public key that changes must be signed with. */
  readonly writeKey?: Uint8Array;
  /** Public key of the device that may remove people. Version 1 invites have none: there, every editor may. */
  readonly owner?: Uint8Array;
}

export type MemberRole = 'edit' | 'view';

export function roleOf({ writeKey }: RoomAccess): MemberRole {
  return writeKey ? 'view' : 'edit';
}

/** The same invite with other keys. */
export function withAccess({ meeting, title, relays, series }: Invite, access: RoomAccess): Invite {
  return { ...access, meeting, title, relays, ...(series && { series }) };
}

export function withSeries({ series: _, ...invite }: Invite, series: RoomAccess | undefined): Invite {
  return series ? { ...invite, series } : invite;
}

export interface Invite extends RoomAccess {
  /** Also admits to the other shared meetings of the series. */
  readonly series?: RoomAccess;
  readonly meeting: MeetingId;
  /** For the one who is invited; '' when there is none. At most 120 letters. */
  readonly title: string;
  /** WebSocket addresses of relays, in the order in which to try them; 1 to 8. */
  readonly relays: readonly string[];
}
