// "@sam book the room by Friday", read as the minutes would read it. The date parser is large: import this on demand.

import type { PersonLine } from '../../../shared/domain/registers/register-lines.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { findDeadline } from '../../editor/typed/date-words.ts';
import { readName } from '../../editor/typed/known-name.ts';
import type { NewTask } from '../../session/series/task-list.ts';

/** A name that nobody has, or several do, stays in the words. So does everything if no words would be left. */
export function readTask(line: string, people: readonly PersonLine[], today: CalendarDate): NewTask {
  const whole = line.replace(/\s+/gu, ' ').trim();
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
