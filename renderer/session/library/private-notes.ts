// A series' list has the notes from between its meetings. Those on a meeting that stays private must not be shared with it.

import { writeUpdates } from '../../../shared/doc/follow-up/updates.ts';
import { upgrade } from '../../../shared/doc/upgrade.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { agreedTasks } from '../../../shared/domain/registers/tasks.ts';
import type { Services } from '../services.tsx';
import { listMeetings, readRegisters } from './read-library.ts';
import { seedStored } from './seed-stored.ts';

/** Moves the notes of `list` into the meetings of their action items, unless those are `shared`. */
export async function movePrivateNotes(
  services: Pick<Services, 'library' | 'now'>,
  list: MeetingId,
  shared: ReadonlySet<MeetingId>,
): Promise<void> {
  const { library } = services;
  const [{ updates = [], meta }, { registers }] = await Promise.all([
    library.read(list),
    readRegisters(library),
  ]);
  const tasks = agreedTasks(registers.filter(({ seriesId }) => seriesId === meta.seriesId));
  const homes = new Map(tasks.map(({ id, of }) => [id, of.meeting]));
  const typed = updates.filter(({ field }) => field === 'note' || field === 'deferredTo');
  for (const [home, notes] of Map.groupBy(typed, ({ task, meeting }) => homes.get(task) ?? meeting)) {
    if (shared.has(home)) continue;
    await seedStored(services, home, (doc) => {
      upgrade(doc);
      writeUpdates(doc, { add: notes });
    });
    // The notes of a meeting that was purged go with it. Any other leaves the list only once it is stored.
    const isHere = (await listMeetings(library)).some(({ id }) => id === home);
    const stored = new Set((isHere ? (await library.read(home)).updates : notes)?.map(({ id }) => id));
    await seedStored(services, list, (doc) =>
      writeUpdates(doc, { add: [], remove: notes.filter(({ id }) => stored.has(id)) }),
    );
  }
}
