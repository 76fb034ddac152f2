// Later meetings take their confidential marks from earlier ones. Before one of those goes, the standing agenda gets its marks.

import { editItem } from '../../../shared/doc/commands/items.ts';
import type { ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { confidentialItems } from '../../../shared/domain/plan/confidential.ts';
import { dependsOnMarksOf, marksOnlyIn } from '../../../shared/domain/series/late-marks.ts';
import { seriesIn } from '../../../shared/domain/series/series-registers.ts';
import { readRegisters } from '../library/read-library.ts';
import { isReadOnly } from '../library/rooms/room-memory.ts';
import { readMemory } from '../library/rooms/shared-meetings.ts';
import { editDocument, type SeriesServices, todayIn } from './series-services.ts';

/**
 * `open` is the meeting as it is now, if it is open; its register may lack the last change. False means that the meeting must
 * stay: other meetings need its marks, and this device may not write them.
 */
export async function keepMarks(
  services: SeriesServices,
  meeting: MeetingId,
  open?: MeetingRecord,
): Promise<boolean> {
  const all = await readRegisters(services.library);
  const own = all.registers.find((each) => each.meeting === meeting);
  // One that cannot be read can still be deleted.
  const record = open ?? (await services.library.read(meeting).catch(() => null));
  if (!own?.seriesId || !record) return true;
  const series = seriesIn(all, own.seriesId);
  const marks = marksOnlyIn(own, confidentialItems(record.days), series);
  if (marks.length === 0) return true;
  if (isReadOnly((await readMemory(services.library, own.seriesId)).room))
    return !dependsOnMarksOf(meeting, series, todayIn(services, record.meta.timeZone));
  await editDocument(services, own.seriesId, (doc) =>
    marks.every((id) => editItem(doc, id as ItemId, { confidential: true })),
  );
  return true;
}
