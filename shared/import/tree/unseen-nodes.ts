// Takes out of parsed HTML what a reader does not see, by the rules of a paste (text/unseen-html.ts) and by its colours, and tells what that was.

import { type DefaultTreeAdapterTypes as Parsed, defaultTreeAdapter as tree } from 'parse5';
import type { StyleOf } from '../../text/style-sheets.ts';
import { type Ink, inkOf, PLAIN_INK, type UnseenKind, unseenAs } from '../../text/unseen-html.ts';
import { colorsOf, type HtmlColors, PAGE_COLORS } from './html-colors.ts';
import { isInvisibleOn } from './ink.ts';

export interface Unseen {
  readonly kind: UnseenKind;
  readonly line: number | null;
  readonly text: string;
}

/** Elements whose content is never read as text. */
export const NO_TEXT: ReadonlySet<string> = new Set(
  'head script style template noscript iframe object embed svg canvas audio video datalist'.split(' '),
);
/** Office's conditions, the clipboard's bounds, and markup or declarations that a parser reads as comments. */
const FOR_PROGRAMS = /^(?:\[(?:if|endif)|\?|(?:Start|End)Fragment)/;

export const attributesOf = ({ attrs }: Parsed.Element): Record<string, string> =>
  Object.fromEntries(attrs.map(({ name, value }) => [name, value]));

export function removeUnseen(root: Parsed.ParentNode, styleOf: StyleOf, knowsColors = false): Unseen[] {
  const unseen: Unseen[] = [];
  const found = (kind: UnseenKind, node: Parsed.ChildNode, text = wordsOf(node)): void => {
    if (/[\p{L}\p{N}]/u.test(text))
      unseen.push({ kind, line: node.sourceCodeLocation?.startLine ?? null, text });
  };
  const visit = (parent: Parsed.ParentNode, ink: Ink, colors: HtmlColors): void => {
    const isClear = (ink.isClear || isInvisibleOn(colors.ink, colors.paper)) && !ink.isPainted;
    parent.childNodes = parent.childNodes.filter((node) => {
      if (tree.isCommentNode(node) && !FOR_PROGRAMS.test(node.data)) found('comment', node, node.data);
      if (tree.isTextNode(node) && (ink.isInvisible || ink.hasNoSize || isClear)) {
        found('hidden', node);
        node.value = ' ';
      }
      if (!tree.isElementNode(node) || NO_TEXT.has(node.tagName)) return true;
      const [tag, attrs] = [node.tagName, attributesOf(node)];
      // A page that hides itself waits for its script.
      const style = /^(?:html|body)$/.test(tag) ? '' : styleOf(tag, attrs, (one) => matches(node, one));
      const kind = unseenAs(tag, attrs, style);
      if (kind) found(kind, node);
      else {
        const own = knowsColors
          ? colorsOf(tag, attrs, style, colors)
          : colorsOf(tag, attrs, attrs.style ?? '');
        visit(node, inkOf(tag, attrs, style, ink), own);
      }
      return !kind;
    });
  };
  visit(root, PLAIN_INK, PAGE_COLORS);
  return unseen;
}

function wordsOf(node: Parsed.ChildNode): string {
  if (tree.isTextNode(node)) return node.value;
  if (!tree.isElementNode(node) || NO_TEXT.has(node.tagName)) return '';
  return (
    node.childNodes.map(wordsOf).join('') + (/^(?:p|div|li|t[dh]|br|h\d)$/.test(node.tagName) ? ' ' : '')
  );
}

/** Knows tags, classes and ids, and the descendant and child combinators: `.tabs > div.open p`. */
function matches(element: Parsed.Element, selector: string): boolean {
  if (selector.length > 200 || /[^\w\s.#>*-]/.test(selector)) return false;
  let node: Parsed.ParentNode | null = element;
  let isNext = true;
  for (const step of (selector.match(/>|[^\s>]+/g) ?? []).reverse()) {
    if (step !== '>') {
      for (; node && !fits(node, step); node = tree.getParentNode(node)) if (isNext) return false;
      if (!node) return false;
      node = tree.getParentNode(node);
    }
    isNext = step === '>';
  }
  return true;
}

function fits(node: Parsed.ParentNode, compound: string): boolean {
  if (!tree.isElementNode(node)) return false;
  const { id, class: classes = '' } = attributesOf(node);
  const names = ['*', node.tagName, `#${id}`, ...classes.split(/\s+/).map((name) => `.${name}`)];
  return compound.split(/(?=[.#])/).every((name) => names.includes(name));
}
