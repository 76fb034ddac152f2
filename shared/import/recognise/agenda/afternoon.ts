// Times on a 12-hour clock without "am" or "pm".

import { type TimeOfDay, timeOfDay } from '../../../domain/time.ts';
import { message } from '../../../i18n/message.ts';
import type { ReportDraft } from '../../report/fidelity-report.ts';
import type { ItemDraft } from './agenda-draft.ts';

const NOON = 12 * 60;
/** No meeting that writes "6:30" starts at dawn. */
const EARLIEST = 7 * 60;

type Timed = Pick<ItemDraft, 'line' | 'title' | 'start' | 'end' | 'halfless'>;

/** Moves such a time to the afternoon where it would be at night, or many hours before the time above it. */
export function withAfternoons<T extends Timed>(
  items: readonly T[],
  opening: TimeOfDay | null,
  report: ReportDraft,
): T[] {
  let last: number = opening ?? EARLIEST;
  let isReported = false;
  return items.map((item) => {
    const after = (time: TimeOfDay | null, above: number): TimeOfDay | null => {
      if (time === null || time >= NOON || !item.halfless?.includes(time)) return time;
      const isEarly = (time < EARLIEST && above >= EARLIEST) || above - time > 6 * 60;
      // After a late evening, the night goes on.
      return isEarly && above - time < 18 * 60 ? timeOfDay(time + NOON) : time;
    };
    const start = after(item.start, last);
    last = start ?? last;
    // Clubs meet at 7:30 in the evening, and shifts in the morning.
    const isUnsure =
      opening === null &&
      item === items[0] &&
      start !== null &&
      start < 8 * 60 &&
      item.halfless?.includes(start);
    if (isUnsure) report.find('time', item.line, item.title, message('import.finding.morning'));
    if (start !== item.start && !isReported) {
      isReported = true;
      report.find('time', item.line, item.title, message('import.finding.afternoon'));
    }
    const end = after(item.end, last);
    return { ...item, start, end: end !== null && end > last ? end : item.end };
  });
}
