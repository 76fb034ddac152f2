// Some dates are stored as text, such as those of the next meeting: in ISO form, or as Quorum wrote them in English.

import { formatDateRange } from '../../domain/calendar/zones.ts';
import type { CalendarDate } from '../../domain/time.ts';
import { isCalendarDate } from '../../text/rich-text-attrs.ts';
import type { Context } from './context.ts';

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];
const MONTH = `(${MONTHS.join('|')})[a-z]*`;
/** "4 Jan 2027", "4–6 Jan 2027", "30 Dec 2026 – 2 Jan 2027". */
const ENGLISH = new RegExp(
  `(?<=^|, )(?:(\\d\\d?)(?: ${MONTH})?(?: (\\d{4}))? ?– ?)?(\\d\\d?) ${MONTH} (\\d{4})$`,
  'u',
);
const ISO = /(?<=^|, )(\d{4}-\d\d-\d\d)(?:(?: to | ?– ?)(\d{4}-\d\d-\d\d))?$/u;

/** `text`, with the date that it consists of or ends in written like the copy's other dates. Any other text stays. */
export function restateDates(text: string, { locale, months }: Context): string {
  const write = (found: string, first: string, last: string): string =>
    isCalendarDate(first) && isCalendarDate(last) && first <= last
      ? formatDateRange(first as CalendarDate, last as CalendarDate, locale, months)
      : found;
  const iso = (year: string, month: string, day: string): string =>
    `${year}-${String(MONTHS.indexOf(month) + 1).padStart(2, '0')}-${day.padStart(2, '0')}`;
  return text
    .replace(ENGLISH, (found, fromDay, fromMonth, fromYear, day, month, year) =>
      write(found, iso(fromYear ?? year, fromMonth ?? month, fromDay ?? day), iso(year, month, day)),
    )
    .replace(ISO, (found, first, last) => write(found, first, last ?? first));
}
