// HTML of the clipboard, from whatever app, made into HTML that the schema reads as what was meant: lists, tables, tasks and
// marks. Nothing in it runs, loads or styles anything, not even while it is read. Works on a document that is never shown.

import type { AttachmentId } from '../../../shared/domain/ids.ts';
import type { Person } from '../../../shared/domain/meeting.ts';
import { fieldText, formulaText } from '../../../shared/text/html-as-text.ts';
import { LABEL } from '../copy/copied-html.ts';
import { attributesOf } from './elements.ts';
import { evenTables } from './even-tables.ts';
import { inertPage } from './inert-page.ts';
import { keepLinesApart } from './line-breaks.ts';
import { labelItems, listsByLabel } from './numbered-lists.ts';
import { type Pictures, placePictures } from './pictures.ts';
import { tasksAsActions } from './tasks.ts';
import { wordLists } from './word-lists.ts';

/** `people`: those of the meeting, whom a task may name. `kept`: the embedded pictures that are files by now. */
export function plainHtml(
  html: string,
  people: readonly Person[],
  kept: ReadonlyMap<string, AttachmentId>,
  isIntoTable: boolean,
  isFile?: (id: AttachmentId) => boolean,
): { readonly plain: string; readonly pictures: Pictures } {
  const page = inertPage(html);
  for (const label of page.querySelectorAll(`[${LABEL}]:not(img)`)) label.remove();
  // What comes from an editor like ours is as it is meant.
  const isForeign = !page.querySelector('[data-pm-slice]');
  // Word processors underline every link.
  if (isForeign) for (const line of page.querySelectorAll('a[href] u')) line.replaceWith(...line.childNodes);
  for (const formula of page.querySelectorAll('math')) formula.replaceWith(formulaOf(formula));
  for (const field of page.querySelectorAll('input')) field.before(fieldText(attributesOf(field)));
  if (isForeign) {
    labelItems(page);
    wordLists(page);
    keepLinesApart(page);
  }
  const pictures = placePictures(page, kept, isFile);
  if (isForeign) {
    tasksAsActions(page, people);
    listsByLabel(page);
    evenTables(page, isIntoTable);
  }
  return { plain: page.body.innerHTML, pictures };
}

function formulaOf(node: Node): string {
  if (!(node instanceof Element)) return node.textContent?.trim() ?? '';
  return formulaText(node.localName, [...node.childNodes].filter(isPart).map(formulaOf));
}

function isPart(node: Node): boolean {
  return node instanceof Element || (node instanceof Text && node.data.trim() !== '');
}
