import { editMeta } from '../../../shared/doc/commands/meeting.ts';
import { writeDerived } from '../../../shared/doc/derived-writes.ts';
import { eraseDeletedText } from '../../../shared/doc/erase.ts';
import { deleteNotesOn } from '../../../shared/doc/follow-up/review.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { readMeta } from '../../../shared/doc/rows.ts';
import { isUntouched } from '../../../shared/doc/series/untouched.ts';
import { eraseFromVersions } from '../../../shared/doc/versions/later-changes.ts';
import type { ActionId, MeetingId } from '../../../shared/domain/ids.ts';
import { passagesOnlyInVersions } from '../../../shared/domain/versions/frozen.ts';
import { sealRecord } from '../../../shared/publish/published.ts';
import { editStored } from '../../session/library/edit-stored.ts';
import type { OpenMeeting } from '../../session/meeting/open-meeting.ts';
import { prepareOccurrence } from '../../session/series/occurrences.ts';
import type { SeriesServices } from '../../session/series/series-services.ts';

type Doc = OpenMeeting['doc'];

export interface Erasing {
  /** What the series is called now. A meeting keeps the name that it had when the meeting was made. */
  readonly series: string;
  /** The passages to take from published versions. */
  readonly passages: readonly string[];
  /** The deleted action items whose notes are erased with them. */
  readonly tasks?: readonly ActionId[] | undefined;
}

/** False where something had to stay. */
export function eraseMeeting(
  services: SeriesServices,
  doc: Doc,
  { series, passages, tasks = [] }: Erasing,
): boolean {
  deleteNotesOn(doc, tasks);
  if (series && readMeta(doc).series !== series) editMeta(doc, { series });
  const record = readRecord(doc);
  const gone = passagesOnlyInVersions(record).map(({ words }) => words);
  eraseFromVersions(
    doc,
    services.newId(),
    gone.filter((words) => passages.includes(words)),
    sealRecord(record),
  );
  return eraseDeletedText(doc, services.now());
}

/** In a meeting that is not open. One that nobody has changed first follows the standing agenda, and goes on doing so. */
export async function eraseStored(services: SeriesServices, id: MeetingId, how: Erasing): Promise<boolean> {
  await prepareOccurrence(services, id);
  let isWhole = false;
  const erase = (doc: Doc): void => {
    isWhole = eraseMeeting(services, doc, how);
  };
  const act = (doc: Doc): true => {
    if (isUntouched(doc)) writeDerived(doc, erase);
    else erase(doc);
    return true;
  };
  const edited = await editStored(services)(id, act, 'erasure');
  return edited.ok && isWhole;
}
