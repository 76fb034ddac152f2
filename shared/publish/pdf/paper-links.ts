// The bookmarks and inner links of an attached PDF. Their targets are held as page numbers while the pages are copied: a
// reference to a page would be copied as a second page that is in no document.

import {
  PDFArray,
  PDFDict,
  type PDFDocument,
  PDFHexString,
  PDFName,
  PDFNumber,
  type PDFObject,
  type PDFPage,
  PDFRef,
  PDFString,
} from '@cantoo/pdf-lib';

/** A page's index, and how to show it. */
type Target = readonly [page: PDFNumber, ...view: PDFObject[]];

export interface Bookmark {
  readonly title: string;
  readonly target: Target | null;
  readonly children: readonly Bookmark[];
}

const MAX_DEPTH = 32;
const key = PDFName.of;
const at = (dict: PDFObject | undefined, name: string): PDFObject | undefined =>
  dict instanceof PDFDict ? dict.lookup(key(name)) : undefined;
const listOf = (array: PDFObject | undefined): readonly (PDFObject | undefined)[] =>
  array instanceof PDFArray ? array.asArray().map((_, index) => array.lookup(index)) : [];
const textOf = (text: PDFObject | undefined): string =>
  text instanceof PDFString || text instanceof PDFHexString || text instanceof PDFName
    ? text.decodeText()
    : '';
const annotationsOf = ({ node }: PDFPage): readonly PDFDict[] =>
  listOf(at(node, 'Annots')).filter((each) => each instanceof PDFDict);

function nameTree(paper: PDFDocument, name: string): ReadonlyMap<string, PDFObject | undefined> {
  const entries = new Map<string, PDFObject | undefined>();
  // A set is visited to its end while it grows, and holds no node twice.
  const nodes = new Set([at(at(paper.catalog, 'Names'), name)]);
  for (const node of nodes) {
    const pairs = listOf(at(node, 'Names'));
    for (let index = 0; index < pairs.length; index += 2) entries.set(textOf(pairs[index]), pairs[index + 1]);
    for (const kid of listOf(at(node, 'Kids'))) nodes.add(kid);
  }
  return entries;
}

export function embeddedFileNames(paper: PDFDocument): readonly string[] {
  return [...nameTree(paper, 'EmbeddedFiles')].map(([name, file]) => textOf(at(file, 'UF')) || name);
}

/** Points the paper's links at page numbers, and returns its bookmarks. */
export function detachLinks(paper: PDFDocument): readonly Bookmark[] {
  const pages = new Map<PDFObject | undefined, number>(
    paper.getPages().map(({ node }, index) => [node, index]),
  );
  const named = nameTree(paper, 'Dests');
  const destinationOf = (holder: PDFObject) =>
    at(holder, 'Dest') ?? (at(at(holder, 'A'), 'S') === key('GoTo') ? at(at(holder, 'A'), 'D') : undefined);
  const targetOf = (holder: PDFObject): Target | null => {
    const given = destinationOf(holder);
    const found =
      given instanceof PDFArray
        ? given
        : (named.get(textOf(given)) ?? at(at(paper.catalog, 'Dests'), textOf(given)));
    const [page, ...view] = listOf(at(found, 'D') ?? found);
    const index = page instanceof PDFNumber ? page.asNumber() : pages.get(page);
    const plain = view.flatMap((part) =>
      !part || part instanceof PDFDict || part instanceof PDFArray ? [] : part,
    );
    return index === undefined ? null : [PDFNumber.of(index), ...plain];
  };
  const seen = new Set<PDFObject>();
  const bookmarksUnder = (parent: PDFObject | undefined, depth: number): readonly Bookmark[] => {
    const found: Bookmark[] = [];
    for (
      let node = at(parent, 'First');
      node instanceof PDFDict && !seen.has(node);
      node = at(node, 'Next')
    ) {
      seen.add(node);
      const children = depth < MAX_DEPTH ? bookmarksUnder(node, depth + 1) : [];
      found.push({ title: textOf(at(node, 'Title')), target: targetOf(node), children });
    }
    return found;
  };
  const bookmarks = bookmarksUnder(at(paper.catalog, 'Outlines'), 0);
  for (const annotation of paper.getPages().flatMap(annotationsOf)) {
    const target = targetOf(annotation);
    const dropped = destinationOf(annotation) ? ['A', 'Dest'] : [];
    for (const name of ['P', 'StructParent', ...dropped]) annotation.delete(key(name));
    if (target) annotation.set(key('Dest'), paper.context.obj([...target]));
  }
  return bookmarks;
}

/** Points the links of the copied `pages` at them, and adds the paper's bookmark, closed, with its own below it. */
export function attachLinks(
  pack: PDFDocument,
  pages: readonly PDFPage[],
  title: string,
  children: readonly Bookmark[],
): void {
  const { context, catalog } = pack;
  const pointAt = (holder: PDFDict, [index, ...view]: readonly PDFObject[]): void => {
    const page = index instanceof PDFNumber ? pages[index.asNumber()] : undefined;
    if (page) holder.set(key('Dest'), context.obj([page.ref, ...view]));
    else holder.delete(key('Dest'));
  };
  for (const annotation of new Set(pages.flatMap(annotationsOf))) {
    const target = at(annotation, 'Dest');
    if (target instanceof PDFArray) pointAt(annotation, target.asArray());
  }
  const append = (parentRef: PDFRef, bookmark: Bookmark): void => {
    const parent = context.lookup(parentRef, PDFDict);
    const entry = context.obj({ Title: PDFHexString.fromText(bookmark.title), Parent: parentRef });
    const [ref, last] = [context.register(entry), parent.get(key('Last'))];
    pointAt(entry, bookmark.target ?? []);
    if (last) {
      entry.set(key('Prev'), last);
      context.lookup(last, PDFDict).set(key('Next'), ref);
    } else parent.set(key('First'), ref);
    parent.set(key('Last'), ref);
    if (bookmark.children.length > 0) entry.set(key('Count'), PDFNumber.of(-bookmark.children.length));
    for (const child of bookmark.children) append(ref, child);
  };
  const rootRef = catalog.get(key('Outlines'));
  if (!(rootRef instanceof PDFRef)) throw new Error('The agenda has no bookmarks to continue.');
  append(rootRef, { title, target: [PDFNumber.of(0), key('Fit')], children });
  const root = context.lookup(rootRef, PDFDict);
  root.set(key('Count'), PDFNumber.of(root.lookup(key('Count'), PDFNumber).asNumber() + 1));
}
