import { useEffect, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { waitsForSeries } from '../../../session/access/series-link.ts';
import { useOpenMeeting, useSync, useSyncStatus } from '../../../session/meeting/meeting-context.tsx';
import { useServices } from '../../../session/services.tsx';
import type { Room, SyncDetails, SyncStatus } from '../../../session/sync-types.ts';
import type { ChipFacts } from './sync-words.ts';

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
      hasUnsendable: room?.hasUnsendable,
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
    // The room of its series matters too: access may end there while this meeting is open.
    return library.settings.watchAll(
      'room:',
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

/** "All confirmed" comes back after this; a count is named after `SLOW`, and renewed as often. */
const CALM = 300;
const SLOW = 700;

/**
 * Own changes on their way, for words that do not change with every key. 0 goes the moment something is on its way, and
 * comes back once nothing was for a moment; a count is named only when it stays. `null`: nothing steady to say.
 */
function useSteadyCount(unsent: number): number | null {
  const [shown, setShown] = useState<number | null>(unsent === 0 ? 0 : null);
  const latest = useRef(unsent);
  useEffect(() => {
    latest.current = unsent;
  });
  const sending = unsent > 0;
  useEffect(() => {
    if (!sending) {
      const timer = setTimeout(() => setShown(0), CALM);
      return () => clearTimeout(timer);
    }
    const timer = setInterval(() => setShown(latest.current), SLOW);
    return () => clearInterval(timer);
  }, [sending]);
  if (shown === null) return null;
  return sending === shown > 0 ? shown : null;
}
