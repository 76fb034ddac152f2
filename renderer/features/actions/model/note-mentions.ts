// Finds the progress notes that mention the local user. Pure.

import { addDays } from '../../../../shared/domain/calendar/zones.ts';
import type { PersonId } from '../../../../shared/domain/ids.ts';
import type { MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import { isFinished, isInvented, type Task, tasksOf } from '../../../../shared/domain/registers/tasks.ts';
import type { Registers } from '../../../../shared/domain/series/series-registers.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { type Named, readName } from '../../../../shared/grammar/known-name.ts';
import { isMine, isPrivateList, type Self } from './mine.ts';

/** Days for which a note on a finished action item is still news. */
const RECENT_DAYS = 14;

export interface NoteMention {
  /** The id holds no text of the note, because the ids of cleared mentions are stored. */
  readonly id: string;
  readonly task: Task;
  readonly text: string;
  /** The writer's name; '' where it is unknown, as in a review. */
  readonly by: string;
  readonly at: number;
}

export function noteMentions(all: Registers, self: Self, today: CalendarDate): readonly NoteMention[] {
  const since = addDays(today, -RECENT_DAYS);
  return tasksOf(all.registers).flatMap((task) =>
    task.progress.flatMap((note, index) => {
      const { of, history } = task;
      if (note.change || isPrivateList(of) || isInvented(task)) return [];
      if (isFinished(task) && (note.date ?? '') < since) return [];
      const placed = history?.find(({ update }) => update.id === note.update);
      const by = placed?.update.by ?? of.people.find(({ id }) => id === note.by)?.name ?? '';
      const isOwn = note.by ? isMine({ of }, [note.by], self) : by !== '' && by === self.ownName;
      const team = all.series.filter(({ meeting }) => meeting === of.seriesId);
      if (isOwn || !mentionsMe(note.text, [of, placed?.of ?? of, ...team], self)) return [];
      const at = placed?.update.at || Date.parse(note.date ?? '') || 0;
      return { id: note.update ?? `${task.id} ${index}`, task, text: note.text, by, at };
    }),
  );
}

/** A mention is `@` with a name or a part that only one person has, or a whole name, since the editor writes `@sam` out. */
function mentionsMe(text: string, rosters: readonly MeetingRegister[], self: Self): boolean {
  const people = new Map<string, Named & { readonly isMe: () => boolean }>();
  for (const of of rosters)
    for (const person of of.people) {
      const id = (self.people.keyIn(of, person.id) ?? person.id) as PersonId;
      people.set(id, { ...person, id, isMe: () => isMine({ of }, [person.id], self) });
    }
  const named = [...people.values()].sort((a, b) => b.name.length - a.name.length);
  // A full stop or an apostrophe would count as a part of the name.
  const line = text.replace(/(?:\.+|['’]s?)(?![\p{L}\p{N}])/gu, ',');
  const typed = [...line.matchAll(/(?<![\p{L}\p{N}])@/gu)].map(
    ({ index }) => readName(line, index, named)?.id,
  );
  if (typed.some((id) => id && people.get(id)?.isMe())) return true;
  // "Ana Lind" mentions Ana Lind, and not also Ana.
  let rest = text;
  for (const { name, isMe } of named.filter(({ name }) => name !== '' && text.includes(name))) {
    const parts = rest.split(name);
    const isWord = (after: string, index: number): boolean =>
      !/[\p{L}\p{N}]$/u.test(parts[index] ?? '') && !/^[\p{L}\p{N}@]/u.test(after);
    if (parts.slice(1).some(isWord) && isMe()) return true;
    rest = parts.join(' ');
  }
  return false;
}
