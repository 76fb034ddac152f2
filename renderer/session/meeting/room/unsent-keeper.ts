// Counts the edits and files of one open meeting that no other computer has, and keeps that count in the room's memory.

import type * as Y from 'yjs';
import type { StoreApi } from 'zustand/vanilla';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { TransportState } from '../../../sync/transport.ts';
import type { MemoryKeeper } from '../../library/rooms/memory-keeper.ts';
import { isReadOnly, type RoomMemory, unsentIn } from '../../library/rooms/room-memory.ts';
import { countUnsent, type Unsent } from '../../library/rooms/unsent.ts';
import type { Room } from '../../sync-types.ts';

export interface UnsentKeeper {
  edits(): number;
  /** As last counted. */
  files(): number;
  /** False while the count is not known. */
  countFiles(): boolean;
  /** The transport has nothing unsent. False when that confirms nothing. */
  confirm(state: TransportState): boolean;
  /** Another room, or none. */
  moved(inRoom: boolean): void;
  readonly dispose: Dispose;
}

export interface UnsentKeeperOptions {
  readonly doc: Y.Doc;
  readonly session: string;
  readonly memory: RoomMemory;
  readonly keeper: MemoryKeeper;
  readonly room: StoreApi<{ readonly room: Room | null }>;
  /** `null` while not known. */
  readonly unsentFiles: () => number | null;
}

export function createUnsentKeeper(options: UnsentKeeperOptions, onChange: () => void): UnsentKeeper {
  const { doc, session, memory, keeper, room } = options;
  const taken = new Set(Object.keys(memory.unsent));
  let files = 0;
  let unsent: Unsent | null = memory.room ? count(unsentIn(memory)) : null;

  function count(carried: number): Unsent {
    return countUnsent(doc, {
      carried,
      onChange: (own) => {
        keep(own);
        onChange();
      },
    });
  }

  /** Written at once: Home and the warning on quitting go by what is stored. */
  function keep(edits: number): void {
    const own = Math.max(edits, files);
    const change = (kept: RoomMemory): RoomMemory => {
      const others = Object.entries(kept.unsent).filter(([key]) => key !== session && !taken.has(key));
      return { ...kept, unsent: Object.fromEntries(own > 0 ? [...others, [session, own]] : others) };
    };
    keeper.change(change, 'now').catch(console.error);
  }

  function countFiles(): boolean {
    const next = unsent && !isReadOnly(room.getState().room) ? options.unsentFiles() : 0;
    if (next !== null && next !== files) {
      files = next;
      keep(unsent?.count ?? 0);
    }
    return next !== null;
  }

  return {
    edits: () => unsent?.count ?? 0,
    files: () => files,
    countFiles,
    confirm: ({ forwarded }) => {
      if (!unsent || (unsent.count === 0 && !forwarded) || !countFiles()) return false;
      unsent.confirm();
      return true;
    },
    moved: (inRoom) => {
      unsent?.dispose();
      unsent = inRoom ? count(1) : null;
      keep(inRoom ? 1 : 0);
    },
    dispose: () => unsent?.dispose(),
  };
}
