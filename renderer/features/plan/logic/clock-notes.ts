// What clocks do between and during the days of a meeting: when summer time begins somewhere, the reader's times are others
// than the day before. Said where it matters, and only there.

import {
  type ClockChange,
  clockChange,
  clockElsewhere,
  dayClock,
  momentOf,
} from '../../../../shared/domain/calendar/day-clock.ts';
import { formatClock } from '../../../../shared/domain/calendar/display.ts';
import { timeFormat } from '../../../../shared/domain/calendar/time-format.ts';
import { zoneCity } from '../../../../shared/domain/calendar/zones.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { formatDuration } from '../../../../shared/domain/plan/estimate.ts';
import { DAY_MINUTES, minutes, type TimeZone } from '../../../../shared/domain/time.ts';
import type { MessageKey } from '../../../../shared/i18n/message.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { dayPlan, plannedDay } from '../../../session/meeting/agenda/day-plan.ts';
import { differenceWords } from './slot-words.ts';

/** Minutes by which the reader's clocks are ahead when the day begins; at noon where nothing says when. */
function aheadOn(day: Day, zone: TimeZone, own: TimeZone): number {
  const from = dayPlan(day, zone).from ?? DAY_MINUTES / 2;
  return clockElsewhere(day.date, zone, own)(from) - dayClock(day.date, zone).shown(from);
}

/** "8 h later, 9 h later from Sun 29 Mar". */
export function aheadWords(days: readonly Day[], zone: TimeZone, own: TimeZone): string {
  let last: number | null = null;
  const changes: { ahead: number; day: Day }[] = [];
  for (const day of days) {
    const ahead = aheadOn(day, zone, own);
    if (ahead !== last) changes.push({ ahead, day });
    last = ahead;
  }
  return changes
    .map(({ ahead, day }, i) =>
      i === 0
        ? differenceWords(ahead)
        : t('plan.zone.differenceFrom', {
            difference: differenceWords(ahead),
            date: plannedDay(timeFormat({ ownZone: own, zoneChoice: 'own' }, zone), day).date('short'),
          }),
    )
    .join(', ');
}

/** What is to be known on this day; [] on nearly all. `before` is the meeting's day before it. */
export function clockNotes(
  day: Day,
  before: Day | undefined,
  zone: TimeZone,
  own: TimeZone,
): readonly string[] {
  const { from, to } = dayPlan(day, zone);
  const notes: string[] = [];
  if (before) {
    const [was, is] = [aheadOn(before, zone, own), aheadOn(day, zone, own)];
    if (was !== is)
      notes.push(
        t('plan.zone.differenceChanges', { now: differenceWords(is), before: differenceWords(was) }),
      );
  }
  if (from === null || to === null) return notes;
  const [start, end] = [momentOf(day.date, from, zone), momentOf(day.date, to, zone)];
  const here = clockChange(zone, start, end);
  if (here) notes.push(changeWords('plan.zone.clocksChange', here, zone === own ? '' : ` ${zoneCity(zone)}`));
  const there = zone === own ? null : clockChange(own, start, end);
  if (there) notes.push(changeWords('plan.zone.ownClocksChange', there, ''));
  return notes;
}

function changeWords(key: MessageKey, { at, by }: ClockChange, label: string): string {
  return t(key, {
    forward: by > 0,
    duration: formatDuration(minutes(Math.abs(by))),
    time: formatClock(at) + label,
  });
}
