// Running text: HTML nodes to marked texts, and the cutting and tidying of such lines. Links pass only through safeHref.

import type { AttachmentId } from '../../domain/ids.ts';
import { message } from '../../i18n/message.ts';
import { emojiOfImage } from '../../text/emoji-image.ts';
import { markOfTag } from '../../text/marks.ts';
import type { RichBlock, RichInline, RichMark } from '../../text/rich-text.ts';
import { joinTexts } from '../../text/rich-text-check.ts';
import { safeHref } from '../../text/safe-href.ts';
import { isPersonMark } from '../recognise/people/linked-names.ts';
import type { ReportDraft } from '../report/fidelity-report.ts';
import { isBlank, oneLine, textOf } from '../tree/html-text.ts';
import type { HtmlElement, HtmlNode } from '../tree/html-tree.ts';
import { PICTURE } from '../tree/page.ts';

/** The id of the line that words came from. As a symbol, it outlasts cutting and joining, and is no part of any copy. */
const LINE = Symbol('line');

export function lineIdsOf(nodes: readonly RichInline[] = []): string[] {
  return nodes.flatMap((node) => (LINE in node ? String(node[LINE]) : []));
}

/** Lines of one run of inline nodes, split at line breaks. Without `report`, links and pictures go unmentioned. */
export function inlineLines(nodes: readonly HtmlNode[], line: number, report?: ReportDraft): RichInline[][] {
  const lines: RichInline[][] = [[]];
  const push = (text: string, marks: readonly RichMark[], id?: string): void => {
    if (text !== '')
      lines
        .at(-1)
        ?.push({ type: 'text', text, ...(marks.length > 0 && { marks }), ...(id && { [LINE]: id }) });
  };
  const visit = (node: HtmlNode, marks: readonly RichMark[], at: number): void => {
    if (node.type === 'text') {
      push(node.text.replace(/[\s\u00a0]+/g, ' '), marks, node.id);
      return;
    }
    switch (node.tag) {
      case 'br':
        if ('data-soft' in node.attrs) push(' ', marks);
        else lines.push([]);
        return;
      case 'wbr':
        return;
      case 'img':
        push(pictureText(node.attrs, node.line, report), marks);
        return;
      case 'time':
        push(isBlank(node.children) ? (node.attrs.datetime ?? '') : textOf(node.children), marks);
        return;
    }
    const own = ownMark(node, at, report);
    const all = own === null || marks.some((mark) => mark.type === own.type) ? marks : [...marks, own];
    // Word processors underline every link.
    const inner = all.some(({ type }) => type === 'link')
      ? all.filter(({ type }) => type !== 'underline')
      : all;
    for (const child of node.children) visit(child, inner, node.line);
  };
  for (const node of nodes) visit(node, [], line);
  // A tick or a name that was put before a line's words is joined with them.
  const traced = lines.map((inline) => {
    const [id] = lineIdsOf(inline);
    return id ? inline.map((node) => ({ [LINE]: id, ...node })) : inline;
  });
  return traced.map(tidyInline).filter((inline) => inline.length > 0);
}

function ownMark({ tag, attrs, children }: HtmlElement, line: number, report?: ReportDraft): RichMark | null {
  const type = markOfTag(tag);
  if (type) return { type };
  if (tag !== 'a' || isBlank(children)) return null;
  const target = (attrs.href ?? '').trim();
  const href = safeHref(target);
  if (href !== null) return { type: 'link', attrs: { href } };
  if (target !== '' && target !== '#' && !isPersonMark(attrs)) {
    const shown = target.length > 200 ? `${target.slice(0, 199)}…` : target;
    report?.find('link', line, textOf(children), message('import.finding.badLink', { address: shown }));
  }
  return null;
}

export function pictureText(
  attrs: Readonly<Record<string, string>>,
  line: number,
  report?: ReportDraft,
): string {
  const text = (attrs.alt ?? attrs.title ?? '').replace(/\s+/g, ' ').trim();
  const emoji = emojiOfImage(attrs);
  if (emoji !== null) return emoji;
  // An empty alternative text says that the picture is decoration.
  if (attrs.alt === '' || PICTURE in attrs) return '';
  const source = /^https?:\/\/([^/?#]+)/i.exec(attrs.src ?? '')?.[1];
  report?.find(
    'image',
    line,
    text,
    source ? message('import.finding.remoteImage', { source }) : message('import.finding.image'),
  );
  return text;
}

/** The document's own pictures among `nodes`, as blocks. */
export function pictureBlocks(nodes: readonly HtmlNode[]): RichBlock[] {
  return nodes.flatMap((node): RichBlock[] => {
    if (node.type === 'text') return [];
    const file = node.attrs[PICTURE] as AttachmentId | undefined;
    const alt = oneLine(node.attrs.alt ?? '').slice(0, 500);
    return file ? [{ type: 'image', attrs: { file, alt, width: null } }] : pictureBlocks(node.children);
  });
}

/** No blank ends, no double spaces, equal neighbours joined. */
export function tidyInline(nodes: readonly RichInline[]): RichInline[] {
  const tidy: RichInline[] = [];
  let blank = true;
  for (const node of nodes) {
    if (node.type !== 'text') {
      tidy.push(node);
      blank = true;
      continue;
    }
    const text: string = (blank ? node.text.replace(/^ +/, '') : node.text).replace(/ {2,}/g, ' ');
    if (text === '') continue;
    blank = text.endsWith(' ');
    tidy.push({ ...node, text });
  }
  const end = tidy.findLastIndex((node) => node.type === 'text' && node.text.trim() !== '');
  return joinTexts(
    tidy
      .slice(0, end + 1)
      .map((node, i) => (i === end && node.type === 'text' ? { ...node, text: node.text.trimEnd() } : node)),
  );
}

/** A hard break counts one character, as in `inlineText`. */
export function sliceInline(
  nodes: readonly RichInline[],
  from: number,
  to = Number.POSITIVE_INFINITY,
): RichInline[] {
  const cut: RichInline[] = [];
  let at = 0;
  for (const node of nodes) {
    const length = node.type === 'text' ? node.text.length : 1;
    const [start, end] = [Math.max(from - at, 0), Math.min(to - at, length)];
    at += length;
    if (start >= end) continue;
    cut.push(node.type === 'text' ? { ...node, text: node.text.slice(start, end) } : node);
  }
  return tidyInline(cut);
}

/** With a list's number written into the first line. */
export function withLabel(label: string, blocks: readonly RichBlock[]): readonly RichBlock[] {
  if (label === '') return blocks;
  const head = blocks[0]?.type === 'paragraph' ? blocks[0] : null;
  return [
    {
      type: 'paragraph',
      content: tidyInline([{ type: 'text', text: `${label} ` }, ...(head?.content ?? [])]),
    },
    ...blocks.slice(head ? 1 : 0),
  ];
}

export function joinInline(lines: readonly (readonly RichInline[])[]): RichInline[] {
  return lines
    .flatMap((line): RichInline[] => (line.length > 0 ? [{ type: 'hardBreak' }, ...line] : []))
    .slice(1);
}

export function isBoldInline(node?: RichInline): boolean {
  return node?.type === 'text' && node.marks?.some(({ type }) => type === 'bold') === true;
}

export function isStruckInline(nodes: readonly RichInline[]): boolean {
  return nodes.every((node) => node.type !== 'text' || node.marks?.some(({ type }) => type === 'strike'));
}

export function inlineText(nodes: readonly RichInline[]): string {
  return nodes.map((node) => (node.type === 'text' ? node.text : '\n')).join('');
}
