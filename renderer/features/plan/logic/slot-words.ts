// The words for a planned slot, in the meeting's zone and in the reader's: what the eye sees and what is read aloud.

import { formatClock, formatClockRange } from '../../../../shared/domain/calendar/display.ts';
import { zoneCity } from '../../../../shared/domain/calendar/zones.ts';
import { formatDuration, parseEstimate } from '../../../../shared/domain/plan/estimate.ts';
import { MINUTE, minutes, type TimeZone } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';

/** "09:00–09:10"; one time alone for what has no length; '' for what has no start. */
export function formatSlot(start: number | null, end: number | null): string {
  if (start === null) return '';
  if (end === null || end === start) return formatClock(start);
  return formatClockRange(start, end);
}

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
  readonly start: number | null;
  readonly end: number | null;
  /** The same by the clocks of the reader; `null` when they show the same or the meeting has no zone. */
  readonly ownStart: number | null;
  readonly ownEnd: number | null;
  readonly pinned: boolean;
  readonly zone: TimeZone | null;
}

/** "09:30–10:30 Phoenix, 17:30 your time, pinned": first what is seen, which is the reader's time where `own`. */
export function speakSlot({ start, end, ownStart, ownEnd, zone, pinned }: RowTimes, own: boolean): string {
  if (start === null) return t('plan.time.none');
  const place = zone === null ? '' : ` ${zoneCity(zone)}`;
  const yours =
    ownStart === null ? null : t('plan.time.yours', { time: formatSlot(ownStart, own ? ownEnd : null) });
  const parts = own && yours ? [yours, formatClock(start) + place] : [formatSlot(start, end) + place, yours];
  const times = parts.filter(Boolean).join(', ');
  return pinned ? t('plan.time.pinnedAt', { times }) : times;
}

/** "8 h later", "5 h 30 earlier", "same time" for minutes ahead of the meeting's clocks. */
export function differenceWords(ahead: number): string {
  if (ahead === 0) return t('plan.zone.same');
  return t(ahead > 0 ? 'plan.zone.later' : 'plan.zone.earlier', {
    duration: formatDuration(minutes(Math.abs(ahead))),
  });
}
