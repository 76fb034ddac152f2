// OpenDocument text. Tracked changes read as accepted; a finding's line is the number of its paragraph.

import { strFromU8 } from 'fflate';
import { previewOf } from '../../domain/files/file-kinds.ts';
import { message } from '../../i18n/message.ts';
import { formatNumber, LIST_LABEL } from '../../text/list-numbers.ts';
import { marksOfCss, STYLE_TAGS } from '../../text/marks.ts';
import { Refusal } from '../import-problem.ts';
import { isElement, textOf } from '../tree/html-text.ts';
import {
  element,
  type HtmlElement,
  type HtmlNode,
  MAX_NODES,
  parseHtmlFragment,
  spanOf,
} from '../tree/html-tree.ts';
import { type Page, partsOf } from '../tree/page.ts';
import type { Unseen } from '../tree/unseen-nodes.ts';
import { marginFindings, unseenFindings } from './margins.ts';
import { cropOfFrame, pageColor } from './odt-frames.ts';
import { asShown, type PropertiesOf } from './odt-shown.ts';
import { unpackXml } from './office-package.ts';
import type { ReadOptions } from './pdf.ts';
import { collectPictures } from './pictures.ts';

const TAGS = new Map([
  ['table:table', 'table'],
  ['table:table-row', 'tr'],
  ['text:line-break', 'br'],
  ['text:table-of-content', 'nav'],
]);
/** What is no part of the running text. */
const UNSEEN = /^(?:text:(?:tracked-changes|number|[\w-]+-source)|office:forms|dc:|meta:|svg:|table:covered)/;

type Styles = ReadonlyMap<string | undefined, HtmlElement>;

/** The list around a paragraph. `counts` has the number of the last entry at each level. */
interface Numbering {
  readonly style: HtmlElement | undefined;
  readonly counts: number[];
  readonly level: number;
}

export async function readPages(bytes: Uint8Array, options: ReadOptions): Promise<Page[]> {
  const parts = unpackXml(bytes, /^(?:content|styles|META-INF\/manifest)\.xml$/);
  const xml = (name: string): string => strFromU8(parts.get(`${name}.xml`) ?? new Uint8Array());
  if (xml('META-INF/manifest').includes(':encryption-data'))
    throw new Refusal('encrypted', message('import.error.password'));
  const [common, content] = [parseXml(xml('styles')), parseXml(xml('content'))];
  const [body] = findAll(content, /^office:text$/);
  if (!body) throw new Error('No text');
  const styles = findAll([...common, ...content], /^(?:style:style|text:(?:list|outline)-style)$/);
  const { pictures, findings: cropped, take } = collectPictures(bytes, options);
  const named = new Map(styles.map((style) => [style.attrs['style:name'] ?? 'Outline', style]));
  const unseen: Unseen[] = [];
  const styled: PropertiesOf = (name, kind) => propertiesOf(lineageIn(named, name), kind);
  const layouts = findAll(common, /^style:page-layout$/).map((one) =>
    propertiesOf([one], /-layout-properties$/),
  );
  const paper = pageColor(layouts, findAll([...common, body], /^draw:(?!a$|g$)/), styled);
  const shown = ({ children }: HtmlElement): HtmlNode[] => asShown(children, styled, unseen, paper);
  const frames: [HtmlElement, path: string, attrs: Record<string, string>][] = [];
  const nodes = createReader(named, (...frame) => frames.push(frame))(shown(body));
  for (const [frame, path, attrs] of frames)
    Object.assign(attrs, await take(path, cropOfFrame(frame, styled)));
  const margins = findAll(common, /^style:(?:header|footer)(?:-left|-first)?$/);
  const findings = marginFindings(
    margins.map((margin) => textOf(createReader(named, () => {})(shown(margin)))),
  );
  return [
    {
      title: '',
      parts: partsOf(nodes, 1),
      pictures,
      findings: [...findings, ...unseenFindings(unseen), ...cropped],
    },
  ];
}

/** Names with a prefix mean nothing to an HTML parser, which then only needs every end tag. */
function parseXml(xml: string): HtmlNode[] {
  const closed = xml.replace(/<([\w-]+:[\w-]+)(\s[^<>]*)?\/>/g, '<$1$2></$1>');
  return parseHtmlFragment(closed, 1, { nodes: MAX_NODES });
}

function findAll(nodes: readonly HtmlNode[], tag: RegExp): HtmlElement[] {
  return nodes.flatMap((node) =>
    node.type === 'text' ? [] : tag.test(node.tag) ? node : findAll(node.children, tag),
  );
}

/** A style and those that it is based on, the nearest first. */
function lineageIn(styles: Styles, name: string | undefined, depth = 0): HtmlElement[] {
  const style = depth < 10 ? styles.get(name) : undefined;
  return style ? [style, ...lineageIn(styles, style.attrs['style:parent-style-name'], depth + 1)] : [];
}

/** The properties of one kind that these styles set, with the address of a background picture. The first style wins. */
function propertiesOf(look: readonly HtmlElement[], kind = /^style:text-properties$/): HtmlElement['attrs'] {
  const all = look.flatMap(({ children }) => findAll(children, kind));
  const pictures = all.flatMap(({ children }) => findAll(children, /^style:background-image$/));
  return [...all, ...pictures].reduce((won, { attrs }) => {
    // A colour replaces the automatic one of the styles around it.
    const chosen = attrs['fo:color'] && { 'style:use-window-font-color': 'false' };
    return Object.assign({}, chosen, attrs, won);
  }, {});
}

/** `onPicture` gets the attributes of each `<img>`, to add to. */
function createReader(
  styles: Styles,
  onPicture: (frame: HtmlElement, path: string, attrs: Record<string, string>) => void,
): (nodes: readonly HtmlNode[]) => HtmlNode[] {
  let line = 0;
  const counters = new Map<string | undefined, number[]>();
  const outline = { style: styles.get('Outline'), counts: [] };
  const text = (words: string): HtmlNode => ({ type: 'text', text: words });

  const list = ({ attrs, children }: HtmlElement, around?: Numbering): HtmlNode => {
    const name = attrs['text:style-name'];
    const continues = attrs['text:continue-numbering'] === 'true';
    const before = counters.get(attrs['text:continue-list'] ?? (continues ? name : ''));
    const own = around
      ? { ...around, level: around.level + 1 }
      : { style: styles.get(name), counts: before ?? [], level: 0 };
    if (!around) counters.set(name, own.counts).set(attrs['xml:id'] ?? name, own.counts);
    const entries = findAll(children, /^text:list-(?:item|header)$/).map((entry) => {
      const first = entry.children.find((child) => isElement(child));
      const isCounted = entry.tag === 'text:list-item' && !isElement(first, 'text:list');
      const label = isCounted ? nextLabel(own, entry.attrs['text:start-value']) : '';
      return element('li', read(entry.children, [], own, label), line, label ? { [LIST_LABEL]: label } : {});
    });
    return element(entries.some((entry) => entry.attrs[LIST_LABEL]) ? 'ol' : 'ul', entries, line);
  };

  const paragraph = ({ tag, attrs, children }: HtmlElement, label?: string): HtmlNode => {
    const at = ++line;
    const own = lineageIn(styles, attrs['text:style-name']);
    if (own.some((style) => style.attrs['style:name'] === 'Title')) return element('h1', read(children), at);
    if (tag === 'text:p') return element('p', read(children, own), at);
    const level = Math.min(Math.max(Number.parseInt(attrs['text:outline-level'] ?? '', 10) || 1, 1), 10);
    const isCounted = attrs['text:is-list-header'] !== 'true' && textOf(children) !== '';
    const number = label ?? (isCounted ? nextLabel({ ...outline, level: level - 1 }) : '');
    return element(`h${Math.min(level + 1, 6)}`, [text(number && `${number} `), ...read(children)], at);
  };

  /** `look` has the styles of the text around `nodes`, and `label` the number of the list entry that they fill. */
  const read = (nodes: readonly HtmlNode[], look: HtmlElement[] = [], around?: Numbering, label?: string) =>
    nodes.flatMap((node): HtmlNode | HtmlNode[] => {
      if (node.type === 'text')
        return marksOf(look).reduce<HtmlNode>((inner, tag) => element(tag, [inner], line), node);
      const { tag, attrs, children } = node;
      const inner = (): HtmlNode[] => read(children, look);
      switch (tag) {
        case 'text:p':
        case 'text:h':
          return paragraph(node, label);
        case 'text:list':
          return list(node, around);
        case 'text:span':
          return read(children, [...lineageIn(styles, attrs['text:style-name']), ...look]);
        case 'text:s':
        case 'text:tab':
          return text(' ');
        case 'text:a':
          return element('a', inner(), line, { href: attrs['xlink:href'] ?? '' });
        case 'text:note':
          return text(` [${textOf(read(findAll(children, /^text:[ph]$/)))}] `);
        case 'draw:frame': {
          // Its images are one picture in several formats.
          const paths = children.flatMap((child) =>
            isElement(child, 'draw:image') ? (child.attrs['xlink:href'] ?? '') : [],
          );
          const path = paths.find((one) => previewOf(one) === 'image') ?? paths[0];
          if (path === undefined) return inner();
          const alt = textOf(findAll(children, /^svg:(?:title|desc)$/).slice(-1));
          const own: Record<string, string> = alt ? { alt } : {};
          onPicture(node, path, own);
          return element('img', [], line, own);
        }
        case 'table:table-cell': {
          const span = (of: string): string => attrs[`table:number-${of}-spanned`] ?? '1';
          const copies = spanOf(attrs['table:number-columns-repeated']);
          const cell = element('td', inner(), line, { colspan: span('columns'), rowspan: span('rows') });
          return [cell, ...Array.from({ length: copies - 1 }, () => element('td', [], line))];
        }
        default: {
          const own = TAGS.get(tag);
          const at = line + 1;
          return own ? element(own, inner(), at) : UNSEEN.test(tag) ? [] : inner();
        }
      }
    });
  return read;
}

function marksOf(look: readonly HtmlElement[]): string[] {
  const properties = propertiesOf(look);
  const value = (name: string): string => properties[name] ?? '';
  const css = ['font-weight', 'font-style', 'background-color'].map(
    (name) => `${name}:${value(`fo:${name}`)}`,
  );
  const hasLine = (kind: string): boolean => !/^(?:none)?$/.test(value(`style:text-${kind}-style`));
  const position = value('style:text-position');
  return [
    ...marksOfCss(css.join(';')).map((mark) => STYLE_TAGS[mark]),
    ...(hasLine('underline') ? ['u'] : []),
    ...(hasLine('line-through') ? ['s'] : []),
    ...(/^(?:super|[1-9])/.test(position) ? ['sup'] : /^(?:sub|-)/.test(position) ? ['sub'] : []),
  ];
}

/** Counts an entry, and gives the label that it shows; '' for a bullet. */
function nextLabel({ style, counts, level }: Numbering, restart?: string): string {
  const levels = findAll(style?.children ?? [], /-level-style/);
  const rule = (at: number) => levels.find(({ attrs }) => attrs['text:level'] === `${at + 1}`)?.attrs ?? {};
  const start = (at: number): number => Number(rule(at)['text:start-value'] ?? 1);
  counts[level] = restart ? Number(restart) : (counts[level] ?? start(level) - 1) + 1;
  counts.length = level + 1;
  const own = rule(level);
  if (!own['style:num-format']) return '';
  const numbers = Array.from(counts, (count, at) =>
    formatNumber(count ?? start(at), rule(at)['style:num-format'] ?? ''),
  ).slice(-Number(own['text:display-levels'] ?? 1));
  return `${own['style:num-prefix'] ?? ''}${numbers.join('.')}${own['style:num-suffix'] ?? ''}`.trim();
}
