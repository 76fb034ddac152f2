import type * as Y from 'yjs';
import { isSecretMark, readNoteMarks } from '../../../../shared/doc/follow-up/old-notes.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import { entityOf, rootOf } from '../../../../shared/doc/schema.ts';
import { encodeWhole, encodeWithoutDeleted } from '../../../../shared/doc/without-deleted.ts';
import { historyEntry } from '../../../../shared/domain/files/bundle-history.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { countConfidential, holdsConfidential } from '../../../../shared/publish/without-confidential.ts';
import { ENTRY_DATE } from '../../../../shared/publish/write-bundle.ts';
import { writeMeetingJson } from '../../../../shared/publish/write-meeting-json.ts';
import type { ZipEntry } from '../../../platform/zip-files.ts';

export interface HistorySource {
  readonly id: MeetingId;
  readonly doc: Y.Doc;
  readonly omitDeleted?: boolean;
  /** The record before it got what it takes from its series. */
  readonly stored?: MeetingRecord;
}

/**
 * What to add to a bundle whose meeting.json is written from `record`. History holds the whole meeting, so there is
 * none unless the record does too: a redacted copy cannot get it, whatever its caller intends.
 */
export function historyEntries(
  { id, doc, omitDeleted, stored }: HistorySource,
  record: MeetingRecord,
): readonly ZipEntry[] {
  const json = writeMeetingJson(record);
  if (writeMeetingJson(stored ?? record) !== writeMeetingJson(readRecord(doc))) return [];
  // A deleted item or note stays in the document. If it was confidential, nothing on screen would warn of it.
  const isConfidential = (item: string): boolean =>
    entityOf(doc, 'items', item)?.get('confidential') === true;
  const hidesConfidential =
    (countConfidential(stored ?? record) === 0 && [...rootOf(doc, 'items').keys()].some(isConfidential)) ||
    (!holdsConfidential(stored ?? record) && readNoteMarks(doc).some(isSecretMark));
  const state = omitDeleted || hidesConfidential ? encodeWithoutDeleted(doc) : encodeWhole(doc);
  if (state === null) return [];
  const path = historyEntry({ meeting: id, state }, new TextEncoder().encode(json));
  return [{ path, bytes: new Blob([state]), date: ENTRY_DATE }];
}
