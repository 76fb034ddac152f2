// Sync by file: finds the meeting that a bundle is a copy of, and merges the bundle's history into it.

import * as Y from 'yjs';
import { fail, ok, type Result } from '../../../../shared/base/result.ts';
import { clientsOf, clockOf } from '../../../../shared/crdt/internals.ts';
import { withListedFiles } from '../../../../shared/doc/pasted-files.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import { checkVersion } from '../../../../shared/doc/upgrade.ts';
import type { BundleHistory } from '../../../../shared/domain/files/bundle-history.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { datesOfMeeting } from '../../../../shared/domain/run/held-dates.ts';
import { t, translate } from '../../../../shared/i18n/translate.ts';
import type { Bundle } from '../../../../shared/import/bundle.ts';
import { writeMeetingJson } from '../../../../shared/publish/write-meeting-json.ts';
import type { Library } from '../../../storage/library.ts';
import { isSameDay } from '../duplicates.ts';
import { type EditServices, editStored } from '../edit-stored.ts';
import { listMeetings } from '../read-library.ts';
import { type Applied, applyHistory } from './apply-history.ts';

export interface ExistingMeeting {
  readonly id: MeetingId;
  readonly title: string;
  /** The bundle's history, if it belongs to this very meeting. Without it the two cannot be merged. */
  readonly history: BundleHistory | null;
}

const PROBLEMS = {
  invalid: 'import.merge.damaged',
  'newer-version': 'import.merge.newerVersion',
  unrelated: 'import.merge.unrelated',
} as const;

/** By id where the bundle has one. Otherwise by creation time, among meetings with the same title or first day. */
export async function findExisting(
  library: Library,
  { record, history }: Bundle,
): Promise<ExistingMeeting | null> {
  const meetings = await listMeetings(library);
  const same = meetings.find(({ id }) => id === history?.meeting);
  if (same && history) return { id: same.id, title: same.title, history };
  const dates = datesOfMeeting(record);
  for (const { id, title, deletedAt, ...own } of meetings) {
    if (deletedAt !== null || (title !== record.meta.title && !isSameDay(own, dates))) continue;
    // A meeting that cannot be read is no reason to refuse its backup.
    const mine = await library.read(id).catch(() => null);
    if (mine?.meta.createdAt === record.meta.createdAt) return { id, title, history: null };
  }
  return null;
}

/** Whether a new meeting can be made from the history: its id is free, and it gives exactly the record that was previewed. */
export async function canAdopt(
  library: Library,
  history: BundleHistory,
  record: MeetingRecord,
): Promise<boolean> {
  if ((await listMeetings(library)).some(({ id }) => id === history.meeting)) return false;
  const [doc, original] = [new Y.Doc(), new Y.Doc()];
  try {
    if (applyHistory(doc, history.state) !== 'changed') return false;
    Y.applyUpdate(original, history.state);
    // Version 0.8.0 lists the files of deleted pictures too, and a moved one under its first item.
    const { attachments } = withListedFiles(doc, record);
    const [read, previewed] = [readRecord(doc), { ...record, attachments }].map((one) => {
      // What the file has of its series is in no history.
      const {
        review: _,
        schedule: __,
        approved: _a,
        withheldTasks: _w,
        laterNotes: _l,
        followUp: _f,
        answers: _n,
        isReviewWritten: _r,
        ...own
      } = one;
      return JSON.parse(
        writeMeetingJson({ ...own, meta: { ...own.meta, series: '', repeat: '', tracker: '' } }),
      );
    });
    // An older release may have read concurrent corrections as a mixture, and only its history has the real versions.
    // Nor did it mark what a deleted confidential item leaves behind.
    const isOlder = checkVersion(original) === 'older';
    const skipped = isOlder ? ['version', 'prep', 'minutes', 'notes', 'confidential'] : [];
    const said = (value: unknown): string =>
      JSON.stringify(value, (key, field: unknown) => (skipped.includes(key) ? undefined : field));
    return said(read) === said(previewed);
  } finally {
    doc.destroy();
    original.destroy();
  }
}

/** Saves a version first, and restores the meeting if it was deleted. Fails with a sentence for the user. */
export async function mergeHistory(
  services: EditServices,
  { meeting, state }: BundleHistory,
): Promise<Result<'changed' | 'unchanged', string>> {
  const opened = await services.library.open(meeting);
  if (!opened.ok) return fail(translate(opened.error.reason));
  let outcome: Applied | 'unrelated';
  try {
    outcome = dryRun(opened.value.doc, state);
    if (outcome === 'changed') await opened.value.keepBeforeMerge();
  } finally {
    await opened.value.close();
  }
  if (outcome !== 'changed' && outcome !== 'unchanged') return fail(t(PROBLEMS[outcome]));
  await services.library.restore(meeting);
  if (outcome === 'unchanged') return ok(outcome);
  const edited = await editStored(services)(
    meeting,
    (doc) => applyHistory(doc, state) !== 'invalid',
    'lateWords',
  );
  return edited.ok ? ok(outcome) : edited;
}

function dryRun(doc: Y.Doc, state: Uint8Array): Applied | 'unrelated' {
  const [theirs, merged] = [new Y.Doc(), new Y.Doc()];
  try {
    const alone = applyHistory(theirs, state);
    if (alone !== 'changed') return alone;
    if (!clientsOf(theirs).some((client) => clockOf(doc, client) > 0)) return 'unrelated';
    Y.applyUpdate(merged, Y.encodeStateAsUpdate(doc));
    return applyHistory(merged, state);
  } finally {
    theirs.destroy();
    merged.destroy();
  }
}
