import type { PersonId } from '../ids.ts';
import type { Person } from '../meeting.ts';

type Named = Pick<Person, 'id' | 'name'>;

/** Those whose whole name follows an `@`. "@Ana Lind" mentions Ana Lind, and not also Ana. */
export function mentionsIn(text: string, people: readonly Named[]): PersonId[] {
  const found = [...text.matchAll(/(?<![\p{L}\p{N}])@/gu)].flatMap(({ index }) => {
    const rest = text.slice(index + 1).toLowerCase();
    const named = people.filter(({ name }) => {
      const lower = name.toLowerCase();
      return name !== '' && rest.startsWith(lower) && !/^[\p{L}\p{N}]/u.test(rest.slice(lower.length));
    });
    const longest = Math.max(...named.map(({ name }) => name.length));
    return named.filter(({ name }) => name.length === longest).map(({ id }) => id);
  });
  return [...new Set(found)];
}

/** What has been typed of a name after an `@` at the end of `before`. */
export function typedMention(before: string): string | null {
  return /(?<![\p{L}\p{N}])@((?:[^\s@]+(?: [^\s@]+)?)?)$/u.exec(before)?.[1] ?? null;
}
