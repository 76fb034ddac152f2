// HTML of the clipboard, from whatever app, made into HTML that the schema reads as what was meant: lists, tables, tasks and
// marks. Nothing in it runs, loads or styles anything, not even while it is read. Works on a document that is never shown.

import type { AttachmentId } from '../../../shared/domain/ids.ts';
import type { Person } from '../../../shared/domain/meeting.ts';
import { LABEL, OWN_COPY } from '../copy/copied-html.ts';
import { evenTables } from './even-tables.ts';
import { inertPage } from './inert-page.ts';
import { keepLinesApart } from './line-breaks.ts';
import { labelItems, listsByLabel } from './numbered-lists.ts';
import { type Pictures, placePictures } from './pictures.ts';
import { tasksAsActions } from './tasks.ts';
import { dropTypedBullets } from './typed-bullets.ts';
import { wordLists } from './word-lists.ts';

export interface PlainHtml {
  readonly plain: string;
  readonly pictures: Pictures;
  /** Copied in another app. */
  readonly isForeign: boolean;
  /** Whether cells point to a merged cell's value. */
  readonly hasPointers: boolean;
}

/** `people`: those of the meeting, whom a task may name. `kept`: the embedded pictures that are files by now. */
export function plainHtml(
  html: string,
  people: readonly Person[],
  kept: ReadonlyMap<string, AttachmentId>,
  isIntoTable: boolean,
  isFile?: (id: AttachmentId) => boolean,
): PlainHtml {
  const page = inertPage(html);
  // Other editors built on ProseMirror, such as Confluence's, write `data-pm-slice` too, so it does not prove that a copy is ours.
  const isForeign = !page.querySelector(`[${OWN_COPY}]`);
  for (const label of page.querySelectorAll(`[${LABEL}]:not(img)`)) label.remove();
  if (isForeign) {
    for (const first of page.querySelectorAll('[data-pm-slice]')) first.removeAttribute('data-pm-slice');
    // Word processors underline every link.
    for (const line of page.querySelectorAll('a[href] u')) line.replaceWith(...line.childNodes);
    labelItems(page);
    dropTypedBullets(page);
    wordLists(page);
    keepLinesApart(page);
  }
  const pictures = placePictures(page, kept, isFile);
  if (isForeign) {
    tasksAsActions(page, people);
    listsByLabel(page);
  }
  const hasPointers = isForeign && evenTables(page, isIntoTable);
  return { plain: page.body.innerHTML, pictures, isForeign, hasPointers };
}
