// HTML as a small immutable tree without anything invisible: the form in which all pages and cells are read. Bounded in
// nodes and depth before anything walks it, so hostile pages end in `TooComplex`, not in a hang. Knows no meetings.

import { type DefaultTreeAdapterTypes, defaultTreeAdapter, parse, parseFragment } from 'parse5';
import { fieldText, formulaText } from '../../text/html-as-text.ts';
import { LIST_LABEL, listLabels } from '../../text/list-numbers.ts';
import { scriptText } from '../../text/scripts.ts';
import { readStyles, type StyleOf } from '../../text/style-sheets.ts';
import { trackedChange } from '../../text/unseen-html.ts';
import { type ImportProblem, importProblem, type LimitUnit, overLimit } from '../import-problem.ts';
import type { Corrected } from './corrected.ts';
import { attributesOf, NO_TEXT, removeUnseen, type Unseen } from './unseen-nodes.ts';

export type HtmlNode = HtmlText | HtmlElement;

export interface HtmlText {
  readonly type: 'text';
  readonly text: string;
  /** The line that it is part of (line-ids.ts). */
  readonly id?: string | undefined;
}

export interface HtmlElement {
  readonly type: 'element';
  readonly tag: string;
  readonly attrs: Readonly<Record<string, string>>;
  readonly children: readonly HtmlNode[];
  /** Line of the source, from 1. */
  readonly line: number;
  readonly id?: string | undefined;
  readonly corrected?: Corrected;
}

/** Raised while parsing, caught where a page is imported (import-page.ts, meeting-markdown.ts). */
export class TooComplex extends Error {
  readonly problem: ImportProblem;

  constructor(unit: LimitUnit, limit: number) {
    super(`More than ${limit} ${unit}`);
    this.problem = overLimit(unit, limit);
  }
}

/** The refusal for a limit of ours, or for the engine's own on nesting and arguments; `null` for any other error. */
export function limitPassed(error: unknown): ImportProblem | null {
  if (error instanceof TooComplex) return error.problem;
  const isOverflow = error instanceof RangeError && /call stack|too many.*arguments/i.test(error.message);
  return isOverflow ? importProblem('too-complex', { key: 'import.error.tooComplex' }) : null;
}

/** Elements that may still be made; shared by all cells of one page. */
export interface TreeBudget {
  nodes: number;
}

export const MAX_NODES = 300_000;
const MAX_DEPTH = 256;
const MAX_ATTRIBUTES = 500;

/** In HTML and OpenDocument. A cell counts for every place that it fills. */
const SPAN = /^(?:col|row)span$|-(?:spanned|repeated)$/;

const INLINE_STYLE = readStyles('').styleOf;

/** `styleOf` knows the page's style sheets. `knowsColors`: nothing else gives the page a colour. */
export function parseHtmlDocument(
  html: string,
  budget: TreeBudget,
  styleOf: StyleOf = INLINE_STYLE,
  knowsColors = false,
): { title: string; body: HtmlNode[]; unseen: Unseen[] } {
  const document = parse(html, { treeAdapter: limited(budget), sourceCodeLocationInfo: true });
  const unseen = removeUnseen(document, styleOf, knowsColors);
  return { title: titleOf(document)?.replace(/\s+/g, ' ').trim() ?? '', body: convert(document, 1), unseen };
}

/**
 * Elements are at `line`, or at the one their attribute `data-line` or that of an element around them says.
 * What is left out as unseen goes into `unseen`.
 */
export function parseHtmlFragment(
  html: string,
  line: number,
  budget: TreeBudget,
  unseen: Unseen[] = [],
): HtmlNode[] {
  const fragment = parseFragment(html, { treeAdapter: limited(budget) });
  for (const one of removeUnseen(fragment, INLINE_STYLE)) unseen.push(one);
  return convert(fragment, line);
}

function limited(budget: TreeBudget): typeof defaultTreeAdapter {
  let depth = 0;
  return {
    ...defaultTreeAdapter,
    createElement(tag, namespace, attrs) {
      budget.nodes -= attrs.reduce(
        (cells, { name, value }) => cells * (SPAN.test(name) ? spanOf(value) : 1),
        1,
      );
      if (budget.nodes < 0) throw new TooComplex('elements', MAX_NODES);
      if (attrs.length > MAX_ATTRIBUTES) throw new TooComplex('attributes', MAX_ATTRIBUTES);
      return defaultTreeAdapter.createElement(tag, namespace, attrs);
    },
    onItemPush() {
      depth += 1;
      if (depth > MAX_DEPTH) throw new TooComplex('levels', MAX_DEPTH);
    },
    onItemPop() {
      depth -= 1;
    },
  };
}

function convert(parent: DefaultTreeAdapterTypes.ParentNode, line: number, depth = 0): HtmlNode[] {
  // Misnested tags are moved after parsing and may end up deeper than they were opened.
  if (depth > MAX_DEPTH) throw new TooComplex('levels', MAX_DEPTH);
  const nodes: HtmlNode[] = [];
  for (const child of parent.childNodes) {
    if (defaultTreeAdapter.isTextNode(child)) {
      if (child.value !== '') nodes.push({ type: 'text', text: child.value.replaceAll('\0', '') });
    } else if (defaultTreeAdapter.isElementNode(child)) {
      if (NO_TEXT.has(child.tagName)) continue;
      const attrs = attributesOf(child);
      const own = (Number(attrs['data-line']) || child.sourceCodeLocation?.startLine) ?? line;
      const children = convert(child, own, depth + 1);
      const isInserted = trackedChange(child.tagName, attrs) === 'ins';
      nodes.push(
        isInserted ? element('span', children, own) : readable(element(child.tagName, children, own, attrs)),
      );
    }
  }
  return nodes;
}

/** With what its tag says written out, where the schema could not keep it. */
function readable(node: HtmlElement): HtmlNode {
  const { tag, attrs, children } = node;
  switch (tag) {
    case 'ol':
      return { ...node, children: labelled(children, attrs) };
    case 'math':
      return { type: 'text', text: formulaOf(node) };
    case 'input':
      return fieldText(attrs) === '' ? node : { type: 'text', text: fieldText(attrs) };
    case 'pre':
      return { ...node, children: children.map(withPlainScripts) };
    case 'sup':
    case 'sub':
      // A mark does not nest: 2 to the 3⁴ would be 2³⁴.
      return children.length > 1 ? { ...node, children: children.map(withPlainScripts) } : node;
    default:
      return node;
  }
}

function formulaOf(node: HtmlNode): string {
  if (node.type === 'text') return node.text.trim();
  const parts = node.children.filter((child) => child.type === 'element' || child.text.trim() !== '');
  return formulaText(node.tag, parts.map(formulaOf));
}

function withPlainScripts(node: HtmlNode): HtmlNode {
  if (node.type === 'text') return node;
  if (node.tag !== 'sup' && node.tag !== 'sub')
    return { ...node, children: node.children.map(withPlainScripts) };
  return {
    type: 'text',
    text: scriptText(charactersOf(node), node.tag === 'sup' ? 'superscript' : 'subscript'),
  };
}

/** The text with its spaces and line ends, as in `<pre>`. */
export function charactersOf(node: HtmlNode): string {
  if (node.type === 'text') return node.text;
  return node.tag === 'br' ? '\n' : node.children.map(charactersOf).join('');
}

/** Each item carries its number from here on, wherever the recognisers move it. */
function labelled(children: readonly HtmlNode[], list: HtmlElement['attrs']): HtmlNode[] {
  const isItem = (node: HtmlNode): node is HtmlElement => node.type === 'element' && node.tag === 'li';
  const labels = listLabels(
    list,
    children.filter(isItem).map(({ attrs }) => attrs),
  ).values();
  return children.map((node) =>
    isItem(node) ? { ...node, attrs: { [LIST_LABEL]: labels.next().value ?? '', ...node.attrs } } : node,
  );
}

export function spanOf(text = '1'): number {
  return Math.min(Math.max(Number.parseInt(text, 10) || 1, 1), 50);
}

function titleOf(parent: DefaultTreeAdapterTypes.ParentNode): string | undefined {
  return parent.childNodes.filter(defaultTreeAdapter.isElementNode).flatMap((node) => {
    if (node.tagName === 'title') return node.childNodes.find(defaultTreeAdapter.isTextNode)?.value ?? '';
    return node.tagName === 'html' || node.tagName === 'head' ? (titleOf(node) ?? []) : [];
  })[0];
}

export function element(
  tag: string,
  children: readonly HtmlNode[],
  line: number,
  attrs: HtmlElement['attrs'] = {},
): HtmlElement {
  return { type: 'element', tag, attrs, children, line };
}
