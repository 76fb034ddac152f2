// Ids that everyone derives alike, so that people who plan the same meeting while apart create one meeting.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { MeetingId, NewId } from '../ids.ts';

function derive(name: string): string {
  return bytesToHex(sha256(utf8ToBytes(`quorum/${name}`))).slice(0, 32);
}

/** The id of the meeting `steps` after this one. */
export function nextMeetingId(predecessor: MeetingId, steps = 1): MeetingId {
  let id = predecessor;
  for (let step = 0; step < steps; step += 1) id = derive(`next/${id}`) as MeetingId;
  return id;
}

/** `id`, or the first of its substitutes that is not `used`. A substitute is never the id of a later meeting. */
export function unusedMeetingId(id: MeetingId, used: ReadonlySet<string>): MeetingId {
  return used.has(id) ? unusedMeetingId(derive(`again/${id}`) as MeetingId, used) : id;
}

/** The announcement of a planned meeting has that meeting's id. */
export function isDerivedId(id: string): boolean {
  return /^[0-9a-f]{32}$/.test(id);
}

/** The same sequence of ids for the same scope. */
export function derivedIds(scope: string): NewId {
  let count = 0;
  return () => derive(`${scope}/${count++}`);
}
