import createMarkdownIt from 'markdown-it';
import { expect } from 'vitest';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { seenInDocx, seenInHtml } from '../text/figures.ts';
import { exported, exportedText, reopen, unzipped } from './export-samples.ts';

/** The web page, Markdown, the reopened Markdown and Word all show these lines. */
export async function expectInExports(record: MeetingRecord, lines: readonly string[]): Promise<void> {
  const markdown = await exportedText('md', record);
  const reopened = reopen('minutes.md', Buffer.from(markdown));
  expect({
    html: seenInHtml(await exportedText('html', record)),
    markdown: seenInHtml(createMarkdownIt({ html: true }).render(markdown)),
    reopened: seenInHtml(await exportedText('html', reopened)),
    docx: seenInDocx(unzipped((await exported('docx', record)).bytes)),
  }).toEqual({ html: lines, markdown: lines, reopened: lines, docx: lines });
}
