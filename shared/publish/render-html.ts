// A document as one self-contained HTML file. Its own content policy forbids it to run or load anything.

import { renderBlocks } from './html/html-blocks.ts';
import { DOCUMENT_STYLE } from './html/html-style.ts';
import { escapeHtml } from './html-text.ts';
import type { Printable } from './layout/model.ts';

export interface HtmlOptions {
  /** `@font-face` rules with data: URLs; without them the fonts of the reader's machine are used. */
  readonly fontCss?: string;
  /** The meeting as JSON, for Quorum to read back (render-web-page.ts). */
  readonly data?: string;
}

const POLICY =
  "default-src 'none'; style-src 'unsafe-inline'; img-src data:; font-src data:; base-uri 'none'; form-action 'none'";

export function renderHtml(doc: Printable, { fontCss = '', data }: HtmlOptions = {}): string {
  const meta = (name: string, content: string): string =>
    content && `<meta name="${name}" content="${escapeHtml(content)}">`;
  return [
    '<!doctype html>',
    `<html lang="${doc.language}" dir="ltr">`,
    '<head>',
    '<meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="${POLICY}">`,
    meta('viewport', 'width=device-width, initial-scale=1'),
    `<title>${escapeHtml(doc.title)} · ${escapeHtml(doc.status)}</title>`,
    meta('author', doc.authors.join(', ')),
    meta('description', doc.description),
    meta('generator', 'Quorum'),
    data === undefined ? '' : renderData(data),
    `<style>${fontCss}${DOCUMENT_STYLE}@page { size: ${doc.paper}; margin: 20mm; }</style>`,
    '</head>',
    '<body>',
    renderMain(doc),
    '</body>',
    '</html>',
    '',
  ].join('\n');
}

export function renderMain(doc: Printable): string {
  const masthead = doc.masthead.map((text) => `<span>${escapeHtml(text)}</span>`).join('');
  const [, footer] = doc.footer;
  return [
    doc.classification
      ? `<main class="classified"><p class="classification">${escapeHtml(doc.classification)}</p>`
      : '<main>',
    `<header>${renderBlocks(doc.logo ? [doc.logo] : [])}<p class="running">${masthead}</p></header>`,
    renderBlocks(doc.blocks),
    footer && `<footer>${escapeHtml(footer)}</footer>`,
    '</main>',
  ].join('\n');
}

/** A block of data is never run. Without `<` it cannot end its element, nor open a comment in it. */
function renderData(json: string): string {
  return `<script type="application/json" id="quorum-meeting">${json.replaceAll('<', '\\u003c')}</script>`;
}
