// Moments of the run in words: when it starts, until when a break lasts, when the day ends. Pure.

import { momentOf } from '../../../../shared/domain/calendar/day-clock.ts';
import { instantOf } from '../../../../shared/domain/calendar/zones.ts';
import type { Day, Meeting } from '../../../../shared/domain/meeting.ts';
import { hasPlannedLength } from '../../../../shared/domain/plan/plan-times.ts';
import { statedPlan } from '../../../../shared/domain/plan/stated-plan.ts';
import { heldOn, heldTimes, minuteOf, sittingDate } from '../../../../shared/domain/run/held-times.ts';
import { isMeetingOver } from '../../../../shared/domain/run/meeting-over.ts';
import { isOnTime } from '../../../../shared/domain/run/on-time.ts';
import { lateEnd } from '../../../../shared/domain/run/pace-warning.ts';
import type { DayProjection, Expected } from '../../../../shared/domain/run/project-day.ts';
import { dayAsPlanned } from '../../../../shared/domain/run/promised-plan.ts';
import type { Clock } from '../../../../shared/domain/run/run-clock.ts';
import { type Instant, MINUTE } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { isRoughTime, plannedDay } from '../agenda/day-plan.ts';
import { runDay } from './run-day.ts';
import type { RunFacts } from './use-run-facts.ts';

/** When what comes next is planned to start; `null` without a time. */
export function nextStart({ next, plans, zone }: RunFacts): Instant | null {
  if (!next) return null;
  const start = plans.get(next.day.id)?.slots.get(next.item.id)?.start ?? null;
  return start === null ? null : instantOf(next.day.date, start, zone);
}

/** Whether the last day has ended. What was left or skipped can still be started, but is nothing to wait for. */
export function isOver(facts: RunFacts): boolean {
  const { days, next, state, zone } = facts;
  if (state.phase !== 'ended' || !next || isMeetingOver(days, state)) return state.phase === 'ended';
  const start = nextStart(facts) ?? instantOf(next.day.date, 0, zone);
  return start < (state.stays.at(-1)?.end ?? 0);
}

/** What begins later than this has another date than planned, and is not late by the hour. */
const ANOTHER_DAY = 12 * 60 * MINUTE;

/** "Starts Wed 11 Mar 11:00"; once that has passed "Was due 11:00"; "Ended" after the last day. */
export function startWord(facts: RunFacts, now: Instant): string | null {
  const { next, plans, days, times } = facts;
  if (isOver(facts)) return t('timer.ended');
  if (!next) return null;
  const format = plannedDay(times, next.day);
  const from = plans.get(next.day.id)?.slots.get(next.item.id)?.from ?? null;
  if (from === null)
    return days.length > 1 && !next.day.undated ? t('timer.starts', { when: format.date('short') }) : null;
  const time = format.slot(from);
  if (next.day.undated) return t('timer.starts', { when: time });
  // In whole minutes, as clocks show them.
  const late = Math.floor((now - (nextStart(facts) ?? now)) / MINUTE) * MINUTE;
  if (late <= 0 || isOnTime(late))
    return t('timer.starts', { when: days.length > 1 ? `${format.bare.date('short')} ${time}` : time });
  if (late > ANOTHER_DAY)
    return t('timer.wasDue', { date: format.bare.date({ near: times.dateOf(now) }), time });
  return t('timer.wasDueAt', { time });
}

/** When a day ends, or did; `null` where that is not known. */
export function endOfDay(
  facts: Pick<RunFacts, 'days' | 'plans' | 'live' | 'state' | 'zone' | 'times'>,
  day: Day,
  expected: Expected | null,
): { readonly verb: string; readonly time: string } | null {
  const { days, plans, live, state, zone, times } = facts;
  const held = heldTimes(days, state, zone).get(day.id);
  const last = held?.sittings.at(-1);
  if (held && last?.end) {
    const isContinued = sittingDate(day, last.start, zone) !== held.date;
    const time = isContinued ? times.moment(last.end) : times.heldDay(held.date, held.start).time(last.end);
    return { verb: t('timer.ended'), time };
  }
  if (!hasPlannedLength(day) || (live?.day.id === day.id && !expected)) return null;
  const date = heldOn(day, state, zone);
  const to = plans.get(day.id)?.to ?? null;
  const planned = to === null ? null : momentOf(date, to, zone);
  const at = expected?.at ?? planned;
  if (at === null) return null;
  const isExact = minuteOf(at) === planned && !(expected ? expected.isRough : isRoughTime(day));
  return { verb: isExact ? t('timer.ends') : t('timer.endsAbout'), time: runDay(facts, day).time(at) };
}

/** "Ends 11:15, planned 11:00". `null` while the end holds, and where the minutes would state no planned end. */
export function lateEndWords(
  facts: RunFacts,
  meeting: Pick<Meeting, 'meta' | 'run'>,
  projection: DayProjection,
): string | null {
  const { days, live, plans, state, zone } = facts;
  const day = days.find(({ id }) => id === live?.day.id);
  const plan = day && plans.get(day.id);
  const late = live && plan && lateEnd({ day: live.day, plan, run: state, zone }, projection);
  if (!day || !late) return null;
  const planned = dayAsPlanned(day, state, meeting, zone);
  if (!hasPlannedLength(planned) || statedPlan(planned, zone).to === null) return null;
  const format = runDay(facts, day);
  return t('run.pace.ends', { time: format.bare.time(late.expected), planned: format.time(late.planned) });
}

/** When the live item is to end; `null` without a length. */
export function liveEnd({ live, state }: RunFacts, { length, elapsed }: Clock): Instant | null {
  if (!live || state.startedAt === null || length === null) return null;
  const stay = elapsed - (state.done.get(live.item.id)?.spent ?? 0);
  return (state.startedAt + (length - elapsed) + stay + state.pausedFor) as Instant;
}

/** When the break that is live is to end. */
export function untilWord(facts: RunFacts, clock: Clock): string | null {
  const end = liveEnd(facts, clock);
  return facts.live && end !== null ? runDay(facts, facts.live.day).time(end) : null;
}
