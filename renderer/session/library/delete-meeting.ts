import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Services } from '../services.tsx';
import { unsentIn } from './rooms/room-memory.ts';
import { readMemory } from './rooms/shared-meetings.ts';

/** Resolves with the number of own changes in it that no other computer has. Rejects with the storage's error. */
export async function deleteMeeting({ library }: Pick<Services, 'library'>, id: MeetingId): Promise<number> {
  const memory = await readMemory(library, id);
  await library.remove(id);
  return memory.room ? unsentIn(memory) : 0;
}
