// Changes rows of a list of action items, at once on the screen, and offers to undo that.

import { useCallback, useEffect, useMemo, useState } from 'react';
import { fail } from '../../../../shared/base/result.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import { warnOfNonReaders } from '../../../session/closed/assignees.ts';
import type { EditMeeting } from '../../../session/library/edit-stored.ts';
import { isOnRecord } from '../../../session/library/gate.ts';
import { registerStoreOf } from '../../../session/library/register-store.ts';
import { useOpenMeetingIfAny } from '../../../session/meeting/meeting-context.tsx';
import { homeOfUpdates } from '../../../session/series/follow-up.ts';
import { useToday } from '../../../session/series/use-today.ts';
import { useServices } from '../../../session/services.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { routeChange } from '../follow-up/route-change.ts';
import { type ActionEntry, meetingTitle } from '../model/action-entry.ts';
import { type ActionChange, applyChanges, changedLine, inverseOf, redoOf } from '../model/change-action.ts';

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

/** `reviewing` is the open meeting's register, if `entries` are its review. */
export function useEditing(
  entries: readonly ActionEntry[],
  write: EditMeeting,
  reviewing?: MeetingRegister,
): { readonly entries: readonly ActionEntry[]; readonly edit: Edit } {
  const { show, drop } = useToasts();
  const open = useOpenMeetingIfAny();
  const [services, today] = [useServices(), useToday()];
  const [waiting, setWaiting] = useState<readonly Waiting[]>([]);
  useEffect(() => {
    setWaiting((list) => {
      const left = list.filter((one) => !one.written && !hasCome(one, entries));
      return left.length === list.length ? list : left;
    });
  }, [entries]);

  const apply = useCallback(
    async (changes: readonly ActionChange[]): Promise<Applied> => {
      // A review reads its own document at once.
      const lines = changes
        .filter(
          ({ entry, storedIn = entry.of.meeting }) => storedIn === entry.of.meeting || storedIn !== open?.id,
        )
        .map((change) => ({
          key: change.entry.key,
          line: changedLine(change),
          written: false,
        }));
      setWaiting((list) => [...list, ...lines]);
      const groups = Map.groupBy(changes, ({ entry, storedIn }) => `${entry.of.meeting} ${storedIn}`);
      const written = [...groups.values()].map(async (own) => {
        const {
          entry: { of },
          storedIn = of.meeting,
        } = own[0] as ActionChange;
        const isRewording = own.every(({ patch }) => patch?.text !== undefined);
        const writeIn = (meeting: MeetingId) =>
          write(meeting, (doc) => applyChanges(doc, own), isRewording ? 'rewording' : undefined);
        const result = await (storedIn === 'series'
          ? homeOfUpdates(services, of.meeting).then(writeIn, (error: unknown) => fail(errorText(error)))
          : writeIn(storedIn));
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
    [write, show, services, open],
  );
  const edit = useCallback<Edit>(
    (wanted, words) => {
      const { me, now, newId, library } = services;
      const registers = registerStoreOf(library).getState().all?.registers ?? [];
      const isOver = open ? isOnRecord(services, open.doc, open.meeting.getState()) : undefined;
      const writing = { by: me.name, today, at: now(), newId, open: open?.id, isOver, reviewing, registers };
      const changes = wanted.map((change) => routeChange(change, writing));
      const applied = apply(changes);
      const subject = changes.map(({ entry }) => entry.key).join(' ');
      const take = (way: 'undo' | 'redo'): void =>
        void applied.then(({ done }) => {
          drop(subject);
          return apply(done.map(way === 'undo' ? inverseOf : redoOf));
        });
      // The open meeting records the steps in its own document by itself.
      const step = changes.some(({ entry, storedIn = entry.of.meeting }) => storedIn === open?.id)
        ? null
        : open?.undo.add(take);
      void applied.then(({ done, isShared }) => {
        if (done.length === 0) return void (step && open?.undo.discard(step));
        const text = isShared ? t('actions.syncsLater', { change: words }) : words;
        show({ text, subject, undo: () => (step && open?.undo.undo(step)) || take('undo') });
        for (const { entry, patch, newcomer } of done) {
          const had = [...entry.assignees, ...entry.helpers];
          const added = [...(patch?.assignees ?? []), ...(patch?.helpers ?? [])].filter(
            (id) => !had.includes(id),
          );
          const of = newcomer ? { ...entry.of, people: [...entry.of.people, newcomer] } : entry.of;
          warnOfNonReaders(library, of, added, show).catch(console.warn);
        }
      });
    },
    [apply, open, services, reviewing, today, show, drop],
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
