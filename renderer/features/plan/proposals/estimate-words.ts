// The time a proposal asks for, in words: the range behind a doubt, and what is read aloud.

import { formatDuration, likelyRange, parseEstimate } from '../../../../shared/domain/plan/estimate.ts';
import { MINUTE } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';

/** "45–75 min", "1 h 30 – 2 h 30"; `null` for a time that is sure or cannot be read. */
export function rangeWords(written: string, spoken = false): string | null {
  const estimate = parseEstimate(written);
  if (!estimate) return null;
  const { low, high } = likelyRange(estimate);
  if (low === high) return null;
  const inHours = low > 90 * MINUTE;
  const from = inHours ? formatDuration(low) : Math.round(low / MINUTE);
  const to = inHours
    ? formatDuration(high)
    : t('plan.duration.minutes', { minutes: Math.round(high / MINUTE) });
  return spoken ? t('plan.range', { from, to }) : [from, to].join(inHours ? ' – ' : '–');
}

export function speakEstimate(written: string): string {
  if (written === '') return t('proposals.estimate.none');
  const range = rangeWords(written, true);
  if (range !== null) return `${written}, ${range}`;
  return parseEstimate(written) === null ? t('plan.duration.invalid', { text: written }) : written;
}
