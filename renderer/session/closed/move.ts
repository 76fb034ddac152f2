// Moves a closed item's words between the open meeting and the closed one.
//
// The rule: words are blanked only when the other document has exactly those words on the disk. So after a crash they are in
// one document or in both, and moving them again adds nothing twice.

import type * as Y from 'yjs';
import {
  CLOSED_WITH,
  closedNotesOf,
  digestOf,
  ERASING,
  NOTE,
  wasReopened,
} from '../../../shared/doc/closed/closed-items.ts';
import { readSources } from '../../../shared/doc/closed/copied-lines.ts';
import { eraseMovedText } from '../../../shared/doc/closed/erase-moved.ts';
import {
  blankWords,
  copyWords,
  hadWords,
  hasCoveredTitle,
  hasOwnMinutes,
  passagesInVersion,
  readWords,
  writersOfStrays,
  writersOfWords,
} from '../../../shared/doc/closed/move-words.ts';
import { writeDerived } from '../../../shared/doc/derived-writes.ts';
import { PURGE } from '../../../shared/doc/origins.ts';
import { readVotes } from '../../../shared/doc/read-floor.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { entityOf } from '../../../shared/doc/schema.ts';
import { eraseFromVersions } from '../../../shared/doc/versions/later-changes.ts';
import { readVoteNote, writeVoteNote } from '../../../shared/doc/vote-notes.ts';
import type { Session } from '../../../shared/domain/closed/entries.ts';
import { hasWords, type Words } from '../../../shared/domain/closed/words.ts';
import type { ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import type { Attachment } from '../../../shared/domain/meeting.ts';
import { passagesOnlyInVersions } from '../../../shared/domain/versions/frozen.ts';
import { meetingLanguage } from '../../../shared/publish/labels/meeting-language.ts';
import { sealRecord } from '../../../shared/publish/published.ts';
import { updateMemory } from '../library/rooms/shared-meetings.ts';
import { type ClosedServices, type Holder, storedHolder } from './holder.ts';

/** How often a move begins again because somebody typed while the disk was awaited. The next reconciliation goes on. */
const ATTEMPTS = 4;

/** The hashes of the files that this device lacks. With `to`, it copies the others there. */
export async function copyFiles(
  { library }: ClosedServices,
  files: readonly Attachment[],
  from: MeetingId,
  to: MeetingId | null,
): Promise<readonly string[]> {
  const missing: string[] = [];
  for (const { sha256, type } of files) {
    const bytes = sha256 && (await library.shelf(from).get(sha256));
    if (bytes && to) await library.shelf(to).put(bytes, type);
    if (sha256 && !bytes) missing.push(sha256);
  }
  return missing;
}

function without(words: Words, missing: readonly string[]): Words {
  return { ...words, attachments: words.attachments.filter(({ sha256 }) => !missing.includes(sha256 ?? '')) };
}

/** Erases what was blanked or deleted of the items, and what only the published versions still have of them. */
export function eraseMoved({ newId, now }: ClosedServices, doc: Y.Doc, covered: readonly ItemId[]): void {
  const record = readRecord(doc);
  const theirs = new Set(record.publications.flatMap((each) => passagesInVersion(each, covered)));
  const gone = passagesOnlyInVersions(record).flatMap(({ words }) => (theirs.has(words) ? words : []));
  eraseFromVersions(doc, newId(), gone, sealRecord(record));
  eraseMovedText(doc, now(), covered);
}

interface Moving {
  /** Ends the move. The words may be those that a reopening has just returned, and the next reconciliation decides. */
  isCalledOff?(doc: Y.Doc): boolean;
  /** Runs in the same task as the blanking. */
  onBlanked?(doc: Y.Doc): void;
}

export async function moveIn(
  services: ClosedServices,
  open: Holder,
  { session, item, parent }: Session,
  covered: readonly ItemId[],
  { isCalledOff, onBlanked }: Moving = {},
): Promise<void> {
  const key = NOTE.moved(item);
  let earlier: Words | undefined;
  for (let attempt = 0; attempt < ATTEMPTS; attempt += 1) {
    const { all, note, hasTraces, isOlder, sources, isOff } = await open.read((doc) => {
      const noted = closedNotesOf(doc).get(key);
      const isFirst = noted === undefined && hadWords(doc, covered);
      const isStale = noted === ERASING || hasCoveredTitle(doc, covered);
      const isOlder = hasOwnMinutes(doc, covered);
      const [all, sources] = [readWords(doc, covered), readSources(doc, covered)];
      return { all, sources, note: noted, hasTraces: isFirst || isStale, isOlder, isOff: isCalledOff?.(doc) };
    });
    if (isOff) return;
    const missing = await copyFiles(services, all.attachments, open.id, session);
    if (missing.length > 0)
      await updateMemory(services.library, open.id, ({ wantedFiles }) => ({
        wantedFiles: [...new Set([...wantedFiles, ...missing])],
      }));
    const words = without(all, missing);
    if (note === digestOf(words) && !hasTraces) return;
    const isFirst = note === undefined;
    // As the app's own write, so that two readers who move the same words write them once.
    if (hasWords(words))
      await storedHolder(services, session).edit((doc) =>
        writeDerived(doc, (to) => copyWords(to, words, isFirst, { earlier, isOlder, sources })),
      );
    earlier = words;
    let isMoved = false;
    await open.edit((doc) => {
      const left = (): string => digestOf(without(readWords(doc, covered), missing));
      if (left() !== digestOf(words) || isCalledOff?.(doc)) return;
      const [notes, erases] = [closedNotesOf(doc), hasTraces || hasWords(words)];
      const writers =
        isFirst && !parent ? [] : [...writersOfWords(doc, words), ...writersOfStrays(doc, covered)];
      const language = meetingLanguage(readRecord(doc), 'en');
      doc.transact(() => {
        blankWords(doc, covered, words, language);
        for (const slot of covered.slice(1)) entityOf(doc, 'items', slot)?.set(CLOSED_WITH, item);
        for (const user of writers) notes.set(NOTE.exposed(item, user), true);
        for (const { sha256 } of words.attachments) if (sha256) notes.set(NOTE.file(sha256), true);
        if (isFirst && isOlder) notes.set(NOTE.begun(session), true);
        if (erases) notes.set(key, ERASING);
      }, PURGE);
      if (erases) eraseMoved(services, doc, covered);
      doc.transact(() => notes.set(key, left()), PURGE);
      onBlanked?.(doc);
      isMoved = true;
    });
    if (isMoved) return;
  }
}

/** Moves a reopened session's words back, once. What a reader writes there afterwards moves only as `late` (late-words.ts). */
export async function moveOut(
  services: ClosedServices,
  open: Holder,
  { session }: Pick<Session, 'session'>,
  covered: readonly ItemId[],
  late?: Words,
): Promise<void> {
  const closed = storedHolder(services, session);
  for (let attempt = 0; attempt < ATTEMPTS; attempt += 1) {
    const [all, votes] = await closed.read(
      (doc) =>
        [
          late ? attempt === 0 && late : !wasReopened(doc) && readWords(doc, covered),
          readVotes(doc).map(({ ref }) => [ref.id, readVoteNote(doc, ref.id)] as const),
        ] as const,
    );
    if (!all) return;
    const missing = await copyFiles(services, all.attachments, session, open.id);
    const words = without({ ...all, people: [] }, missing);
    await open.edit((doc) =>
      doc.transact(() => {
        copyWords(doc, { ...words, people: all.people }, !late);
        for (const [motion, note] of votes) if (note) writeVoteNote(doc, motion, note);
        for (const { sha256 } of words.attachments) if (sha256) closedNotesOf(doc).delete(NOTE.file(sha256));
      }, PURGE),
    );
    await closed.edit((doc) => {
      if (digestOf(readWords(doc, covered)) !== digestOf(all)) return;
      doc.transact(() => {
        blankWords(doc, covered, words, 'en');
        closedNotesOf(doc).set(NOTE.returned, true);
      }, PURGE);
    });
  }
}
