import { useEffect, useMemo, useState, useSyncExternalStore } from 'react';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { listEntries, readEntry, watchEntries, writeEntry } from '../../../storage/kept-entries.ts';
import { holdDraft } from '../../../stores/drafts.ts';
import { useOpenMeeting } from '../meeting-context.tsx';

type Lines = readonly string[];

/** What the storage refused. It counts as a draft, so that no view says "Saved" and closing asks. */
const refused = new Map<string, { readonly lines: Lines; readonly release: Dispose }>();

export function keptEntry(id: MeetingId, field: string): Lines {
  return refused.get(`${id}:${field}`)?.lines ?? readEntry(id, field);
}

export function keepEntry(id: MeetingId, field: string, lines: Lines): void {
  const key = `${id}:${field}`;
  refused.get(key)?.release();
  refused.delete(key);
  if (!writeEntry(id, field, lines) && lines.join('') !== '')
    refused.set(key, { lines, release: holdDraft({}) });
}

/** Unsubmitted lines that are there again when their field is: after a look at another view, or a reload. */
export function useKeptEntry(field: string): [Lines, (lines: Lines) => void] {
  return useKeptEntryOf(useOpenMeeting().id, field);
}

/** The same for a document that is not open. */
export function useKeptEntryOf(id: MeetingId, field: string): [Lines, (lines: Lines) => void] {
  const key = `${id}:${field}`;
  const read = () => ({ key, lines: keptEntry(id, field) });
  const [held, setHeld] = useState(read);
  // A field may be on screen twice, and an erasure changes it too.
  useEffect(
    () =>
      watchEntries((meeting, changed, lines) => `${meeting}:${changed}` === key && setHeld({ key, lines })),
    [key],
  );
  const write = (lines: Lines): void => {
    keepEntry(id, field, lines);
    setHeld({ key, lines });
  };
  return [(held.key === key ? held : read()).lines, write];
}

/** The fields of the open meeting in which something waits. */
export function useKeptFields(): readonly string[] {
  const { id } = useOpenMeeting();
  const fields = useSyncExternalStore(watchEntries, () => listEntries(id).join('\n'));
  return useMemo(() => (fields === '' ? [] : fields.split('\n')), [fields]);
}
