// Break now: which break to start, and whether the running item goes on after it.

import type * as Y from 'yjs';
import { addItem } from '../../../../shared/doc/commands/items.ts';
import type { NewId } from '../../../../shared/domain/ids.ts';
import { hadTime } from '../../../../shared/domain/run/left-over.ts';
import type { Move } from '../../../../shared/domain/run/off-plan.ts';
import { restOfLive } from '../../../../shared/domain/run/run-length.ts';
import { lineOf } from '../../../../shared/domain/run/running-day.ts';
import { type Instant, MINUTE } from '../../../../shared/domain/time.ts';
import type { RunFacts } from './use-run-facts.ts';

const BREAK_MINUTES = '10';

type Facts = Pick<RunFacts, 'state' | 'days' | 'live' | 'limit' | 'next'>;

export function canBreak({ live }: Pick<Facts, 'live'>): boolean {
  return live !== null && live.item.kind !== 'break';
}

/**
 * Returns the move that starts a break. The running item is interrupted unless its time is used up. If it is, and a break is
 * next anyway, that one is taken. Otherwise a new one is added to the agenda.
 */
export function prepareBreak(doc: Y.Doc, newId: NewId, facts: Facts, now: Instant): Move | null {
  const { state, days, live, limit, next } = facts;
  // An item that was resumed from an earlier day stands in the running one only for the timer.
  const day = days.find(({ id }) => id === live?.day.id);
  if (!live || !day || !canBreak(facts)) return null;
  // A break stands after the whole round, whose other slots must still come first.
  const isInRound = live.round !== null && live.round === next?.round;
  const interrupts = isInRound || limit === null || restOfLive(live.item, state, now) >= MINUTE;
  if (!interrupts && next?.item.kind === 'break') return { type: 'next', to: next.item.id };

  const last = state.stays.map(({ item }) => lineOf([day], item)?.line).findLast(Boolean);
  const block = day.blocks.find(({ items }) => !last || items.includes(last));
  if (!block) return null;
  const after = last ? block.items.indexOf(last) : -1;
  const open = block.items.findIndex((line, at) => at > after && !hadTime(line, state));
  const to = addItem(
    doc,
    newId,
    block.id,
    { kind: 'break', duration: BREAK_MINUTES },
    open < 0 ? undefined : open,
  );
  return to && { type: 'next', to, ...(interrupts && { interrupts }) };
}
