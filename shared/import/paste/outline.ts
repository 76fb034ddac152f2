// Reads pasted text as a tree of points: Markdown, an indented list, or the plain text of a word processor's list.

import createMarkdownIt from 'markdown-it';
import { readAgendaLine } from '../../grammar/agenda-line.ts';
import { type List, listOf, numberLength } from '../../grammar/numbering.ts';
import { readTime } from '../../grammar/times.ts';
import { findSigns } from '../../text/list-lines.ts';
import { LIST_LABEL, numberOfLabel } from '../../text/list-numbers.ts';
import { keepFigures } from '../formats/markdown-figures.ts';
import { paragraphNode, textNode } from '../recognise/agenda/agenda-draft.ts';
import { readDayLabel } from '../recognise/dates/day-label.ts';
import { oneLine, textOf } from '../tree/html-text.ts';
import {
  element,
  type HtmlNode,
  MAX_NODES,
  parseHtmlFragment,
  TooComplex,
  type TreeBudget,
} from '../tree/html-tree.ts';
import { keepLiterals } from './markdown-html.ts';

interface SourceLine {
  readonly line: number;
  readonly indent: number;
  /** The bullet or number, or ''. */
  readonly marker: string;
  /** The heading's level, or 0. */
  level: number;
  source: string;
  readonly block: 'code' | 'quote' | null;
  /** The lines with the same indentation. */
  readonly list: List;
}

export interface Point extends Readonly<SourceLine> {
  readonly nodes: readonly HtmlNode[];
  readonly text: string;
  /** The line has a time or a duration. */
  readonly isPlanned: boolean;
  readonly children: Point[];
}

const MOST_LINES = 10_000;
const DEEPEST = 100;
/** Inline Markdown takes time that grows with the square of a line's length. */
const LONGEST_MARKDOWN = 10_000;
/** Word's bullets are "·", "o" and "§", or private characters of a symbol font. */
const MARKER =
  /^(?:[•◦▪●○■‣\uf000-\uf0ff]|[-*+–·](?=\s|$)|[o§Ø](?=\t|\s\s)|(?:\(?(?:\d{1,3}|[a-zA-H]|[ivx]{2,4}|[IVX]{1,4})[.)]|\d\d?(?:\.[1-9])+\.?(?=\s+\p{Lu}))(?=\s))/u;
/** At the same indentation, a later kind of marker makes a sub-point of an earlier one. */
const RANKS = [/^$/, /[IVX]/, /[A-Z]/, /^\(?\d+[.)]$/, /\d/, /[a-z][.)]/, /^[^o◦○§▪■\uf0a7]/, /[o◦○]/, /./];
const rankOf = ({ marker }: SourceLine): number => RANKS.findIndex((pattern) => pattern.test(marker));

const markdown = createMarkdownIt({ linkify: true }).use(keepLiterals).use(keepFigures, false);
markdown.linkify.set({ fuzzyLink: false, fuzzyEmail: false });
// Addresses stay as they are written. `richDoc` refuses and reports the unsafe ones.
markdown.validateLink = () => true;
markdown.normalizeLink = (href) => href;
markdown.normalizeLinkText = (text) => text;
markdown.renderer.rules.image = (tokens, at) => {
  const [href = '', words] = [tokens[at]?.attrGet('src'), tokens[at]?.content].map((text) =>
    markdown.utils.escapeHtml(String(text ?? '')),
  );
  return `<a href="${href}">${words || href}</a>`;
};

/** Removes the tabs that belong to a list, which would make it look like a spreadsheet's cells. */
export function withoutListTabs(text: string): string {
  return text.replace(/^.+/gm, (written) => {
    const line = written.trimStart();
    const marker = MARKER.exec(line)?.[0];
    if (!marker) return line;
    const words = line.slice(marker.length).trim();
    return `- ${/^[-–]\t|^\(?\w+[.)]/.test(line) ? words : words.replaceAll('\t', ' ')}`;
  });
}

/** Throws `TooComplex` for more lines or levels than any agenda has. */
export function readOutline(pasted: string): readonly Point[] {
  const [env, budget] = [{}, { nodes: MAX_NODES }];
  const text = pasted
    .replace(/\r\n?/g, '\n')
    .replace(/[\0\ufeff]/g, '')
    .replace(/<!--[^<]*?-->/g, (comment) => comment.replace(/./g, ''));
  const lowered = text.toLowerCase();
  // A link's definition is no line of the agenda, unless nothing refers to it.
  const body = text.replace(/^ {0,3}(\[[^\]\n]{1,200}\]):\s+<?https?:\S+$/gm, (all, label: string) => {
    if (lowered.split(label.toLowerCase(), 3).length < 3) return all;
    markdown.parse(all, env);
    return all.replace(/./g, '');
  });
  const [roots, open]: [Point[], Point[]] = [[], []];
  for (const each of sourceLines(body)) {
    const { source, line, block, list } = each;
    const nodes = block === 'code' ? [textNode(source)] : inlineNodes(source, line, budget, env);
    const words = textOf(nodes);
    const { time, duration } = readAgendaLine(words, { list });
    const point = { ...each, nodes, text: words, isPlanned: time !== null || duration !== '', children: [] };
    open.length = open.findLastIndex((above) => isUnder(point, above)) + 1;
    (open.at(-1)?.children ?? roots).push(point);
    if (open.push(point) > DEEPEST) throw new TooComplex('levels', DEEPEST);
  }
  return roots;
}

/** Reads one line of Markdown. `env` holds the definitions of links. */
export function inlineNodes(source: string, line: number, budget: TreeBudget, env = {}): readonly HtmlNode[] {
  // A link is known by its closing bracket. Opening ones alone would be searched through at great cost.
  const hasMarkup = source.length <= LONGEST_MARKDOWN && /[*_`~\]<&\\]|:\/\//.test(source);
  return hasMarkup ? parseHtmlFragment(markdown.renderInline(source, env), line, budget) : [textNode(source)];
}

function isUnder(point: Point, above: Point): boolean {
  if (above.level > 0) return point.level === 0 || point.level > above.level;
  if (point.level > 0) return false;
  const further = point.indent - above.indent;
  if (Math.abs(further) >= 2) return further > 0;
  return rankOf(point) > rankOf(above) && !(readTime(point.text) && readTime(above.text));
}

function sourceLines(text: string): readonly SourceLine[] {
  const given = text.split('\n');
  if (given.length > MOST_LINES) throw new TooComplex('lines', MOST_LINES);
  const written = withNumberDots(given);
  // A mail may quote the whole agenda.
  const isQuoted = written.every((line) => /^(?:>|\s*$)/.test(line));
  const raws = written.map((line) => (isQuoted ? line.replace(/^>+/, '') : line));
  const lists = new Map(
    [...Map.groupBy(raws, indentOf)].map(([indent, all]) => [
      indent,
      listOf(() => all.map((line) => line.replace(/^\s*#+ |[*_]{2}/g, ''))),
    ]),
  );
  const signs = findSigns(raws);
  const lines: SourceLine[] = [];
  let fence: SourceLine | null = null;
  for (const [index, raw] of raws.entries()) {
    const plain = raw.trim();
    const indent = indentOf(raw);
    const base = { line: index + 1, indent, marker: '', level: 0, list: lists.get(indent) as List };
    const before = written[index - 1] ?? '';
    const last = before.trim() === '' ? undefined : lines.at(-1);
    if (/^```[\w+-]*$/.test(plain)) {
      fence = fence ? null : { ...base, source: '', block: 'code' };
      if (fence) lines.push(fence);
    } else if (fence) fence.source += `${raw.slice(Math.min(indent, fence.indent))}\n`;
    else if (last?.marker === '' && isUnderline(plain, before, written[index - 2]))
      last.level ||= plain.startsWith('=') ? 1 : 2;
    else if (plain.startsWith('> ') || plain === '>')
      lines.push({ ...base, source: plain.slice(2), block: 'quote' });
    else {
      const level = /^#{1,6}(?=\s)/.exec(plain)?.[0].length ?? 0;
      const rest = level > 0 ? plain.slice(level).replace(/ #+$/, '').trim() : plain;
      const marker = signs.has(index) ? '' : markerOf(rest, base.list);
      const source = rest
        .slice(marker.length)
        .trim()
        .replace(/^(?:\[[ xX]?\](?![([])|[☐☑☒]|#{1,6} )\s*/, '');
      if (last && source && !marker && !level && isWrapped(last, before, source)) last.source += ` ${source}`;
      else lines.push({ ...base, marker, level, source, block: null });
    }
  }
  const filled = lines.filter(({ source }) => source !== '');
  const [only] = filled;
  return filled.length === 1 && only?.block === 'code' ? sourceLines(only.source) : filled;
}

function indentOf(line: string): number {
  return line.slice(0, line.length - line.trimStart().length).replaceAll('\t', '    ').length;
}

/** "A.", "2.10" and the "3." before a month are markers only where they number their list. */
function markerOf(line: string, list: List): string {
  const doubtful = /^(?:[A-Z]\.|\d\d?\.|\d\d?(?:\.\d\d?)+\.?)(?=\s+\S)/.exec(line)?.[0];
  if (!doubtful) return MARKER.exec(line)?.[0] ?? '';
  return numberLength(oneLine(line), list) > 0 ? doubtful : '';
}

/** In "1 Welcome", "2 Finance", the numbers are a list's because they count from one. */
function withNumberDots(lines: readonly string[]): readonly string[] {
  const bare = /^\d\d?(?=\s+\p{Lu})/u;
  const numbered = lines.filter((line) => bare.test(line));
  const isList = numbered.every((line, at) => Number.parseInt(line, 10) === at + 1 && !readDayLabel(line));
  return isList && numbered.length > 1 ? lines.map((line) => line.replace(bare, '$&.')) : lines;
}

/** Dashes below a run of lines divide them, and make no heading of the last. */
function isUnderline(line: string, above: string, aboveThat = ''): boolean {
  return /^(?:={3,}|-{3,})$/.test(line) && /^\p{L}/u.test(above) && aboveThat.trim() === '';
}

/** Whether a point of a list goes on in the next line. */
function isWrapped({ marker, level }: SourceLine, above: string, next: string): boolean {
  const isFull = above.length >= 60 && !/[.:?!]$| {2}$/.test(above);
  const isOpen = /[([][^)\]]*$/.test(above.slice(-100));
  return marker !== '' && level === 0 && isFull && (isOpen || /^[\p{Ll}(]/u.test(next));
}

/** Turns points into the paragraphs and nested lists of an item's notes. */
export function notesOf(points: readonly Point[], isNested = false): HtmlNode[] {
  const notes: HtmlNode[] = [];
  // Lines that are only indented need bullets to keep their levels.
  const needsBullets = (point: Point): boolean =>
    isNested || point.children.some(({ marker, indent }) => marker === '' && indent > point.indent);
  const isList = points.every(({ marker, block }) => marker === '' && !block) && points.some(needsBullets);
  let entries: HtmlNode[] | null = null;
  let number = 0;
  for (const { line, marker, level, block, nodes, children } of points) {
    const words = /\d\.\d/.test(marker) || level > 0 ? [textNode(`${marker} `), ...nodes] : nodes;
    if (level > 0 || (marker === '' && !isList)) {
      const tag = level > 0 ? `h${level}` : block === 'code' ? 'pre' : block ? 'blockquote' : 'p';
      notes.push(element(tag, words, line), ...notesOf(children));
      [entries, number] = [null, 0];
      continue;
    }
    if (!entries) {
      entries = [];
      notes.push(element('ul', entries, line));
    }
    // Markdown may number every entry "1.". A letter stays in the text, where others may refer to it.
    number = /^\(?\d+[.)]$/.test(marker) ? Math.max(number + 1, numberOfLabel(marker) ?? 0) : 0;
    const content = [paragraphNode(words, line), ...notesOf(children, marker === '')];
    const label = number > 0 ? `${number}.` : /^\(?[a-z]+[.)]$/i.test(marker) && marker;
    entries.push(element('li', content, line, label ? { [LIST_LABEL]: label } : {}));
  }
  return notes;
}
