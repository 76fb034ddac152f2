// Somebody whom several people added has several ids, and a live text may use any of them. Records use only one.

import type { PersonId } from '../ids.ts';
import type { Person } from '../meeting.ts';

export interface MergedPerson extends Person {
  readonly aliases?: readonly PersonId[];
}

export function idsOf({ id, aliases = [] }: MergedPerson): readonly string[] {
  return [id, ...aliases];
}

export function findPerson(people: readonly MergedPerson[], id: string): Person | undefined {
  return people.find((person) => person.id === id || person.aliases?.some((alias) => alias === id));
}

/** Each person once. Unknown ids are kept. */
export function canonicalIds(people: readonly Person[], ids: readonly PersonId[]): PersonId[] {
  return [...new Set(ids.map((id) => findPerson(people, id)?.id ?? id))];
}
