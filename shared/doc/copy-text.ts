import type * as Y from 'yjs';
import type { NewId } from '../domain/ids.ts';
import { NODES_WITH_ID } from '../text/nodes-with-id.ts';
import { elementsOf, setAttr } from './texts.ts';

/**
 * Puts a copy of one text into another, in place of what is there. Content this version does not know is copied as it
 * is; decisions, action items and remarks of the copy are new ones, so they get ids of their own.
 */
export function copyText(from: Y.XmlFragment, to: Y.XmlFragment, newId: NewId): void {
  const copies = from.toArray().map((child) => child.clone() as Part);
  if (to.length > 0) to.delete(0, to.length);
  to.insert(0, copies);
  for (const element of elementsOf(to, NODES_WITH_ID)) setAttr(element, 'id', newId());
}

/** Puts below a text what another says beyond it. Nothing that is there is touched: somebody may be writing in it. */
export function addText(from: Y.XmlFragment, to: Y.XmlFragment, newId: NewId): void {
  if (to.toArray().every(isBlank)) {
    copyText(from, to, newId);
    return;
  }
  const said = new Set(to.toArray().map(wordsOf));
  const copies = from.toArray().filter((part) => !isBlank(part) && !said.has(wordsOf(part)));
  const known = new Set(elementsOf(to, NODES_WITH_ID));
  to.push(copies.map((part) => part.clone() as Part));
  for (const element of elementsOf(to, NODES_WITH_ID))
    if (!known.has(element)) setAttr(element, 'id', newId());
}

type Part = Y.XmlElement | Y.XmlText;

/** A copy has other ids and says the same. */
function wordsOf(part: unknown): string {
  return String(part).replace(/ id="[^"]*"/g, '');
}

function isBlank(part: unknown): boolean {
  return /^<paragraph>\s*<\/paragraph>$/.test(String(part));
}
