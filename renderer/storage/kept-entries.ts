// Text that waits in a field of a meeting until it is submitted, such as a half-typed agenda item. It is no part of the
// document. In Web Storage, so that a field has it in its first render and a reload cannot abort the write.

import * as v from 'valibot';
import type { MeetingId } from '../../shared/domain/ids.ts';

const LINES = v.array(v.string());
const prefixOf = (meeting: MeetingId): string => `quorum.entry:${meeting}:`;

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
    return true;
  } catch {
    return false;
  }
}

export function forgetEntries(meeting: MeetingId): void {
  if (!globalThis.window?.localStorage) return;
  for (const key of Object.keys(localStorage))
    if (key.startsWith(prefixOf(meeting))) localStorage.removeItem(key);
}
