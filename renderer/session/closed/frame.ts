// Creates the document of a closed session on this device, and keeps its *frame* current: the title, date and people that it
// copies from the ordinary meeting around it.

import { frameOf, writeFrame } from '../../../shared/doc/closed/closed-meeting.ts';
import type { Founding } from '../../../shared/domain/closed/entries.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { listMeetings } from '../library/read-library.ts';
import { untilRestored } from '../library/restoring.ts';
import { seedStored } from '../library/seed-stored.ts';
import type { ObservedState } from './observed-state.ts';

/** Makes sure that a closed meeting is on this device, with its open one's title, date and people. A reader never waits for it. */
export async function keepFrame(
  state: ObservedState,
  founding: Founding,
  covered: readonly ItemId[],
): Promise<void> {
  const { services, holder, meeting, mayEdit, sessions } = state;
  const { library } = services;
  const frame = await holder.read((doc) => frameOf(doc, meeting, founding, covered, sessions));
  const isHere = async (): Promise<boolean> =>
    (await listMeetings(library)).some(({ id }) => id === founding.session);
  // A backup that is being restored may still bring it, with its words.
  if (!(await isHere())) await untilRestored();
  if (!(await isHere()))
    await library
      .create((doc) => writeFrame(doc, frame), { id: founding.session })
      .catch(async (error: unknown) => {
        // Another window may have been faster.
        if (!(await isHere())) throw error;
      });
  else if (mayEdit) await seedStored(services, founding.session, (doc) => writeFrame(doc, frame));
}
