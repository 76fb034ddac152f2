// Rolling notes: one document with a dated heading per meeting.

import { addDays } from '../../../domain/calendar/zones.ts';
import type { CalendarDate } from '../../../domain/time.ts';
import { type ResolveDate, withoutDates } from '../../../grammar/dates.ts';
import { message } from '../../../i18n/message.ts';
import type { ReportDraft } from '../../report/fidelity-report.ts';
import { TooComplex } from '../../tree/html-tree.ts';
import { idsOf, nodesOfPart } from '../../tree/line-ids.ts';
import type { Page, PagePart } from '../../tree/page.ts';
import { headingPart, numberedLines, partText, textPart } from '../../tree/sections.ts';
import { headerOf, zoneOfTable } from '../columns.ts';
import { readDayLabel } from '../dates/day-label.ts';
import { datesOf, isDateLine, LONGEST_MEETING } from '../dates/read-dates.ts';
import { titleKey } from '../title-key.ts';
import { zoneOf } from '../vocabulary.ts';
import { findTitle } from './find-title.ts';
import { labelOf } from './label-lines.ts';

const MOST_MEETINGS = 2000;

/**
 * Newest first; `null` for a document about one meeting. Text above the first date goes with the newest.
 * `isCorrected` lines begin no meeting.
 */
export function splitSeries(
  page: Page,
  fileName: string,
  resolve: ResolveDate,
  untitled: string,
  report: ReportDraft,
  isCorrected: (id: string) => boolean,
): Page[] | null {
  const parts = withDatedRows(page.parts, resolve);
  const dated = parts.flatMap((part, index) => {
    const date = announcesNext(parts[index - 1], part) ? null : meetingDate(part, resolve);
    return date === null || idsOf(nodesOfPart(part)).some(isCorrected)
      ? []
      : [{ index, date, part, level: part.kind === 'heading' ? part.level : 9 }];
  });
  const level = dated.reduce((top, entry) => Math.min(top, entry.level), 9);
  const starts = dated.filter((entry) => entry.level === level);
  const [first, last] = [starts[0], starts.at(-1)];
  if (!first || !last || first.date === last.date) return null;
  const rises = starts.every(({ date }, i) => date >= (starts[i - 1]?.date ?? ''));
  if (rises && last.date <= addDays(first.date, LONGEST_MEETING)) return null;
  const head = parts.slice(0, first.index);
  // Under a meeting's own date or list of people, dated headings are topics: "Minutes of 3 March 2025".
  const facts = head.flatMap((part) => (part.kind === 'text' && !part.isMetadata ? numberedLines(part) : []));
  if (facts.some((line) => labelOf(line)?.zone === 'date' && datesOf(line.text, resolve).first)) return null;
  if (level === 9 && head.filter(({ kind }) => kind === 'heading').length > 1) return null;
  // The headings of a series are alike but for their dates.
  const forms = new Set(starts.map(({ part }) => titleKey(withoutDates(partText(part))).replace(/\d/g, '')));
  const leadWithDate = starts.every(({ part }) => readDayLabel(partText(part)));
  if (forms.size * 2 > starts.length + 1 && !leadWithDate) return null;
  if (starts.length > MOST_MEETINGS) throw new TooComplex('meetings', MOST_MEETINGS);

  const titled = findTitle({ ...page, parts: head }, '');
  report.assign('title', titled.titleIds ?? []);
  const own = withoutDates(partText(first.part));
  const series =
    titled.title ||
    (zoneOf(own) === null && own) ||
    findTitle({ title: '', parts: [] }, fileName).title ||
    untitled;
  const meetings = starts.map((start, i) => ({
    ...start,
    body: parts.slice(start.index + 1, starts[i + 1]?.index),
  }));
  // Only a list of attendees of its own confirms that a section is a meeting.
  const listsPeople = (part: PagePart): boolean =>
    part.kind !== 'table' && numberedLines(part).some((line) => labelOf(line)?.zone === 'attendees');
  const bare = meetings.find(({ body }) => !body.some(listsPeople));
  if (bare) report.find('structure', bare.part.line, partText(bare.part), message('import.finding.split'));
  return meetings
    .sort((a, b) => b.date.localeCompare(a.date))
    .map(({ part, body }, i) => {
      const text = partText(part).replace(/:$/, '');
      const title = text.includes(series) ? text : `${series}, ${text}`;
      const isAgenda = zoneOf(withoutDates(text)) === 'agenda';
      const shared =
        i === 0
          ? titled.parts.flatMap((one): PagePart[] =>
              one.kind === 'heading' ? [textPart(one.text, one.line, one.nodes)] : [one],
            )
          : [];
      const opening = isAgenda ? [headingPart('Agenda', level + 1, part.line)] : [];
      const below = body.map((one) => (one.kind === 'heading' ? { ...one, level: one.level + 1 } : one));
      return {
        title,
        series,
        parts: [headingPart(title, 1, part.line, nodesOfPart(part)), ...shared, ...opening, ...below],
      };
    });
}

/** A log that is one table, with a column of dates, gets a heading for each date. */
function withDatedRows(parts: readonly PagePart[], resolve: ResolveDate): readonly PagePart[] {
  const table = parts.at(-1);
  const above = parts.slice(0, -1).filter((part) => zoneOf(partText(part)) !== 'agenda');
  if (table?.kind !== 'table' || above.length > 2 || zoneOfTable(table, 'agenda') !== 'agenda') return parts;
  const [top, ...rows] = table.rows;
  const columns = (top && headerOf(top)) ?? [];
  // A timetable may have its days far apart.
  if (!columns.includes('topic') || columns.includes('time') || columns.includes('duration')) return parts;
  const at = columns.indexOf('date');
  let last = '';
  const days = Map.groupBy(rows, ({ cells }) => {
    last = datesOf(cells[at]?.text ?? '', resolve).first ?? last;
    return last;
  });
  if (!top || days.has('')) return parts;
  return above.concat(
    [...days]
      .sort(([a], [b]) => a.localeCompare(b))
      .flatMap(([date, own]) => {
        const line = own[0]?.line ?? 1;
        return [
          headingPart(date, 2, line),
          headingPart('Agenda', 3, line),
          { ...table, line, rows: [top, ...own] },
        ];
      }),
  );
}

/** A date in the line below "Next meeting" is that meeting's, and no beginning of its notes. */
function announcesNext(above: PagePart | undefined, { kind }: PagePart): boolean {
  return kind === 'text' && above !== undefined && zoneOf(partText(above)) === 'next';
}

function meetingDate(part: PagePart, resolve: ResolveDate): CalendarDate | null {
  if (part.kind === 'table') return null;
  const text = partText(part);
  if (text.length > 160 || (part.kind === 'text' && !isDateLine(text)) || readDayLabel(text)?.number != null)
    return null;
  return zoneOf(withoutDates(text)) === 'next' ? null : datesOf(text, resolve).first;
}
