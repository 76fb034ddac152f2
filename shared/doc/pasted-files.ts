// A file that was added by putting a picture into a text belongs to that text (RULES.md, D172). Its entity has the field
// `pasted`, which no record or export has. While no text shows it, it is hidden on reading. No removal is written for that,
// because an offline colleague's text may show the picture, and an undo may bring it back.

import type * as Y from 'yjs';
import type { AttachmentId } from '../domain/ids.ts';
import type { Attachment, Meeting } from '../domain/meeting.ts';
import { confidentialItems, confidentialProposals } from '../domain/plan/confidential.ts';
import { agendaItems } from '../domain/plan/find-item.ts';
import { layoutOf } from '../text/crdt/read/text-index.ts';
import { entityOf } from './schema.ts';
import { allTexts } from './texts.ts';

export function isPasted(doc: Y.Doc, file: AttachmentId): boolean {
  return entityOf(doc, 'attachments', file)?.get('pasted') === true;
}

/** For each file that a text shows, the ids of the items and proposals that have such a text. */
export function placesOfPictures(doc: Y.Doc, { days, proposals }: Meeting): ReadonlyMap<unknown, string[]> {
  const present = new Set<string>([...agendaItems(days), ...proposals].map(({ id }) => id));
  const places = new Map<unknown, string[]>();
  for (const { id, text } of allTexts(doc)) {
    if (!present.has(id) || text.length === 0) continue;
    for (const { fields } of layoutOf(text).lines)
      if (fields.type === 'image') places.set(fields.file, [...(places.get(fields.file) ?? []), id]);
  }
  return places;
}

/** The pasted files that no text shows. A `Meeting` still has them, so that their bytes are kept and synced. */
export function hiddenFiles(doc: Y.Doc, meeting: Meeting): readonly AttachmentId[] {
  const pasted = meeting.attachments.flatMap(({ id }) => (isPasted(doc, id) ? id : []));
  if (pasted.length === 0) return pasted;
  const shown = placesOfPictures(doc, meeting);
  return pasted.filter((id) => !shown.has(id));
}

/** The files, each pasted one under an item that shows it, a public one if there is any. A proposal's has no item. */
export function placedFiles(doc: Y.Doc, meeting: Meeting): readonly Attachment[] {
  if (!meeting.attachments.some(({ id }) => isPasted(doc, id))) return meeting.attachments;
  const [shown, items] = [placesOfPictures(doc, meeting), confidentialItems(meeting.days)];
  const secret = new Set<unknown>([...items, ...confidentialProposals(meeting.proposals, items)]);
  return meeting.attachments.map((file) => {
    const all = shown.get(file.id);
    // Only its confidential item keeps a marked file out of a public text.
    if (!all || !isPasted(doc, file.id) || (file.confidential && secret.has(file.item))) return file;
    const places = all.every((id) => secret.has(id)) ? all : all.filter((id) => !secret.has(id));
    if (file.item && places.includes(file.item)) return file;
    return { ...file, item: agendaItems(meeting.days).find(({ id }) => places.includes(id))?.id ?? null };
  });
}

/** The meeting with its files as lists and exports have them. */
export function withListedFiles(doc: Y.Doc, meeting: Meeting): Meeting {
  const hidden = hiddenFiles(doc, meeting);
  return { ...meeting, attachments: placedFiles(doc, meeting).filter(({ id }) => !hidden.includes(id)) };
}
