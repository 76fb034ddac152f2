// Reads the encoding of schema 1 as lines: a node is a Y.XmlElement, a run of text a Y.XmlText. Unknown nodes and marks are
// named and their text kept; attributes that nobody can read get their fallback.

import * as Y from 'yjs';
import { containersOf, flatten, type TreeReader } from '../../flatten.ts';
import { MAX_RICH_DEPTH, nodeRule, RICH_NODES, type RichNodeRule } from '../../rich-text-check.ts';
import { NO_FORMATS, withLiteral } from '../../runs.ts';
import { keyOf } from '../char-ids.ts';
import { type LegacyLine, type Span, VISIBLE } from '../model.ts';
import { readSpans } from '../read/spans.ts';
import { fitContent, type RawNode } from './fit-tree.ts';

/** Below it only the text is read, in a paragraph of a table's cell at most: what is read passes `checkRichDoc`. */
const MAX_DEPTH = MAX_RICH_DEPTH - 4;

/**
 * What stands where it may not is moved up, which costs a copy of all it holds at each level: 500 headings in each other
 * over 20,000 line breaks took a second. Each such level counts as this many.
 */
const MISPLACED = 32;

const HOLLOW: readonly string[] = [
  'bulletList',
  'orderedList',
  'listItem',
  'blockquote',
  'table',
  'tableRow',
];

export interface LegacyBlock {
  readonly lines: readonly LegacyLine[];
  readonly isSecond: boolean;
  /** Names that begin with "content of" are known nodes out of place; they do not stand in the way of editing. */
  readonly unknown: readonly string[];
}

/** Reads one child of a text. `isSecond`: the element above has the same name, so two lists or quotations meet. */
export function readLegacyBlock(block: Y.XmlElement | Y.XmlText, isSecond: boolean): LegacyBlock {
  const unknown = new Set<string>();
  const children = readChildren([block], RICH_NODES.doc, true, 0, unknown);
  const { content, forced } = fitContent(children, RICH_NODES.doc);
  if (forced && children.length > 0) unknown.add('content of doc');
  const own = block._item?.id ?? { client: 0, clock: 0 };
  let added = 0;
  const key = ({ id }: RawNode): string => (id ? keyOf(id) : `${keyOf(own)}+${added++}`);
  const tree: TreeReader<RawNode> = {
    type: (node) => node.type,
    attrs: (node) => node.attrs ?? {},
    children: (node) =>
      node.type === 'tableCell' && !node.content?.length ? [{ type: 'paragraph' }] : (node.content ?? []),
    key,
  };
  const lines = flatten(content, tree).map(({ node, fields }, i): LegacyLine => {
    const strand = key(node);
    const spans = (node.content ?? []).map(
      ({ id = own, text, formats = NO_FORMATS }): Span => ({
        client: id.client,
        clock: id.clock,
        text: text ?? '\n',
        formats: withLiteral(formats, text ?? '', fields.type === 'codeBlock'),
        strand,
        hiddenBy: VISIBLE,
      }),
    );
    const element = fields.type === 'actionItem' ? node.element?.parent : node.element;
    const isApart = isSecond && i === 0 && (fields.list || containersOf(fields)[0] === 'quote');
    return {
      id: strand,
      fields: isApart ? { ...fields, apart: 0 } : fields,
      spans,
      element: element instanceof Y.XmlElement ? element : null,
    };
  });
  return { lines, isSecond, unknown: [...unknown] };
}

function readChildren(
  children: readonly unknown[],
  rule: RichNodeRule | null,
  marks: boolean,
  depth: number,
  unknown: Set<string>,
): RawNode[] {
  const read: RawNode[] = [];
  for (const child of children) {
    if (child instanceof Y.XmlText) read.push(...readRun(child, marks, unknown));
    else if (child instanceof Y.XmlElement) {
      const step = mayHold(rule, child.nodeName) ? 1 : MISPLACED;
      for (const node of readElement(child, marks, depth + step, unknown)) read.push(node);
    } else unknown.add('hook');
  }
  return read;
}

function mayHold(rule: RichNodeRule | null, child: string): boolean {
  const group = nodeRule(child)?.group;
  const allowed = rule?.content.match(/\w+/g) ?? [];
  return allowed.some((name) => name === child || name === group);
}

/** An unknown node is replaced by what it holds. */
function readElement(element: Y.XmlElement, marks: boolean, depth: number, unknown: Set<string>): RawNode[] {
  const type = element.nodeName;
  const rule = type === 'text' || type === 'doc' ? null : nodeRule(type);
  if (!rule) unknown.add(type);
  if (depth > MAX_DEPTH) {
    unknown.add('depth');
    const flat = plainText(element);
    return flat === '' ? [] : [{ type: 'text', text: flat }];
  }
  const children = readChildren(element.toArray(), rule, marks && (rule?.marks ?? true), depth, unknown);
  if (!rule) return children;
  // An empty list, list item or quotation holds no word, and is left out.
  if (children.length === 0 && HOLLOW.includes(type)) return [];
  const { content, forced } = fitContent(children, rule);
  if (forced) unknown.add(`content of ${type}`);
  const node = { type, attrs: readAttrs(element, rule, unknown), content, id: element._item?.id, element };
  return rule.content === '' ? [node, ...children] : [node];
}

/** Everything written below, for what is nested too deep to be read otherwise; goes down without recursion. */
function plainText(element: Y.XmlElement): string {
  let text = '';
  const stack: unknown[] = [element];
  for (let part = stack.pop(); part; part = stack.pop()) {
    if (part instanceof Y.XmlText) {
      for (const { insert } of part.toDelta()) if (typeof insert === 'string') text += insert;
    } else if (part instanceof Y.XmlElement) stack.push(...part.toArray().reverse());
  }
  return text;
}

function readAttrs(
  element: Y.XmlElement,
  rule: RichNodeRule,
  unknown: Set<string>,
): Readonly<Record<string, unknown>> {
  const given: Readonly<Record<string, unknown>> = element.getAttributes();
  for (const name of Object.keys(given)) {
    if (!Object.hasOwn(rule.attrs, name)) unknown.add(`${element.nodeName}.${name}`);
  }
  return given;
}

function readRun(run: Y.XmlText, marksAllowed: boolean, unknown: Set<string>): RawNode[] {
  return readSpans(run, '', unknown).flatMap((span) => {
    if (span.formats !== NO_FORMATS && !marksAllowed) unknown.add('marks in code');
    return span.marker ? [] : { type: 'text', text: span.text, formats: span.formats, id: span };
  });
}
