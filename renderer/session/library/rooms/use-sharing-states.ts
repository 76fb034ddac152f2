import { useSyncExternalStore } from 'react';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { Settings } from '../../../storage/settings.ts';
import { useServices } from '../../services.tsx';
import { NO_ROOM, type RoomMemory } from './room-memory.ts';

interface Rooms {
  /** `null` until the first answer. */
  all: ReadonlyMap<string, RoomMemory> | null;
  readonly subscribe: (onChange: () => void) => Dispose;
}

const watched = new WeakMap<Settings, Rooms>();

/** One query for all who ask, so a part that is drawn later knows the answer at once. */
function roomsOf(settings: Settings): Rooms {
  const listeners = new Set<() => void>();
  let stop: Dispose | null = null;
  const rooms: Rooms = watched.get(settings) ?? {
    all: null,
    subscribe: (onChange) => {
      listeners.add(onChange);
      stop ??= settings.watchAll('room:', (all) => {
        rooms.all = all;
        for (const listener of listeners) listener();
      });
      return () => {
        listeners.delete(onChange);
        // A page that takes the place of another keeps its answer.
        queueMicrotask(() => {
          if (listeners.size > 0) return;
          stop?.();
          [stop, rooms.all] = [null, null];
        });
      };
    },
  };
  watched.set(settings, rooms);
  return rooms;
}

/** The sharing state of any meeting, live. Until it is known, none seems shared. */
export function useSharingStates(): (id: MeetingId) => RoomMemory {
  const rooms = roomsOf(useServices().library.settings);
  const all = useSyncExternalStore(rooms.subscribe, () => (rooms.all?.size ? rooms.all : null));
  return (id) => all?.get(id) ?? NO_ROOM;
}

export function useIsSharingKnown(): boolean {
  const rooms = roomsOf(useServices().library.settings);
  return useSyncExternalStore(rooms.subscribe, () => rooms.all !== null);
}
