// A document to a meeting, or a series of them, and a report of how faithful that is. A format reader (formats/) makes the
// document tree (tree/), recognisers (recognise/) lift out what they understand, and all other text is kept as it stands.

import { fail, ok, type Result } from '../base/result.ts';
import { MEETING_MARKDOWN_VERSION } from '../domain/files/format-numbers.ts';
import type { CorrectedLine } from './corrections/line-roles.ts';
import { readWithCorrections } from './corrections/read-with-corrections.ts';
import { withoutArtefacts } from './formats/decode-text.ts';
import { withFrontMatter } from './formats/front-matter.ts';
import { readHtmlPage } from './formats/html-page.ts';
import { readMarkdownPage } from './formats/markdown-page.ts';
import { MEETING_MARKDOWN, readMeetingMarkdown } from './formats/quorum/meeting-markdown.ts';
import { isOwnMarkdown, withPlainActions } from './formats/quorum/own-markdown.ts';
import { readCsvPage } from './formats/sheet-page.ts';
import { isProse, sniffText, type TextFormat } from './formats/sniff-text.ts';
import { hasExtension, importFormatOf } from './import-formats.ts';
import { type ImportProblem, NO_MEETING, overLimit, refuse } from './import-problem.ts';
import { finish, type ImportedMeeting, readMeetings } from './read-meetings.ts';
import type { ImportOptions } from './recognise/read-record.ts';
import { draftReport } from './report/fidelity-report.ts';
import { linesOfText } from './report/written-lines.ts';
import { limitPassed, MAX_NODES } from './tree/html-tree.ts';
import type { Page } from './tree/page.ts';
import { partText } from './tree/sections.ts';
import { unwrapLines } from './tree/unwrap.ts';

export type { ImportedMeeting };

export interface PageSource {
  /** File name; its ending says how to read the text. Without one, or with `.txt`, the content does. */
  readonly name: string;
  readonly text: string;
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
  const { name } = source;
  return withinLimits(() => {
    const own = MEETING_MARKDOWN.exec(source.text)?.[1];
    if (own !== undefined) return readOwn(source, Number(own), options);
    const budget = { nodes: MAX_NODES };
    const text = withoutArtefacts(source.text);
    const format = formatOf({ name, text });
    if (format === 'csv') return importPages([readCsvPage(text)], name, options);
    const isOwn = format === 'markdown' && isOwnMarkdown(text);
    const page = withFrontMatter(text, (source) => {
      if (format === 'html') return readHtmlPage(source, budget);
      const written = isOwn ? withPlainActions(source) : source;
      return {
        ...readMarkdownPage(written, budget, format === 'text', isTextFile(name) && !isOwn),
        isOwn,
        source,
      };
    });
    return importPages([format === 'html' ? page : { ...page, written: linesOfText(text) }], name, options);
  });
}

/** Runs the recognisers on what a format reader made. */
export function importPages(pages: readonly Page[], name: string, options: ImportOptions): Imported {
  return withinLimits(() => {
    if (pages.some(({ parts }) => parts.length > MOST_PARTS))
      return fail(overLimit('paragraphs', MOST_PARTS));
    const filled = pages
      .map(unwrapLines)
      .filter(({ title, parts }) => title !== '' || parts.some((part) => partText(part).trim() !== ''));
    const { meetings = filled.flatMap((page) => readMeetings(page, name, options)), lines } =
      options.corrections ? readWithCorrections(filled, name, options) : {};
    const [newest, ...earlier] = meetings;
    if (!newest) return fail(NO_MEETING);
    return ok({ ...newest, ...(earlier.length > 0 && { earlier }), ...(lines && { lines }) });
  });
}

function withinLimits(read: () => Imported): Imported {
  try {
    return read();
  } catch (error) {
    const limit = limitPassed(error);
    if (limit) return fail(limit);
    throw error;
  }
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

const isTextFile = (name: string): boolean => importFormatOf(name) === 'text' || !hasExtension(name);

function formatOf({ name, text }: PageSource): TextFormat | 'html' {
  const format = importFormatOf(name);
  if (format === 'html' || /^\s*<(?:!doctype html|html)[\s>]/i.test(text)) return 'html';
  if (format === 'markdown' || format === 'text') {
    const isPage = text.includes('</ac:') || (format === 'text' && text.includes('</p>') && !isProse(text));
    if (isPage && /^\s*</.test(text)) return 'html';
  } else if (/^\s*<(?:\?xml|!doctype|head|body|div|table|h[1-6]|article|section|main|p|ac:)\b/i.test(text))
    return 'html';
  if (isTextFile(name)) return sniffText(text);
  return format === 'csv' ? format : 'markdown';
}
