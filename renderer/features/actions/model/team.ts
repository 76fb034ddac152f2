// Whom a task of a series can be assigned to. Pure.

import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { knowPeople } from '../../../../shared/domain/people/known-people.ts';
import type { MeetingRegister, PersonLine } from '../../../../shared/domain/registers/register-lines.ts';
import type { Registers } from '../../../../shared/domain/series/series-registers.ts';

/** Whoever was in none of so many meetings has probably left. */
const RECENT = 8;

/** The series document, its latest meetings and its task lists. */
export function teamRegisters(
  all: Registers | null,
  series: MeetingId | null | undefined,
): readonly MeetingRegister[] {
  if (!all || !series) return [];
  const own = all.registers.filter(({ seriesId }) => seriesId === series);
  return [
    ...all.series.filter(({ meeting }) => meeting === series),
    ...own.filter(({ kind }) => !kind).slice(0, RECENT),
    ...own.filter(({ kind }) => kind),
  ];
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
