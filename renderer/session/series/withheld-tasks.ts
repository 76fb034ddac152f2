// A published version has the words of the action items that it reviewed. If one becomes confidential, that meeting gets a mark,
// because its guests do not have the meeting that says so.

import type * as Y from 'yjs';
import { setWithheldTasks } from '../../../shared/doc/follow-up/review.ts';
import { writeUnattended } from '../../../shared/doc/people/write-claims.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { agreedTasks } from '../../../shared/domain/registers/tasks.ts';
import { isReadOnly } from '../library/rooms/room-memory.ts';
import { readMemory } from '../library/rooms/shared-meetings.ts';
import { seedStored } from '../library/seed-stored.ts';
import type { SeriesServices } from './series-services.ts';

/** Returns a function to call with the registers of the open meeting's series whenever they change. */
export function withheldTasksKeeper(
  services: Pick<SeriesServices, 'library' | 'now'>,
  open: { readonly id: MeetingId; readonly doc: Y.Doc },
): (all: readonly MeetingRegister[]) => void {
  // Each state is written once, or two devices that disagree would overwrite each other without end.
  const written = new Map<MeetingId, string>();

  async function update(meeting: MeetingId, tasks: readonly string[]): Promise<void> {
    const write = (doc: Y.Doc): void => writeUnattended(doc, (to) => setWithheldTasks(to, tasks));
    if (isReadOnly((await readMemory(services.library, meeting)).room)) return;
    if (meeting === open.id) write(open.doc);
    else await seedStored(services, meeting, write);
  }

  return (all) => {
    const published = all.filter(({ isPublished }) => isPublished);
    if (published.length === 0) return;
    const isSecret = new Map<string, boolean>(
      agreedTasks(all).map(({ id, confidential }) => [id, confidential === true]),
    );
    for (const { meeting, review = {}, withheldTasks = [] } of published) {
      const tasks = Object.keys(review)
        .filter((id) => isSecret.get(id) ?? withheldTasks.includes(id))
        .sort();
      if (tasks.join() === (written.get(meeting) ?? withheldTasks.join())) continue;
      written.set(meeting, tasks.join());
      update(meeting, tasks).catch(console.warn);
    }
  };
}
