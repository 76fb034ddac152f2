// Markdown, with tables as HTML, with pipes, or as rows of tab-separated HTML cells the way wikis copy them. Rows are taken
// line by line before Markdown sees them: it would join rows into one paragraph and strip their leading tabs.

import createMarkdownIt, { type MarkdownIt } from 'markdown-it';
import { html as html5 } from 'parse5';
import { markerOf } from '../../grammar/markers.ts';
import { createFinding, type Finding } from '../report/fidelity-report.ts';
import { parseHtmlFragment, TooComplex, type TreeBudget } from '../tree/html-tree.ts';
import { continues, fullLines, mayBeApart } from '../tree/line-ends.ts';
import { type Page, type PagePart, type PageRow, pageCell, partsOf } from '../tree/page.ts';
import type { Unseen } from '../tree/unseen-nodes.ts';
import { unseenFindings } from './margins.ts';
import { keepFigures } from './markdown-figures.ts';
import { escapeMentionedTags } from './mentioned-tags.ts';
import { isDelimiterRow, isPipeRow, splitPipeRow } from './pipe-rows.ts';

/** Marks in a paragraph take time that grows with its square: longer ones, and all once the sum is spent, are read as HTML only. */
const LONGEST_PARAGRAPH = 20_000;
const MOST_WORK = 1e10;
const MOST_LINES = 150_000;
const MOST_MARKS = 400_000;
const COMMENT_LINE = /^<!--[^<>]*-->\s*$/;
const BREAK = '<br data-source-break>';
/** A speaker, a label or a check box begins a new line even inside a paragraph. */
const OPENS_LINE =
  /^(?:[\p{L}\d@_.'-]{1,30}(?: \p{L}{1,20})? ?: |\.\.\.|…|<\w+>|\[[ xX]\]|[☐☑☒]|(?:ACTION|DECISION|RESOLVED|AGREED)\b)/u;
/** Elements for which the HTML parser has no special rule. */
const MORE_TAGS = /^(?:abbr|audio|bdi|canvas|cite|del|dfn|ins|kbd|mark|picture|q|samp|time|video)$/i;

/**
 * With `isPlain` the text is not Markdown: lists and underlined headings count, but tags are text and lines stay lines.
 * `isTextFile` alone is for Markdown in a text file: its markup is read, but its lines and indentation count as in plain text.
 */
export function readMarkdownPage(
  text: string,
  budget: TreeBudget,
  isPlain = false,
  isTextFile = isPlain,
): Page {
  checkMarkdownSize(text);
  // Pandoc's title block
  const written = text
    .replace(/^(?:% .*\r?\n){1,3}/, (block) => block.replace(/^% /gm, ''))
    .split(/\r\n|\r|\n/);
  const parts: PagePart[] = [];
  // Comments show in a text file, but those above the title are from tools and templates.
  const top = isTextFile && !isPlain ? written.findIndex((line) => /^#+ /.test(line)) : 0;
  const lines = written.map((line, index) =>
    index < top && COMMENT_LINE.test(line) ? '' : tidyLine(line, written[index - 1] ?? '', isPlain),
  );
  const isFull = fullLines(lines);
  const showMentioned = escapeMentionedTags(isPlain ? [] : lines, isTextFile);
  const markdown = createMarkdown(isPlain, lines, isFull, { keepsLines: isTextFile, showMentioned });
  const unseen: Unseen[] = [];
  let prose: string[] = [];
  const flush = (end: number): void => {
    const first = end - prose.length + 1;
    const html = markdown.render(outdentLists(prose).join('\n'), { offset: first - 1 });
    for (const part of partsOf(parseHtmlFragment(html, first, budget, unseen), first)) parts.push(part);
    prose = [];
  };
  let rows: PageRow[] = [];
  let fence: string | null = null;
  let inside = 'prose';
  for (const [index, line] of lines.entries()) {
    const mark = /^ {0,3}(`{3,}|~{3,})/.exec(line)?.[1];
    if (fence === null && inside === 'prose' && mark) fence = mark;
    else if (fence !== null && mark?.startsWith(fence)) fence = null;
    const isPiped = isPipeRow(line) && (inside === 'pipes' || isDelimiterRow(lines[index + 1]));
    const isTabbed = isRow(line, inside === 'tabs') && !/^[_*]/.test(line);
    const kind: string = fence !== null ? 'prose' : isPiped ? 'pipes' : isTabbed ? 'tabs' : 'prose';
    const opens = kind !== inside;
    inside = kind;
    // At the start of a line, such a tag would turn Markdown off for what follows.
    if (kind === 'prose') prose.push(fence === null ? line.replace(/^ {0,3}<[^<>]*>/, showMentioned) : line);
    if (kind === 'prose' || (isPiped && !opens && isDelimiterRow(line))) continue;
    if (opens) {
      flush(index);
      rows = [];
      parts.push({ kind: 'table', line: index + 1, rows });
    }
    const cells = (isPiped ? splitPipeRow(line) : line.split('\t')).map((cell) => {
      // Between tabs, cells hold HTML; one that has Markdown's links instead is read as that.
      const isMarkdown =
        cell.length <= LONGEST_PARAGRAPH && (isPiped || (cell.includes('](') && !cell.includes('<')));
      const html = isMarkdown || (isPlain && !isPiped) ? markdown.renderInline(cell) : showMentioned(cell);
      return pageCell(parseHtmlFragment(html, index + 1, budget, unseen), index + 1, isPiped && opens);
    });
    rows.push({ line: index + 1, cells });
  }
  flush(lines.length);
  return { title: '', parts, findings: isPlain ? doubtfulJoins(lines, isFull) : unseenFindings(unseen) };
}

/** Lines that a task or decision may have taken by mistake. */
function doubtfulJoins(lines: readonly string[], isFull: readonly boolean[]): Finding[] {
  let isOutcome = false;
  return lines.flatMap((line, i) => {
    if (!isFull[i - 1]) isOutcome = markerOf(line.replace(/^\s*[-*] /, '')) !== null;
    const [own, next = ''] = [line.trimEnd(), lines[i + 1]?.trim()];
    const rest = isFull[i + 1]
      ? lines
          .slice(i + 1, i + 5)
          .join(' ')
          .trim()
      : next;
    const isOpen =
      isOutcome &&
      (isFull[i] || (!OPENS_LINE.test(next) && continues(own, next, 'line'))) &&
      !/^ {2,}\p{Ll}/u.test(lines[i + 1] ?? '') &&
      mayBeApart(own, rest);
    return isOpen ? createFinding('action', i + 2, next, { key: 'import.finding.joinedLine' }) : [];
  });
}

/** markdown-it makes all its tokens before anything can count them. */
export function checkMarkdownSize(text: string): void {
  const exceeds = (pattern: RegExp, most: number): boolean => text.split(pattern, most + 1).length > most;
  if (exceeds(/\r\n?|\n/, MOST_LINES)) throw new TooComplex('lines', MOST_LINES);
  if (exceeds(/[*_~`[<&\\]/, MOST_MARKS)) throw new TooComplex('marks', MOST_MARKS);
}

/** Repairs what people type and Markdown does not read. */
function tidyLine(line: string, above: string, isPlain: boolean): string {
  // The rule above an underlined heading.
  if (above.trim() === '' && /^={4,}\s*$/.test(line)) return '';
  const tidy = line
    .replaceAll('\u00a0', ' ')
    // Outlook writes a link right after its words.
    .replace(/(?<=[\p{L}\d?#])(?=<(?:https?|tel|mailto):)/gu, isPlain ? ' ' : '')
    .replace(/^(#{2,6}(?=\p{Lu})|#(?=\p{Lu}\p{Ll}+(?: |$)))/u, '$1 ')
    .replace(/^(\s*)[•◦▪●]\s+/, '$1- ');
  return isPlain ? tidy.replace(/^([\p{L} ]{2,30}:)\t+(?!.*\t)/u, '$1 ') : tidy;
}

/** Markdown takes a list that is indented with tabs for code, or for more of the paragraph above. */
function outdentLists(lines: readonly string[]): string[] {
  let [indent, inList, inFence] = ['', false, false];
  return lines.map((line) => {
    const lead = /^\s*(?=(?:[-*+]|\d+[.)])\s)/.exec(line.slice(0, 40))?.[0];
    if (/^(?:```|~~~)/.test(line)) inFence = !inFence;
    if (!inList || /^\S/.test(line))
      [indent, inList] = [/^\t*/.exec(lead ?? '')?.[0] ?? '', lead !== undefined];
    return !inFence && line.startsWith(indent) ? line.slice(indent.length) : line;
  });
}

/** A tab behind a word, or any tab in the middle of a table, makes a row; a tab behind a list mark is indentation. */
function isRow(line: string, insideTable: boolean): boolean {
  const first = line.search(/\S/);
  if (first < 0 || !line.includes('\t')) return false;
  if (insideTable) return true;
  return line.lastIndexOf('\t') > first && !/^\s*(?:[-*+]|\d+[.)]|\||#{1,6}|>)[ \t]/.test(line);
}

/** Each block element carries its line of the page; links of every kind pass, safe-href.ts decides about them later. */
export function createMarkdown(
  isPlain: boolean,
  lines: readonly string[],
  isFull: readonly boolean[],
  { keepsLines = isPlain, showMentioned = (html: string): string => html } = {},
): MarkdownIt {
  const markdown = createMarkdownIt({ html: !isPlain, linkify: false, typographer: false });
  // What is nested deeper markdown-it leaves out without a word. This is more than a page may have (html-tree.ts).
  markdown.set({ maxNesting: 300 });
  // Tables are taken row by row before (pipe-rows.ts).
  markdown.disable('table');
  if (keepsLines) markdown.disable('code');
  if (isPlain) markdown.disable(['backticks', 'reference', 'escape', 'entity']);
  // In minutes, "<ann> I agree" quotes a chat: only real elements are tags.
  const showUnknownTags = (html: string): string =>
    showMentioned(html).replace(/<(?=([a-z][\w-]*))/gi, (open, tag: string) =>
      html5.getTagID(tag.toLowerCase()) === html5.TAG_ID.UNKNOWN && !MORE_TAGS.test(tag) ? '&lt;' : open,
    );
  markdown.renderer.rules.html_inline = (tokens, index) => showUnknownTags(tokens[index]?.content ?? '');
  markdown.renderer.rules.html_block = markdown.renderer.rules.html_inline;
  keepFigures(markdown, isPlain);
  markdown.validateLink = () => true;
  markdown.core.ruler.push('source-lines', (state) => {
    const offset = Number(state.env.offset ?? 0);
    for (const token of state.tokens) {
      if (token.map && token.nesting >= 0) token.attrSet('data-line', String(token.map[0] + 1 + offset));
      let [at, count] = [(token.map?.[0] ?? 0) + offset, 0];
      for (const child of token.children?.filter(({ type }) => type.endsWith('break')) ?? []) {
        count += 1;
        const isHyphenated =
          /\p{L}-$/u.test(lines[at] ?? '') && !/^\s*(?:and|or|und|oder) /.test(lines[at + 1] ?? '');
        // The next break counts the lines that were joined.
        if (isFull[at++] && child.type === 'softbreak')
          [child.type, child.content] = ['text', isHyphenated ? '' : ' '];
        else [child.info, count] = [String(count), 0];
      }
    }
  });
  let work = 0;
  markdown.core.ruler.before('inline', 'long-paragraphs', (state) => {
    for (const token of state.tokens) {
      work += token.content.length ** 2;
      if (token.type !== 'inline' || (token.content.length <= LONGEST_PARAGRAPH && work <= MOST_WORK))
        continue;
      const html = new state.Token('html_inline', '', 0);
      html.content = (
        isPlain ? markdown.utils.escapeHtml(token.content) : showMentioned(token.content)
      ).replaceAll('\n', BREAK);
      token.children = [html];
      token.content = '';
    }
  });
  // A line end inside a paragraph is a space in running text and an end where lines are read one by one.
  markdown.renderer.rules.softbreak = (tokens, index) => {
    const next = tokens
      .slice(index + 1, index + 7)
      .map((token) => (token.type === 'softbreak' ? '\n' : token.content))
      .join('');
    const goesOn = continues(tokens[index - 1]?.content ?? '', next, 'line');
    const isHard = tokens[index]?.type === 'hardbreak' || OPENS_LINE.test(next) || (keepsLines && !goesOn);
    return `<br ${isHard ? '' : 'data-soft '}data-source-break="${tokens[index]?.info}">`;
  };
  markdown.renderer.rules.hardbreak = markdown.renderer.rules.softbreak;
  return markdown;
}
