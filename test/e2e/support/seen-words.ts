// Reads the words that Chromium shows for a clipboard, and those that a paste gives, in one form: a struck word is `~word`.

import type { Browser, Page } from 'playwright-core';
import { markdownCells } from '../../../shared/import/paste/markdown-cell.ts';
import { type Point, readOutline, withoutListTabs } from '../../../shared/import/paste/outline.ts';
import { pastedParts } from '../../../shared/import/paste/paste-rows.ts';
import type { HtmlNode } from '../../../shared/import/tree/html-tree.ts';
import { LIST_LABEL } from '../../../shared/text/list-numbers.ts';

export type Run = readonly [text: string, isStruck?: boolean | undefined];

const GAP: Run = [' '];

/** A list's "1)" may become "1.", a raised figure "²", and cells get pipes and pointers. */
export function wordsOf(runs: readonly Run[]): string[] {
  const plain = runs.map(([text, isStruck]): Run => [text.normalize('NFKC').toLowerCase(), isStruck]);
  const struck = plain.flatMap(([text, isStruck]) => Array<boolean>(text.length).fill(!!isStruck));
  const all = plain.map(([text]) => text).join('');
  return Array.from(
    all.matchAll(/[\p{L}\p{N}]+|(?!(?<=(?:^|\s)\d+)[.)](?:\s|$))[^\s|←↑\p{Cf}]/gu),
    ({ 0: word, index }) =>
      word.replace(/./gsu, (letter, at: number) => {
        const changes = !!struck[index + at] !== (at > 0 && !!struck[index + at - 1]);
        return changes ? `~${letter}` : letter;
      }),
  );
}

/** A page that runs no script and can request nothing. */
export async function openJudge(browser: Browser): Promise<Page> {
  const context = await browser.newContext({ javaScriptEnabled: false, offline: true });
  await context.route('**', (route) => route.abort());
  return context.newPage();
}

/** From Chromium's layout, which has the numbers of lists too. `excepted` selects what must not arrive though it shows. */
export async function seenWords(judge: Page, html: string, excepted: string): Promise<string[]> {
  await judge.setContent(`<!doctype html><style>${excepted} { display: none !important }</style>${html}`);
  const session = await judge.context().newCDPSession(judge);
  const computedStyles = ['display', 'visibility', 'font-size', 'opacity', 'text-decoration-line'];
  const { documents, strings } = await session.send('DOMSnapshot.captureSnapshot', { computedStyles });
  await session.detach();
  const { nodes, layout } = documents[0] ?? {};
  if (!nodes || !layout) throw new Error('Chromium laid out nothing');
  const styles = new Map(
    layout.nodeIndex.map((node, at) => [node, layout.styles[at]?.map((id) => strings[id])]),
  );
  const around = (node: number): number[] =>
    node < 0 ? [] : [node, ...around(nodes.parentIndex?.[node] ?? -1)];
  const name = (node: number) => strings[nodes.nodeName?.[node] ?? -1];
  const isBlock = (node: number) => name(node) !== '#text' && !/^inline|^$/.test(styles.get(node)?.[0] ?? '');
  let block: number | undefined;
  const runs = layout.nodeIndex.flatMap((node, at): Run[] => {
    const text = strings[layout.text[at] ?? -1];
    const chain = around(node);
    const [, visibility, size] = styles.get(node) ?? [];
    if (text === undefined) return isBlock(node) || name(node) === 'IMG' ? [GAP] : [];
    if (visibility !== 'visible' || size === '0px' || chain.some((each) => styles.get(each)?.[3] === '0'))
      return [GAP];
    const isLabel =
      name(node) === '::marker' ||
      chain.some((each) =>
        nodes.attributes?.[each]?.some((id) => /mso-list:\s*ignore/i.test(strings[id] ?? '')),
      );
    // A list's numbers have no marks, and its bullets are no words.
    if (isLabel) return /\d|[a-z][.)]|^[IVX]+\s*$|^[(.)]+$/i.test(text) ? [[text]] : [GAP];
    const isNewLine = block !== chain.find(isBlock);
    block = chain.find(isBlock);
    const isStruck = chain.some((each) => styles.get(each)?.[4]?.includes('line-through'));
    return [[isNewLine ? ' ' : ''], [text, isStruck]];
  });
  return wordsOf(runs);
}

export interface TextNode {
  readonly type: string;
  readonly attrs?: { readonly start?: number };
  readonly text?: string;
  readonly marks?: readonly { readonly type: string }[];
  readonly content?: readonly TextNode[];
}

/** Of the minutes, or of an item's notes. */
export function runsOfText({ type, attrs, text, marks = [], content = [] }: TextNode): Run[] {
  if (text !== undefined) return [[text, marks.some((mark) => mark.type === 'strike')]];
  const numbered = (child: TextNode, index: number): Run[] =>
    type === 'orderedList'
      ? [[` ${(attrs?.start ?? 1) + index}. `], ...runsOfText(child)]
      : runsOfText(child);
  return [GAP, ...content.flatMap(numbered), GAP];
}

/** Of the text in Plan's paste dialog, as its readers take it apart. */
export function runsOfPlan(text: string): Run[] {
  const ofNode = (node: HtmlNode, isStruck = false): Run[] => {
    if (node.type === 'text') return [[node.text, isStruck]];
    const inner = node.children.flatMap((child) => ofNode(child, isStruck || node.tag === 's'));
    return /^(?:p|br|li|h\d|pre)$/.test(node.tag)
      ? [[` ${node.attrs[LIST_LABEL] ?? ''} `], ...inner, GAP]
      : inner;
  };
  const ofNodes = (nodes: readonly HtmlNode[]): Run[] => [...nodes.flatMap((node) => ofNode(node)), GAP];
  const ofPoint = ({ marker, nodes, children }: Point): Run[] => [
    [/\w[.)]/.test(marker) ? `${marker} ` : ''],
    ...ofNodes(nodes),
    ...children.flatMap(ofPoint),
  ];
  const parts = pastedParts(text, markdownCells());
  return parts.kind === 'table' && pastedParts(withoutListTabs(text)).kind === 'table'
    ? parts.table.rows.flatMap(({ cells }) => cells.flatMap(({ nodes }) => ofNodes(nodes)))
    : readOutline(text).flatMap(ofPoint);
}
