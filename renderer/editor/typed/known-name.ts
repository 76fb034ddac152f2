import type { PersonId } from '../../../shared/domain/ids.ts';
import type { Person } from '../../../shared/domain/meeting.ts';
import { foldName } from '../../../shared/domain/people/person-search.ts';

const LONGEST_NAME = 4;

/** The person that the line names at `from`, by the whole name or by a part that only one of them has; `end` is behind it. */
export function readName(
  line: string,
  from: number,
  people: readonly Pick<Person, 'id' | 'name'>[],
): { readonly id: PersonId; readonly end: number } | null {
  const words = [...line.slice(from, from + 100).matchAll(/@?[\p{L}\p{M}.'’-]+/gu)].slice(0, LONGEST_NAME);
  if (words[0]?.index !== 0) return null;
  for (let count = words.length; count > 0; count -= 1) {
    const last = words[count - 1];
    if (!last) continue;
    const end = last.index + last[0].length;
    const name = foldName(line.slice(from, from + end).replace(/^@/, ''));
    const named = people.filter((person) => foldName(person.name) === name);
    const parted = people.filter((person) =>
      foldName(person.name)
        .split(/[\s-]+/)
        .includes(name),
    );
    const [one, ...more] = named.length > 0 ? named : parted;
    if (one && more.length === 0) return { id: one.id, end: from + end };
  }
  return null;
}
