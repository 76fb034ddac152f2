// Later meetings take their confidential marks from earlier ones. Before one of those goes, the standing agenda gets its marks.

import { editItem } from '../../../shared/doc/commands/items.ts';
import type { ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { confidentialItems } from '../../../shared/domain/plan/confidential.ts';
import { marksOnlyIn } from '../../../shared/domain/series/late-marks.ts';
import { seriesIn } from '../../../shared/domain/series/series-registers.ts';
import type { EditServices } from '../library/edit-stored.ts';
import { readRegisters } from '../library/read-library.ts';
import { isReadOnly } from '../library/rooms/room-memory.ts';
import { readMemory } from '../library/rooms/shared-meetings.ts';
import { editDocument } from './series-services.ts';

/** `open` is the meeting as it is now, if it is open. Its register may lack the last change. False: this device may not write them. */
export async function keepMarks(
  services: EditServices,
  meeting: MeetingId,
  open?: MeetingRecord,
): Promise<boolean> {
  const all = await readRegisters(services.library);
  const own = all.registers.find((each) => each.meeting === meeting);
  // One that cannot be read can still be deleted.
  const record = open ?? (await services.library.read(meeting).catch(() => null));
  if (!own?.seriesId || !record) return true;
  const marks = marksOnlyIn(own, confidentialItems(record.days), seriesIn(all, own.seriesId));
  if (marks.length === 0) return true;
  if (isReadOnly((await readMemory(services.library, own.seriesId)).room)) return false;
  await editDocument(services, own.seriesId, (doc) =>
    marks.every((id) => editItem(doc, id as ItemId, { confidential: true })),
  );
  return true;
}
