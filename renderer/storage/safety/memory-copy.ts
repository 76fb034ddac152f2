// What a window can store again after its database was cleared: the open meetings, the user's keys, and the invites of all
// shared meetings, which then download again.

import * as Y from 'yjs';
import type { Dispose } from '../../../shared/base/disposer.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { readSetting } from '../../../shared/settings/settings.ts';
import type { RoomMemory } from '../../../shared/settings/sharing.ts';
import { keepEarlierKey } from '../keys/signing-keys.ts';
import { SIGNING_KEY } from '../keys/vault.ts';
import type { LibraryDb, MeetingRow, SettingRow } from '../library-db.ts';
import { crc32 } from '../log/checksum.ts';
import type { StoredMeeting } from '../log/stored-meeting.ts';
import { ROOMS, roomKey } from '../meeting-rows.ts';
import { watchRows } from '../watch-rows.ts';

export interface MemoryCopy {
  /** An open meeting shows its link before the disk has it, so its own room is the one to store again. */
  holdRoom(id: MeetingId, room: () => RoomMemory['room']): Dispose;
  storeIn(target: LibraryDb, open: readonly StoredMeeting[], at: Instant): Promise<void>;
  readonly stop: Dispose;
}

/** These settings describe rows that are gone. */
const isKept = (key: string): boolean => !/^(checkpoints:|safety\.|blobs\.)/.test(key);

export function keepMemoryCopy(db: LibraryDb): MemoryCopy {
  const meetings = new Map<string, MeetingRow>();
  const settings = new Map<string, SettingRow>();
  const readMeetings = async (changed: string[] | null): Promise<void> => {
    const rows = await (changed ? db.meetings.bulkGet(changed as MeetingId[]) : db.meetings.toArray());
    for (const id of changed ?? meetings.keys()) meetings.delete(id);
    for (const row of rows) if (row) meetings.set(row.id, row);
  };
  const readSettings = async (changed: string[] | null): Promise<void> => {
    const keys = (changed ?? (await db.settings.toCollection().primaryKeys())).filter(isKept);
    const rows = keys.length > 0 ? await db.settings.bulkGet(keys) : [];
    for (const key of changed ?? settings.keys()) settings.delete(key);
    for (const row of rows) if (row) settings.set(row.key, row);
  };
  const stops = [
    watchRows(db, { tables: [db.meetings], read: readMeetings }, () => {}, console.warn),
    watchRows(db, { tables: [db.settings], read: readSettings }, () => {}, console.warn),
  ];

  const held = new Map<MeetingId, () => RoomMemory['room']>();
  const holdRoom: MemoryCopy['holdRoom'] = (id, room) => {
    held.set(id, room);
    return () => void (held.get(id) === room && held.delete(id));
  };

  function roomRow(id: MeetingId): SettingRow | undefined {
    const [key, room] = [roomKey(id), held.get(id)?.()];
    const stored = settings.get(key);
    if (!room) return stored;
    const memory = readSetting(key, db.vault.open(key, stored?.value));
    return { key, value: db.vault.encrypt(key, { ...memory, room }) };
  }

  const storeIn: MemoryCopy['storeIn'] = (target, open, at) =>
    target.transaction('rw', target.meetings, target.updates, target.settings, async () => {
      for (const id of new Set([...meetings.keys(), ...open.map((each) => each.id)] as MeetingId[])) {
        const key = roomKey(id);
        const stored = roomRow(id);
        const { room } = Object(db.vault.open(key, stored?.value));
        if ((!room || room.ended) && !open.some((each) => each.id === id)) continue;
        const row = { id, createdAt: at, deletedAt: null, ...(room && { invitedAs: room.invite.title }) };
        await target.meetings.put({ ...row, ...meetings.get(id), erasures: 0 });
        if (stored) await target.settings.put(stored);
      }
      // A window that started after the clearing may have shared something with a new key.
      const [present, own] = [await target.settings.get(SIGNING_KEY), settings.get(SIGNING_KEY)];
      if (present && own && JSON.stringify(present) !== JSON.stringify(own))
        await keepEarlierKey(target, present.value);
      await target.settings.bulkPut([...settings.values()].filter(({ key }) => !key.startsWith(ROOMS)));
      // Open meetings remember positions in the old log, so the new one goes on behind them.
      let seq = Math.max(
        Number((await target.updates.toCollection().lastKey()) ?? 0),
        ...open.map((each) => each.lastRow()),
      );
      for (const { id, doc } of open) {
        const bytes = Y.encodeStateAsUpdate(doc);
        await target.updates.add({ seq: ++seq, meeting: id, at, bytes, crc: crc32(bytes) });
      }
    });

  return { holdRoom, storeIn, stop: () => stops.forEach((stop) => void stop()) };
}
