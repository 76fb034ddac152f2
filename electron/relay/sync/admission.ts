// Which rooms a relay stores. A server takes any. A stand-in takes only those of its holder, the desktop app that runs it.

import { ok } from '../../../shared/base/result.ts';
import type { RoomId } from '../../../shared/relay/protocol.ts';
import { eraseRoom, findRoom, putPolicy, type WriteContext, type Written } from '../store/rooms.ts';
import type { Store } from '../store/store.ts';

/** `client` on a server; `holder` or `visitor` on a stand-in. */
export type Caller = 'client' | 'holder' | 'visitor';

export interface Admission {
  mayCreate(room: RoomId): boolean;
  /** Does nothing unless the caller is the holder. */
  keepOnly(rooms: readonly RoomId[]): Promise<void>;
}

export function createAdmission(store: Store): (caller: Caller) => Admission {
  let kept: ReadonlySet<RoomId> = new Set();
  return (caller) => ({
    mayCreate: (room) => caller !== 'visitor' || kept.has(room),
    keepOnly: async (rooms) => {
      if (caller !== 'holder') return;
      kept = new Set(rooms);
      const all = await store.read((tx) =>
        tx.query<{ readonly room: RoomId }>('SELECT room FROM quorum_rooms'),
      );
      for (const { room } of all.ok ? all.value : [])
        if (!kept.has(room)) await store.write(room, (context) => evict(context, room));
    },
  });
}

/** Erases a room's content. The policy of a closed room stays, to tell the members who were away. */
async function evict(context: WriteContext, room: RoomId): Promise<Written> {
  const row = await findRoom(context.tx, room);
  const bytes = row ? row.bytes + row.history_bytes : 0;
  if (!row || (row.policy.version > 0 && bytes === 0)) return ok({ growth: 0, event: null });
  await eraseRoom(context.tx, room);
  if (row.policy.version > 0) await putPolicy({ ...context, usedBytes: 0 }, room, row.policy);
  return ok({ growth: -bytes, event: { type: 'changed', room } });
}
