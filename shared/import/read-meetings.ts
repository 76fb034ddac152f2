// The meetings of one page: its layout is found, the user's corrections are put in, and a record is built of each.

import type { MeetingRecord } from '../domain/meeting.ts';
import type { CalendarDate } from '../domain/time.ts';
import type { MessageKey } from '../i18n/message.ts';
import {
  allConfidential,
  isConfidentialCopy,
  splitMarkedRows,
  withSecretRows,
  withSecretTitles,
} from './confidential-copy.ts';
import { applyOverrides } from './corrections/apply-overrides.ts';
import type { Overrides } from './corrections/override-lines.ts';
import { ENGLISH_TITLES } from './default-titles.ts';
import { findAgendaText } from './recognise/agenda/agenda-text.ts';
import { dateResolver } from './recognise/dates/date-order.ts';
import { withTableLines } from './recognise/outcomes/read-outcomes.ts';
import { findTitle } from './recognise/outline/find-title.ts';
import { inferHeadings } from './recognise/outline/infer-headings.ts';
import { cleanMeetbotPage, isMeetbotPage } from './recognise/outline/meetbot.ts';
import { withoutMinuteNumbers } from './recognise/outline/minute-numbers.ts';
import { placeParts } from './recognise/outline/place-parts.ts';
import { isTimeboxed } from './recognise/outline/section-kinds.ts';
import { splitSeries } from './recognise/outline/split-series.ts';
import type { PlacedPage } from './recognise/placed-part.ts';
import { type ImportOptions, readRecord } from './recognise/read-record.ts';
import { liftCall } from './recognise/split-call.ts';
import { checkSize } from './report/check-size.ts';
import { countRecord } from './report/count-record.ts';
import {
  createFinding,
  draftReport,
  type FidelityReport,
  type Origin,
  type ReportDraft,
} from './report/fidelity-report.ts';
import { findLostWords } from './report/lost-words.ts';
import { linesOfParts } from './report/written-lines.ts';
import { idsOf, type LineRoles, nodesOfPart } from './tree/line-ids.ts';
import type { Page } from './tree/page.ts';

export interface ImportedMeeting {
  readonly record: MeetingRecord;
  readonly report: FidelityReport;
}

export interface Correcting {
  readonly overrides: Overrides;
  readonly sheet: number;
  /** Until the lines have their roles, the overrides only say where meetings begin. */
  readonly roles?: LineRoles;
  readonly keptDate?: CalendarDate | null | undefined;
}

const linesOn = ({ parts }: Page): string[] => idsOf(parts.flatMap(nodesOfPart));

/** Where things came from goes into `origins`. Words that none of the meetings has are reported with the newest. */
export function readMeetings(
  page: Page,
  name: string,
  options: ImportOptions,
  origins: Origin[] = [],
  correcting?: Correcting,
): ImportedMeeting[] {
  const meetings = readMarked(page, name, options, origins, correcting);
  const [first, ...earlier] = meetings;
  if (!first || page.isOwn) return meetings;
  const lines = linesOfParts(page.parts);
  const [records, reports] = [meetings.map(({ record }) => record), meetings.map(({ report }) => report)];
  const lost = findLostWords(page.written ?? lines, lines, records, reports);
  return [
    { ...first, report: { ...first.report, findings: [...first.report.findings, ...lost] } },
    ...earlier,
  ];
}

/** What a page says is confidential is marked so. */
function readMarked(
  page: Page,
  name: string,
  options: ImportOptions,
  origins: Origin[],
  correcting?: Correcting,
): ImportedMeeting[] {
  const read = (one: Page) => readPage(one, name, options, origins, correcting);
  const told = (record: MeetingRecord, report: FidelityReport, key: MessageKey): ImportedMeeting => {
    const findings = [createFinding('confidential', null, '', { key }), ...report.findings];
    return { record, report: { ...report, findings, counts: countRecord(record) } };
  };
  if (isConfidentialCopy(page)) {
    return read(page).map(({ record, report }) =>
      told(allConfidential(record, options.newId), report, 'import.finding.confidentialCopy'),
    );
  }
  const [open = page, rows] = splitMarkedRows(page) ?? [];
  const meetings = read(open).map((meeting) => {
    const record = withSecretTitles(meeting.record);
    return record ? told(record, meeting.report, 'import.finding.confidentialTitles') : meeting;
  });
  const [[first, ...earlier], [secret, ...more]] = [meetings, rows ? read(rows) : []];
  if (!first || !secret) return meetings;
  const record = [secret, ...more].reduce(
    (all, one) => withSecretRows(all, one.record, options.newId),
    first.record,
  );
  checkSize(record);
  // Both parts have the same headings, and lack the same date.
  const known = new Set([...first.report.findings, ...first.report.readings].map(({ line }) => line));
  const isNew = ({ line }: { readonly line: number | null }): boolean => line !== null && !known.has(line);
  const findings = [...first.report.findings, ...secret.report.findings.filter(isNew)];
  const readings = [...first.report.readings, ...secret.report.readings.filter(isNew)];
  return [
    told(record, { ...first.report, findings, readings }, 'import.finding.confidentialRows'),
    ...earlier,
  ];
}

function readPage(
  written: Page,
  name: string,
  options: ImportOptions,
  origins: Origin[],
  correcting?: Correcting,
): ImportedMeeting[] {
  const { overrides, roles, keptDate, sheet = 0 } = correcting ?? {};
  const { title: named = [], date = '', findings = [] } = overrides?.sheets[sheet] ?? {};
  const title = named.map(({ text }) => text).join(' ');
  const report = draftReport(origins);
  for (const { kind, line, text, reason } of [...(written.findings ?? []), ...findings])
    report.find(kind, line, text, reason);
  const page = isMeetbotPage(written)
    ? cleanMeetbotPage(written, report)
    : withoutMinuteNumbers(written, report);
  const resolve = dateResolver(page, name, options.dateOrder, report);
  const outlined = inferHeadings(page);
  const { series: untitled } = options.titles ?? ENGLISH_TITLES;
  const isCorrected = (id: string): boolean => overrides?.nodes.has(id) === true;
  const split = (draft: ReportDraft) =>
    page.isInvitation ? null : splitSeries(outlined, name, resolve, untitled, draft, isCorrected);
  const series = date ? null : split(report);
  if (date && split(draftReport()))
    report.find('correction', null, '', { key: 'import.finding.correctedOneMeeting' });
  const pages = series?.map((one) => inferHeadings({ ...one, ...(title && { series: title }) })) ?? [
    outlined,
  ];
  const earlier = new Set(roles && pages.slice(1).flatMap(linesOn));
  return pages
    .map((one, index) => {
      // Findings about the whole document, and lines of no meeting, go with the newest.
      const own = index === 0 ? report : draftReport(origins);
      let placed: PlacedPage = { ...place(one, name, own), page: one, fileName: name, resolve };
      if (overrides && roles) {
        const ids = index === 0 ? linesOn(written).filter((id) => !earlier.has(id)) : linesOn(one);
        const corrected = { title: series ? '' : title, date, names: overrides.names, roles, keptDate };
        placed = applyOverrides(placed, ids, overrides, corrected, own);
      }
      const parts = placed.parts.map((part) => withTableLines(part, own));
      return { own, record: readRecord({ ...placed, parts }, own, options) };
    })
    .map(({ record, own }) => finish(record, name, own));
}

function place(
  whole: Page,
  name: string,
  report: ReportDraft,
): Omit<PlacedPage, 'page' | 'fileName' | 'resolve'> {
  const { page, ways } = liftCall(whole);
  const titled = findTitle(page, name);
  const isFlat = titled.parts.every(
    (part) => part.kind === 'text' && !part.isMetadata && !isTimeboxed([part]),
  );
  const text = isFlat ? findAgendaText(page) : null;
  const head = text ? findTitle({ ...page, parts: text.head }, name) : titled;
  return {
    ...head,
    parts: [...placeParts(head.parts, head.title, report, page.isOwn), ...ways],
    lines: text?.lines ?? [],
  };
}

export function finish(record: MeetingRecord, source: string, report: ReportDraft): ImportedMeeting {
  checkSize(record);
  return { record, report: { source, counts: countRecord(record), ...report.finish() } };
}
