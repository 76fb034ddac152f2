// The selected item: the one that shows its controls and takes typing. The address holds it, and the page scrolls to it.

import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import { useLocation } from 'wouter';
import { type ItemFate, readItemFate } from '../../../shared/doc/item-fate.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { agendaItems, findItem } from '../../../shared/domain/plan/find-item.ts';
import { isMeetingOver } from '../../../shared/domain/run/meeting-over.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import type { RunFacts } from '../../session/meeting/run/use-run-facts.ts';
import { useRedirect } from '../../ui/use-redirect.ts';
import { useStable } from '../../ui/use-stable.ts';
import { interruptedItem, useVisit } from './visit.ts';

/** In place of an item's id: the top of the page, where a past meeting opens. */
export const NOTES = 'notes' as ItemId;

/** Where the page scrolls to: the item's heading, the end of its minutes, or nowhere, in which case the caret stays too. */
export type Landing = 'heading' | 'end' | 'none';

export interface Selection {
  readonly selected: ItemId | null;
  /** The selected item if the address names it, and `null` if it is only the likeliest one. */
  readonly asked: ItemId | null;
  /** Set when the item that was asked for is no longer on the agenda: then nothing else is shown in its place. */
  readonly gone: ItemFate | null;
  /** The page is to show its top. */
  readonly isAtTop: boolean;
  /** Counts the calls of `show` for the item that was selected already. */
  readonly repeats: number;
  /** Selects an item. */
  readonly show: (item: ItemId, landing?: Landing) => void;
  /** How an item came to be selected. A link lands on its heading. */
  readonly landingOf: (item: ItemId | null) => Landing;
}

export function useSelection(
  address: ItemId | undefined,
  { days, state, next }: RunFacts,
  confidential: ReadonlySet<ItemId>,
): Selection {
  const { id, doc } = useOpenMeeting();
  const [, navigate] = useLocation();
  const visit = useVisit();
  const [interrupted, setInterrupted] = useState(() => interruptedItem(visit, state.item));
  if (interrupted && address) setInterrupted(null);
  useEffect(() => {
    visit.live = state.item;
  }, [visit, state.item]);
  const asked = useMemo(
    () => findItem(days, address ?? interrupted)?.item.id ?? null,
    [days, address, interrupted],
  );
  // Whoever writes in an item that somebody removes would go on writing in another one.
  const gone = useMemo(() => {
    const wanted = address ?? state.item;
    const fate = wanted && !findItem(days, wanted) ? readItemFate(doc, wanted) : null;
    return fate?.removed ? fate : null;
  }, [days, address, state.item, doc]);
  const items = useMemo(() => agendaItems(days), [days]);
  const isAtTop = !asked && state.item === null && (address === NOTES || isMeetingOver(days, state));
  const likeliest = isAtTop ? items[0] : ((findItem(days, state.item) ?? next)?.item ?? items.at(-1));
  const selected = gone ? null : (asked ?? likeliest?.id ?? null);

  // The address holds the item, so that the selection stays when somebody else moves the timer. Naming a confidential one opens it.
  const isKept = selected !== null && !isAtTop && (selected === state.item || !confidential.has(selected));
  const redirect = useRedirect(`/m/${id}/run`);
  useEffect(() => {
    if ((isKept || asked) && selected !== address) redirect(`/m/${id}/run/${selected}`);
  }, [id, isKept, asked, selected, address, redirect]);

  const [repeats, setRepeats] = useState(0);
  const last = useRef<{ readonly item: ItemId; readonly landing: Landing } | null>(null);
  const current = useRef({ selected, asked });
  if (current.current.selected !== selected && last.current?.item !== selected) last.current = null;
  current.current = { selected, asked };
  const show = useCallback(
    (item: ItemId, landing: Landing = 'heading') => {
      if (landing === 'none' && item === current.current.asked) return;
      const isSelected = item === current.current.selected;
      last.current = { item, landing };
      if (isSelected) setRepeats((count) => count + 1);
      // Following the meeting and moving the caret make no steps for the browser's Back.
      navigate(`/m/${id}/run/${item}`, { replace: landing !== 'heading' || isSelected });
    },
    [id, navigate],
  );
  const landingOf = useCallback(
    (item: ItemId | null) => (last.current?.item === item ? last.current.landing : 'heading'),
    [],
  );
  return useStable({ selected, asked, gone, isAtTop, repeats, show, landingOf });
}
