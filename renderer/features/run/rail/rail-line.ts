// What one line of the agenda rail says, as plain text. Pure.

import { momentOf } from '../../../../shared/domain/calendar/day-clock.ts';
import { formatClock } from '../../../../shared/domain/calendar/display.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem } from '../../../../shared/domain/meeting.ts';
import { itemEstimate, type PlannedSlot } from '../../../../shared/domain/plan/plan-times.ts';
import type { ProjectedItem } from '../../../../shared/domain/run/project-day.ts';
import { lengthInRun } from '../../../../shared/domain/run/run-length.ts';
import { isOpen, type RunState } from '../../../../shared/domain/run/run-state.ts';
import { type CalendarDate, MINUTE, type TimeZone } from '../../../../shared/domain/time.ts';
import { shownTitle } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { clockOf, expectedAt } from '../../../session/meeting/run/pace-words.ts';

export interface RailLine {
  readonly state: 'done' | 'live' | 'todo' | 'skipped' | 'cancelled';
  readonly isBreak: boolean;
  readonly isPinned: boolean;
  readonly title: string;
  /** When it started, or else when it is expected to; '' where nobody can tell. */
  readonly time: string;
  readonly length: string;
  readonly note: string;
}

interface RailFacts {
  readonly item: AgendaItem;
  /** The date the day is held on. */
  readonly date: CalendarDate;
  /** Whether the day's items have lengths. */
  readonly isTimed: boolean;
  readonly slot: PlannedSlot | undefined;
  readonly state: RunState;
  /** Items that come only when somebody picks them. */
  readonly passed: ReadonlySet<ItemId>;
  readonly zone: TimeZone;
  readonly projected: ProjectedItem | undefined;
}

export function railLine(facts: RailFacts): RailLine {
  const { item, date, slot, state, passed, zone, projected } = facts;
  const plain = {
    isBreak: item.kind === 'break',
    isPinned: item.kind === 'break' && slot?.pinned === true,
    title: shownTitle(item),
    time: '',
    length: item.kind === 'close' ? '' : lengthWord(item, state),
    note: '',
  };
  if (item.cancelled !== null) {
    const note = item.cancelled ? t('run.cancelledBecause', { reason: item.cancelled }) : t('run.cancelled');
    return { ...plain, state: 'cancelled', length: '', note };
  }
  const done = state.done.get(item.id);
  if (item.id === state.item && state.startedAt !== null)
    return { ...plain, state: 'live', time: clockOf(done?.start ?? state.startedAt, zone, date) };
  if (done && !isOpen(state, item.id))
    return { ...plain, state: 'done', time: clockOf(done.start, zone, date) };
  if (passed.has(item.id)) {
    const note = item.kind === 'break' ? t('run.agenda.skipped') : t('run.agenda.skippedOpen');
    return { ...plain, state: 'skipped', note };
  }
  if (projected?.reached === false) return { ...plain, state: 'todo', note: t('run.agenda.wontFit') };
  const note = done ? t('run.agenda.soFar', { count: Math.round(done.spent / MINUTE) }) : '';
  return { ...plain, state: 'todo', time: timeToCome(facts), note };
}

function timeToCome({ item, date, isTimed, slot, zone, projected }: RailFacts): string {
  const { start = null, from = null, pinned = false } = slot ?? {};
  if (projected && !projected.isOpenEnded) {
    const planned = from === null ? null : momentOf(date, from, zone);
    return clockOf(expectedAt(projected.start, planned), zone, date);
  }
  // A round is run slot by slot, and they have the times.
  const isKnown = item.slots.length === 0 && (pinned || (isTimed && !projected));
  return start !== null && isKnown ? formatClock(start) : '';
}

/** Minutes as re-planned on the way, else as in the plan: "30", "60?", "30+"; what has no length has none. */
function lengthWord(item: AgendaItem, state: RunState): string {
  const estimate = itemEstimate(item);
  if (!estimate) return '';
  if (state.extended.get(item.id)) return String(Math.round(lengthInRun(item, state).low / MINUTE));
  const [low, high] = [Math.round(estimate.low / MINUTE), Math.round(estimate.high / MINUTE)];
  if (/\+\s*$|or more/i.test(item.duration)) return `${low}+`;
  if (low !== high) return `${low}–${high}`;
  return estimate.sure ? String(low) : `${low}?`;
}
