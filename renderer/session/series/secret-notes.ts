// A review's notes are stored in earlier meetings. These get its confidential mark, which then holds where the review is
// missing: for a guest of one meeting, in a copy, and after it is deleted.

import type * as Y from 'yjs';
import { writeUnattended } from '../../../shared/doc/people/write-claims.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { writeSecrecy } from '../../../shared/doc/series/later-notes.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { LaterNote } from '../../../shared/domain/registers/later-note.ts';
import { noteKey } from '../../../shared/domain/registers/later-notes.ts';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { notesWrittenLater } from '../../../shared/domain/series/review-notes.ts';
import { isReadOnly } from '../library/rooms/room-memory.ts';
import { readMemory } from '../library/rooms/shared-meetings.ts';
import { seedStored } from '../library/seed-stored.ts';
import type { SeriesServices } from './series-services.ts';

/** Returns a function to call with the registers of the open meeting's series whenever they change. */
export function secretNotesKeeper(
  services: Pick<SeriesServices, 'library' | 'now'>,
  open: { readonly id: MeetingId; readonly doc: Y.Doc },
): (all: readonly MeetingRegister[]) => void {
  const outdated = (of: MeetingRegister, all: readonly MeetingRegister[]): readonly LaterNote[] => {
    const marked = new Set(
      of.actions.flatMap(({ id, progress }) =>
        progress.flatMap((note, i) => (note.confidential ? noteKey(id, note, progress.slice(0, i)) : [])),
      ),
    );
    return notesWrittenLater(of, { all }).filter(
      ({ key, confidential = false }) => confidential !== marked.has(key),
    );
  };
  // Each state is written once, or two devices that disagree would overwrite each other without end.
  const written = new Map<MeetingId, string>();

  async function update(meeting: MeetingId, all: readonly MeetingRegister[]): Promise<void> {
    const write = (doc: Y.Doc): void => {
      const record = readRecord(doc);
      const notes = outdated(readRegister(meeting, doc, record), all);
      writeUnattended(doc, (to) => writeSecrecy(to, record, notes));
    };
    if (meeting === open.id) write(open.doc);
    else if (!isReadOnly((await readMemory(services.library, meeting)).room))
      await seedStored(services, meeting, write);
  }

  return (all) => {
    if (!all.some(({ hasSecretReview, isReviewUnmarked }) => hasSecretReview || isReviewUnmarked)) return;
    for (const of of all) {
      const notes = outdated(of, all);
      const state = JSON.stringify(notes);
      if (notes.length === 0 || written.get(of.meeting) === state) continue;
      written.set(of.meeting, state);
      update(of.meeting, all).catch(console.warn);
    }
  };
}
