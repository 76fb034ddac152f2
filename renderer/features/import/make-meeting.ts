import { writeCarriedUpdates } from '../../../shared/doc/follow-up/review.ts';
import { writeWithAnswers } from '../../../shared/doc/record.ts';
import { wallTime } from '../../../shared/domain/calendar/zones.ts';
import { mediaType } from '../../../shared/domain/files/file-kinds.ts';
import { importSource, sourceFingerprint, sourceType } from '../../../shared/domain/files/import-source.ts';
import type { AttachmentId, MeetingId } from '../../../shared/domain/ids.ts';
import type { Attachment, MeetingMeta, MeetingRecord } from '../../../shared/domain/meeting.ts';
import { keptFiles } from '../../../shared/domain/versions/frozen.ts';
import { isScan, keptSource } from '../../../shared/import/kept-source.ts';
import type { OpenedFile as OpenedMeeting } from '../../../shared/import/open-file.ts';
import type { OpenedFile } from '../../../shared/ipc/contract.ts';
import { applyHistory } from '../../session/library/file-sync/apply-history.ts';
import { canAdopt } from '../../session/library/file-sync/merge-bundle.ts';
import { listMeetings } from '../../session/library/read-library.ts';
import { whyNotKept } from '../../session/meeting/files/attach-files.ts';
import type { Services } from '../../session/services.tsx';
import { withWrittenReview } from './written-review.ts';

type MeetingShelf = ReturnType<Services['library']['shelf']>;

/** Makes the meeting, its files first: it is never there without what it lists. The imported page may become one of them. */
export async function makeMeeting(
  services: Services,
  opened: OpenedMeeting,
  source: OpenedFile | null,
  isSecondCopy = false,
  attachesOriginal?: boolean,
): Promise<MeetingId> {
  const { library, newId } = services;
  // With the file's history and id, this copy can later merge with the one that the file was saved from.
  const history =
    opened.history && (await canAdopt(library, opened.history, opened.record)) ? opened.history : null;
  const id = history?.meeting ?? (newId() as MeetingId);
  const shelf = library.shelf(id);
  await keepAttachments(shelf, opened);
  const bytes = source && (attachesOriginal ?? isScan(opened)) && keptSource(opened, source.bytes);
  const original = bytes ? await keepOriginal(services, shelf, { ...source, bytes }) : [];
  const from = opened.history?.meeting;
  const isCopy =
    isSecondCopy ||
    (from && (await listMeetings(library)).some((each) => each.id === from && each.deletedAt === null));
  const reviewed = withWrittenReview(opened, wallTime(services.now(), services.ownZone).date);
  const record: MeetingRecord = {
    ...reviewed,
    meta: {
      ...(isCopy ? withoutSeries(opened.record.meta) : reviewed.meta),
      ...(source && opened.kind === 'page' && sourceFingerprint(source.bytes)),
    },
    attachments: [...opened.record.attachments, ...original],
  };
  return library.create(
    (doc) => {
      if (!history) return writeWithAnswers(doc, record);
      applyHistory(doc, history.state);
      writeCarriedUpdates(doc, record);
    },
    {
      id,
      keep: { why: 'imported', name: '', by: '' },
    },
  );
}

/** In the series, the tasks, decisions and topics of a second copy would count twice. */
function withoutSeries({ seriesId: _, occurrence: __, repeat: ___, ...meta }: MeetingMeta): MeetingMeta {
  return { ...meta, series: '' };
}

export async function keepAttachments(shelf: MeetingShelf, opened: OpenedMeeting): Promise<void> {
  for (const { name, sha256 } of keptFiles(opened.record)) {
    const bytes = opened.attachments.get(sha256 ?? '');
    if (bytes) await keep(shelf, name, bytes);
  }
}

/** Rejects with a sentence for the user. */
async function keep(
  shelf: MeetingShelf,
  name: string,
  bytes: Uint8Array,
  type = mediaType(name),
): ReturnType<MeetingShelf['put']> {
  try {
    return await shelf.put(new Uint8Array(bytes), type);
  } catch (error) {
    throw new Error(whyNotKept(name, error));
  }
}

async function keepOriginal(
  { newId, now, ownZone }: Services,
  shelf: MeetingShelf,
  { name, bytes }: OpenedFile,
): Promise<readonly Attachment[]> {
  const stored = await keep(shelf, name, bytes, sourceType(name));
  return [
    importSource({ ...stored, id: newId() as AttachmentId, name, date: wallTime(now(), ownZone).date }),
  ];
}
