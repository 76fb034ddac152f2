// Writes down what is to be remembered of the room (room-memory.ts). Several windows may do so: each says what it
// changed, never what the whole is.

import { throttle } from '../../../../shared/base/debounce.ts';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { Settings } from '../../../storage/settings.ts';
import type { RoomMemory } from './room-memory.ts';

export type MemoryChange = (memory: RoomMemory) => RoomMemory;

export interface MemoryKeeper {
  /** `now` begins to write before it returns; `soon` gathers what comes within a second. Resolves when it is written. */
  change(change: MemoryChange, when: 'now' | 'soon'): Promise<void>;
  /** Writes what waits. */
  flush(): Promise<void>;
  /** Calls with what is kept now and after each change, in every window. It includes changes that wait for the disk. */
  watch(onChange: (memory: RoomMemory) => void): Dispose;
}

const SOON = 1_000;

const apply = (changes: readonly MemoryChange[], kept: RoomMemory): RoomMemory =>
  changes.reduce((memory, change) => change(memory), kept);

export function keepMemory(settings: Settings, meeting: MeetingId): MemoryKeeper {
  const key = `room:${meeting}` as const;
  let waiting: MemoryChange[] = [];
  const flushSoon = throttle(() => flush().catch(console.error), SOON);
  let writing: Promise<void> = Promise.resolve();

  function flush(): Promise<void> {
    flushSoon.cancel();
    if (waiting.length === 0) return writing;
    const changes = waiting;
    waiting = [];
    const put = settings.update(key, (kept) => apply(changes, kept));
    // What the disk refused goes with the next writing.
    put.catch(() => {
      waiting = [...changes, ...waiting];
    });
    writing = Promise.all([Promise.allSettled([writing]), put]).then(() => {});
    return writing;
  }

  return {
    change: (change, when) => {
      waiting.push(change);
      if (when === 'now') return flush();
      flushSoon();
      return writing;
    },
    flush,
    watch: (onChange) => settings.watch(key, (kept) => onChange(apply(waiting, kept))),
  };
}
