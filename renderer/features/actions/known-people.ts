// One person has an id in each meeting they were in. Here they are one again, by e-mail address, else by name.

import type { PersonId } from '../../../shared/domain/ids.ts';
import { foldName } from '../../../shared/domain/people/person-search.ts';
import type { PersonLine, RegisterLines } from '../../../shared/domain/registers/register-lines.ts';

export interface KnownPeople {
  /** The key of the person whom a meeting knows as `id`; `null` for who is no longer listed there. */
  readonly keyIn: (register: RegisterLines, id: PersonId) => string | null;
  /** The other way round: who has this key in a meeting. */
  readonly idIn: (register: RegisterLines, key: string | null) => PersonId | null;
  /** The key of the person of this name; `null` where no meeting knows one. */
  readonly keyOfName: (name: string) => string | null;
  /** The name to show, by key, in alphabetical order. */
  readonly names: ReadonlyMap<string, string>;
}

/** Of several spellings of a name, that of the first register stands. */
export function knowPeople(registers: readonly RegisterLines[]): KnownPeople {
  const [emails, folded, names] = [
    new Map<string, string>(),
    new Map<string, string>(),
    new Map<string, string>(),
  ];
  const know = (person: PersonLine): void => {
    const [email, name] = [emailOf(person), foldName(person.name)];
    const key = emails.get(email) ?? folded.get(name) ?? (name || email);
    if (key === '') return;
    if (email && !emails.has(email)) emails.set(email, key);
    if (name && !folded.has(name)) folded.set(name, key);
    if (!names.has(key)) names.set(key, person.name.trim() || person.email);
  };
  const all = registers.flatMap(({ people }) => people);
  // Those with an address first: they tell that two spellings are one person.
  for (const person of all) if (person.email) know(person);
  for (const person of all) if (!person.email) know(person);

  const keys = new Map(registers.map((register) => [register.people, keysOf(register.people)]));
  function keysOf(people: readonly PersonLine[]): ReadonlyMap<PersonId, string> {
    return new Map(
      people.flatMap((person) => {
        const key = emails.get(emailOf(person)) ?? folded.get(foldName(person.name));
        return key === undefined ? [] : [[person.id, key] as const];
      }),
    );
  }
  return {
    keyIn: ({ people }, id) => keys.get(people)?.get(id) ?? null,
    idIn: ({ people }, key) => people.find(({ id }) => keys.get(people)?.get(id) === key)?.id ?? null,
    keyOfName: (name) => folded.get(foldName(name)) ?? null,
    names: new Map([...names].sort(([, a], [, b]) => a.localeCompare(b))),
  };
}

function emailOf({ email }: PersonLine): string {
  return email.trim().toLowerCase();
}
