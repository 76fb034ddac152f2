// Text that was typed or converted with a break at the end of every line.

import { isElement, textOf } from './html-text.ts';
import type { HtmlNode } from './html-tree.ts';
import { leadOf } from './lead.ts';
import type { Page, PagePart } from './page.ts';

/** No sentence ends like this. */
export const UNFINISHED: RegExp =
  /(?:,| (?:the|an?|of|to|for|from|with|by|at|and|or|that|is|are|will|der|die|das|den|dem|vo[mn]|zu[mr]|für|und|les?|la|des?|du|et|el|los|del|que))$/;

/** A bullet, a number, a label or a speaker. */
const NEW_LINE =
  /^\s*(?:[-–—•*+>#=<[☐☑…]|\.{3}|\(?(?:\d{1,3}|\p{L}|[ivxIVX]+)[.)] |\d+[.:]\d|\p{Lu}[^.:,]{0,30}:(?: |$)|\p{Lu}{4})/u;
const SPACE: HtmlNode = { type: 'text', text: ' ' };

/** A full line that stops mid-sentence, and one that goes on to a full stop. Jotted notes have none. */
function isWrapped(line: readonly HtmlNode[], next: readonly HtmlNode[]): boolean {
  const [before, after] = [textOf(line), textOf(next)];
  // The clauses of one motion.
  if (/^AND (?:FURTHER )?THAT /i.test(after) && /[,;]$/.test(before)) return true;
  return (
    /^.{55,130}[\p{L}\d,]$/u.test(before) &&
    /^(?:a|\p{Ll}{2,})(?:,? |(?<![ivx])\.(?: |$))/u.test(after) &&
    (/\.(?: |$)/.test(after) || /\. /.test(before)) &&
    leadOf(line) !== before
  );
}

/** Joins such lines, whether a paragraph mark or a line break divides them. */
export function unwrapLines(page: Page): Page {
  if (page.isOwn || page.isInvitation) return page;
  let [open, last]: [HtmlNode[], readonly HtmlNode[]] = [[], []];
  const parts = page.parts.flatMap((part): PagePart[] => {
    const [paragraph, other] = part.kind === 'text' && !part.isMetadata ? part.nodes : [];
    if (other || part.kind !== 'text' || !isElement(paragraph, 'p')) {
      last = [];
      return [part];
    }
    const lines: { head?: HtmlNode; nodes: HtmlNode[] }[] = [{ nodes: [] }];
    for (const node of paragraph.children)
      if (isElement(node, 'br')) lines.push({ head: node, nodes: [] });
      else lines.at(-1)?.nodes.push(node);
    const goesOn = isWrapped(last, lines[0]?.nodes ?? []);
    if (!goesOn) open = [];
    for (const { head, nodes } of lines) {
      // Markdown's own line ends count the lines of the source.
      const isCounted = isElement(head) && 'data-source-break' in head.attrs;
      const glue = !isCounted && isWrapped(last, nodes) ? SPACE : head;
      for (const node of glue ? [glue, ...nodes] : nodes) open.push(node);
      last = nodes;
    }
    return goesOn ? [] : [{ ...part, nodes: [{ ...paragraph, children: open }] }];
  });
  return { ...page, parts };
}

/** Whether lines begin mid-sentence and go on to a full stop. */
export const endsSentence = (lines: string): boolean =>
  /^[ \t]*\p{Ll}(?!\S*:)(?:.*\n *\p{Ll}){0,2}.*[.!?](?:\s|$)/u.test(lines.slice(0, 400));

/** In text with a fixed width, whether each line ends only because the next word had no room. */
export function fullLines(written: readonly string[]): boolean[] {
  const lines = written.map((line) => (/\S\t|\||https?:/.test(line) ? '' : line.trimEnd()));
  const cut = lines.filter(
    (line, i) =>
      /^.{45,100}$/.test(line) &&
      /\S/.test(lines[i + 1] ?? '') &&
      (UNFINISHED.test(line) || (/\p{L}$/u.test(line) && endsSentence(lines.slice(i + 1, i + 4).join('\n')))),
  );
  const width = cut.reduce((most, { length }) => Math.max(most, length), 0);
  const isFixed = cut.length > lines.filter(({ length }) => length > width + 10).length * 3;
  return lines.map((line, i) => {
    const next = lines[i + 1]?.trimStart() ?? '';
    const isFull = line.length + `${next} `.indexOf(' ') >= width - 2 && line.length <= width + 10;
    const isSpeaker = /^\S+: /.test(next) && !/ (?:no|any|the|an?|further)$/.test(line);
    const hangs = /^ *(?:[-*]|\d+\.) /.test(line) && /^ {2,}\p{Ll}/u.test(lines[i + 1] ?? '');
    return (
      (hangs || (isFixed && isFull)) &&
      !line.endsWith(':') &&
      !NEW_LINE.test(next) &&
      !isSpeaker &&
      next !== ''
    );
  });
}
