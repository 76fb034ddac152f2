// Deleting a meeting, and what that means for those it took something over from.

import { setLineStates } from '../../../shared/doc/commands/carry-over.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { findGivenBack, type GivenBack } from '../../../shared/domain/series/give-back.ts';
import type { Library } from '../../storage/library.ts';
import { type EditServices, editStored } from '../library/edit-stored.ts';
import { readRegisters } from '../library/read-registers.ts';
import { readRoomMemory, roomKey, unsentIn } from '../library/rooms/room-memory.ts';

export interface Deleted {
  /** Why something that it had taken over did not go back, for the user; '' for nothing. */
  readonly problem: string;
  /** Own changes in it that no other computer has. */
  readonly unsent: number;
  /** Rejects with a reason for the user. */
  restore(): Promise<void>;
}

/** Rejects with the storage's error; then it is still there. */
export async function deleteMeeting(services: EditServices, id: MeetingId): Promise<Deleted> {
  const { library } = services;
  const memory = readRoomMemory(await library.settings.get(roomKey(id)), id);
  // With others it goes on, and what it had taken over stays there.
  const record = memory.room ? null : await readOwn(library, id);
  await library.remove(id);
  const others = record ? await readRegisters(library) : [];
  const given = record
    ? findGivenBack(
        record,
        others.filter(({ meeting }) => meeting !== id),
      )
    : [];
  const write = async (which: 'back' | 'before'): Promise<string> => {
    const edit = editStored(services);
    const edits = given.map((one: GivenBack) => edit(one.meeting, (doc) => setLineStates(doc, one[which])));
    return (await Promise.all(edits))
      .map((done) => (done.ok ? '' : done.error))
      .join(' ')
      .trim();
  };
  return {
    problem: await write('back'),
    unsent: memory.room ? unsentIn(memory) : 0,
    restore: async () => {
      await library.restore(id);
      const problem = await write('before');
      if (problem) throw new Error(problem);
    },
  };
}

/** `null` for one that cannot be read. */
function readOwn(library: Library, id: MeetingId): Promise<MeetingRecord | null> {
  return library.read(id).catch((error: unknown) => {
    console.warn('What a meeting had taken over is not known', error);
    return null;
  });
}
