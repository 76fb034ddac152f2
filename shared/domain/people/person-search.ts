// Finds people by what one types of their names: without accents, by any part of the name, by initials or short name.

import type { PersonId } from '../ids.ts';
import type { Person } from '../meeting.ts';

/** A name as it is compared: people write their own in small letters, without accents, with another apostrophe or a space too many. */
export function foldName(text: string): string {
  // Most words are plain, and a letter in a filter folds thousands: taking letters apart costs several times more.
  const folded = /[^ -~]/.test(text) ? withoutAccents(text) : text.toLowerCase();
  return folded.trim().replace(/ {2,}/g, ' ');
}

function withoutAccents(text: string): string {
  return text
    .normalize('NFD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .replaceAll('ı', 'i')
    .replaceAll('ß', 'ss')
    .replaceAll('ø', 'o')
    .replaceAll('ł', 'l')
    .replace(/[’‘ʼ´′]/g, "'")
    .replace(/[\u2010\u2011]/g, '-')
    .replace(/\s/g, ' ');
}

/** People whose name matches, best first: whole or short name, then a whole part of it, initials, the beginning of a part. */
export function searchPeople(people: readonly Person[], typed: string): readonly Person[] {
  const query = foldName(typed).replace(/[._]/g, ' ');
  if (query === '') return [];
  const ranked = people.flatMap((person) => {
    const rank = goesBy(person, typed.trim())
      ? 0
      : rankName(foldName(person.name), foldName(person.shortName ?? ''), query);
    return rank === null ? [] : [{ person, rank }];
  });
  const best = Math.min(...ranked.map(({ rank }) => rank));
  return ranked.filter(({ rank }) => rank === best).map(({ person }) => person);
}

function rankName(name: string, short: string, query: string): number | null {
  if (name === query) return 0;
  const parts = name.split(/[\s-]+/);
  if (parts.includes(query) || short === query) return 1;
  if (parts.length > 1 && query === parts.map((part) => part[0] ?? '').join('')) return 2;
  const wanted = query.split(' ');
  if (wanted.length > 1 && wanted.every((word, i) => parts[i]?.startsWith(word))) return 3;
  return [...parts, short].some((part) => part.startsWith(query)) ? 4 : null;
}

/** Whether `typed` is the person's short name. Initials must keep their capitals, because "Al" is not "AL". */
export function goesBy({ shortName }: Pick<Person, 'shortName'>, typed: string): boolean {
  if (!shortName) return false;
  return shortName === typed || (/\p{Ll}/u.test(shortName) && foldName(shortName) === foldName(typed));
}

/** Both names of a person, for previews and text filters: "Mia Holt (MHO)". */
export function withShortName({ name, shortName }: Pick<Person, 'name' | 'shortName'>): string {
  return shortName ? `${name} (${shortName})` : name;
}

/** The person of exactly this name, accents and case aside. */
export function findByName(people: readonly Person[], name: string): Person | null {
  const folded = foldName(name);
  return people.find((person) => foldName(person.name) === folded) ?? null;
}

export type PeopleById = ReadonlyMap<PersonId, Person>;

/** Names in the order given; those no longer in the meeting are left out. */
export function namesOf(ids: readonly PersonId[], people: PeopleById): readonly string[] {
  return ids.flatMap((id) => people.get(id)?.name ?? []);
}

/** "W. Ferro": how a name stands where several share a narrow cell. */
export function narrowName(name: string): string {
  const parts = name.trim().split(/\s+/);
  const [first, last] = [parts[0], parts.at(-1)];
  if (first === undefined || last === undefined || parts.length === 1 || first.endsWith('.')) return name;
  return `${first.slice(0, 1)}. ${parts.slice(1).join(' ')}`;
}

/** Only in English: "Yo" and "Moi" are names too. */
export function meansWriter(typed: string): boolean {
  return typed.toLowerCase() === 'me';
}
