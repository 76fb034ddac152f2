// Text that waits in a field of a meeting until it is submitted, such as a half-typed agenda item. It is no part of the
// document. In Web Storage, so that a field has it in its first render and a reload cannot abort the write.

import * as v from 'valibot';
import type { Dispose } from '../../shared/base/disposer.ts';
import type { MeetingId } from '../../shared/domain/ids.ts';

/** The field for a change that awaits "This and following". The documents say neither who made it nor whether they answered. */
export const UNANSWERED_OFFER = 'unanswered-offer';

const LINES = v.array(v.string());
const prefixOf = (meeting: MeetingId): string => `quorum.entry:${meeting}:`;
const revisionKey = (meeting: MeetingId): string => `quorum.revision:${meeting}`;

type Watcher = (meeting: MeetingId, field: string, lines: readonly string[]) => void;
const watchers = new Set<Watcher>();

/** Hears what this window writes. */
export function watchEntries(watcher: Watcher): Dispose {
  watchers.add(watcher);
  return () => void watchers.delete(watcher);
}

/** The fields that hold something, sorted. */
export function listEntries(meeting: MeetingId): string[] {
  const prefix = prefixOf(meeting);
  try {
    return Object.keys(window.localStorage)
      .flatMap((key) => (key.startsWith(prefix) ? key.slice(prefix.length) : []))
      .sort();
  } catch {
    return [];
  }
}

export function readEntry(meeting: MeetingId, field: string): readonly string[] {
  try {
    return v.parse(LINES, JSON.parse(localStorage.getItem(prefixOf(meeting) + field) ?? '[]'));
  } catch {
    return [];
  }
}

/** False when the storage is blocked or full. */
export function writeEntry(meeting: MeetingId, field: string, lines: readonly string[]): boolean {
  try {
    if (lines.join('') === '') localStorage.removeItem(prefixOf(meeting) + field);
    else localStorage.setItem(prefixOf(meeting) + field, JSON.stringify(lines));
    revise(meeting);
    return true;
  } catch {
    return false;
  } finally {
    for (const watcher of watchers) watcher(meeting, field, lines);
  }
}

type Entries = Readonly<Record<string, readonly string[]>>;

export function readEntries(meeting: MeetingId): Entries {
  return Object.fromEntries(listEntries(meeting).map((field) => [field, readEntry(meeting, field)]));
}

/** Grows with every write. It follows the clock, so that it also does after the storage was cleared. */
export function revisionOf(meeting: MeetingId): number {
  try {
    return Number(window.localStorage.getItem(revisionKey(meeting))) || 0;
  } catch {
    return 0;
  }
}

function revise(meeting: MeetingId, revision = Math.max(Date.now(), revisionOf(meeting) + 1)): void {
  try {
    if (revision === 0) window.localStorage.removeItem(revisionKey(meeting));
    else window.localStorage.setItem(revisionKey(meeting), String(revision));
  } catch {
    // Without a revision, the database's entries never replace these.
  }
}

export function replaceEntries(meeting: MeetingId, entries: Entries, revision: number): void {
  for (const field of new Set([...listEntries(meeting), ...Object.keys(entries)]))
    writeEntry(meeting, field, entries[field] ?? []);
  revise(meeting, revision);
}

export function forgetEntries(meeting: MeetingId): void {
  replaceEntries(meeting, {}, 0);
  if (listEntries(meeting).length > 0) throw new Error('Unsent entries were not removed');
}
