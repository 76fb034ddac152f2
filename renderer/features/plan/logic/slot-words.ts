// The words for a planned slot, in the meeting's zone and in the reader's: what the eye sees and what is read aloud.

import { momentOf } from '../../../../shared/domain/calendar/day-clock.ts';
import type { DayFormat } from '../../../../shared/domain/calendar/time-format.ts';
import { zoneCity, zoneLetters } from '../../../../shared/domain/calendar/zones.ts';
import { formatDuration, parseEstimate } from '../../../../shared/domain/plan/estimate.ts';
import type { DayPlan } from '../../../../shared/domain/plan/plan-times.ts';
import { MINUTE, minutes } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { roughly } from '../../../session/meeting/agenda/day-plan.ts';

/** In a column headed Min: "1 hour?" is 60?, "30 mins+" is 30+, "45-60 min" is 45–60. The field keeps what was written. */
export function shortMinutes(written: string): string {
  const estimate = parseEstimate(written);
  if (!estimate) return written;
  const [low, high] = [Math.round(estimate.low / MINUTE), Math.round(estimate.high / MINUTE)];
  if (low === high) return `${low}${estimate.sure ? '' : '?'}`;
  return /\+\W*$/.test(written) ? `${low}+` : `${low}–${high}`;
}

/** The times of a row, as plain values so that rows can be compared cheaply. */
export interface RowTimes {
  /** Real minutes since the meeting's midnight. */
  readonly from: number | null;
  readonly to: number | null;
  readonly pinned: boolean;
  /** The start is an estimate, because an item before it has no duration. */
  readonly isRough?: boolean;
  readonly format: DayFormat;
}

/** The day in the zone that was not chosen, for the second column; `null` where both show the same. */
export function otherZone(format: DayFormat): DayFormat | null {
  return format.differs ? format.in(format.times.zoneChoice === 'own' ? 'meeting' : 'own') : null;
}

/** The zone of a time in the first column, unless that is the reader's own or there is no time. */
export function foreignCity({ differs, times }: DayFormat, from: number | null): string | null {
  return from !== null && differs && times.zone !== times.ownZone ? zoneCity(times.zone) : null;
}

/** "09:30–10:30 Phoenix, 17:30 your time, pinned": the first column, then the second. */
export function speakSlot({ from, to, pinned, isRough = false, format }: RowTimes): string {
  if (from === null) return t('plan.time.none');
  const spoken = (day: DayFormat, end: number | null): string => {
    const { meetingZone, zoneChoice } = day.times;
    const time = day.bare.slot(from, end);
    if (day.differs && zoneChoice === 'own') return t('plan.time.yours', { time });
    return meetingZone === null ? time : `${time} ${zoneCity(meetingZone)}`;
  };
  const other = otherZone(format);
  const times = other ? `${spoken(format, to)}, ${spoken(other, null)}` : spoken(format, to);
  return pinned ? t('plan.time.pinnedAt', { times }) : roughly(times, isRough);
}

/** "09:00–14:30 MST · 17:00–22:30 your time", with weekdays where the dates differ. */
export function dayTimes({ from, to }: Pick<DayPlan, 'from' | 'to'>, format: DayFormat): string | null {
  if (from === null || to === null) return null;
  const [meeting, own] = [format.in('meeting').bare, format.in('own')];
  const words = (day: DayFormat): string =>
    `${meeting.shownDate === own.shownDate ? '' : `${day.date('day')} `}${day.slot(from, to)}`;
  const zone = format.times.meetingZone;
  if (zone === null) return words(meeting);
  if (!format.differs) {
    const [first, last] = [from, to].map((at) => zoneLetters(zone, momentOf(format.meetingDate, at, zone)));
    // Letters name one offset, and the clocks may change on the way.
    const name = first === last ? first : zoneCity(zone);
    return name ? `${words(meeting)} ${name}` : words(meeting);
  }
  return t('plan.day.times', { meeting: `${words(meeting)} ${zoneCity(zone)}`, own: words(own) });
}

/** "8 h later", "5 h 30 earlier", "same time" for minutes ahead of the meeting's clocks. */
export function differenceWords(ahead: number): string {
  if (ahead === 0) return t('plan.zone.same');
  return t(ahead > 0 ? 'plan.zone.later' : 'plan.zone.earlier', {
    duration: formatDuration(minutes(Math.abs(ahead))),
  });
}
