import type { PersonId } from '../domain/ids.ts';
import type { Person } from '../domain/meeting.ts';
import { foldName, goesBy } from '../domain/people/person-search.ts';
import { HONORIFIC, isShortFor, looksLikeName } from './names.ts';

export type Named = Pick<Person, 'id' | 'name' | 'shortName'>;

const LONGEST_NAME = 4;

/** The person that the line names at `from`, by the whole or short name or by a part that only one of them has; `end` is behind it. */
export function readName(
  line: string,
  from: number,
  people: readonly Named[],
): { readonly id: PersonId; readonly end: number } | null {
  const words = [...line.slice(from, from + 100).matchAll(/@?[\p{L}\p{M}\d_.'’-]+/gu)].slice(0, LONGEST_NAME);
  if (words[0]?.index !== 0) return null;
  for (let count = words.length; count > 0; count -= 1) {
    const last = words[count - 1];
    if (!last) continue;
    const end = last.index + last[0].length;
    const person = withName(line.slice(from, from + end).replace(/^@/, ''), people);
    if (person) return { id: person.id, end: from + end };
  }
  return null;
}

/** Where the words must mean a person, also by initials, "M. Oltman" or "Cllr Oltman". */
export function personNamed(written: string, people: readonly Named[]): Named | undefined {
  const name = written.replace(HONORIFIC, '');
  const initials = name.replaceAll('.', '');
  const isShort = (full: string): boolean =>
    /^\p{Lu}{2,4}$/u.test(initials)
      ? full.replace(HONORIFIC, '').replace(/\P{Lu}/gu, '') === initials
      : looksLikeName(name) && isShortFor(name, full);
  return (
    withName(written, people) ?? withName(name, people) ?? onlyOne(people.filter((one) => isShort(one.name)))
  );
}

function withName(written: string, people: readonly Named[]): Named | undefined {
  const name = foldName(written);
  const named = people.filter((person) => foldName(person.name) === name || goesBy(person, written));
  return onlyOne(named.length > 0 ? named : withPart(written, people));
}

export function withPart(written: string, people: readonly Named[]): readonly Named[] {
  const part = foldName(written);
  return people.filter(
    ({ name, shortName }) =>
      (shortName && [shortName, shortName.toLowerCase()].includes(written)) ||
      [' ', /[\s-]+/].some((between) => foldName(name).split(between).includes(part)),
  );
}

const onlyOne = ([one, other]: readonly Named[]): Named | undefined => (other ? undefined : one);
