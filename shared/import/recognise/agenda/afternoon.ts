// Times on a 12-hour clock without "am" or "pm".

import { timeOfDay } from '../../../domain/time.ts';
import { message } from '../../../i18n/message.ts';
import type { ReportDraft } from '../../report/fidelity-report.ts';
import type { ItemDraft } from './agenda-draft.ts';

const NOON = 12 * 60;
/** No meeting that writes "6:30" starts at dawn. */
const EARLIEST = 7 * 60;

/** Moves such a time to the afternoon where it would be at night, or many hours before the item above it. */
export function withAfternoons(items: readonly ItemDraft[], report: ReportDraft): ItemDraft[] {
  let last: number | null = null;
  let isReported = false;
  return items.map((item) => {
    if (item.start === null) return item;
    const isEarly =
      last === null
        ? item.start < EARLIEST
        : Math.abs(item.start + NOON - last) < Math.abs(item.start - last) && last - item.start < 18 * 60;
    const start = item.lacksHalf && isEarly && item.start < NOON ? timeOfDay(item.start + NOON) : item.start;
    last = start;
    const end =
      item.lacksHalf && item.end !== null && item.end < Math.min(start, NOON) && item.end + NOON > start
        ? timeOfDay(item.end + NOON)
        : item.end;
    if (start !== item.start && !isReported) {
      isReported = true;
      report.find('time', item.line, item.title, message('import.finding.afternoon'));
    }
    return { ...item, start, end };
  });
}
