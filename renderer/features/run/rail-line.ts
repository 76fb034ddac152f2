// What one line of the agenda rail says, as plain text. Pure.

import { momentOf } from '../../../shared/domain/calendar/day-clock.ts';
import { formatClock } from '../../../shared/domain/calendar/display.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import type { AgendaItem } from '../../../shared/domain/meeting.ts';
import { itemEstimate, type PlannedSlot } from '../../../shared/domain/plan/plan-times.ts';
import type { ProjectedItem } from '../../../shared/domain/run/project-day.ts';
import { lengthInRun } from '../../../shared/domain/run/run-length.ts';
import { deltaWord } from '../../../shared/domain/run/run-report.ts';
import { type ItemRun, isOpen, type RunState } from '../../../shared/domain/run/run-state.ts';
import {
  type CalendarDate,
  type Duration,
  MINUTE,
  minutes,
  type TimeZone,
} from '../../../shared/domain/time.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { clockOf, expectedWord } from '../../session/meeting/run/pace-words.ts';

type Tone = 'neutral' | 'ok' | 'warn' | 'over';

export interface RailLine {
  readonly state: 'done' | 'live' | 'todo' | 'skipped' | 'cancelled';
  readonly isBreak: boolean;
  readonly isPinned: boolean;
  readonly title: string;
  readonly time: string;
  /** A planned time that will not be kept. */
  readonly timeIsOld: boolean;
  readonly length: string;
  readonly about: string;
  readonly aboutTone: Tone;
  readonly second: string;
  readonly delta: string;
  readonly deltaTone: Tone;
  readonly deltaSpoken: string;
}

export function railLine(facts: {
  readonly item: AgendaItem;
  /** The date the day is held on. */
  readonly date: CalendarDate;
  readonly slot: PlannedSlot | undefined;
  readonly state: RunState;
  /** Items that come only when somebody picks them. */
  readonly passed: ReadonlySet<ItemId>;
  readonly zone: TimeZone;
  readonly projected: ProjectedItem | undefined;
  readonly presenters: string;
}): RailLine {
  const { item, date, slot, state, passed, zone, projected, presenters } = facts;
  const start = slot?.start ?? null;
  const plain: RailLine = {
    state: 'todo',
    isBreak: item.kind === 'break',
    isPinned: item.kind === 'break' && slot?.pinned === true,
    title: shownTitle(item),
    time: start === null ? '' : formatClock(start),
    timeIsOld: false,
    length: item.kind === 'close' ? '' : lengthWord(item, state),
    about: '',
    aboutTone: 'neutral',
    second: '',
    delta: '',
    deltaTone: 'neutral',
    deltaSpoken: '',
  };
  if (item.cancelled !== null) {
    return {
      ...plain,
      state: 'cancelled',
      length: '',
      second: item.cancelled ? t('run.cancelledBecause', { reason: item.cancelled }) : t('run.cancelled'),
    };
  }
  if (item.id === state.item && state.startedAt !== null) {
    const since = state.done.get(item.id)?.start ?? state.startedAt;
    return { ...plain, state: 'live', time: clockOf(since, zone, date), second: presenters };
  }
  const done = state.done.get(item.id);
  if (done && !isOpen(state, item.id))
    return { ...plain, state: 'done', time: clockOf(done.start, zone, date), ...deltaOf(item, done) };
  if (passed.has(item.id)) {
    return {
      ...plain,
      state: 'skipped',
      second: item.kind === 'break' ? t('run.agenda.skipped') : t('run.agenda.skippedOpen'),
    };
  }
  const soFar = done ? t('run.agenda.soFar', { count: Math.round(done.spent / MINUTE) }) : '';
  const second = [soFar, presenters].filter(Boolean).join(' · ');
  return projected
    ? { ...plain, second: soFar, ...projectedOf(slot, projected, zone, date, second) }
    : { ...plain, second: soFar };
}

function projectedOf(
  slot: PlannedSlot | undefined,
  projected: ProjectedItem,
  zone: TimeZone,
  date: CalendarDate,
  presenters: string,
): Partial<RailLine> {
  if (projected.overdue !== null) {
    return {
      about: t('run.agenda.fixedOverdue', { count: projected.overdue }),
      aboutTone: 'over',
      second: presenters,
    };
  }
  if (projected.kept) {
    if (projected.short === 0) return projected.absorbs ? { second: t('run.agenda.fixed') } : {};
    return { about: t('run.agenda.fixedShort', { count: projected.short }), aboutTone: 'over' };
  }
  const from = slot?.from ?? null;
  const planned = from === null ? null : momentOf(date, from, zone);
  const time = expectedWord(projected.start, planned, zone, date);
  if (time === null) return {};
  const about = t('run.agenda.about', { time });
  return {
    timeIsOld: planned !== null,
    about: projected.reached ? about : t('run.agenda.aboutWontFit', { time }),
    aboutTone: projected.reached ? 'warn' : 'over',
    second: presenters,
  };
}

function deltaOf(item: AgendaItem, run: ItemRun): Partial<RailLine> {
  const planned = itemEstimate(item)?.low ?? null;
  const spent = Math.round(run.spent / MINUTE);
  if (planned === null || item.kind === 'break')
    return { delta: String(spent), deltaSpoken: t('run.agenda.spent', { count: spent }) };
  const delta = (minutes(spent) - planned) as Duration;
  const count = Math.abs(Math.round(delta / MINUTE));
  if (count === 0) return { delta: '0', deltaTone: 'ok', deltaSpoken: t('run.agenda.asPlanned') };
  return delta < 0
    ? { delta: deltaWord(delta), deltaTone: 'ok', deltaSpoken: t('run.agenda.under', { count }) }
    : { delta: deltaWord(delta), deltaTone: 'over', deltaSpoken: t('run.agenda.over', { count }) };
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
