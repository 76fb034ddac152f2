// What a published version has to keep back for confidential text that the meeting no longer shows. What it still shows is
// compared when a copy is made (publish/versions/later-marks.ts).

import * as Y from 'yjs';
import type { Publication } from '../../domain/meeting.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import { passagesOf, placesOf, thaw } from '../../domain/versions/frozen.ts';
import { createFinder, movedPassages } from '../../domain/versions/moved.ts';
import { passagesIn } from '../../domain/versions/passages.ts';
import { readRichText } from '../../text/crdt/read/read-rich-text.ts';
import { findSecrets } from '../confidential.ts';
import { PURGE } from '../origins.ts';
import { withListedFiles } from '../pasted-files.ts';
import { readMeeting } from '../read-meeting.ts';
import { readRows } from '../rows.ts';
import { entityOf } from '../schema.ts';
import { allTexts } from '../texts.ts';

const ROOTS = ['items', 'proposals', 'attachments'] as const;

function shownIds(doc: Y.Doc): ReadonlySet<string> {
  const { days, proposals, attachments } = withListedFiles(doc, readMeeting(doc));
  return new Set([...agendaItems(days), ...proposals, ...attachments].map(({ id }) => id));
}

/** Of `fields`, and of the texts of the entities `ids`. */
function passagesWith(doc: Y.Doc, fields: unknown, ids: ReadonlySet<string>): readonly string[] {
  const texts = allTexts(doc).flatMap(({ id, text }) =>
    ids.has(id) && text.length > 0 ? readRichText(text).doc : [],
  );
  const files = [...readRows(doc).attachments.values()].map(({ value }) => value);
  return [...passagesIn([fields, texts], files).keys()];
}

export function shownPassages(doc: Y.Doc): ReadonlySet<string> {
  return new Set(passagesWith(doc, withListedFiles(doc, readMeeting(doc)), shownIds(doc)));
}

/** Deleted ones included. */
function secretRows(doc: Y.Doc): readonly { readonly id: string }[] {
  const rows = readRows(doc);
  const secrets = findSecrets(rows);
  return ROOTS.flatMap((root) => [...rows[root].values()].filter(({ id }) => secrets[root].has(id)));
}

export function deletedSecrets(doc: Y.Doc): readonly string[] {
  const shown = shownIds(doc);
  return secretRows(doc).flatMap(({ id }) => (shown.has(id) ? [] : id));
}

/** With what a deletion has only hidden so far. */
function everTyped(text: Y.XmlFragment): readonly string[] {
  const lettersOf = (strand: Y.Text): string =>
    strand
      .toDelta()
      .map(({ insert }: { insert: unknown }) => (typeof insert === 'string' ? insert : ' '))
      .join('');
  return text.toArray().flatMap((strand) => (strand instanceof Y.Text ? lettersOf(strand) : []));
}

/** Stores in each version of a meeting the places of the lines that have left it, and now stand in its closed `session`. */
export function withholdClosedLines(doc: Y.Doc, session: Y.Doc): void {
  const { publications } = readMeeting(doc);
  if (publications.length === 0) return;
  const isOpen = createFinder(shownPassages(doc));
  const isClosed = createFinder(passagesWith(session, null, shownIds(session)));
  for (const publication of publications) {
    const [frozen, known] = [thaw(publication), publication.withheld ?? []];
    const places = (frozen ? placesOf(frozen) : []).flatMap(([place, words]) =>
      isClosed(words) && !isOpen(words) && !known.includes(place) ? place : [],
    );
    const entity = places.length > 0 ? entityOf(doc, 'publications', publication.id) : null;
    if (entity) doc.transact(() => entity.set('withheld', [...known, ...places].sort()), PURGE);
  }
}

export function withWithheld(doc: Y.Doc, publications: readonly Publication[]): readonly Publication[] {
  const secrets = secretRows(doc);
  if (secrets.length === 0) return publications;
  const [deleted, open, { people }] = [deletedSecrets(doc), shownPassages(doc), readMeeting(doc)];
  const isSecret = ({ id }: { readonly id: string }): boolean => secrets.some((row) => row.id === id);
  const wasSecret = createFinder(
    allTexts(doc).flatMap((each) => (isSecret(each) ? everTyped(each.text) : [])),
  );
  return publications.map((publication) => {
    const frozen = thaw(publication);
    if (!frozen) return publication;
    const { days, proposals, attachments } = frozen.record;
    const gone = new Set(deleted.filter((id) => !frozen.deleted?.includes(id)));
    const isGone = ({ id }: { readonly id: string }): boolean => gone.has(id);
    const parts = [...agendaItems(days), ...proposals, ...attachments];
    const then = [...passagesIn(parts.filter(isGone), attachments).keys()];
    const moved = new Set(
      movedPassages(
        frozen.record,
        { open: new Set(passagesOf(frozen).keys()), secret: then, people: frozen.record.people },
        { open, secret: passagesWith(doc, secrets.filter(isGone), gone), people },
      ),
    );
    // A name or a title that confidential lines only referred to has not gone there.
    const lines = passagesIn(parts.filter(isSecret), attachments);
    const wasReferredTo = createFinder(lines.keys());
    const names = frozen.record.people.flatMap(({ id, name }) =>
      people.some((each) => each.id === id) ? name : [],
    );
    const wasTyped = (words: string): boolean =>
      wasSecret(words) && !names.includes(words) && (lines.has(words) || !wasReferredTo(words));
    const places = placesOf(frozen).flatMap(([place, words]) =>
      moved.has(words) || (!open.has(words) && wasTyped(words)) ? place : [],
    );
    const withheld = new Set([...(publication.withheld ?? []), ...gone, ...places]);
    const isSame = withheld.size === (publication.withheld?.length ?? 0);
    return isSame ? publication : { ...publication, withheld: [...withheld].sort() };
  });
}
