// Somebody who forgot Start, and has taken minutes up to a later item, starts the timer where they are writing.

import { useCallback, useMemo, useSyncExternalStore } from 'react';
import { itemText } from '../../../shared/doc/texts.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { isMeetingOver } from '../../../shared/domain/run/meeting-over.ts';
import { isDayEnd, runOrder } from '../../../shared/domain/run/run-order.ts';
import { isOpen } from '../../../shared/domain/run/run-state.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { hasMinutes } from '../../session/meeting/run/has-minutes.ts';
import type { RunFacts } from '../../session/meeting/run/use-run-facts.ts';

/** Returns `facts` with the shown item as the next one, if this person typed in it and the first item has minutes too. */
export function useStartWith(facts: RunFacts, shown: ItemId | null, typedIn: ReadonlySet<ItemId>): RunFacts {
  const { doc } = useOpenMeeting();
  const { days, state, next } = facts;
  const isWriting = shown !== null && typedIn.has(shown) && shown !== next?.item.id && isOpen(state, shown);
  const first = isWriting && state.item === null && !isMeetingOver(days, state) ? next : null;
  const text = first && itemText(doc, first.item.id, 'minutes');
  const watch = useCallback(
    (onChange: () => void) => {
      text?.observeDeep(onChange);
      return () => text?.unobserveDeep(onChange);
    },
    [text],
  );
  const day = useSyncExternalStore(watch, () => (first && hasMinutes(doc, first.item.id) ? first.day : null));
  return useMemo(() => {
    const here = day && runOrder([day]).find((each) => each.item.id === shown && !isDayEnd(each));
    return here ? { ...facts, next: here, startsMidway: true } : facts;
  }, [facts, day, shown]);
}
