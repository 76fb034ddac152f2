// The web page export: the document to read and, in its head, the same meeting as data that Quorum can reopen.

import { layOut } from './build-printable.ts';
import { embeddedRecord } from './embedded-record.ts';
import { isExtract } from './publish-options.ts';
import type { Copy } from './redact.ts';
import { type HtmlOptions, renderHtml } from './render-html.ts';
import { writeMeetingJson } from './write-meeting-json.ts';

export function writeWebPage(copy: Copy, html: Pick<HtmlOptions, 'fontCss'> = {}): string {
  // A list of actions or decisions is no meeting.
  if (isExtract(copy.options.what)) return renderHtml(layOut(copy), html);
  return renderHtml(layOut(copy), { ...html, data: writeMeetingJson(embeddedRecord(copy)) });
}
