// What a chair types for the length of an item, as minutes to add. Pure.

import { parseEstimate } from '../../../../shared/domain/plan/estimate.ts';
import { type Duration, MINUTE } from '../../../../shared/domain/time.ts';

/** "+12" adds, "−5" takes, "45", "30 +15" or "1 h" is the whole length; `null` for anything else. `length` is the present one. */
export function readLength(text: string, length: Duration): number | null {
  const [, sign, count] = /^([+\-−–])\s*(\d{1,3})\s*(?:min|m)?$/.exec(text.trim()) ?? [];
  if (count !== undefined) return sign === '+' ? Number(count) : -Number(count);
  // Without the space, "45-60" is a range.
  const [, base, more, less] = /^(\d{1,3})(?:\s*\+\s*(\d{1,3})|\s+[-−–](\d{1,3}))$/.exec(text.trim()) ?? [];
  if (base !== undefined)
    return Number(base) + Number(more ?? 0) - Number(less ?? 0) - Math.round(length / MINUTE);
  const whole = parseEstimate(text);
  return whole ? Math.round((whole.low - length) / MINUTE) : null;
}
