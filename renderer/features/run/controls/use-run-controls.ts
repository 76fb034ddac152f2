// The timer's controls. Each appends one event to the run log, and those that move the meeting on offer Undo in a toast.
// Some ask first, because a slip would spoil the record: an attendee's start, reopening, starting on another date, and moving
// on after a long gap.

import { useMemo } from 'react';
import { LOCAL } from '../../../../shared/doc/origins.ts';
import type { DayId, EventId, ItemId, PersonId } from '../../../../shared/domain/ids.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { pressesToReset } from '../../../../shared/domain/run/corrections.ts';
import { sittingsByDay } from '../../../../shared/domain/run/held-times.ts';
import {
  type Gap,
  gapBefore,
  isOtherDate,
  isReopening,
  type Move,
  rehearsedDay,
} from '../../../../shared/domain/run/off-plan.ts';
import type { LengthChange, RunRole } from '../../../../shared/domain/run/run-event.ts';
import type { RunItem } from '../../../../shared/domain/run/run-order.ts';
import { runOrder } from '../../../../shared/domain/run/run-order.ts';
import { deriveRun } from '../../../../shared/domain/run/run-state.ts';
import { endUnit } from '../../../../shared/domain/run/run-unit.ts';
import type { Runners } from '../../../../shared/domain/run/runners.ts';
import { dayOfTurn } from '../../../../shared/domain/run/running-day.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { finishLine, requestCaret } from '../../../editor/open-minutes.ts';
import { isLocked } from '../../../session/library/lock.ts';
import { discreetTitle, itemTitle } from '../../../session/meeting/agenda/item-title.ts';
import { submitEntries } from '../../../session/meeting/agenda/submit-entries.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { prepareBreak } from '../../../session/meeting/run/break-now.ts';
import { takeUp } from '../../../session/meeting/run/change-day.ts';
import { hasMinutes } from '../../../session/meeting/run/has-minutes.ts';
import {
  appendPress,
  hasJustMoved,
  makeMove,
  type Press,
  resetPresses,
  skipLive,
} from '../../../session/meeting/run/press.ts';
import { editTimes } from '../../../session/meeting/run/timer-memory.ts';
import type { RunFacts } from '../../../session/meeting/run/use-run-facts.ts';
import { useServices } from '../../../session/services.tsx';
import { isSecondClick } from '../../../ui/controls/second-click.ts';
import { useUndoToast } from '../../../ui/overlays/use-undo-toast.ts';
import type { Selection } from '../use-selection.ts';

export interface RunControls {
  /** Starts `item`, or asks first where that may be a slip; with something live, moves on to it. */
  readonly start: (item: ItemId, isAsked?: boolean) => void;
  readonly next: () => void;
  /** Makes a move whose gap was asked about: the live item ended at `endedAt`, or without it just now. */
  readonly answer: (move: Move, endedAt?: Instant) => void;
  /** Returns to the item that was left last. */
  readonly back: () => void;
  /** Passes over an item that had no time or is live without minutes, or brings back one that was passed over. */
  readonly skip: (item: ItemId) => void;
  readonly breakNow: () => void;
  readonly pauseOrResume: () => void;
  /** More minutes for the live item, or with a negative number less. */
  readonly extend: (minutes: number) => void;
  /** New lengths, and what else `act` does to the agenda, as one thing to undo. */
  readonly replan: (changes: readonly LengthChange[], act: (() => void) | null) => void;
  /** Runs a day so many minutes later than planned; 0 keeps its planned times. */
  readonly shift: (day: DayId, minutes: number) => void;
  readonly handOver: (role: RunRole, person: PersonId, name: string) => void;
  readonly endDay: () => void;
  /** Shows the live item. Attendees can do this too. */
  readonly goToCurrent: () => void;
  /** Clears the times of the day that was timed last, and starts `item` if one is given. */
  readonly reset: (item?: ItemId) => void;
}

/** `start`: whether starting this item is meant. `move`: when the live item ended. */
export type RunQuestion =
  | 'length'
  | 'replan'
  | 'take-over'
  | 'history'
  | 'new-item'
  | { readonly start: ItemId; readonly rehearsed: Day | null }
  | { readonly move: Move; readonly gap: Gap; readonly turn: EventId | null };

/** Screen readers hear of a move from `announceRun`, and need not hear its toast too. */
const ANNOUNCED = { isSilent: true };

export function useRunControls(deps: {
  readonly facts: RunFacts;
  readonly runners: Runners;
  readonly previous: RunItem | null;
  readonly show: Selection['show'];
  readonly ask: (question: RunQuestion) => void;
}): RunControls {
  const open = useOpenMeeting();
  const services = useServices();
  const tell = useUndoToast(open.undo);
  const { facts, runners, previous, show, ask } = deps;

  return useMemo(() => {
    const { state, live, next, days, zone } = facts;
    const { doc, meeting, access, sync, undo } = open;
    const append = (press: Press): EventId => {
      requestCaret(press.type === 'start' ? 'change' : 'press');
      return appendPress(open, services, press);
    };
    const isReadOnly = () => access.getState().kind !== 'edit' || isLocked(doc);
    /** An attendee has no buttons, but may press a key, and is told why it does nothing. */
    const blocked = (): boolean => {
      if (isReadOnly()) return true;
      if (!runners.includesMe) tell(t('run.runners.keyHint'), { step: null, subject: 'take-over' });
      return !runners.includesMe;
    };
    const justMoved = () => isSecondClick() || hasJustMoved(state, sync.clock.now());
    const titleOf = (item: ItemId) => itemTitle(meeting.getState().days, item) ?? '';
    /** A skipped item does not run, so it is folded while its toast is on screen. */
    const skippedTitle = (item: ItemId): string => discreetTitle(days, item) ?? '';

    /** Undoing it, also by key, leads back to what was live. */
    const tellMove = (text: string, options = ANNOUNCED) => {
      undo.whenUndone(() => state.item && show(state.item));
      tell(text, options);
    };

    /** Somebody who already writes in the coming item keeps their sentence. A resumed item gets a fresh line. */
    const finishBefore = (to: ItemId | null): void => finishLine(to && !state.done.has(to) ? to : null);

    const make = (move: Move, endedAt?: Instant) => {
      if (blocked() || state.item === null) return;
      if (move.type !== 'resume') finishBefore('to' in move ? move.to : null);
      requestCaret(move.type !== 'resume' ? 'change' : 'press');
      const from = state.item;
      const press = () => makeMove(open, services, from, move, endedAt);
      if (move.type === 'next') takeUp(open, services, { item: move.to, zone, goesOn: !endedAt, press });
      else press();
      if (move.type === 'end') tellMove(t('run.toast.ended', { unit: endUnit(days, state, zone) }));
      else if ('to' in move) {
        tellMove(t(move.type === 'next' ? 'run.toast.movedOn' : 'run.backTo', { title: titleOf(move.to) }));
        show(move.to);
      } else if (endedAt) tell(t('run.toast.started', { title: titleOf(state.item) }), ANNOUNCED);
    };
    const move = (wanted: Move) => {
      if (blocked()) return;
      const gap = gapBefore(
        wanted,
        meeting.getState(),
        zone,
        sync.clock.now(),
        editTimes(open.id).read() ?? [],
      );
      if (gap) ask({ move: wanted, gap, turn: state.startEvent });
      else make(wanted);
    };
    /** Adds the agenda lines that were typed without Enter, and returns the item to start. */
    const withTypedLines = (item: ItemId): ItemId =>
      submitEntries(open, { ...services, times: facts.times }, item, (text) =>
        tell(text, { step: null, subject: 'length' }),
      );
    const start = (item: ItemId, isAsked = false) => {
      // Anybody can start a meeting whose host is away.
      if ((state.phase === 'before' ? isReadOnly() : blocked()) || item === state.item) return;
      if (state.item !== null) return move({ type: 'next', to: item });
      const now = sync.clock.now();
      const day = dayOfTurn(days, state, zone, { item, now, goesOn: false });
      const rehearsed = rehearsedDay(days, state, zone, now);
      const isOffPlan = day && (isOtherDate(day, state, zone, now) || isReopening(days, day, state));
      if (!isAsked && (rehearsed || isOffPlan || !runners.includesMe)) return ask({ start: item, rehearsed });
      const first = withTypedLines(item);
      finishBefore(first);
      const press = () => append({ type: 'start', item: first });
      takeUp(open, services, { item: first, zone, goesOn: false, press });
      tell(t('run.toast.started', { title: titleOf(first) }), ANNOUNCED);
      show(first);
    };
    const skipRunning = (item: ItemId): void => {
      const to = next?.item.id ?? null;
      const shown = to ?? state.stays.at(-2)?.item;
      if (!shown) return;
      const edits = editTimes(open.id).read() ?? [];
      const gap = gapBefore({ type: 'next', to: shown }, meeting.getState(), zone, sync.clock.now(), edits);
      // A colleague may have written in it, or moved on, while a menu or a question was open.
      const isAsSeen = !hasMinutes(doc, item) && deriveRun(meeting.getState().run).item === item;
      if (!isAsSeen || !skipLive(open, services, { to, isAfterGap: gap !== null })) {
        tell(t('run.toast.notSkipped', { title: titleOf(item) }), { step: null });
        return;
      }
      finishBefore(shown);
      requestCaret('change');
      tellMove(t('run.toast.skipped', { title: skippedTitle(item) }), { isSilent: false });
      show(shown);
    };
    const endDay = () => move({ type: 'end' });
    return {
      start,
      endDay,
      goToCurrent: () => {
        if (state.item === null) return;
        finishLine(state.item);
        show(state.item, 'end');
      },
      // Resuming "just now" begins a new turn too, so that the same gap is not asked about again.
      answer: (asked, endedAt) =>
        make(asked, endedAt ?? (asked.type === 'resume' ? sync.clock.now() : undefined)),
      reset: (item) => {
        if (blocked()) return;
        const started = item && withTypedLines(item);
        const timed = sittingsByDay(days, state, zone).at(-1)?.day;
        doc.transact(() => {
          resetPresses(open, services, pressesToReset(meeting.getState(), zone));
          if (started) append({ type: 'start', item: started });
        }, LOCAL);
        tellMove(t('run.toast.reset'), { isSilent: false });
        const first = started ?? runOrder(timed ? [timed] : [])[0]?.item.id;
        if (first) show(first);
      },
      next: () => {
        if (justMoved()) return;
        if (next) start(next.item.id);
        else endDay();
      },
      breakNow: () => {
        if (blocked() || justMoved()) return;
        const before = undo.last();
        const wanted = prepareBreak(doc, services.newId, facts, sync.clock.now());
        // A break that was added for this goes with the same Undo.
        if (wanted) undo.goOn(undo.last() === before ? null : undo.last(), () => move(wanted));
      },
      pauseOrResume: () => {
        if (blocked()) return;
        if (state.phase === 'running') append({ type: 'pause', from: state.item });
        else if (state.phase === 'paused') move({ type: 'resume' });
        else if (next) start(next.item.id);
      },
      back: () => {
        if (!justMoved() && previous) move({ type: 'back', to: previous.item.id });
      },
      skip: (item) => {
        if (blocked()) return;
        if (item === state.item) return skipRunning(item);
        const skipped = state.skipped.get(item);
        append(skipped === undefined ? { type: 'skip', item } : { type: 'undo', event: skipped });
        tell(
          t(skipped === undefined ? 'run.toast.skipped' : 'run.toast.unskipped', {
            title: skippedTitle(item),
          }),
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
          { subject: 'length' },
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
      shift: (day, minutes) => {
        if (blocked()) return;
        append({ type: 'shift', day, minutes });
        tell(t('run.toast.shifted', { count: minutes }), { subject: 'shift' });
      },
      handOver: (role, person, name) => {
        if (blocked()) return;
        append({ type: 'hand-over', role, person });
        tell(handOverWords(role, name), { subject: role });
      },
    };
  }, [open, services, tell, facts, runners, previous, show, ask]);
}

export function handOverWords(role: RunRole, name: string): string {
  return role === 'chair' ? t('run.toast.chair', { name }) : t('run.toast.noteTaker', { name });
}
