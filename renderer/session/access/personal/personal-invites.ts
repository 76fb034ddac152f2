// Keeps a person's invites the same in their log and on this device. A series is listed by one of its documents, and its own
// log brings the rest. What is left or deleted on one device stays on the others.

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { taskListId } from '../../../../shared/domain/series/next-id.ts';
import { decodeInvite } from '../../../../shared/invite/find-invite.ts';
import type { Invite } from '../../../../shared/invite/invite.ts';
import { encodeInvite } from '../../../../shared/invite/invite-code.ts';
import { deriveKey } from '../../../../shared/invite/room-keys.ts';
import type { Payload } from '../../../sync/relay/payloads.ts';
import type { PersonalLog } from '../../../sync/relay/personal-log.ts';
import { listMeetings } from '../../library/read-library.ts';
import { type RoomMemory, sameInvite, sameRelays } from '../../library/rooms/room-memory.ts';
import { readMemories, readMemory, updateMemory } from '../../library/rooms/shared-meetings.ts';
import type { Room } from '../../sync-types.ts';
import type { BackgroundContext } from '../background-pass.ts';
import { isSameRoom, withInvite } from '../with-invite.ts';
import type { Personal } from './personal-state.ts';

const hashOf = (code: string): string => code && bytesToHex(sha256(utf8ToBytes(code)).subarray(0, 8));

/** The private task list has the same id on every device, and its room derives from the personal secret. */
function tasksInvite({ secret, relays }: Personal): Invite {
  return { secret: deriveKey(secret, 'tasks'), meeting: taskListId(null), title: '', relays };
}

export async function takeInvites(
  { hub: { library }, now }: BackgroundContext,
  personal: Personal,
  log: PersonalLog,
): Promise<void> {
  const { settings } = library;
  const [listed, taken] = [await settings.get('personal.listed'), await settings.get('personal.taken')];
  const tasks = tasksInvite(personal);

  async function join(invite: Invite, self: string): Promise<void> {
    await library.join(invite.meeting, invite.title, (kept, had) => {
      const { room, ...rest } = withInvite(kept, invite, { had, now: now() });
      return { ...rest, room: room && { ...(self && { self }), ...room } };
    });
  }

  /** A copy that is private here stays so, and a room that is in use follows its own rotations. */
  async function isWanted(invite: Invite, { room, follows }: RoomMemory): Promise<boolean> {
    if (room?.ended) return !isSameRoom(room.invite, invite);
    if (!room)
      return listed[invite.meeting] === undefined && !follows && (await library.logEnd(invite.meeting)) === 0;
    const addsSeries = Boolean(invite.series && !room.invite.series);
    const keepsSeries =
      !invite.series || !room.invite.series || isSameRoom(invite.series, room.invite.series);
    return (
      isSameRoom(room.invite, invite) &&
      keepsSeries &&
      (addsSeries || Boolean(room.invite.writeKey && !invite.writeKey))
    );
  }

  for (const [meeting, { code, self }] of log.invites) {
    const decoded = decodeInvite(code);
    if (!decoded.ok || decoded.value.meeting !== meeting || meeting === tasks.meeting) continue;
    const memory = await readMemory(library, decoded.value.meeting);
    // Once while the meeting syncs here, and once more if that has ended.
    const mark = hashOf(`${code} ${Boolean(memory.room?.ended)}`);
    const marks = (taken[meeting] ?? '').split(' ');
    if (marks.includes(mark)) continue;
    if (await isWanted(decoded.value, memory)) await join(decoded.value, self);
    await settings.update('personal.taken', (kept) => ({
      ...kept,
      [meeting]: `${marks.at(-1)} ${mark}`,
    }));
  }

  const { room } = await readMemory(library, tasks.meeting);
  if (room && sameInvite(room.invite, tasks) && sameRelays(room.invite, tasks)) return;
  const next: Room = { invite: tasks, joinedAt: now(), offline: false };
  if (room || (await library.logEnd(tasks.meeting)) > 0)
    await updateMemory(library, tasks.meeting, () => ({ room: next }));
  else if (log.invites.get(tasks.meeting)?.code) await join(tasks, '');
}

export async function listInvites(
  { hub: { library } }: BackgroundContext,
  log: PersonalLog,
  append: (payload: Payload) => Promise<void>,
): Promise<void> {
  const [memories, summaries] = await Promise.all([readMemories(library), listMeetings(library)]);
  const listed = await library.settings.get('personal.listed');
  const rooms = new Map<string, Room>();
  const covered = new Set<string>();
  // A closed session's keys come with its open meeting.
  const documents = summaries.filter(({ deletedAt, kind }) => deletedAt === null && kind !== 'closed');
  const rankOf = ({ id, kind }: (typeof documents)[number]): number =>
    kind === 'series' ? 0 : log.invites.get(id)?.code ? 1 : 2;
  for (const { id } of documents.toSorted((a, b) => rankOf(a) - rankOf(b))) {
    const room = memories.get(id)?.room;
    if (!room || room.ended) continue;
    const series = room.invite.series && bytesToHex(room.invite.series.secret);
    if (!series || !covered.has(series) || log.invites.get(id)?.code) rooms.set(id, room);
    if (series) covered.add(series);
  }
  for (const meeting of new Set([...rooms.keys(), ...Object.keys(listed)])) {
    const room = rooms.get(meeting);
    const [code, latest] = [room ? encodeInvite(room.invite) : '', log.invites.get(meeting)?.code ?? ''];
    const isChanged = listed[meeting] !== hashOf(code);
    if (code !== latest && (isChanged || latest === ''))
      await append({ type: 'invite', meeting: meeting as MeetingId, code, self: room?.self ?? '' });
    if (isChanged)
      await library.settings.update('personal.listed', (kept) => ({ ...kept, [meeting]: hashOf(code) }));
  }
}
