// Changes rows of a list of action items, at once on the screen, and offers to undo that.

import { useCallback, useEffect, useMemo, useState } from 'react';
import { type ActionChange, changedLine } from '../../../shared/domain/follow-up/route-change.ts';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { type ActionWrite, changeActions } from '../../session/actions/change-actions.ts';
import { warnOfNonReaders } from '../../session/closed/assignees.ts';
import type { StoredEdit } from '../../session/library/edit-stored.ts';
import { useOpenMeetingIfAny } from '../../session/meeting/meeting-context.tsx';
import { useServices } from '../../session/services.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { type ActionEntry, meetingTitle } from './model/action-entry.ts';

/** `words` say what was done, for the offer to undo it. */
export type Edit = (changes: readonly ActionChange[], words: string) => void;

/** Shown, and not yet in the rows that come from the minutes. */
interface Waiting {
  readonly key: string;
  readonly line: Partial<ActionEntry>;
  readonly written: boolean;
}

/** `reviewing` is the open meeting's register, if `entries` are its review. */
export function useEditing(
  entries: readonly ActionEntry[],
  reviewing?: MeetingRegister,
): { readonly entries: readonly ActionEntry[]; readonly edit: Edit } {
  const { show, drop } = useToasts();
  const [services, open] = [useServices(), useOpenMeetingIfAny()];
  const [waiting, setWaiting] = useState<readonly Waiting[]>([]);
  useEffect(() => {
    setWaiting((list) => {
      const left = list.filter((one) => !one.written && !hasCome(one, entries));
      return left.length === list.length ? list : left;
    });
  }, [entries]);

  /** Shows a write in the rows until it has arrived there. Resolves with it, or with nothing if it failed. */
  const track = useCallback(
    async (write: ActionWrite): Promise<(ActionWrite & StoredEdit) | []> => {
      // A review reads its own document at once.
      const lines = write.changes
        .filter(({ storedIn = write.of.meeting }) => storedIn === write.of.meeting || storedIn !== open?.id)
        .map((change): Waiting => ({ key: change.entry.key, line: changedLine(change), written: false }));
      setWaiting((list) => [...list, ...lines]);
      const result = await write.result;
      if (!result.ok) {
        setWaiting((list) => list.filter((one) => !lines.includes(one)));
        show({ text: `${meetingTitle(write.of)}: ${result.error}`, tone: 'warn' });
        return [];
      }
      setWaiting((list) => list.map((one) => (lines.includes(one) ? { ...one, written: true } : one)));
      return { ...write, ...result.value };
    },
    [show, open],
  );
  const edit = useCallback<Edit>(
    (wanted, words) => {
      const writes = changeActions(services, wanted, open, reviewing);
      const settled = Promise.all(writes.map(track)).then((all) => all.flat());
      const subject = wanted.map(({ entry }) => entry.key).join(' ');
      const take = (way: 'undo' | 'redo'): void =>
        void settled.then((done) => {
          drop(subject);
          return Promise.all(done.map((write) => track(write[way]())));
        });
      // The open meeting records the steps in its own document by itself.
      const isInOpen = writes.some(({ changes, of }) => (changes[0]?.storedIn ?? of.meeting) === open?.id);
      const step = isInOpen ? null : open?.undo.add(take);
      void settled.then((done) => {
        if (done.length === 0) return void (step && open?.undo.discard(step));
        const text = done.some(({ shared }) => shared) ? t('actions.syncsLater', { change: words }) : words;
        show({ text, subject, undo: () => (step && open?.undo.undo(step)) || take('undo') });
        for (const { entry, patch, newcomer } of done.flatMap(({ changes }) => changes)) {
          const had = [...entry.assignees, ...entry.helpers];
          const added = [...(patch?.assignees ?? []), ...(patch?.helpers ?? [])].filter(
            (id) => !had.includes(id),
          );
          const of = newcomer ? { ...entry.of, people: [...entry.of.people, newcomer] } : entry.of;
          warnOfNonReaders(services.library, of, added, show).catch(console.warn);
        }
      });
    },
    [track, open, services, reviewing, show, drop],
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
  const names = Object.keys(line).filter(
    (name) => !['of', 'agreed', 'history'].includes(name),
  ) as (keyof ActionEntry)[];
  const ids = ({ history = [] }: Partial<ActionEntry>): string =>
    history
      .map(({ update }) => update.id)
      .sort()
      .join();
  if (entry && line.history && ids(entry) !== ids(line)) return false;
  return (
    entry === undefined || names.every((name) => JSON.stringify(entry[name]) === JSON.stringify(line[name]))
  );
}
