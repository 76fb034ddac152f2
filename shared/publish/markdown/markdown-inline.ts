// Runs of text with marks as Markdown. Delimiters are used only where every reader of CommonMark takes them for marks;
// elsewhere (inside a word, next to another mark) HTML tags say the same.

import { type LinkedText, withMentions } from '../../domain/tickets/mentions.ts';
import type { Tracker } from '../../domain/tickets/tracker.ts';
import { STYLE_MARKS, STYLE_TAGS } from '../../text/marks.ts';
import type { RichInline, RichMark, StyleMark, TextNode } from '../../text/rich-text.ts';
import { safeHref } from '../../text/safe-href.ts';
import type { Span } from '../layout/model.ts';
import {
  append,
  codeSpan,
  escapeLineStart,
  escapeMarkdown,
  linkTarget,
  ticketLink,
} from './markdown-text.ts';

type MarkType = StyleMark | 'link';

const ORDER: readonly MarkType[] = ['link', ...STYLE_MARKS.filter((mark) => mark !== 'code')];
const DELIMITERS: Readonly<Partial<Record<StyleMark, string>>> = { bold: '**', italic: '_', strike: '~~' };
const TAGS = { ...STYLE_TAGS, bold: 'strong', italic: 'em', strike: 'del' } as const;
/** A link with "]:" in code, which has no escapes. At the start of a paragraph it reads as a link definition, which prints nothing. */
const DEFINITION = /^\[(?:[^\\[\]]|\\.)*\]:/u;

/**
 * Where the text stands: a paragraph may have several lines; in an action, parentheses and the long dash are escaped too,
 * because there they separate who, what and when.
 */
export type MarkdownPlace = 'paragraph' | 'line' | 'action' | 'cell';

export function renderInlineMarkdown(
  content: readonly RichInline[],
  place: MarkdownPlace,
  tracker: Tracker | null = null,
  htmlBreak = '<br>',
): string {
  const nodes = withMentions(content, tracker);
  let result = '';
  let run: TextNode[] = [];
  const flush = (): void => {
    const atStart = result === '' || result.endsWith('\n');
    const text = renderRun(run, ORDER, place, '', '');
    // Spaces at either end of a line show nowhere, and Markdown could keep them only as entities.
    const line = text.replace(/(?<! ) +$/u, '');
    result += atStart ? escapeLineStart(line) : line;
    run = [];
  };
  for (const [index, node] of nodes.entries()) {
    if (node.type === 'text') {
      run.push(node);
      continue;
    }
    const next = nodes[index + 1];
    const breaksLine =
      place === 'paragraph' &&
      next?.type === 'text' &&
      next.text.trim() !== '' &&
      (run.length > 0 || result !== '');
    flush();
    if (breaksLine && !result.endsWith('\n')) result += '\\\n';
    else result += result === '' ? htmlBreak.trimStart() : htmlBreak;
  }
  flush();
  // A space keeps it a paragraph, and shows nowhere.
  return place === 'paragraph' && DEFINITION.test(result) ? `&#32;${result}` : result;
}

export function inlineOfSpans(parts: readonly Span[]): readonly RichInline[] {
  return parts.map((span): RichInline => {
    if (span.text === '\n') return { type: 'hardBreak' };
    const marks: RichMark[] = STYLE_MARKS.filter((type) => span[type]).map((type) => ({ type }));
    if (span.href) marks.push({ type: 'link', attrs: { href: span.href } });
    return { type: 'text', text: span.text, marks };
  });
}

/** `before` and `after` are the neighbouring characters, '' at the edge of a line. */
function renderRun(
  nodes: readonly TextNode[],
  marks: readonly MarkType[],
  place: MarkdownPlace,
  before: string,
  after: string,
): string {
  const [mark, ...rest] = marks;
  if (mark === undefined)
    return groupBy(nodes, ({ ticket }) => ticket ?? null)
      .map(({ key, members }) => ticketLink(renderWords(members, place), key))
      .reduce(append, '');
  const groups = groupBy(nodes, (node) => keyOf(node, mark));
  let result = '';
  for (const [index, { key, members }] of groups.entries()) {
    const left = result.at(-1) ?? before;
    const right = groups[index + 1]?.members[0]?.text.at(0) ?? after;
    if (key === null) {
      result = append(result, renderRun(members, rest, place, left, right));
    } else if (mark === 'link') {
      const href = safeHref(key);
      const inner = renderRun(members, rest, place, '[', ']');
      result = append(
        result,
        href === null ? renderRun(members, rest, place, left, right) : `[${inner}](${linkTarget(href)})`,
      );
    } else {
      result += wrap(mark, renderRun(members, rest, place, '*', '*'), left, right);
    }
  }
  return result;
}

function wrap(mark: StyleMark, inner: string, left: string, right: string): string {
  const [, lead = '', words = '', trail = ''] = /^(\s*)([\s\S]*?)(\s*)$/u.exec(inner) ?? [];
  if (words === '') return inner;
  const opens = lead !== '' || left === '' || /\s/u.test(left);
  const closes = trail !== '' || right === '' || /[\s.,;:!?)]/u.test(right);
  const delimiter = DELIMITERS[mark];
  if (delimiter && opens && closes) return `${lead}${delimiter}${words}${delimiter}${trail}`;
  return `${lead}<${TAGS[mark]}>${words}</${TAGS[mark]}>${trail}`;
}

/** Code that follows code is one span: two would end up with each other's backticks. */
function renderWords(nodes: readonly TextNode[], place: MarkdownPlace): string {
  return groupBy(nodes, (node) => keyOf(node, 'code'))
    .map(({ key, members }) => {
      const words = members.map((node) => node.text).join('');
      // A pipe ends a cell even inside code, where nothing else is escaped.
      if (key !== null) return place === 'cell' ? codeSpan(words).replaceAll('|', '\\|') : codeSpan(words);
      const text = escapeMarkdown(words);
      return place === 'action' ? text.replace(/[()]/gu, '\\$&').replaceAll('—', '&mdash;') : text;
    })
    .join('');
}

/** The address for a link, the name of any other mark; `null` without it. */
function keyOf(node: TextNode, type: MarkType): string | null {
  const mark = node.marks?.find((candidate) => candidate.type === type);
  if (!mark) return null;
  return mark.type === 'link' ? mark.attrs.href : mark.type;
}

interface Group {
  readonly key: string | null;
  readonly members: TextNode[];
}

function groupBy(nodes: readonly TextNode[], key: (node: LinkedText) => string | null): readonly Group[] {
  const groups: Group[] = [];
  for (const node of nodes) {
    const own = key(node);
    const last = groups.at(-1);
    if (last && last.key === own) last.members.push(node);
    else groups.push({ key: own, members: [node] });
  }
  return groups;
}
