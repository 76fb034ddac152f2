// Who is expected for an item, and which of the people who are here they are. Pure.

import type { PersonId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem, Person } from '../../../../shared/domain/meeting.ts';
import { findPerson } from '../../../../shared/domain/people/aliases.ts';
import type { Claims } from '../../../../shared/domain/people/claim.ts';
import { foldName } from '../../../../shared/domain/people/person-search.ts';
import { t } from '../../../../shared/i18n/translate.ts';

export interface Expected {
  readonly person: Person;
  readonly part: string;
}

/** Presenters, moderators and guests of the item first, then all who attend; nobody who sent apologies. */
export function expectedFor(
  item: AgendaItem,
  moderators: readonly PersonId[],
  people: readonly Person[],
): readonly Expected[] {
  const found = new Map<PersonId, Expected>();
  const add = (person: Person, part: string) => {
    if (person.kind !== 'absent' && person.apology === null && !found.has(person.id))
      found.set(person.id, { person, part });
  };
  for (const person of byIds(item.presenters, people)) add(person, t('people.role.presenter'));
  for (const person of byIds(moderators, people)) add(person, t('people.role.moderator'));
  for (const person of people) if (person.guestOf.includes(item.id)) add(person, t('people.role.itemGuest'));
  for (const person of people) if (person.kind === 'attendee') add(person, person.remark || person.role);
  return [...found.values()];
}

/** Who has the word in an item: its presenters, then its guests. */
export function speakersOf(item: AgendaItem, people: readonly Person[]): readonly Person[] {
  const guests = people.filter(({ guestOf }) => guestOf.includes(item.id));
  return [...new Set([...byIds(item.presenters, people), ...guests])];
}

export function byIds(ids: readonly PersonId[], people: readonly Person[]): readonly Person[] {
  return ids.flatMap((id) => people.find((person) => person.id === id) ?? []);
}

/** The part that somebody who is here has in the item, by name: "moderator"; '' for none. */
export function partOf(name: string, expected: readonly Expected[]): string {
  const key = foldName(name);
  return expected.find(({ person }) => foldName(person.name) === key)?.part ?? '';
}

/** The people who have joined, and none of whose users is among the `members` any more. */
export function formerMembers(
  people: readonly Person[],
  claims: Claims,
  members: readonly string[],
): readonly Person[] {
  const personOf = (user: string): Person | readonly [] => {
    const claim = claims[user];
    return (claim && findPerson(people, claim.person)) ?? [];
  };
  const remaining = members.flatMap(personOf);
  return Object.keys(claims)
    .flatMap(personOf)
    .filter((person) => !remaining.includes(person));
}

/** Those who are expected and are not among the `names` of people who are here. */
export function notHere(expected: readonly Expected[], names: readonly string[]): readonly Expected[] {
  const here = new Set(names.map(foldName));
  return expected.filter(({ person }) => !here.has(foldName(person.name)));
}
