// What one line of the agenda rail says, as plain text. Pure.

import type { DayFormat } from '../../../../shared/domain/calendar/time-format.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem } from '../../../../shared/domain/meeting.ts';
import { itemEstimate, type PlannedSlot } from '../../../../shared/domain/plan/plan-times.ts';
import type { ProjectedItem } from '../../../../shared/domain/run/project-day.ts';
import { lengthInRun } from '../../../../shared/domain/run/run-length.ts';
import { isOpen, type RunState } from '../../../../shared/domain/run/run-state.ts';
import { type Instant, MINUTE } from '../../../../shared/domain/time.ts';
import { shownTitle } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';

export interface RailLine {
  readonly state: 'done' | 'live' | 'todo' | 'skipped' | 'cancelled';
  readonly isBreak: boolean;
  readonly isPinned: boolean;
  readonly title: string;
  /** When it started, or else when it is expected to; '' where nobody can tell. */
  readonly time: string;
  /** The time is an estimate, because an item before it has no duration. */
  readonly isRough: boolean;
  readonly length: string;
  readonly note: string;
}

interface RailFacts {
  readonly item: AgendaItem;
  /** Of the day as it is held. */
  readonly format: DayFormat;
  /** Whether the day's items have lengths. */
  readonly isTimed: boolean;
  readonly slot: PlannedSlot | undefined;
  readonly state: RunState;
  /** Items that come only when somebody picks them. */
  readonly passed: ReadonlySet<ItemId>;
  readonly projected: ProjectedItem | undefined;
  /** By the plan, its turn would come only after a pinned start that follows it. */
  readonly isCrowdedOut?: boolean;
  /** By the plan, its start is an estimate. */
  readonly isRough?: boolean;
  /** The timer passed it over, but its minutes show that it was discussed. */
  readonly wasDiscussed?: boolean;
  /** For the Close that marks the end of a day: when that day was ended. */
  readonly endedAt?: Instant | null | undefined;
}

export function railLine(facts: RailFacts): RailLine {
  const { item, format, state, passed, projected } = facts;
  const plain = {
    isBreak: item.kind === 'break',
    isPinned: item.kind === 'break' && item.start !== null,
    title: shownTitle(item),
    time: '',
    isRough: false,
    length: item.kind === 'close' ? '' : lengthWord(item, state),
    note: '',
  };
  if (item.cancelled !== null) {
    const note = item.cancelled ? t('run.cancelledBecause', { reason: item.cancelled }) : t('run.cancelled');
    return { ...plain, state: 'cancelled', length: '', note };
  }
  const done = state.done.get(item.id);
  if (item.id === state.item && state.startedAt !== null)
    return { ...plain, state: 'live', time: format.time(done?.start ?? state.startedAt) };
  if (done && !isOpen(state, item.id)) return { ...plain, state: 'done', time: format.time(done.start) };
  if (facts.endedAt) return { ...plain, state: 'done', time: format.time(facts.endedAt) };
  if (facts.wasDiscussed) return { ...plain, state: 'done' };
  if (passed.has(item.id)) {
    const note = item.kind === 'break' ? t('run.agenda.skipped') : t('run.agenda.skippedOpen');
    return { ...plain, state: 'skipped', note };
  }
  if (projected ? !projected.reached : facts.isCrowdedOut)
    return { ...plain, state: 'todo', note: t('run.agenda.wontFit') };
  const note = done ? t('run.agenda.soFar', { count: Math.round(done.spent / MINUTE) }) : '';
  const time = timeToCome(facts);
  const isRough = time !== '' && (projected ? projected.start.isRough : facts.isRough) === true;
  return { ...plain, state: 'todo', time, isRough, note };
}

function timeToCome({ item, format, isTimed, slot, projected }: RailFacts): string {
  const { from = null, pinned = false } = slot ?? {};
  if (projected && isTimed) return format.time(projected.start.at);
  // A round is run slot by slot, and they have the times.
  const isKnown = item.slots.length === 0 && (pinned || isTimed);
  return isKnown ? format.slot(from) : '';
}

/** Minutes as re-planned on the way, else as in the plan: "30", "60?", "30+"; what has no length has none. */
function lengthWord(item: AgendaItem, state: RunState): string {
  const estimate = itemEstimate(item);
  if (!estimate) return '';
  if (state.extended.get(item.id)) return String(Math.round(lengthInRun(item, state) / MINUTE));
  const [low, high] = [Math.round(estimate.low / MINUTE), Math.round(estimate.high / MINUTE)];
  if (/\+\s*$|or more/i.test(item.duration)) return `${low}+`;
  if (low !== high) return `${low}–${high}`;
  return estimate.sure ? String(low) : `${low}?`;
}
