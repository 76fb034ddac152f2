// Turns a clipboard's HTML into indented Markdown, because its plain text has neither levels nor links.

import { LimitError } from '../../../../shared/base/limit-error.ts';
import { MOST_COLUMNS, tableOf } from '../../../../shared/import/paste/paste-rows.ts';
import { findHeader, guessColumns } from '../../../../shared/import/recognise/columns.ts';
import { emojiOfImage } from '../../../../shared/text/emoji-image.ts';
import { isTerm } from '../../../../shared/text/list-lines.ts';
import { LIST_LABEL } from '../../../../shared/text/list-numbers.ts';
import { scriptText } from '../../../../shared/text/scripts.ts';
import { attributesOf, styleOf } from '../../../editor/paste/elements.ts';
import { placesOf } from '../../../editor/paste/even-tables.ts';
import { inertPage } from '../../../editor/paste/inert-page.ts';
import { keepLinesApart } from '../../../editor/paste/line-breaks.ts';
import { labelItems } from '../../../editor/paste/numbered-lists.ts';
import { wordLists } from '../../../editor/paste/word-lists.ts';
import { CHANGES_MEANING, type Copied } from '../../../session/meeting/agenda/copied.ts';

/** Browsers copy a kilobyte of styles with each element, and word processors embed pictures. */
export const LONGEST_HTML = 10_000_000;
const MOST_TAGS = 40_000;
const WORD = /[\p{L}\p{N}]+/gu;
const INDENT = '    ';
const BLOCK = /^(?:p|div|h[1-6]|li|ul|ol|blockquote|pre|tr|table|hr)$/;
const MARKS: Readonly<Record<string, string>> = {
  b: '**',
  strong: '**',
  i: '*',
  em: '*',
  s: '~~',
  code: '`',
};

interface Run {
  text: string;
  readonly marks: readonly string[];
  readonly href: string;
}

/** Returns `null` if the HTML is too large to read. HTML that adds nothing gives the plain text. */
export function clipboardText({ text, html }: Copied): string | null {
  const isNeeded = CHANGES_MEANING.test(html);
  const hasOutline = /<(?:li|h[1-6]|a)[\s>]|mso-list|margin-left/i.test(html);
  const isLarge = html.length > LONGEST_HTML || html.split('<', MOST_TAGS).length === MOST_TAGS;
  if (isLarge || html === '') return isNeeded || hasOutline ? null : text;
  try {
    const page = inertPage(html);
    for (const script of [...page.querySelectorAll('sup, sub')].reverse()) {
      const words = scriptText(script.textContent, script.localName === 'sup' ? 'superscript' : 'subscript');
      (script.querySelector('s, a') ?? script).textContent = words;
    }
    labelItems(page);
    wordLists(page);
    keepLinesApart(page);
    const isRows = isTable(page);
    const markdown = markdownOf(page.body, isRows ? pipeRows : undefined);
    // i18n-ignore: a selector
    const addsMore = isRows ? page.querySelector('table li, [rowspan], img[alt], a[href]') : hasOutline;
    // LibreOffice's plain text has hidden rows and words too.
    const shown = new Set(markdown.match(WORD));
    const hasUnseen = text.match(WORD)?.some((word) => !shown.has(word));
    return ((isNeeded || addsMore || hasUnseen) && markdown) || text;
  } catch (error) {
    if (error instanceof LimitError) return null;
    throw error;
  }
}

/** Whether more is written in rows of several cells than in the lists beside them. */
function isTable(page: Document): boolean {
  const size = (selector: string, outside: string): number =>
    [...page.querySelectorAll(selector)]
      .filter((each) => !each.parentElement?.closest(outside))
      .reduce((sum, each) => sum + each.textContent.trim().length, 0);
  // i18n-ignore: a selector
  const hasColumns = size('td + td, th + td, th + th', 'li') > 0;
  // i18n-ignore: selectors
  return hasColumns && size('table', 'li, table') >= size('li', 'li, table');
}

/** A Markdown table. Merged cells are followed by empty ones, so that the columns stay in line, but a presenter has each row. */
function pipeRows(table: HTMLTableElement): string[] {
  const all = placesOf([...table.rows]);
  const grid = all.map((places) =>
    places.map((place) =>
      place?.pointer === '' ? markdownOf(place.cell).replace(/\n+/g, '<br>').replaceAll('|', '\\|') : '',
    ),
  );
  if (all.some((places) => places.some((place) => place?.pointer === '↑'))) {
    const read = tableOf(grid.map((cells) => ({ line: 1, cells: cells.slice(0, MOST_COLUMNS) })));
    for (const [at, role] of (findHeader(read) ?? guessColumns(read)).entries())
      for (const [row, cells] of role === 'presenter' || role === 'requester' ? grid.entries() : [])
        if (all[row]?.[at]?.pointer === '↑') cells[at] = grid[row - 1]?.[at] ?? '';
  }
  return grid.map((cells) => `| ${cells.join(' | ')} |`).toSpliced(1, 0, '| --- |');
}

function markdownOf(body: Element, rowsOf?: typeof pipeRows): string {
  const lines: string[] = [];
  // In and beside a table, a heading's mark would be read as text.
  const hasHeadings = !rowsOf && body.localName === 'body';
  let runs: Run[] = [];
  /** The bullet or heading mark of the next line, with its indentation. */
  let head = '';
  /** What the line's pictures are called. They follow it as notes, unless it has nothing else. */
  const pictures: Run[] = [];
  const flush = (depth: number): void => {
    const isListed = depth > 0;
    if (pictures.length > 0 && runs.every(({ text }) => text.trim() === '')) runs = pictures.splice(0);
    const words = inlineMarkdown(runs, isListed);
    const typedIndent = /^(?:[ \t]*\u00a0)+ ?/.exec(runs.map(({ text }) => text).join(''))?.[0].length ?? 0;
    runs = [];
    if (words === '') {
      if (!head && !isListed && typedIndent > 0) lines.push('');
      return;
    }
    // A blank line keeps a paragraph from being read as the wrapped end of the point above it.
    if (!head && /^\s*(?:-|\w+[.)]) /.test(lines.at(-1) ?? '')) lines.push('');
    lines.push(
      (head || INDENT.repeat(depth) + ' '.repeat(typedIndent)) +
        (isTerm(words) ? words.replace(/^[-+]/, '\\$&') : words),
    );
    for (const picture of pictures.splice(0))
      lines.push(`${INDENT.repeat(Math.max(depth, 1))}- ${inlineMarkdown([picture], false)}`);
    head = '';
  };
  const visit = (node: Node, depth: number, marks: readonly string[], href: string): void => {
    const add = (text: string): void => {
      const last = runs.at(-1);
      if (last?.href === href && last.marks.join() === marks.join()) last.text += text;
      else runs.push({ text, marks, href });
    };
    if (node instanceof Text) {
      // Mail programs keep typed indentation with `white-space: pre`.
      const isKept = node.parentElement && /white-space[\w-]*:\s*pre/.test(styleOf(node.parentElement));
      add(isKept ? node.data.replace(/\t| {2}/g, '\u00a0\u00a0') : node.data);
    }
    if (!(node instanceof Element) || node.matches('svg, [hidden]')) return;
    const tag = node.localName;
    if (tag === 'br' && runs.length === 0 && depth === 0) lines.push('');
    if (tag === 'br' || BLOCK.test(tag)) flush(depth);
    // A table of one column is a frame around the text.
    if (rowsOf && node instanceof HTMLTableElement && [...node.rows].some(({ cells }) => cells.length > 1)) {
      lines.push(rowsOf(node).join('\n'));
      return;
    }
    if (tag === 'pre') {
      const rows = node.textContent.trimEnd().split('\n');
      // A cell has no fences.
      const code =
        body.localName === 'body' ? ['```', ...rows, '```'] : rows.map((row) => escaped(row, false));
      lines.push(code.map((line) => INDENT.repeat(depth) + line).join('\n'));
      return;
    }
    if (tag === 'img' && !node.closest('[role=checkbox]')) {
      const [emoji, alt] = [emojiOfImage(attributesOf(node)), node.getAttribute('alt')?.trim()];
      if (emoji === null && alt) pictures.push({ text: `[${alt}]`, marks: [], href });
      add(emoji ?? ' ');
    }
    if (/^t[dh]$/.test(tag) && runs.some(({ text }) => text.trim())) add(' | ');
    let inner = depth;
    if (tag === 'li') {
      // Word for the web writes each point as a list of its own.
      const level = Number(node.getAttribute('aria-level') ?? node.getAttribute('data-aria-level')) || 0;
      inner = Math.max(depth, 1, Math.min(level, 9));
      const label = node.getAttribute(LIST_LABEL) ?? '';
      const isMarker = /^(?:\(?(?:\d{1,3}|[a-zA-H]|[ivx]{2,4}|[IVX]{1,4})[.)]|\d\d?(?:\.[1-9])+\.?)$/.test(
        label,
      );
      head = `${INDENT.repeat(inner - 1)}${isMarker ? label : `- ${label}`.trim()} `;
    } else if (tag === 'ul' || tag === 'ol') inner += 1;
    else if (depth === 0 && /^h\d$/.test(tag) && hasHeadings) head = `${'#'.repeat(Number(tag[1]))} `;
    else if (depth === 0 && BLOCK.test(tag)) inner = tag === 'blockquote' ? 1 : indentOf(node);
    const mark = Object.hasOwn(MARKS, tag) ? MARKS[tag] : undefined;
    // Struck words have no other mark, so that neighbours join.
    const own = mark === '~~' ? [mark] : mark && !marks.includes(mark) ? [...marks, mark] : marks;
    const target = tag === 'a' ? (node.getAttribute('href') ?? '') : href;
    for (const child of node.childNodes) visit(child, inner, own, target);
    if (BLOCK.test(tag)) flush(inner);
    if (/^(?:li|h\d)$/.test(tag)) head = '';
  };
  visit(body, 0, [], '');
  flush(0);
  return lines.join('\n').trimEnd();
}

/** A word processor indents a paragraph in steps of about half an inch. */
function indentOf(block: Element): number {
  const [, size, unit] = /margin-left:\s*([\d.]+)(pt|in|cm|px)/.exec(styleOf(block)) ?? [];
  const step = unit === 'in' ? 0.5 : unit === 'cm' ? 1.25 : 38;
  return Math.min(Math.round(Number(size) / step) || 0, 9);
}

/** Outside lists, only links and struck words are marked, so that an invitation's call details are still recognised. */
function inlineMarkdown(runs: readonly Run[], isListed: boolean): string {
  let [line, start] = ['', 0];
  for (const [index, { text, marks, href }] of runs.entries()) {
    const next = runs[index + 1];
    const [, before = '', words = '', after = ''] = /^( ?)(.*?)( ?)$/.exec(text.replace(/\s+/g, ' ')) ?? [];
    // Markdown cannot mark a part of a word, and two marks that touch would merge.
    const isApart =
      (before || !/[\p{L}\p{N}*~`]/u.test(line.slice(-1))) &&
      (after || !/^[\p{L}\p{N}]/u.test(next?.text ?? ''));
    const isStruck = words !== '' && marks.includes('~~');
    const signs = isStruck ? ['~~'] : marks.filter(() => words && isApart && isListed);
    // Tildes count inside a word too, but not between a letter and a sign.
    const gap = (edge: RegExp): string => (isStruck && !isApart && edge.test(words) ? ' ' : '');
    const isCode = signs.includes('`') && !words.includes('`');
    if (runs[index - 1]?.href !== href) start = line.length + before.length;
    const inner = isCode ? `\`${words}\`` : escaped(words, href !== '');
    line +=
      before +
      gap(/^[^\p{L}\p{N}]/u) +
      signs.reduce((all, sign) => (sign === '`' ? all : sign + all + sign), inner);
    if (href && next?.href !== href) {
      // A heading's permalink has no words.
      const label = line.slice(start).replace(/^[¶#§\u200b]$/, '');
      const address = href
        .trim()
        .replace(/\s/g, '%20')
        .replace(/[()\\<]|&(?=#?\w+;)/g, '\\$&');
      line = line.slice(0, start).replace(/!$/, '\\!') + (label.trim() && `[${label}](${address})`);
    }
    line += after + gap(/[^\p{L}\p{N}]$/u);
  }
  return line.replace(/ +/g, ' ').trim();
}

/** Escapes only what would be read as Markdown, since the user sees this text. */
function escaped(text: string, isLink: boolean): string {
  if (/^[_*]{5,}$/.test(text)) return text;
  const plain = text.replace(
    /(https?:\/\/\S+)|`|\*(?! )|(?<=\S)\*|\\(?![\p{L}\d])|~(?=~|$)|^~|(?<![\p{L}\d])_|_(?![\p{L}\d])|(?<=\])\(|&(?=#?\w+;)|<(?=!)/gu,
    (sign, address?: string) => address ?? `\\${sign}`,
  );
  return isLink ? plain.replace(/[[\]]/g, '\\$&') : plain;
}
