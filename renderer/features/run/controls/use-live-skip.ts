import { useEffect, useState } from 'react';
import { debounce } from '../../../../shared/base/debounce.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { itemAfterSkip } from '../../../../shared/domain/run/next-item.ts';
import { useClosedItem } from '../../../session/meeting/closed/use-closed.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { hasMinutes } from '../../../session/meeting/run/has-minutes.ts';
import type { RunFacts } from '../../../session/meeting/run/use-run-facts.ts';

/** Minutes that have words are read again only in a pause, so that typing never waits for it. Skipping reads them again. */
const SETTLE = 200;

/** The running item, while it can be skipped for now: it has no minutes or earlier time, and another can take its place. */
export function useSkippableLive({ state, live, next }: RunFacts, canControl: boolean): ItemId | null {
  const { doc } = useOpenMeeting();
  // Not everybody can see whether a closed item has minutes.
  const isClosed = useClosedItem(state.item) !== undefined;
  const item = canControl && !isClosed && live?.item.slots.length === 0 ? live.item.id : null;
  const [written, setWritten] = useState<ItemId | null>(null);
  useEffect(() => {
    const text = item && itemText(doc, item, 'minutes');
    if (!item || !text) return;
    let hasWords = false;
    const look = (): void => {
      hasWords = hasMinutes(doc, item);
      setWritten(hasWords ? item : null);
    };
    look();
    const lookSoon = debounce(look, SETTLE);
    // The first word counts at once, or Skip would stay on offer for as long as somebody types without a pause.
    const onChange = (): void => (hasWords ? lookSoon() : queueMicrotask(look));
    text.observeDeep(onChange);
    return () => {
      text.unobserveDeep(onChange);
      lookSoon.cancel();
    };
  }, [doc, item]);
  return item !== written && itemAfterSkip(state, next?.item.id ?? null) ? item : null;
}
