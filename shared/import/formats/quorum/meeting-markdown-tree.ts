// The Markdown of docs/formats.md as a tree of blocks whose lines keep apart what was written plainly and what was
// escaped: only plain separators separate. Knows the syntax, not the meeting.

import createMarkdownIt, { type Token } from 'markdown-it';
import { TICKET_TITLE } from '../../../domain/tickets/mentions.ts';
import { markOfTag } from '../../../text/marks.ts';
import type { RichInline, RichMark } from '../../../text/rich-text.ts';
import { joinTexts, MAX_RICH_DEPTH } from '../../../text/rich-text-check.ts';
import { safeHref } from '../../../text/safe-href.ts';
import { checkMarkdownSize } from '../markdown-page.ts';

export type MarkdownBlock =
  | { readonly kind: 'heading'; readonly line: number; readonly level: number; readonly inline: Line }
  | { readonly kind: 'paragraph'; readonly line: number; readonly inline: Line }
  | {
      readonly kind: 'list';
      readonly line: number;
      readonly mark: string;
      /** As written before each item; empty for bullets. */
      readonly numbers: readonly number[];
      readonly items: readonly (readonly MarkdownBlock[])[];
    }
  | { readonly kind: 'quote'; readonly line: number; readonly blocks: readonly MarkdownBlock[] }
  | { readonly kind: 'code'; readonly line: number; readonly language: string; readonly text: string }
  /** The first row is the head. */
  | {
      readonly kind: 'table';
      readonly line: number;
      readonly rows: readonly (readonly Line[])[];
    }
  | { readonly kind: 'rule' | 'html'; readonly line: number; readonly text: string };

export interface Line {
  /** Escaped separators are masked in it (`unmask`). */
  readonly nodes: readonly RichInline[];
  /** Comments within the line: "2" of `<!-- 2 -->`. */
  readonly comments: readonly string[];
  /** The image that stands in it, its words among `nodes` as well. */
  readonly image: { readonly target: string; readonly alt: string } | null;
}

// Noncharacters stand for separators that were escaped: no text holds them, since they are not for interchange.
const PLAIN = '·—,;:()';
const MASKED = '\ufdd0\ufdd1\ufdd2\ufdd3\ufdd4\ufdd5\ufdd6';

function mask(text: string): string {
  return text.replace(/[·—,;:()]/g, (character) => MASKED.charAt(PLAIN.indexOf(character)));
}

export function unmask(text: string): string {
  return text.replace(/[\ufdd0-\ufdd6]/g, (character) => PLAIN.charAt(MASKED.indexOf(character)));
}

export function unmaskInline(nodes: readonly RichInline[]): RichInline[] {
  return joinTexts(nodes.map((node) => (node.type === 'text' ? { ...node, text: unmask(node.text) } : node)));
}

export function parseMarkdownTree(text: string): MarkdownBlock[] {
  checkMarkdownSize(text);
  const markdown = createMarkdownIt({ html: true, linkify: false, typographer: false });
  // What is nested deeper markdown-it leaves out without a word. This is more than a text of ours has.
  markdown.set({ maxNesting: 2 * MAX_RICH_DEPTH });
  // Joined texts would no longer show which of their characters were escaped.
  markdown.core.ruler.disable('text_join');
  // Editors and mail programs turn spaces into no-break ones, after which Markdown sees no heading or entry.
  const spaced = text.replace(/^( *(?:#{1,6}|-))\u00a0/gm, '$1 ');
  return nest(markdown.parse(spaced.replace(/[\ufdd0-\ufdef]/g, ''), {})).map(readBlock);
}

/** An opening token with all that stands before its closing one. */
interface Branch {
  readonly token: Token;
  readonly children: readonly Branch[];
}

function nest(tokens: readonly Token[]): Branch[] {
  const top: Branch[] = [];
  const open = [top];
  for (const token of tokens) {
    const children: Branch[] = [];
    if (token.nesting < 0) open.pop();
    else open.at(-1)?.push({ token, children });
    if (token.nesting > 0) open.push(children);
  }
  return top;
}

function readBlock(branch: Branch): MarkdownBlock {
  const { token, children } = branch;
  const line = (token.map?.[0] ?? 0) + 1;
  switch (token.type) {
    case 'heading_open':
      return { kind: 'heading', line, level: Number(token.tag.slice(1)), inline: readLine(branch) };
    case 'paragraph_open':
      return { kind: 'paragraph', line, inline: readLine(branch) };
    case 'bullet_list_open':
    case 'ordered_list_open': {
      const written = token.tag === 'ol' ? children.map((item) => Number(item.token.info)) : [];
      // "1." before every item is how Markdown asks for counting.
      const numbers = written.every((number) => number === 1) ? written.map((_, i) => i + 1) : written;
      const items = children.map((item) => item.children.map(readBlock));
      return { kind: 'list', line, mark: token.markup, numbers, items };
    }
    case 'table_open': {
      const rows = children.flatMap((group) => group.children);
      return { kind: 'table', line, rows: rows.map((row) => row.children.map(readLine)) };
    }
    case 'blockquote_open':
      return { kind: 'quote', line, blocks: children.map(readBlock) };
    case 'fence':
    case 'code_block':
      return { kind: 'code', line, language: token.info.trim(), text: token.content.replace(/\n$/, '') };
    default:
      return { kind: token.type === 'hr' ? 'rule' : 'html', line, text: token.content };
  }
}

function readLine({ children: [inline] }: Branch): Line {
  const nodes: RichInline[] = [];
  const comments: string[] = [];
  let image: Line['image'] = null;
  let marks: RichMark[] = [];
  const push = (text: string, extra: readonly RichMark[] = []): void => {
    const all = [...marks, ...extra];
    if (text !== '') nodes.push({ type: 'text', text, ...(all.length > 0 && { marks: all }) });
  };
  const toggle = (mark: RichMark, isOn: boolean): void => {
    if (!isOn) marks = marks.filter(({ type }) => type !== mark.type);
    else if (!marks.some(({ type }) => type === mark.type)) marks = [...marks, mark];
  };
  for (const token of inline?.token.children ?? []) {
    const [, name = '', side] = /^(.+)_(open|close)$/.exec(token.type) ?? [];
    const mark = markOfTag(name);
    if (mark !== undefined) toggle({ type: mark }, side === 'open');
    else if (name === 'link') {
      const href =
        side === 'open' &&
        token.attrGet('title') !== TICKET_TITLE &&
        safeHref(String(token.attrGet('href') ?? ''));
      toggle({ type: 'link', attrs: { href: href || '' } }, Boolean(href));
    } else if (token.type === 'text_special') push(mask(token.content));
    else if (token.type === 'code_inline') push(mask(token.content), [{ type: 'code' }]);
    else if (token.type === 'image') {
      const alt = (token.children ?? []).map(({ content }) => content).join('');
      image = { target: String(token.attrGet('src') ?? ''), alt };
      push(alt);
    } else if (token.type === 'hardbreak') nodes.push({ type: 'hardBreak' });
    else if (token.type === 'softbreak') push(' ');
    else if (token.type === 'html_inline') {
      const tag = /^<(\/?)(strong|em|del|s|u|mark|sup|sub|br)\b[^>]*>$/i.exec(token.content);
      const comment = /^<!--\s*(.*?)\s*-->$/.exec(token.content)?.[1];
      const kind = markOfTag(tag?.[2]?.toLowerCase() ?? '');
      if (comment !== undefined) comments.push(comment);
      else if (kind !== undefined) toggle({ type: kind }, tag?.[1] !== '/');
      else if (tag) nodes.push({ type: 'hardBreak' });
      else push(mask(token.content));
    } else push(token.content);
  }
  return { nodes: joinTexts(nodes), comments, image };
}
