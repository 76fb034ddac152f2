// All that the timer on a wall says at one moment, as plain text. Pure.

import { zoneCity } from '../../../shared/domain/calendar/zones.ts';
import type { PersonId } from '../../../shared/domain/ids.ts';
import { hasPlannedLength } from '../../../shared/domain/plan/plan-times.ts';
import type { DayProjection } from '../../../shared/domain/run/project-day.ts';
import { type Clock, formatTimer } from '../../../shared/domain/run/run-clock.ts';
import type { Duration, Instant } from '../../../shared/domain/time.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { itemTitle } from '../../session/meeting/agenda/item-title.ts';
import { type ClockBar, clockBar } from '../../session/meeting/run/clock-bar.ts';
import { numerals, phaseWord, timerName } from '../../session/meeting/run/clock-words.ts';
import { isOver, liveEnd, nextStart } from '../../session/meeting/run/moment-words.ts';
import type { LiveClock } from '../../session/meeting/run/use-clock.ts';
import type { RunFacts } from '../../session/meeting/run/use-run-facts.ts';

export interface WallScene {
  /** The ground and the colours; what they mean stands in `chip` as well. */
  readonly look: 'quiet' | 'plain' | 'warn' | 'last' | 'over' | 'paused' | 'break';
  readonly title: string;
  readonly presenters: string;
  /** What counts; '' where nothing does, and `message` says why. */
  readonly numerals: string;
  readonly message: string;
  /** The timer for those who hear it. */
  readonly spoken: string;
  readonly bar: ClockBar | null;
  readonly chip: string;
  readonly time: string;
  readonly next: string;
}

export interface WallFacts extends RunFacts {
  readonly meeting: string;
  readonly names: (people: readonly PersonId[]) => string;
  readonly projection: DayProjection | null;
}

/** A start that is farther away is a date, not something to count down to. */
const COUNTED = 12 * 60 * 60_000;

const LOOKS: Readonly<Record<Clock['phase'], WallScene['look']>> = {
  before: 'quiet',
  'on-time': 'plain',
  'wrap-up': 'warn',
  'last-minute': 'last',
  over: 'over',
  paused: 'paused',
  break: 'break',
  untimed: 'plain',
};

export function clockLook({ phase }: Clock): WallScene['look'] {
  return LOOKS[phase];
}

export function wallScene(facts: WallFacts, clock: LiveClock, now: Instant): WallScene {
  const time = timeOfDay(facts, now);
  return { time, ...(facts.state.item === null ? waiting(facts, now) : running(facts, clock)) };
}

function running(facts: WallFacts, clock: LiveClock): Omit<WallScene, 'time'> {
  const { live, state, days } = facts;
  return {
    look: clockLook(clock),
    title: (state.item && itemTitle(days, state.item)) || facts.meeting,
    presenters: live ? facts.names(live.item.presenters) : '',
    numerals: numerals(clock, 'remaining'),
    message: '',
    spoken: timerName(clock),
    bar: clockBar(clock),
    chip: chipWord(facts, clock),
    next: nextWord(facts, clock),
  };
}

function chipWord(facts: WallFacts, clock: LiveClock): string {
  const end = clock.phase === 'break' ? liveEnd(facts, clock) : null;
  const word = phaseWord(clock, clock.paused, end === null ? null : facts.times.time(end));
  return word ?? t(clock.phase === 'untimed' ? 'timer.elapsed' : 'timer.remaining');
}

function nextWord({ next, projection, times }: WallFacts, clock: Clock): string {
  if (!next) return '';
  const title = shownTitle(next.item);
  if (clock.phase === 'over') return t('timer.waiting', { title });
  const item = projection?.items.get(next.item.id);
  if (!item || !hasPlannedLength(next.day)) return t('timer.next', { title });
  return t('timer.nextAt', { exact: item.kept, time: times.time(item.start.at), title });
}

/** Nothing is live: it counts down to the next start, or says when that is. */
function waiting(facts: WallFacts, now: Instant): Omit<WallScene, 'time'> {
  const { next, state, meeting } = facts;
  const quiet = { look: 'quiet', presenters: '', numerals: '', bar: null, chip: '' } as const;
  const plain = { ...quiet, title: meeting, spoken: t('timer.notStarted'), next: '' };
  if (isOver(facts)) return { ...plain, message: t('timer.ended') };
  if (!next) return { ...plain, message: t('timer.nothingPlanned') };
  const first = t('timer.first', { title: shownTitle(next.item) });
  const start = nextStart(facts);
  const left = start === null ? 0 : start - now;
  if (start === null || left <= 0) return { ...plain, message: t('timer.notStartedYet'), next: first };
  if (left > COUNTED) {
    const verb = state.phase === 'ended' ? t('timer.continuesHeading') : t('timer.startsHeading');
    return { ...plain, message: `${verb}\n${facts.times.dateTime(start)}`, next: first };
  }
  // Rounded up: it starts when nothing is left.
  const whole = (Math.ceil(left / 1000) * 1000) as Duration;
  return {
    ...plain,
    numerals: formatTimer(whole),
    message: '',
    spoken: t('timer.spoken.startsIn', { count: Math.ceil(left / 60_000) }),
    chip: t('timer.starts', { when: facts.times.time(start) }),
    next: first,
  };
}

/** "11:29". Others read the wall too, so where the zones differ it names even this computer's: "19:29 Berlin". */
function timeOfDay({ times }: WallFacts, now: Instant): string {
  const time = times.bare.time(now);
  return times.differsAt(now) ? `${time} ${zoneCity(times.zone)}` : time;
}
