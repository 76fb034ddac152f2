import { useCallback, useMemo, useState } from 'react';
import type { MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import { type Task, tasksOf } from '../../../../shared/domain/registers/tasks.ts';
import { type ActionEntry, entryOf } from '../model/action-entry.ts';
import { type Edit, useEditing } from '../use-editing.ts';

export interface OpenTasks {
  readonly entries: readonly ActionEntry[];
  readonly edit: Edit;
  /** Keys of those that were changed or added here. They stay in sight, so a tick can be seen and taken back. */
  readonly kept: ReadonlySet<string>;
  readonly keep: (keys: readonly string[]) => void;
}

/** The earliest due first, so the overdue lead; then the latest meeting first. */
function byDue(a: Task, b: Task): number {
  return a.due === b.due ? 0 : a.due === null ? 1 : b.due === null || a.due < b.due ? -1 : 1;
}

export function useOpenTasks(
  registers: readonly MeetingRegister[],
  isListed: (task: Task) => boolean,
): OpenTasks {
  const [kept, setKept] = useState<ReadonlySet<string>>(new Set());
  const keep = useCallback((keys: readonly string[]) => setKept((old) => new Set([...old, ...keys])), []);
  const tasks = useMemo(() => tasksOf(registers), [registers]);
  const listed = useMemo(
    () =>
      tasks
        .filter((task) => isListed(task) || (kept.size > 0 && kept.has(entryOf(task).key)))
        .sort(byDue)
        .map(entryOf),
    [tasks, isListed, kept],
  );
  const editing = useEditing(listed);
  const edit = useCallback<Edit>(
    (changes, words) => {
      keep(changes.map(({ entry }) => entry.key));
      editing.edit(changes, words);
    },
    [editing.edit, keep],
  );
  return { entries: editing.entries, edit, kept, keep };
}
