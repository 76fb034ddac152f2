// A PDF has lines, not paragraphs. Joins those that were wrapped, and takes large type for headings. Knows no columns or tables.

import { element, type HtmlNode } from '../tree/html-tree.ts';

interface PdfRun {
  readonly text: string;
  readonly isBold: boolean;
  readonly isStruck: boolean;
  readonly size: number;
}

/** In points, from the top left corner of the page. */
export interface PdfLine {
  readonly runs: PdfRun[];
  readonly left: number;
  readonly right: number;
  readonly y: number;
  readonly size: number;
  readonly pageWidth: number;
}

type Pages = readonly (readonly PdfLine[])[];

const BULLET = /^(?:[•◦▪■●○‣·\uf000-\uf0ff]+\s*|[-–o]\s+)/;
const LABEL = /^(?:\d+(?:\.\d+)+\.?|\(?(?:\d{1,3}|[a-z]|[ivx]+)[.)]|\p{Lu}\p{L}+(?: \p{L}+)? ?:)\s/u;
const PAGE_NUMBER =
  /^(?:(?:page|seite|página) )?[-– ]*\d{1,3}(?: ?(?:of|von|sur|de|\/) ?\d+| ?\| ?p ?a ?g ?e)?[-– ]*$/i;

const wordsOf = ({ runs }: PdfLine): string => runs.map(({ text }) => text).join('');
const isBold = ({ runs }: PdfLine): boolean => runs.every((run) => run.isBold || !/\p{L}/u.test(run.text));
/** That of its smallest word: a large number does not make a heading. */
const sizeOf = ({ runs, size }: PdfLine): number =>
  Math.round(
    runs.reduce((least, run) => (/\p{L}{3}/u.test(run.text) ? Math.min(least, run.size) : least), size),
  );

/** Headers and footers: page numbers, and outermost lines that most pages have at the same height. */
export function splitMargins(pages: Pages): { readonly body: Pages; readonly margins: string[] } {
  const key = (line: PdfLine): string => `${Math.round(line.y)} ${wordsOf(line).replace(/\d+/g, '')}`;
  const sorted = pages.map((lines) => lines.toSorted((a, b) => a.y - b.y));
  const outer = (depth: number): PdfLine[] =>
    sorted.flatMap((lines) => lines.filter((_, i) => i < depth || i >= lines.length - depth));
  const counts = new Map<string, number>();
  for (const line of outer(3)) counts.set(key(line), (counts.get(key(line)) ?? 0) + 1);
  const margins = new Set([
    ...outer(1).filter((line) => PAGE_NUMBER.test(wordsOf(line))),
    ...outer(3).filter((line) => (counts.get(key(line)) ?? 0) > Math.max(pages.length / 2, 1)),
  ]);
  // The header of the first page may be all the title that the document has.
  for (const line of pages[0] ?? [])
    if (line.y < 200 && !PAGE_NUMBER.test(wordsOf(line))) margins.delete(line);
  return {
    body: pages.map((lines) => lines.filter((line) => !margins.has(line))),
    margins: [...new Map([...margins].map((line) => [key(line), wordsOf(line)])).values()],
  };
}

export function paragraphsOf(pages: Pages): HtmlNode[] {
  const lines = pages.flat();
  const characters = new Map<number, number>();
  for (const line of lines)
    characters.set(sizeOf(line), (characters.get(sizeOf(line)) ?? 0) + wordsOf(line).length);
  const usual = [...characters].sort((a, b) => b[1] - a[1])[0]?.[0] ?? 0;
  const large = [...characters.keys()].filter((size) => size > usual * 1.12).sort((a, b) => b - a);
  const paragraphs: PdfLine[][] = [];
  for (const page of pages) {
    const edge = page.reduce((most, { right, pageWidth }) => Math.max(most, right, pageWidth * 0.8), 0);
    for (const line of page) {
      const open = paragraphs.at(-1);
      const last = open?.at(-1);
      if (last && isWrapped(last, line, edge, line === page[0])) open?.push(line);
      else paragraphs.push([line]);
    }
  }
  const nodes: HtmlNode[] = [];
  let entries: HtmlNode[] = [];
  for (const [index, [first, ...rest]] of paragraphs.entries()) {
    if (!first) continue;
    const [at, rank] = [index + 1, large.indexOf(sizeOf(first))];
    const isEntry = BULLET.test(wordsOf(first));
    const children = inlineOf([first, ...rest], at, rank < 0);
    if (isEntry && entries.length === 0) nodes.push(element('ul', entries, at));
    if (isEntry) entries.push(element('li', children, at));
    else nodes.push(element(rank < 0 || rest.length > 2 ? 'p' : `h${Math.min(rank + 1, 6)}`, children, at));
    if (!isEntry) entries = [];
  }
  return nodes;
}

/** Whether `next` goes on where `line` had no room for its first word. */
function isWrapped(line: PdfLine, next: PdfLine, edge: number, isNewPage: boolean): boolean {
  const words = wordsOf(next);
  const isAlike = [sizeOf(line), Math.round(line.runs.at(-1)?.size ?? 0)].includes(sizeOf(next));
  if (!isAlike || BULLET.test(words) || LABEL.test(words)) return false;
  const isBelow = isNewPage
    ? !/[.:!?]$/.test(wordsOf(line))
    : next.y > line.y && next.y - line.y < line.size * 1.7;
  if (isBelow && /^\p{Ll}/u.test(words) && line.right > edge * 0.75) return true;
  const needed = (words.split(' ', 1)[0]?.length ?? 0) * next.size * 0.6 + next.size;
  return isBelow && line.right + needed > edge && isBold(line) === isBold(next);
}

function inlineOf(lines: readonly PdfLine[], at: number, keepsBold: boolean): HtmlNode[] {
  const runs: { text: string; isBold: boolean; isStruck: boolean }[] = [];
  for (const line of lines) {
    for (const run of line.runs) {
      const last = runs.at(-1);
      const isSpaced = last && run === line.runs[0] && !/\S-$/.test(last.text.slice(-2));
      const text = last ? `${isSpaced ? ' ' : ''}${run.text}` : run.text;
      if (last?.isBold === run.isBold && last.isStruck === run.isStruck) last.text += text;
      else runs.push({ ...run, text });
    }
  }
  return runs.flatMap((run, index): HtmlNode[] => {
    const text = index === 0 ? `${run.text} `.replace(BULLET, '').replace(/ $/, '') : run.text;
    // The space before struck words is not struck.
    const nodes: HtmlNode[] = run.isStruck
      ? [
          { type: 'text', text: text.startsWith(' ') ? ' ' : '' },
          element('s', [{ type: 'text', text: text.trimStart() }], at),
        ]
      : [{ type: 'text', text }];
    return run.isBold && keepsBold ? [element('b', nodes, at)] : nodes;
  });
}
