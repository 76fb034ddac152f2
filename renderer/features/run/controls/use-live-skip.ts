import { useEffect, useMemo, useState } from 'react';
import { debounce } from '../../../../shared/base/debounce.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import type { EventId, ItemId } from '../../../../shared/domain/ids.ts';
import { liveSkipPresses } from '../../../../shared/domain/run/skip-live.ts';
import { useMeeting, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { hasMinutes } from '../../../session/meeting/run/has-minutes.ts';
import type { RunFacts } from '../../../session/meeting/run/use-run-facts.ts';

/** The minutes are read in a pause, so that typing never waits for it. Skipping reads them again. */
const SETTLE = 200;

/** The running item, while it can be skipped for now: it has no minutes or earlier time, and another can take its place. */
export function useSkippableLive({ live, next }: RunFacts, canControl: boolean): ItemId | null {
  const { doc, sync } = useOpenMeeting();
  const events = useMeeting((meeting) => meeting.run);
  const item = canControl && live?.item.slots.length === 0 ? live.item.id : null;
  const [written, setWritten] = useState<ItemId | null>(null);
  useEffect(() => {
    const text = item && itemText(doc, item, 'minutes');
    if (!item || !text) return;
    const look = (): void => setWritten(hasMinutes(doc, item) ? item : null);
    look();
    const lookSoon = debounce(look, SETTLE);
    text.observeDeep(lookSoon);
    return () => {
      text.unobserveDeep(lookSoon);
      lookSoon.cancel();
    };
  }, [doc, item]);
  const to = next?.item.id ?? null;
  return useMemo(() => {
    const trial = { to, now: sync.clock.now(), by: '', id: 'trial' as EventId };
    return item !== null && item !== written && liveSkipPresses(events, trial) ? item : null;
  }, [item, written, events, to, sync]);
}
