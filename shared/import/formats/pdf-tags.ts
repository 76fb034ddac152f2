// A page of a tagged PDF as HTML: its headings, paragraphs, lists, tables, links, and bold and struck words.

import type {
  PDFPageProxy,
  StructTreeContent,
  StructTreeNode,
  TextItem,
} from 'pdfjs-dist/types/src/display/api.js';
import type { ShownItem } from './pdf-shown.ts';

export interface TaggedPage {
  readonly html: string;
  /** What belongs to no tag: the page's header and footer. */
  readonly margin: string;
}

/** Stands for tagged content without text, such as a drawn checkbox. */
export const DRAWING = '<wbr>';
/** The target of every link within the document. */
export const INNER_TARGET = 'inside';

const ELEMENTS: Readonly<Record<string, string>> = {
  ...{ P: 'p', H1: 'h1', H2: 'h2', H3: 'h3', H4: 'h4', H5: 'h5', H6: 'h6' },
  ...{ Table: 'table', THead: 'thead', TR: 'tr', TH: 'th', TD: 'td', LI: 'li' },
};

/** A line that ends in one of these was wrapped without a space. */
const WRAPPED_IN_WORD = /(?<=\S[-/]|[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Thai}。、])(<\/\w+>)?\n/gu;

const SMALL_POINTS = 7.9;
/** Room for words that no-break spaces hold together, such as a date. */
const PHRASE_POINTS = 130;

const escaped = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');

/** `items` are read with `includeMarkedContent`. `null` for a page without tags. */
export async function readTags(
  page: PDFPageProxy,
  items: readonly ShownItem[],
  isBold: (font: string) => boolean,
): Promise<TaggedPage | null> {
  const tree: StructTreeNode | null = await page.getStructTree();
  if (!tree?.children.length) return null;
  const texts = new Map<string, string>();
  const open: (string | null)[] = [];
  const early = earlyBreaks(items);
  for (const item of items) {
    if (!('str' in item)) {
      if (item.type === 'endMarkedContent') open.pop();
      else open.push(item.id);
      continue;
    }
    const id = open.findLast(Boolean) ?? '';
    const text = id ? escaped(item.str) : item.str;
    const style = isBold(item.fontName) ? 'strong' : item.height < SMALL_POINTS && 'small';
    const words = id && item.isStruck ? text.replace(/\S(?:.*\S)?/, '<s>$&</s>') : text;
    const shown = id && text.trim() && style ? `<${style}>${words}</${style}>` : words;
    const end = early.has(item) ? '\r' : item.hasEOL ? '\n' : '';
    texts.set(id, `${texts.get(id) ?? ''}${shown}${end}`);
  }
  const links: { id: string; url?: string }[] = await page.getAnnotations().catch(() => []);
  const urls = new Map(links.map(({ id, url }) => [id, url]));

  const write = (node: StructTreeNode | StructTreeContent): string => {
    if (!('role' in node)) return node.type === 'content' ? (texts.get(node.id) ?? DRAWING) : '';
    if (node.role === 'Lbl') return '';
    const parts = node.children.map(write);
    // Only the last column reaches the margin, so the others end every line early.
    const inner = parts
      .map((part, at) => (node.role === 'TR' && at < parts.length - 1 ? part.replaceAll('\r', '\n') : part))
      .join('');
    // The tree of a page has the rows of earlier pages too, without their words.
    if (['TR', 'THead', 'L', 'LI'].includes(node.role) && inner.replace(/<[^>]*>/g, '').trim() === '')
      return '';
    if (node.role === 'Link') {
      const url = node.children.flatMap((child) => ('id' in child && urls.get(idOf(child))) || []).at(0);
      const [, space = '', words = ''] = /^(\s*)(.*)$/s.exec(inner) ?? [];
      return `${space}<a href="${escaped(url ?? `#${INNER_TARGET}`)}">${words}</a>`;
    }
    if (node.role === 'L') {
      const start = Number.parseInt(labelOf(node, texts), 10);
      return Number.isNaN(start) ? `<ul>${inner}</ul>` : `<ol start="${start}">${inner}</ol>`;
    }
    const name = Object.hasOwn(ELEMENTS, node.role) ? ELEMENTS[node.role] : undefined;
    if (name === undefined) return inner;
    const words = /^(?:h\d|th)$/.test(name)
      ? inner.replace(/<\/?strong>/g, '').replaceAll('\r', '\n')
      : inner;
    return `<${name}>${words.replace(/^(<wbr>)?\s+/, '$1').trimEnd()}</${name}>`;
  };
  const html = write(tree)
    .replace(/<\/s>([ \n]*)<s>/g, '$1')
    .replace(WRAPPED_IN_WORD, '$1')
    .replaceAll('\n', ' ')
    .replaceAll('\r', '<br>');
  return { html, margin: (texts.get('') ?? '').replace(/\s+/g, ' ').trim() };
}

/** Where somebody broke the line: the next word would have had room, or is a label. */
function earlyBreaks(items: readonly ShownItem[]): ReadonlySet<TextItem> {
  const pieces = items.filter((item) => 'str' in item);
  const rightOf = ({ transform, width }: TextItem): number => transform[4] + width;
  const edge = pieces.reduce((most, piece) => Math.max(most, rightOf(piece)), 0);
  const early = new Set<TextItem>();
  let [right, lineEnd] = [0, null as TextItem | null];
  for (const [at, piece] of pieces.entries()) {
    if (piece.str.trim() !== '') {
      const word = (piece.width * piece.str.search(/ |$/)) / piece.str.length;
      const bound = lineEnd ? boundWidth(pieces, at) : 0;
      const hasRoom = right + Math.max(word * 1.3, PHRASE_POINTS, bound) < edge;
      if (lineEnd && (hasRoom || isLabel(pieces, at))) early.add(lineEnd);
      [right, lineEnd] = [rightOf(piece), null];
    }
    if (piece.hasEOL) lineEnd = piece;
  }
  return early;
}

/** A link is a piece of its own, so its label ends at the colon. */
function isLabel(pieces: readonly TextItem[], at: number): boolean {
  const [first = '', ...next] = pieces.slice(at, at + 4).map(({ str }) => str);
  return /^\p{Lu}\p{L}+:\s/u.test(first) || /^\p{Lu}\p{L}+:\s*https?:/u.test(first + next.join(''));
}

/** A word before a "·" moves to the next line with what follows it. This is the width of a line that starts so, or else 0. */
function boundWidth(pieces: readonly TextItem[], start: number): number {
  let [text, width] = ['', 0];
  for (let at = start; at < pieces.length; at += 1) {
    text += pieces[at]?.str;
    width += pieces[at]?.width ?? 0;
    if (pieces[at]?.hasEOL) break;
  }
  return /^\S+(?:\s\S+){0,3}\s·\s/u.test(text) ? width * 1.05 : 0;
}

/** pdf.js prefixes the id of an annotation in the tree. */
const idOf = ({ id }: StructTreeContent): string => id.replace(/^pdfjs_internal_id_/, '');

/** The bullet or number of a list's first entry. */
function labelOf(list: StructTreeNode, texts: ReadonlyMap<string, string>): string {
  const [entry] = list.children;
  const label = entry && 'role' in entry ? entry.children[0] : undefined;
  if (!label || !('role' in label) || label.role !== 'Lbl') return '';
  return label.children.map((child) => ('id' in child ? texts.get(child.id) : '')).join('');
}
