// Blocks as HTML. Every text passes through `escapeHtml`.

import { withStyleTags } from '../../text/marks.ts';
import type { ActionStatus } from '../../text/rich-text.ts';
import { escapeHtml } from '../html-text.ts';
import { isNumber, isRtl, numericColumns, textOf } from '../layout/blocks.ts';
import type { Block, Row, Span, TableBlock } from '../layout/model.ts';

export function renderBlocks(blocks: readonly Block[]): string {
  return blocks.map(renderBlock).join('\n');
}

function attribute(name: string, value: string | undefined | false): string {
  return value ? ` ${name}="${escapeHtml(value)}"` : '';
}

const direction = (block: Block): string => attribute('dir', isRtl(textOf([block])) && 'rtl');

function renderBlock(block: Block): string {
  switch (block.type) {
    case 'paragraph':
      return `<p${attribute('class', block.style !== 'body' && block.style)}${direction(block)}>${renderSpans(block.spans)}</p>`;
    case 'heading': {
      const { level, anchor, spans, aside = [] } = block;
      const title = `<h${level}${attribute('id', anchor)}>${renderSpans(spans)}</h${level}>`;
      return aside.length === 0 ? title : `<div class="heading">${title} <p>${renderSpans(aside)}</p></div>`;
    }
    case 'list': {
      const items = block.items.map((item) => `<li dir="auto">${renderBlocks(item)}</li>`).join('');
      return block.start === null ? `<ul>${items}</ul>` : `<ol start="${block.start}">${items}</ol>`;
    }
    case 'box':
      return block.style === 'quote'
        ? `<blockquote dir="auto">${renderBlocks(block.blocks)}</blockquote>`
        : `<div class="${block.style}"${attribute('id', block.anchor)}${direction(block)}>${renderBlocks(block.blocks)}</div>`;
    case 'image': {
      const width = attribute('width', block.width !== null && `${block.width}%`);
      return `<figure><img src="${escapeHtml(block.src)}"${attribute('data-file', block.file)} alt="${escapeHtml(block.alt)}"${width}></figure>`;
    }
    case 'table':
      return renderTable(block);
    case 'contents': {
      const entries = block.entries.map(
        ({ level, text, anchor }) => `<li class="level-${level}">${renderSpans([{ text, to: anchor }])}</li>`,
      );
      return `<nav><ul>${entries.join('')}</ul></nav>`;
    }
    case 'code':
      return `<pre dir="ltr"><code>${escapeHtml(block.text)}</code></pre>`;
    case 'rule':
      return '<hr>';
  }
}

/** On a phone, a register's rows become cards labelled by `data-label`, and a user's table scrolls in its own box. */
function renderTable(table: TableBlock): string {
  const { style, header, rows, widths } = table;
  const isGrid = style === 'grid';
  const labels = style === 'register' ? (rows[0]?.cells.map(textOf) ?? []) : [];
  const numeric = isGrid ? numericColumns(rows, header) : [];
  const renderRow = ({ anchor, shaded, cells }: Row, index: number): string => {
    const spansAll = cells.length < widths.length;
    const html = cells.map((cell, column) => {
      const scope = header ? index === 0 && 'col' : !isGrid && column === 0 && 'row';
      const tag = scope ? 'th' : 'td';
      const attributes = [
        attribute('scope', scope),
        attribute('colspan', spansAll && String(widths.length)),
        attribute('data-label', !scope && !spansAll && labels[column]),
        attribute('class', numeric[column] ? 'numbers' : isGrid && isNumber(textOf(cell)) && 'number'),
      ];
      return `<${tag}${attributes.join('')}>${renderBlocks(cell)}</${tag}>`;
    });
    return `<tr${attribute('id', anchor)}${attribute('class', shaded && 'shaded')}>${html.join('')}</tr>`;
  };
  const body = rows.map(renderRow);
  const head = header ? `<thead>${body.shift()}</thead>` : '';
  const inner = `${widths.map((width) => `<col width="${width}%">`).join('')}${head}<tbody>\n${body.join('\n')}</tbody>`;
  const html = `<table class="${style}">${inner}</table>`;
  return isGrid ? `<div class="scroll" tabindex="0"${direction(table)}>${html}</div>` : html;
}

const TICKS: Readonly<Record<ActionStatus, string>> = {
  open: '',
  'in-progress': '<path d="M4.5 8h7"/>',
  done: '<path d="m4.2 8.3 2.6 2.6 5-5.6"/>',
  deferred: '<path d="M4.3 8h7M8.6 5.2 11.4 8l-2.8 2.8"/>',
  cancelled: '<path d="m5 5 6 6M11 5l-6 6"/>',
};

function renderSpans(spans: readonly Span[]): string {
  // A right-to-left name in a left-to-right line is isolated, so that it does not change places with its neighbours.
  const isolates = !isRtl(spans.map(({ text }) => text).join(''));
  return spans
    .map((span) => {
      let html = escapeHtml(span.text);
      if (span.tick) {
        const box = '<rect x="1.5" y="1.5" width="13" height="13" rx="2"/>';
        return `<svg class="tick" viewBox="0 0 16 16" role="img" aria-label="${html}">${box}${TICKS[span.tick]}</svg>`;
      }
      html = html.replaceAll('\n', '<br>');
      if (isolates && isRtl(span.text)) html = `<bdi>${html}</bdi>`;
      html = withStyleTags(html, span);
      if (span.note) html = `<sup class="note">${html}</sup>`;
      if (span.dim) html = `<span class="dim">${html}</span>`;
      if (span.href)
        return `<a${attribute('href', span.href)}${attribute('title', span.href)} rel="noopener noreferrer">${html}</a>`;
      const anchor = span.to ?? span.webTo;
      return anchor ? `<a href="#${escapeHtml(anchor)}">${html}</a>` : html;
    })
    .join('');
}
