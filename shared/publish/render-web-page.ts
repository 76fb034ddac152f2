// The web page export: the document to read and, in its head, the same meeting as data that Quorum can reopen.

import type { MeetingRecord } from '../domain/meeting.ts';
import { layOut } from './build-printable.ts';
import { embeddedRecord } from './embedded-record.ts';
import { isExtract, type PublishOptions } from './publish-options.ts';
import type { Copy } from './redact.ts';
import { type HtmlOptions, renderHtml } from './render-html.ts';
import { redactWithAmendments } from './versions/amendments.ts';
import { writeMeetingJson } from './write-meeting-json.ts';

export function renderWebPage(
  record: MeetingRecord,
  options: PublishOptions,
  html: Pick<HtmlOptions, 'fontCss'> = {},
): string {
  return writeWebPage(redactWithAmendments(record, options), html);
}

export function writeWebPage(copy: Copy, html: Pick<HtmlOptions, 'fontCss'> = {}): string {
  // A list of actions or decisions is no meeting.
  if (isExtract(copy.options.what)) return renderHtml(layOut(copy), html);
  return renderHtml(layOut(copy), { ...html, data: writeMeetingJson(embeddedRecord(copy)) });
}
