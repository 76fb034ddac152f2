// The list of meetings: a live view of it, and the caches beside the documents. `summaries` holds what lists show; here it
// is joined with the truth about deletion, found to be stale with the others, and rebuilt from the documents.

import type { Dispose } from '../../../shared/base/disposer.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { type LibraryDb, rowsAfter, snapshotsFrom } from '../library-db.ts';
import { loadMeeting } from '../log/load-meeting.ts';
import { DERIVED_FORM, derive, derivedTables, putDerived } from './derived.ts';
import type { MeetingSummary } from './meeting-summary.ts';
import { membershipIn } from './membership.ts';
import { type IndexRows, watchIndex } from './watch-index.ts';

/** Latest change first. Deleted meetings are in it, with `deletedAt`, and so are series documents and task lists. */
export function watchMeetings(
  db: LibraryDb,
  onChange: (list: readonly MeetingSummary[]) => void,
  onError: (error: unknown) => void,
): Dispose {
  return watchIndex(db, listOf, onChange, onError);
}

function listOf({ meetings, summaries: rows }: IndexRows): readonly MeetingSummary[] {
  const summaries = new Map(rows.map((row) => [row.id, row]));
  const membershipOf = membershipIn(meetings, rows);
  return meetings
    .flatMap(({ id, deletedAt, invitedAs }) => {
      const row = summaries.get(id);
      if (!row) return [];
      const { summary, through } = row;
      // A summary may be kept a moment before the rows that it is of.
      const waiting =
        invitedAs !== undefined && through === 0 && summary.title === '' && summary.dayCount === 0;
      // Of a list entry that was kept before there were templates.
      const template = summary.template ?? false;
      const title = summary.title || (invitedAs ?? '');
      return [{ ...summary, ...membershipOf(summary), template, title, deletedAt, waiting }];
    })
    .sort((a, b) => b.updatedAt - a.updatedAt);
}

/** Meetings whose caches are written as one: each write makes every window draw its list anew. */
const AT_ONCE = 20;

/** Brings the caches up to the documents where a crash left them behind, or an older app did not make them. */
export async function refreshIndex(db: LibraryDb, only?: readonly MeetingId[]): Promise<void> {
  let made: (() => Promise<void>)[] = [];
  const write = async () => {
    const writing = made;
    made = [];
    await db.transaction('rw', derivedTables(db), async () => {
      for (const put of writing) await put();
    });
  };
  for (const { id, createdAt } of await (only
    ? db.meetings.where('id').anyOf(only)
    : db.meetings
  ).toArray()) {
    const end = await readLogEnd(db, id);
    if (!(await isBehind(db, id, end.through))) continue;
    const loaded = await loadMeeting(db, id);
    if (!loaded) continue;
    const derived = derive(id, loaded.doc, end.at ?? createdAt);
    loaded.doc.destroy();
    made.push(async () => {
      // A window that has the meeting open may have been faster.
      if (await isBehind(db, id, loaded.through)) await putDerived(db, id, loaded.through, derived);
    });
    if (made.length === AT_ONCE) await write();
  }
  await write();
}

async function isBehind(db: LibraryDb, id: MeetingId, through: number): Promise<boolean> {
  const cached = await db.summaries.get(id);
  return !cached || cached.through < through || cached.form !== DERIVED_FORM;
}

export async function readLogEnd(
  db: LibraryDb,
  id: MeetingId,
): Promise<{ through: number; at: Instant | null }> {
  const row = await rowsAfter(db, id, 0).last();
  const snapshot = await snapshotsFrom(db, id).last();
  return { through: row?.seq ?? snapshot?.through ?? 0, at: row?.at ?? snapshot?.at ?? null };
}
