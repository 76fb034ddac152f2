// "@sam book the room by Friday", read as the minutes would read it. The date parser is large: import this on demand.

import type { NewId, PersonId } from '../../../../shared/domain/ids.ts';
import { foldName } from '../../../../shared/domain/people/person-search.ts';
import type { PersonLine } from '../../../../shared/domain/registers/register-lines.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { findDeadline } from '../../../editor/typed/date-words.ts';
import { readName } from '../../../editor/typed/known-name.ts';
import type { NewTask } from '../../../session/series/task-list.ts';

/** An unknown name at the start is a new person. Any other that is unknown, or that several have, stays in the words. */
export function readTask(
  line: string,
  known: readonly PersonLine[],
  today: CalendarDate,
  newId: NewId,
): NewTask {
  const whole = line.replace(/\s+/gu, ' ').trim();
  const people = [...known, ...newcomerIn(whole, known, newId)];
  const assignees = new Set<PersonLine>();
  let [text, from] = ['', 0];
  for (const { index } of whole.matchAll(/(?<!\S)@/g)) {
    const found = index >= from && readName(whole, index, people);
    const person = found && people.find(({ id }) => id === found.id);
    if (!found || !person) continue;
    assignees.add(person);
    text += whole.slice(from, index);
    from = found.end;
  }
  text = (text + whole.slice(from))
    .replace(/^[\s,:]+/, '')
    .replace(/ {2,}/g, ' ')
    .trim();
  const deadline = findDeadline(text, today);
  if (deadline) text = text.slice(0, deadline.to).trim();
  return text === ''
    ? { text: whole, assignees: [], due: null }
    : { text, assignees: [...assignees], due: deadline?.date ?? null };
}

/** A name that stayed in a task's words because several people have it. */
export function ambiguousName(text: string, known: readonly PersonLine[]): string | undefined {
  return text.match(/(?<!\S)@\p{L}[\p{L}\p{M}]*/gu)?.find((typed) => {
    const word = foldName(typed.slice(1));
    return known.filter(({ name }) => partsOf(name).includes(word)).length > 1;
  });
}

function partsOf(name: string): readonly string[] {
  return foldName(name).split(/[\s-]+/);
}

function newcomerIn(line: string, known: readonly PersonLine[], newId: NewId): readonly PersonLine[] {
  const [, word] = /^@(\p{L}[\p{L}\p{M}'’-]*)[\s,:]/u.exec(line) ?? [];
  const parts = known.flatMap(({ name }) => partsOf(name));
  if (!word || parts.includes(foldName(word)) || readName(line, 0, known)) return [];
  return [{ id: newId() as PersonId, name: word.replace(/^./u, (first) => first.toUpperCase()), email: '' }];
}
