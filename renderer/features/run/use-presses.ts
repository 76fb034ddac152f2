// The presses of whoever runs the meeting: each is one event in the log, with the way back in a toast where it moves the
// meeting on. Nothing here asks "are you sure", as acts are undone; only a day that is started on another date than planned,
// or was over long ago, is asked about: one press too many would spoil what is known of it.

import { useMemo } from 'react';
import { LOCAL } from '../../../shared/doc/origins.ts';
import type { EventId, ItemId, PersonId } from '../../../shared/domain/ids.ts';
import { findItem } from '../../../shared/domain/plan/find-item.ts';
import { isForgotten, isLeftRunning, isOtherDate } from '../../../shared/domain/run/off-plan.ts';
import type { LengthChange, RunRole } from '../../../shared/domain/run/run-event.ts';
import type { RunItem } from '../../../shared/domain/run/run-order.ts';
import { runUnit } from '../../../shared/domain/run/run-unit.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { itemTitle } from '../../session/agenda/item-title.ts';
import { useOpenMeeting } from '../../session/meeting-context.tsx';
import { appendPress, hasJustMoved, type Press } from '../../session/run/press.ts';
import type { RunFacts } from '../../session/run/use-run-facts.ts';
import { useServices } from '../../session/services.tsx';
import { useTell } from './use-tell.ts';
import type { FocusMinutes } from './use-typing-focus.ts';

export interface Presses {
  /** Starts `item`, or asks first where its day is another; with something live, moves on to it. */
  readonly start: (item: ItemId, isAsked?: boolean) => void;
  readonly next: () => void;
  /** Ends the live item at an earlier time and starts `item` now; the gap counts for neither. */
  readonly continueAfter: (endedAt: Instant, item: ItemId) => void;
  /** Returns to the item that was left last. */
  readonly back: () => void;
  /** Passes over an item that had no time, or brings back one that was passed over. */
  readonly skip: (item: ItemId) => void;
  readonly pauseOrResume: () => void;
  /** More minutes for the live item, or with a negative number less. */
  readonly extend: (minutes: number) => void;
  /** New lengths, and what else `act` does to the agenda, as one thing to undo. */
  readonly replan: (changes: readonly LengthChange[], act: (() => void) | null) => void;
  readonly handOver: (role: RunRole, person: PersonId, name: string) => void;
  /** Ends the day, or asks first when it did; `at` is the answer. */
  readonly endDay: (at?: Instant) => void;
}

/** `end`: when the day ended; `start`: whether an item of another date is meant; `moveTo`: when the live item ended. */
export type RunQuestion =
  | 'length'
  | 'replan'
  | 'end'
  | { readonly start: ItemId }
  | { readonly moveTo: ItemId };

export function usePresses(deps: {
  readonly facts: RunFacts;
  readonly previous: RunItem | null;
  readonly show: (item: ItemId) => void;
  readonly ask: (question: RunQuestion) => void;
  readonly focusMinutes: FocusMinutes;
}): Presses {
  const open = useOpenMeeting();
  const services = useServices();
  const tell = useTell();
  const { facts, previous, show, ask, focusMinutes } = deps;

  return useMemo(() => {
    const { state, live, next, days, plans, zone } = facts;
    const { doc, meeting, access, sync, undo } = open;
    const append = (press: Press): EventId => {
      focusMinutes(['start', 'next', 'back', 'end'].includes(press.type));
      return appendPress(open, services, press);
    };
    const blocked = () => access.getState().kind !== 'edit';
    const justMoved = () => hasJustMoved(state, sync.clock.now());
    const titleOf = (item: ItemId) => itemTitle(meeting.getState().days, item) ?? '';

    /** For the way back, which leads to what was live. */
    const toLive = () => state.item && show(state.item);

    const start = (item: ItemId, isAsked = false) => {
      if (blocked() || item === state.item) return;
      if (state.item === null) {
        const day = findItem(days, item)?.day;
        if (!isAsked && day && isOtherDate(day, item, state, zone, sync.clock.now())) {
          ask({ start: item });
          return;
        }
        append({ type: 'start', item });
        tell(t('run.toast.started', { title: titleOf(item) }));
      } else if (!isAsked && live && isLeftRunning(live, state, sync.clock.now())) {
        ask({ moveTo: item });
        return;
      } else {
        append({ type: 'next', from: state.item, to: item });
        tell(t('run.toast.movedOn', { title: titleOf(item) }), toLive);
      }
      show(item);
    };
    const endDay = (at?: Instant) => {
      if (blocked() || state.item === null) return;
      const plan = live && plans.get(live.day.id);
      if (!at && plan && isForgotten(live, plan, state, zone, sync.clock.now())) {
        ask('end');
        return;
      }
      doc.transact(() => {
        const event = append({ type: 'end', from: state.item });
        if (at) append({ type: 'backdate', event, to: at });
      }, LOCAL);
      tell(t('run.toast.ended', { unit: runUnit(days) }), toLive);
    };
    return {
      start,
      endDay,
      continueAfter: (endedAt, item) => {
        if (blocked() || state.item === null) return;
        doc.transact(() => {
          const event = append({ type: 'end', from: state.item });
          append({ type: 'backdate', event, to: endedAt });
          append({ type: 'start', item });
        }, LOCAL);
        tell(t('run.toast.movedOn', { title: titleOf(item) }), toLive);
        show(item);
      },
      next: () => {
        if (justMoved()) return;
        if (next) start(next.item.id);
        else endDay();
      },
      pauseOrResume: () => {
        if (blocked()) return;
        if (state.phase === 'running') append({ type: 'pause', from: state.item });
        else if (state.phase === 'paused') append({ type: 'resume', from: state.item });
        else if (next) start(next.item.id);
      },
      back: () => {
        if (blocked() || justMoved() || state.item === null || !previous) return;
        const to = previous.item.id;
        if (live && isLeftRunning(live, state, sync.clock.now())) {
          ask({ moveTo: to });
          return;
        }
        append({ type: 'back', from: state.item, to });
        tell(t('run.backTo', { title: titleOf(to) }), toLive);
        show(to);
      },
      skip: (item) => {
        if (blocked()) return;
        const skipped = state.skipped.get(item);
        append(skipped === undefined ? { type: 'skip', item } : { type: 'undo', event: skipped });
        tell(
          t(skipped === undefined ? 'run.toast.skipped' : 'run.toast.unskipped', { title: titleOf(item) }),
        );
      },
      extend: (minutes) => {
        if (blocked() || !live || minutes === 0) return;
        append({ type: 'extend', item: live.item.id, minutes });
        // Its undo does not stand in for that of moving on, a moment before.
        tell(
          minutes > 0
            ? t('run.toast.extended', { count: minutes })
            : t('run.toast.shortened', { count: -minutes }),
          null,
          'length',
        );
      },
      replan: (changes, act) => {
        if (blocked()) return;
        const before = undo.last();
        doc.transact(() => {
          act?.();
          if (changes.length > 0) append({ type: 'replan', after: state.lastReplan, changes });
        }, LOCAL);
        if (undo.last() !== before) tell(t('run.toast.replanned'));
      },
      handOver: (role, person, name) => {
        if (blocked()) return;
        append({ type: 'hand-over', role, person });
        tell(handOverWords(role, name), null, role);
      },
    };
  }, [open, services, tell, facts, previous, show, ask, focusMinutes]);
}

export function handOverWords(role: RunRole, name: string): string {
  return role === 'chair' ? t('run.toast.chair', { name }) : t('run.toast.noteTaker', { name });
}
