import { foldName } from './person-search.ts';

interface Named {
  readonly id: string;
  readonly name: string;
  readonly email: string;
  readonly organisation?: string;
  readonly role?: string;
}

/** What tells a person from the others of that name in `people`: a detail, else "#2". '' without a namesake. */
export function namesakeHint(people: readonly Named[], person: Named): string {
  const name = foldName(person.name);
  const all = people.filter((other) => foldName(other.name) === name);
  if (all.length < 2) return '';
  const detail = (['organisation', 'role', 'email'] as const).find(
    (field) =>
      person[field] && all.every((other) => other.id === person.id || other[field] !== person[field]),
  );
  return (detail && person[detail]) ?? `#${all.findIndex(({ id }) => id === person.id) + 1}`;
}

/** Beside a name in a picker. */
export function pickerHint(people: readonly Named[], person: Named): string {
  return namesakeHint(people, person) || (person.organisation ?? '');
}

/** "Sam Lee (#2)" where a name alone would not do. */
export function distinctName(people: readonly Named[], person: Named): string {
  const hint = namesakeHint(people, person);
  return hint ? `${person.name} (${hint})` : person.name;
}
