// Changes rows of a register where they stand in the minutes, at once on the screen, and offers the way back. Where the
// minutes are (in the open meeting, in one that is closed) is the affair of `write`.

import { useCallback, useEffect, useMemo, useState } from 'react';
import { t } from '../../../../shared/i18n/translate.ts';
import type { EditMeeting } from '../../../session/library/edit-stored.ts';
import { useOpenMeetingIfAny } from '../../../session/meeting/meeting-context.tsx';
import { useToday } from '../../../session/series/use-today.ts';
import { useServices } from '../../../session/services.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { type ActionEntry, meetingTitle } from '../model/action-entry.ts';
import { type ActionChange, applyChanges, changedLine, inverseOf, redoOf } from '../model/change-action.ts';
import { isFollowUp, withChangeNote } from '../model/change-note.ts';

/** `words` say what was done, for the offer to undo it. */
export type Edit = (changes: readonly ActionChange[], words: string) => void;

/** Shown, and not yet in the rows that come from the minutes. */
interface Waiting {
  readonly key: string;
  readonly line: Partial<ActionEntry>;
  readonly written: boolean;
}

interface Applied {
  readonly done: readonly ActionChange[];
  readonly isShared: boolean;
}

/** `onApplied` is called as changes enter their document, before any list shows them. */
export function useEditing(
  entries: readonly ActionEntry[],
  write: EditMeeting,
  onApplied?: (changes: readonly ActionChange[], isUndo: boolean) => void,
): { readonly entries: readonly ActionEntry[]; readonly edit: Edit } {
  const { show, drop } = useToasts();
  const open = useOpenMeetingIfAny();
  const [{ name }, today] = [useServices().me, useToday()];
  const [waiting, setWaiting] = useState<readonly Waiting[]>([]);
  useEffect(() => {
    setWaiting((list) => {
      const left = list.filter((one) => !one.written && !hasCome(one, entries));
      return left.length === list.length ? list : left;
    });
  }, [entries]);

  const apply = useCallback(
    async (changes: readonly ActionChange[], isUndo: boolean): Promise<Applied> => {
      const lines = changes.map((change) => ({
        key: change.entry.key,
        line: changedLine(change),
        written: false,
      }));
      setWaiting((list) => [...list, ...lines]);
      const meetings = [...new Set(changes.map(({ entry }) => entry.of))];
      const written = meetings.map(async (of) => {
        const own = changes.filter(({ entry }) => entry.of === of);
        const result = await write(of.meeting, (doc, isTrial) => {
          const found = applyChanges(doc, own);
          if (found && !isTrial) onApplied?.(own, isUndo);
          return found;
        });
        const isOwn = (one: Waiting) => lines.includes(one) && own.some(({ entry }) => entry.key === one.key);
        if (!result.ok) {
          setWaiting((list) => list.filter((one) => !isOwn(one)));
          show({ text: `${meetingTitle(of)}: ${result.error}`, tone: 'warn' });
          return { own: [], shared: false };
        }
        setWaiting((list) => list.map((one) => (isOwn(one) ? { ...one, written: true } : one)));
        return { own, shared: result.value.shared };
      });
      const parts = await Promise.all(written);
      return { done: parts.flatMap(({ own }) => own), isShared: parts.some(({ shared }) => shared) };
    },
    [write, show, onApplied],
  );
  const edit = useCallback<Edit>(
    (wanted, words) => {
      const changes = wanted.map((change) =>
        change.entry.of.meeting !== open?.id && isFollowUp(change, today)
          ? withChangeNote(change, { id: null, name }, today)
          : change,
      );
      const applied = apply(changes, false);
      const subject = changes.map(({ entry }) => entry.key).join(' ');
      const take = (way: 'undo' | 'redo'): void =>
        void applied.then(({ done }) => {
          drop(subject);
          return apply(done.map(way === 'undo' ? inverseOf : redoOf), way === 'undo');
        });
      // The open meeting records the steps in its own document by itself.
      const step = changes.some(({ entry }) => entry.of.meeting === open?.id) ? null : open?.undo.add(take);
      void applied.then(({ done, isShared }) => {
        if (done.length === 0) return void (step && open?.undo.discard(step));
        const text = isShared ? t('actions.syncsLater', { change: words }) : words;
        show({ text, subject, undo: () => (step && open?.undo.undo(step)) || take('undo') });
      });
    },
    [apply, open, name, today, show, drop],
  );
  const shown = useMemo(() => withWaiting(entries, waiting), [entries, waiting]);
  return { entries: shown, edit };
}

function withWaiting(entries: readonly ActionEntry[], waiting: readonly Waiting[]): readonly ActionEntry[] {
  if (waiting.length === 0) return entries;
  return entries.map((entry) => {
    const lines = waiting.filter(({ key }) => key === entry.key).map(({ line }) => line);
    return lines.length === 0 ? entry : Object.assign({}, entry, ...lines);
  });
}

function hasCome({ key, line }: Waiting, entries: readonly ActionEntry[]): boolean {
  const entry = entries.find((row) => row.key === key);
  const names = Object.keys(line).filter((name) => name !== 'of') as (keyof ActionEntry)[];
  return (
    entry === undefined || names.every((name) => JSON.stringify(entry[name]) === JSON.stringify(line[name]))
  );
}
