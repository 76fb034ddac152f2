import { useEffect, useState } from 'react';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { ROOMS } from '../../../storage/meeting-rows.ts';
import { useServices } from '../../services.tsx';
import { NO_ROOM, type RoomMemory, readRoomMemory } from './room-memory.ts';

/** The sharing state of any meeting, live. One query serves a whole list. */
export function useSharingStates(): (id: MeetingId) => RoomMemory {
  const { settings } = useServices().library;
  const [all, setAll] = useState<ReadonlyMap<string, unknown> | null>(null);
  useEffect(
    () => settings.watchAll(ROOMS, (next) => setAll((before) => (before || next.size > 0 ? next : null))),
    [settings],
  );
  return (id) => (all?.has(id) ? readRoomMemory(all.get(id), id) : NO_ROOM);
}
