// Whom a task of a series can be assigned to. Pure.

import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRegister, PersonLine } from '../../../shared/domain/registers/register-lines.ts';
import type { Registers } from '../../../shared/domain/series/series-registers.ts';
import { knowPeople } from './known-people.ts';

/** The series document, and its latest meeting for those who have joined since. */
export function teamRegisters(
  all: Registers | null,
  series: MeetingId | null | undefined,
): readonly MeetingRegister[] {
  if (!all || !series) return [];
  const document = all.series.find(({ meeting }) => meeting === series);
  const latest = all.registers.find(({ seriesId, kind }) => seriesId === series && !kind);
  return [document, latest].flatMap((each) => each ?? []);
}

/** Everybody in the first register, then those of the others who are not among them. */
export function peopleOf(registers: readonly MeetingRegister[]): readonly PersonLine[] {
  const known = knowPeople(registers);
  const [ids, keys] = [new Set<string>(), new Set<string>()];
  return registers.flatMap((of) => {
    const keyOf = ({ id }: PersonLine): string => known.keyIn(of, id) ?? id;
    const added = of.people.filter((person) => !ids.has(person.id) && !keys.has(keyOf(person)));
    for (const person of of.people) {
      ids.add(person.id);
      keys.add(keyOf(person));
    }
    return added;
  });
}
