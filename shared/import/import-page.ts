// A document to a meeting, or a series of them, and a report of how faithful that is. A format reader (formats/) makes the
// document tree (tree/), recognisers (recognise/) lift out what they understand, and all other text is kept as it stands.

import { fail, ok, type Result } from '../base/result.ts';
import type { MeetingRecord } from '../domain/meeting.ts';
import type { MessageKey } from '../i18n/message.ts';
import { allConfidential, isConfidentialCopy, splitMarkedRows, withSecretRows } from './confidential-copy.ts';
import { type CorrectedLine, correctPages } from './corrections/correct-pages.ts';
import { correctedTitle, placeCorrected } from './corrections/place-corrected.ts';
import { ENGLISH_TITLES } from './default-titles.ts';
import { readHtmlPage } from './formats/html-page.ts';
import { readMarkdownPage } from './formats/markdown-page.ts';
import {
  MEETING_MARKDOWN,
  MEETING_MARKDOWN_VERSION,
  readMeetingMarkdown,
} from './formats/quorum/meeting-markdown.ts';
import { readCsvPage } from './formats/sheet-page.ts';
import { importFormatOf } from './import-formats.ts';
import { type ImportProblem, NO_MEETING, refuse, TOO_COMPLEX } from './import-problem.ts';
import { findAgendaText, textOfPage } from './recognise/agenda/agenda-text.ts';
import { dateResolver } from './recognise/dates/date-order.ts';
import { inferHeadings } from './recognise/outline/infer-headings.ts';
import { cleanMeetbotPage, isMeetbotPage } from './recognise/outline/meetbot.ts';
import { withoutMinuteNumbers } from './recognise/outline/minute-numbers.ts';
import { placeParts } from './recognise/outline/place-parts.ts';
import { isTimeboxed } from './recognise/outline/section-kinds.ts';
import { splitSeries } from './recognise/outline/split-series.ts';
import type { PlacedPage } from './recognise/placed-part.ts';
import type { ImportOptions } from './recognise/read-record.ts';
import { readRecord } from './recognise/read-record.ts';
import { checkSize } from './report/check-size.ts';
import { countRecord } from './report/count-record.ts';
import {
  createFinding,
  draftReport,
  type FidelityReport,
  type ReportDraft,
} from './report/fidelity-report.ts';
import { followed } from './rich-text/corrected-line.ts';
import { isTooComplex, MAX_NODES } from './tree/html-tree.ts';
import type { Page } from './tree/page.ts';
import { partText } from './tree/sections.ts';
import { unwrapLines } from './tree/unwrap.ts';

export interface PageSource {
  /** File name; its ending says how to read the text where the text itself does not. */
  readonly name: string;
  readonly text: string;
}

export interface ImportedMeeting {
  readonly record: MeetingRecord;
  readonly report: FidelityReport;
}

/** The newest meeting of a document. */
export interface ImportResult extends ImportedMeeting {
  /** The other meetings of rolling notes or a calendar, newest first. */
  readonly earlier?: readonly ImportedMeeting[];
  /** What corrections can refer to; only with the option `corrections`. */
  readonly lines?: readonly CorrectedLine[];
}

/** Checked before the recognisers run, so that an oversized document is refused quickly. */
const MOST_PARTS = 50_000;

type Imported = Result<ImportResult, ImportProblem>;

/** Markdown, HTML, plain text, CSV or TSV. Never throws, whatever is in the text. */
export function importPage(source: PageSource, options: ImportOptions): Imported {
  const { name, text } = source;
  return withinLimits(() => {
    const own = MEETING_MARKDOWN.exec(text)?.[1];
    if (own !== undefined) return readOwn(source, Number(own), options);
    const budget = { nodes: MAX_NODES };
    const format = importFormatOf(name);
    if (isHtml(source)) return importPages([readHtmlPage(text, budget)], name, options);
    if (format === 'csv') return importPages([readCsvPage(text)], name, options);
    const page = readMarkdownPage(text, budget, format === 'text');
    return importPages([{ ...page, source: text }], name, options);
  });
}

/** Runs the recognisers on what a format reader made. */
export function importPages(pages: readonly Page[], name: string, options: ImportOptions): Imported {
  return withinLimits(() => {
    if (pages.some(({ parts }) => parts.length > MOST_PARTS)) return fail(TOO_COMPLEX);
    const filled = pages
      .map(unwrapLines)
      .filter(({ title, parts }) => title !== '' || parts.some((part) => partText(part).trim() !== ''));
    const lifted = new Set<string | undefined>();
    for (;;) {
      const { corrections } = options;
      const {
        pages: read = filled,
        lines,
        marks = [],
      } = corrections ? correctPages(filled, corrections, lifted) : {};
      const [newest, ...earlier] = read.flatMap((page) => readWithMarks(page, name, options));
      if (!newest) return fail(NO_MEETING);
      const missed = marks.filter((mark) => !followed.has(mark));
      if (missed.length === 0)
        return ok({ ...newest, ...(earlier.length > 0 && { earlier }), ...(lines && { lines }) });
      // A recogniser took these for something else. Should that happen twice, no line stays in its place.
      for (const { id } of lifted.size > 0 ? marks : missed) lifted.add(id);
    }
  });
}

function withinLimits(read: () => Imported): Imported {
  try {
    return read();
  } catch (error) {
    if (isTooComplex(error)) return fail(TOO_COMPLEX);
    throw error;
  }
}

/** What a page says is confidential is marked so. */
function readWithMarks(page: Page, name: string, options: ImportOptions): ImportedMeeting[] {
  const told = (record: MeetingRecord, report: FidelityReport, key: MessageKey): ImportedMeeting => {
    const findings = [createFinding('confidential', null, '', { key }), ...report.findings];
    return { record, report: { ...report, findings, counts: countRecord(record) } };
  };
  if (isConfidentialCopy(page)) {
    return readMeetings(page, name, options).map(({ record, report }) =>
      told(allConfidential(record, options.newId), report, 'import.finding.confidentialCopy'),
    );
  }
  const [open = page, rows] = splitMarkedRows(page) ?? [];
  const meetings = readMeetings(open, name, options);
  const [[first, ...earlier], [secret, ...more]] = [meetings, rows ? readMeetings(rows, name, options) : []];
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

function readMeetings(written: Page, name: string, options: ImportOptions): ImportedMeeting[] {
  const report = draftReport();
  for (const { kind, line, text, reason } of written.findings ?? []) report.find(kind, line, text, reason);
  const page = isMeetbotPage(written)
    ? cleanMeetbotPage(written, report)
    : withoutMinuteNumbers(written, report);
  const resolve = dateResolver(page, name, options.dateOrder, report);
  const outlined = inferHeadings(page);
  const split = (draft: ReportDraft) =>
    page.isInvitation
      ? null
      : splitSeries(outlined, name, resolve, (options.titles ?? ENGLISH_TITLES).series, draft);
  const series = page.corrected?.date ? null : split(report);
  if (page.corrected?.date && split(draftReport()))
    report.find('correction', null, '', { key: 'import.finding.correctedOneMeeting' });
  // Findings about the whole document go with its newest meeting.
  return (
    series?.map((one) =>
      inferHeadings({ ...one, ...(page.corrected?.title && { series: page.corrected.title }) }),
    ) ?? [outlined]
  )
    .map((one, index) => {
      const own = index === 0 ? report : draftReport();
      return {
        own,
        record: readRecord({ ...place(one, name, own), page: one, fileName: name, resolve }, own, options),
      };
    })
    .map(({ record, own }) => finish(record, name, own));
}

function place(
  page: Page,
  name: string,
  report: ReportDraft,
): Omit<PlacedPage, 'page' | 'fileName' | 'resolve'> {
  const titled = correctedTitle(page, name);
  const isFlat = titled.parts.every(
    (part) =>
      part.kind === 'text' && !part.isMetadata && part.corrected?.role !== 'topic' && !isTimeboxed([part]),
  );
  const text = isFlat ? findAgendaText(page.source ?? textOfPage(page)) : null;
  const head = text ? correctedTitle({ ...page, parts: text.head }, name) : titled;
  return {
    ...head,
    parts: placeCorrected(page.parts, placeParts(head.parts, report), report),
    lines: text?.lines ?? [],
  };
}

/** A page that Quorum wrote itself. */
function readOwn(source: PageSource, version: number, options: ImportOptions): Imported {
  if (version > MEETING_MARKDOWN_VERSION)
    return refuse('newer-version', 'import.error.newerVersion', {
      version,
      supported: MEETING_MARKDOWN_VERSION,
    });
  const report = draftReport();
  return ok(finish(readMeetingMarkdown(source.text, report, options), source.name, report));
}

function isHtml({ name, text }: PageSource): boolean {
  const format = importFormatOf(name);
  if (format === 'html' || /^\s*<(?:!doctype html|html)[\s>]/i.test(text)) return true;
  if (format === 'markdown' || format === 'text')
    return /^\s*</.test(text) && (text.includes('</ac:') || (format === 'text' && text.includes('</p>')));
  return /^\s*<(?:\?xml|!doctype|head|body|div|table|h[1-6]|article|section|main|p|ac:)\b/i.test(text);
}

function finish(record: MeetingRecord, source: string, report: ReportDraft): ImportedMeeting {
  checkSize(record);
  return { record, report: { source, counts: countRecord(record), ...report.finish() } };
}
