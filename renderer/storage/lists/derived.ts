// What is kept of a meeting beside its document, so that lists, registers and search across meetings need not read every
// document: caches, made of the meeting alone, thrown away and made anew at any time.

import type * as Y from 'yjs';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { readRegister, readSeriesFacts } from '../../../shared/doc/series/read-register.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { type Passage, passagesOf } from '../../../shared/domain/search/passages.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { keptFiles } from '../../../shared/domain/versions/frozen.ts';
import type { LibraryDb, SummaryRow } from '../library-db.ts';
import { buildFacts, type MeetingFacts } from './meeting-summary.ts';

export interface Derived {
  readonly summary: MeetingFacts;
  readonly register: Omit<MeetingRegister, 'meeting'>;
  readonly passages: readonly Passage[];
  /** Content hashes of its files: their bytes stay as long as a meeting or a version lists them (unused-blobs.ts). */
  readonly files: readonly string[];
}

/** Goes up when what is derived changes its form: everything that was kept in another form is made anew. */
export const DERIVED_FORM = 34;

export function derive(id: MeetingId, doc: Y.Doc, updatedAt: Instant): Derived {
  const record = readRecord(doc);
  return {
    summary: { ...buildFacts(id, record, updatedAt), ...readSeriesFacts(id, doc, record) },
    register: readRegister(id, doc, record),
    passages: passagesOf(record),
    // The record lacks deleted pictures, which an undo may bring back.
    files: filesOf(readMeeting(doc)),
  };
}

/** Content hashes of the files that a meeting or its published versions list. */
export function filesOf(meeting: Pick<MeetingRecord, 'attachments' | 'publications'>): readonly string[] {
  return keptFiles(meeting).flatMap(({ sha256 }) => sha256 ?? []);
}

/** The tables that `putDerived` writes, for a transaction around it. */
export const derivedTables = (db: LibraryDb) => [db.summaries, db.registers, db.passages] as const;

/** As of log row `through`. */
export async function putDerived(
  db: LibraryDb,
  id: MeetingId,
  through: number,
  { summary, register, passages, files }: Derived,
): Promise<void> {
  const of = { id, through, form: DERIVED_FORM };
  await db.transaction('rw', derivedTables(db), () =>
    Promise.all([
      db.summaries.put({ ...of, summary, files }),
      db.registers.put({ ...of, register }),
      db.passages.put({ ...of, passages }),
    ]),
  );
}

/** Another one with each time that it was derived; `null` while it is still to be made in today's form. */
export function stampOf({ form, through, summary }: SummaryRow): string | null {
  return form === DERIVED_FORM ? `${through} ${summary.updatedAt} ${summary.live !== null}` : null;
}

export async function deleteDerived(db: LibraryDb, id: MeetingId): Promise<void> {
  await Promise.all(derivedTables(db).map((table) => table.delete(id)));
}
