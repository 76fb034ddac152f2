import type { CalendarDate } from '../../../domain/time.ts';
import { message } from '../../../i18n/message.ts';
import type { ReportDraft } from '../../report/fidelity-report.ts';
import { numberedLines } from '../../tree/sections.ts';
import { markerOf } from '../outcomes/text-markers.ts';
import type { Placed } from '../placed-part.ts';
import type { ResolveDate } from './dates.ts';
import { datesOf, isDateLine } from './read-dates.ts';

/** For a page that labels no date: the one in its file name, else the first in its opening lines. Says where it came from. */
export function fallbackDate(
  parts: readonly Placed[],
  names: readonly string[],
  resolve: ResolveDate,
  report: ReportDraft,
): CalendarDate | null {
  for (const name of names) {
    const spelled = name
      .replace(/(?<!\d)(20\d\d)[_ ]?(\d\d)[_ ]?(\d\d)(?!\d)/, ' $1-$2-$3 ')
      .replaceAll('_', ' ');
    const { first } = datesOf(spelled, resolve);
    if (first === null) continue;
    report.find('date', null, name, message('import.finding.dateFromName'));
    return first;
  }
  const opening = parts.slice(0, 6).filter(({ zone }) => zone === 'other' || zone === 'logistics');
  for (const { line, text } of opening.flatMap(({ part }) => numberedLines(part)).slice(0, 12)) {
    if (text.length > 400 || markerOf(text) || /\b(?:next|last|previous|prior|due|by \d)/i.test(text))
      continue;
    const { first } = datesOf(text.replace(/https?:\S+/g, ''), resolve);
    if (first === null) continue;
    if (!isDateLine(text)) report.find('date', line, text, message('import.finding.dateFromLine'));
    return first;
  }
  return null;
}
