import { useEffect, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { waitsForSeries } from '../../../session/access/series-link.ts';
import { roomKey } from '../../../session/library/rooms/room-memory.ts';
import { useOpenMeeting, useSync, useSyncStatus } from '../../../session/meeting/meeting-context.tsx';
import { useServices } from '../../../session/services.tsx';
import type { Room, SyncDetails, SyncStatus } from '../../../session/sync-types.ts';
import type { ChipFacts } from './sync-words.ts';
import { useSteadyCount } from './use-steady-count.ts';

const EVERY = 1_000;

export interface SyncFacts extends ChipFacts {
  readonly status: SyncStatus;
  readonly room: Room | null;
  readonly byChoice: boolean;
}

/** What the chip and the panel say, from the stores of the session. */
export function useSyncFacts(): SyncFacts {
  const sync = useSync();
  const status = useSyncStatus();
  const room = useStore(sync.room, ({ room }) => room);
  const isWaiting = useWaitsForSeries(room !== null);
  const onTheWay = useSteadyCount(status.unsent);
  return useMemo(
    () => ({
      status,
      room,
      ended: room?.ended,
      shared: room !== null,
      byChoice: room?.offline ?? false,
      onTheWay,
      isWaiting,
    }),
    [status, room, onTheWay, isWaiting],
  );
}

function useWaitsForSeries(isShared: boolean): boolean {
  const [{ library }, { id }] = [useServices(), useOpenMeeting()];
  const [waits, setWaits] = useState(false);
  useEffect(() => {
    if (isShared) return setWaits(false);
    return library.settings.watch(
      roomKey(id),
      () => void waitsForSeries(library, id).then(setWaits, console.warn),
    );
  }, [library, id, isShared]);
  return waits && !isShared;
}

/** The diagnostics, read anew every second: for what is open only while somebody looks at it. */
export function useSyncDetails(): SyncDetails {
  const sync = useSync();
  const [details, setDetails] = useState(() => sync.details());
  useEffect(() => {
    const timer = setInterval(() => setDetails(sync.details()), EVERY);
    return () => clearInterval(timer);
  }, [sync]);
  return details;
}
