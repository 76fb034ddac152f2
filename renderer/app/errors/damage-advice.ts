import { dateLocale } from '../../../shared/domain/calendar/display.ts';
import type { TimeFormat } from '../../../shared/domain/calendar/time-format.ts';
import { type Instant, MINUTE } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';

/** Says how old the last intact copy of a damaged meeting is, and how much it may lack. */
export function damageAdvice(
  { wholeUntil, lastAt }: { readonly wholeUntil: Instant | null; readonly lastAt: Instant },
  times: TimeFormat,
): string {
  if (wholeUntil === null) return t('app.open.noIntactCopy');
  return t('app.open.intactUntil', {
    date: times.date(wholeUntil, 'short'),
    time: times.time(wholeUntil),
    duration: roundedUp(Math.max(1, (lastAt - wholeUntil) / MINUTE)),
  });
}

function roundedUp(minutes: number): string {
  const format = (value: number, unit: string): string =>
    Math.ceil(value).toLocaleString(dateLocale(), { style: 'unit', unit, unitDisplay: 'long' });
  if (minutes < 120) return format(minutes, 'minute');
  const hours = minutes / 60;
  return hours < 48 ? format(hours, 'hour') : format(hours / 24, 'day');
}
