// Tells Markdown and CSV from plain text, for a file whose name does not. In doubt it is plain text, which keeps its lines,
// its indentation and anything that looks like a tag.

import { readCells } from '../../text/table-cells.ts';
import { CODE_SPAN, outsideFences } from './mentioned-tags.ts';
import { isDelimiterRow } from './pipe-rows.ts';
import { isOwnMarkdown } from './quorum/own-markdown.ts';
import { isHeader, SEPARATORS, withoutWrapping } from './sheet-page.ts';

export type TextFormat = 'markdown' | 'csv' | 'text';

/** Only this much of a file is looked at, in characters. */
const MARKDOWN_SAMPLE = 400_000;
const CSV_SAMPLE = 20_000;

/** The elements that wikis and people put into Markdown. */
const TAG =
  /<(\/?)(a|b|i|u|s|em|strong|del|ins|sub|sup|code|span|div|p|[uo]l|li|h[1-6]|table|t[rdh]|details|summary|blockquote|pre)(?:\s[^<>\n]{0,2000})?>/gi;
/** Without headings, it takes this many links or blocks. Minutes about a web page quote a few. */
const FEWEST_BLOCKS = 12;
const BLOCK = /^(?:a|div|p|[uo]l|li|h\d|table|t[rdh])$/;
/** "# rm -r old" is a command, and "# of members" a count. */
const HEADING = /^(?:#{2,6} +\S|# +[^\s\p{Ll}/$.])/u;
/** What the plain reader would leave in the text: an escape, an entity, a break, a comment or a link's definition. */
const OTHER_MARKUP = /(?<![\w:\\])\\[*_#[\]().-]|&(?:nbsp|amp|[lg]t|#\d+);|<br ?\/?>|<!--|^\[[^\]]+\]: \S/;
/** "<ada> use <b>this</b>" quotes its tags. */
const CHAT_LINE = /^[\s\d:[\]]{0,20}<([@+]?[\w|.-]+)> /;

/** Title, date and place may stand above the column headings. */
const LONGEST_PREAMBLE = 6;

export function sniffText(text: string): TextFormat {
  if (isOwnMarkdown(text)) return 'markdown';
  if (isCsv(withoutWrapping(text.slice(0, CSV_SAMPLE)), text.length > CSV_SAMPLE)) return 'csv';
  return isMarkdown(text.slice(0, MARKDOWN_SAMPLE)) ? 'markdown' : 'text';
}

/** Headings, lists and emphasis alone do not decide, because the plain reader understands them too. */
function isMarkdown(text: string): boolean {
  let [headings, marks, pairs, blocks, tags] = [0, 0, 0, 0, 0];
  const open = new Map<string, number>();
  for (const written of linesOf(text)) {
    const line = written.replace(CODE_SPAN, '');
    if (HEADING.test(written)) headings += 1;
    if (line !== written || OTHER_MARKUP.test(line)) marks += 1;
    const isQuoted = isChat(line);
    for (const [, slash, tag = ''] of line.matchAll(TAG)) {
      const name = tag.toLowerCase();
      const depth = open.get(name) ?? 0;
      tags += 1;
      if (isQuoted || (slash && depth === 0)) continue;
      open.set(name, depth + (slash ? -1 : 1));
      if (slash) pairs += 1;
      if (slash && BLOCK.test(name)) blocks += 1;
    }
  }
  // Markdown would swallow a tag that is only mentioned.
  if (tags - pairs * 2 > pairs / 2) return false;
  return blocks >= (headings > 0 ? FEWEST_BLOCKS / 4 : FEWEST_BLOCKS) || (headings > 1 && pairs + marks > 0);
}

/** Whether a text that begins with "<" is a chat or Markdown, and so no web page. */
export function isProse(text: string): boolean {
  const lines = linesOf(text.slice(0, MARKDOWN_SAMPLE).trimStart());
  return isChat(lines[0] ?? '') || lines.filter((line) => HEADING.test(line)).length > 1;
}

function isChat(line: string): boolean {
  const speaker = CHAT_LINE.exec(line)?.[1];
  return speaker !== undefined && `<${speaker}>`.search(TAG) < 0;
}

const linesOf = (text: string): string[] => outsideFences(text.split(/\r\n?|\n/));

/** The whole text is one table: its rows are equally wide, under known column headings or without the spaces of prose. */
function isCsv(text: string, isCut: boolean): boolean {
  if (text.split('\n').some(isDelimiterRow)) return false;
  return SEPARATORS.some((separator) => {
    if (!text.includes(separator)) return false;
    const all = readCells(text, separator).slice(0, isCut ? -1 : undefined);
    const header = all
      .slice(0, LONGEST_PREAMBLE + 1)
      .findIndex((row) => row.cells.length > 1 && isHeader(row));
    const [first, ...rows] = all.slice(Math.max(header, 0));
    const width = first?.cells.length ?? 0;
    // Under known headings, a row may leave out its last cells.
    const least = header >= 0 && separator !== '\t' ? 2 : width;
    const even = rows.filter(({ cells }) => cells.length >= least && cells.length <= width).length;
    if (width < 2 || even === 0 || even < rows.length * 0.8) return false;
    // The plain reader finds a table of tabs among other lines by itself.
    if (separator === '\t') return header >= 0 && all.every(({ cells }) => cells.length === width);
    if (header >= 0) return even >= header;
    return even === rows.length && even > 1 && !text.replace(/"[^"]*"/g, '').includes(`${separator} `);
  });
}
