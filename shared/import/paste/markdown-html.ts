// Pasted Markdown as HTML, through the importer's parser.

import type { MarkdownIt } from 'markdown-it';
import { nestLetters } from '../../text/list-lines.ts';
import { safeHref } from '../../text/safe-href.ts';
import { createMarkdown } from '../formats/markdown-page.ts';
import { isDelimiterRow } from '../formats/pipe-rows.ts';

/** A heading, fence, link or quotation after a blank line. Ordinary text has lists and stars too, so those prove nothing. */
const SIGN = /^#{2,6} \S|^# [^\p{Ll}\d\s].*\r?\n|^ {0,3}```[^`\n]*\n|\]\(https?:\/\/\S|\n\r?\n> [\p{L}*]/mu;
const WORD = /\p{L}+|\d+/gu;
const FENCED = /(^[ \t]*(?:```[^`\n]*\n[\s\S]*?(?:^[ \t]*```|$(?!\n))|~~~[\s\S]*?(?:^[ \t]*~~~|$(?!\n))))/m;
const LONGEST = 500_000;
/** Matches a name such as `__init__`, or a backslash in a Windows path that was not escaped for Markdown. */
const LITERAL =
  /__(?:[a-z][a-z\d_]{0,40}|[A-Z][A-Z\d_]{0,40})__|(?<![\\\p{L}\d:])\\\\(?=[\p{L}\d])|\\(?<=(?:(?<![\\\p{L}\d:])\\\\[\p{L}\d]|\b[A-Z]:(?=\\[^\\]))\S{1,260})/uy;

export function keepLiterals(markdown: MarkdownIt): void {
  markdown.inline.ruler.before('escape', 'literals', (state, silent) => {
    LITERAL.lastIndex = state.pos;
    const [literal] = LITERAL.exec(state.src) ?? [];
    if (!literal) return false;
    if (!silent) state.pending += literal;
    state.pos += literal.length;
    return true;
  });
}

/** Rewrites habits of plain text that Markdown would misread. */
function strictMarkdown(text: string): string {
  return (
    nestLetters(text.split('\n'))
      .join('\n')
      .replace(/^([ \t]*)[•◦▪‣·–][ \t]+/gm, '$1- ')
      // A list under a number needs three spaces.
      .replace(/^\d+[.)] .*\n {1,2}(?:[-*+]|\d+[.)]) .*(?:\n[ \t].*)*/gm, (entry) =>
        entry.replaceAll('\n', '\n   '),
      )
      // "Action: …" ends the list or table above it, and the dashes of a signature underline no heading.
      .replace(/^(?=\p{L}+ ?: [^|\n]*$|-- ?$)/gmu, '\n')
  );
}

/** Whether a line was only wrapped, and its sentence goes on in the next. */
function isWrapped(line: string, next = ''): boolean {
  return (line.length >= 60 || next.startsWith(' ')) && /^[\s>]*\p{Ll}(?!\S*:)/u.test(next);
}

/** Returns `null` for text that is not Markdown, or that would lose a word as such. */
export function markdownHtml(text: string): string | null {
  if (text.length > LONGEST || !(SIGN.test(text) || text.split('\n').some(isDelimiterRow))) return null;
  const source = text
    .replace(/\r\n?/g, '\n')
    // The dashes after front matter underline no heading.
    .replace(/^---\n(?:.+\n)+?(?=---)/, '$&\n')
    .split(FENCED)
    .map((part, index) => (index % 2 ? part : strictMarkdown(part)))
    .join('');
  const lines = source.split('\n');
  const wrapped = lines.map((line, index) => isWrapped(line, lines[index + 1]));
  // Tags, indented lines and links that the editor would refuse all stay text.
  const markdown = createMarkdown(false, lines, wrapped).set({ html: false }).enable('table').disable('code');
  markdown.validateLink = (href) => safeHref(href) !== null;
  const html = markdown
    .use(keepLiterals)
    .render(source)
    // The editor has no tooltips, so a title follows its picture or link.
    .replace(/(<img [^>]*) title="([^"]*)">/g, '$1> ($2)')
    .replace(
      / title="([^"]*)">(.*?)<\/a>/gs,
      (_, title, words) => `>${words}</a>${title === words ? '' : ` (${title})`}`,
    )
    .replace(/<td\b.*/g, (cell) => cell.replace(/&lt;br ?\/?&gt;/g, '<br>'))
    // Each line is a paragraph, as in plain text.
    .replace(/<br [^>]*>/g, '<p>')
    .replaceAll('\n</code>', '</code>');
  const kept = new Set(html.match(WORD));
  const written =
    source.replace(/(?<!\p{L})\p{L}*(?:&#?\w+;\p{L}*)+|\]\([^\s)]*|^[ \t]*1[.)] /gmu, ' ').match(WORD) ?? [];
  return written.every((word) => kept.has(word)) ? html : null;
}
