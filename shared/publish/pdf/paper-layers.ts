// The layers (optional content) of an attached PDF. Its catalog says which are hidden; without that, a reader shows them all.

import { PDFArray, PDFDict, type PDFDocument, PDFName, type PDFObject, type PDFPage } from '@cantoo/pdf-lib';

const key = PDFName.of;
const PROPERTIES = key('OCProperties');

function listAt(dict: PDFObject | undefined, name: string): PDFObject[] {
  const list = dict instanceof PDFDict ? dict.lookup(key(name)) : undefined;
  return list instanceof PDFArray ? list.asArray() : [];
}

/** Copies the paper's pages and adds its layers to the pack's. */
export async function copyPagesWithLayers(pack: PDFDocument, paper: PDFDocument): Promise<PDFPage[]> {
  // Copied as part of a page, the settings refer to the same copies of the layers as the pages do.
  const properties = paper.catalog.lookup(PROPERTIES);
  if (properties) paper.getPage(0).node.set(PROPERTIES, properties);
  const pages = await pack.copyPages(paper, paper.getPageIndices());
  const copied = pages[0]?.node.lookup(PROPERTIES);
  pages[0]?.node.delete(PROPERTIES);
  if (copied instanceof PDFDict) addLayers(pack, copied);
  return pages;
}

function addLayers({ catalog, context }: PDFDocument, added: PDFDict): void {
  const present = catalog.lookupMaybe(PROPERTIES, PDFDict);
  const [before, settings] = [present?.lookup(key('D')), added.lookup(key('D'))];
  const layers = listAt(added, 'OCGs');
  const shown = new Set(listAt(settings, 'ON'));
  const startsHidden = settings instanceof PDFDict && settings.lookup(key('BaseState')) === key('OFF');
  const joined = (name: string): PDFObject[] => [...listAt(before, name), ...listAt(settings, name)];
  const D = {
    OFF: [...joined('OFF'), ...layers.filter((layer) => startsHidden && !shown.has(layer))],
    ...Object.fromEntries(['Order', 'AS', 'RBGroups', 'Locked'].map((name) => [name, joined(name)])),
  };
  catalog.set(PROPERTIES, context.obj({ OCGs: [...listAt(present, 'OCGs'), ...layers], D }));
}
