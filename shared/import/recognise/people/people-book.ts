// The people of a page: one entry a name, in the order in which the page brings them up; lists of attendees come first.
// Who is named without being on a list is kept as written, unless that is short for one listed name. Look-alikes are reported.

import type { NewId, PersonId } from '../../../domain/ids.ts';
import type { Person, PersonKind } from '../../../domain/meeting.ts';
import { BLANK_PERSON } from '../../../domain/people/blank-person.ts';
import {
  CODE,
  HONORIFIC,
  isShortFor,
  isUserName,
  lookAlike,
  looksLikeName,
  nameKey,
  shortNameAmong,
} from '../../../grammar/names.ts';
import { message } from '../../../i18n/message.ts';
import type { ReportDraft } from '../../report/fidelity-report.ts';
import { TooComplex } from '../../tree/html-tree.ts';

export type PersonFields = Partial<Omit<Person, 'id' | 'name' | 'kind'>>;

export type MentionRole = 'moderator' | 'presenter' | 'requester' | 'mover' | 'assignee' | 'helper';

export interface PeopleBook {
  /** Puts somebody on a list of the meeting, or adds to what is known of them. */
  list(name: string, kind: PersonKind, fields: PersonFields, line: number): PersonId;
  /** Somebody the page names at `line`; new people are `named`. */
  name(name: string, line: number, as: MentionRole): PersonId;
  isKnown(name: string): boolean;
  /** "Mira" is "Mira Oltman" where only one listed person has that name; any other name stays as it is. */
  fullName(name: string): string;
  /** Like `fullName`, where the words must mean a person: also by initials, office, "M. Oltman" or "Cllr Oltman". */
  meant(name: string): string;
  kindOf(name: string): PersonKind | null;
  isEmpty(): boolean;
  /** Whether more than a note-taker is listed. */
  hasList(): boolean;
  /** All people; reports who is on no list and whom they look like. */
  finish(): Person[];
}

/** Beyond this a page is no meeting of people, and comparing every name with every other would take minutes. */
const MOST_COMPARISONS = 200_000;

/** "Mr Lee" is not "Mrs Ann Lee". */
const titlesDiffer = (...names: string[]): boolean =>
  [/^(?:Mr|Herr|Sr)\b/, /^(?:Mrs|Ms|Miss|Frau|Mme|Sra)\b/].every((title) =>
    names.some((name) => title.test(name)),
  );

const MOST_PEOPLE = 10_000;

/** Whoever is listed twice keeps what is said of them in both places. */
function merged(person: Person, fields: PersonFields): PersonFields {
  const join = (...parts: (string | null)[]): string => [...new Set(parts)].filter(Boolean).join('; ');
  const { email = '', organisation = '', role = '', remark = '', apology = null, guestOf = [] } = fields;
  const details = [organisation, ...remark.split(/ ?[(),;] ?/)].filter(Boolean);
  const shortName = person.shortName ?? shortNameAmong(details, person.name);
  const isInRemark = shortName && shortName !== organisation && details.includes(shortName);
  const rest = details.filter((detail) => detail !== shortName && detail !== organisation).join(', ');
  const besides = (text: string): string =>
    text
      .split(', ')
      .filter((detail) => detail !== organisation)
      .join(', ');
  return {
    ...(isInRemark && { shortName }),
    guestOf: [...new Set([...person.guestOf, ...guestOf])],
    email: join(person.email, email),
    organisation: join(person.organisation, organisation),
    role: join(person.role, role),
    remark: join(besides(person.remark), isInRemark ? rest : remark),
    apology: (apology ?? person.apology) === null ? null : join(person.apology, apology),
  };
}

/** `known` are people of the meeting that the page is read into. */
export function createPeopleBook(
  newId: NewId,
  report: ReportDraft,
  known: readonly Person[] = [],
): PeopleBook {
  const people = new Map(known.map((person) => [nameKey(person.name), person]));
  const mentions = new Map<string, { line: number; as: MentionRole }>();
  /** Full names by each of their words; `null` where two people share it. */
  const byWord = new Map<string, string | null>();

  /** The same by initials, and by short remarks such as "(MO)" and "(Clerk)", which count for more. */
  const [byInitials, byRemark] = [new Map<string, string | null>(), new Map<string, string | null>()];
  /** "PO" for "Peter O'Neil", where those are nobody's full initials. */
  const byFirstLetters = new Map<string, string | null>();
  const index = (names: typeof byWord, key: string, name: string): void => {
    names.set(key, names.has(key) && names.get(key) !== name ? null : name);
  };
  const fullName = (name: string): string =>
    people.get(nameKey(name.replaceAll('_', ' ')))?.name ??
    (CODE.test(name) && byWord.has(nameKey(name)) ? byRemark.get(name) : null) ??
    (/^\p{Lu}/u.test(name) ? byWord.get(nameKey(name)) : null) ??
    name;
  let comparisons = 0;
  const longer = (name: string): string | undefined => {
    comparisons += people.size;
    const names = comparisons > MOST_COMPARISONS ? [] : [...people.values()].map((person) => person.name);
    const [one, second] = names.filter((other) =>
      isShortFor(name.replace(HONORIFIC, ''), other.replace(HONORIFIC, '')),
    );
    return one && !second && !titlesDiffer(name, one) ? one : undefined;
  };

  const add = (name: string, kind: PersonKind): Person => {
    if (people.size >= MOST_PEOPLE) throw new TooComplex('people', MOST_PEOPLE);
    const person: Person = { id: newId() as PersonId, kind, name, ...BLANK_PERSON };
    people.set(nameKey(name), person);
    return person;
  };

  return {
    list(name, kind, fields, line) {
      const known = people.get(nameKey(name));
      const person = known ?? add(name, kind);
      for (const word of nameKey(name).split(' ')) index(byWord, word, person.name);
      index(byInitials, name.replace(HONORIFIC, '').replace(/\P{Lu}/gu, ''), person.name);
      index(byFirstLetters, name.replace(HONORIFIC, '').replace(/(?<=\S)\S|\P{Lu}/gu, ''), person.name);
      for (const remark of `${fields.remark},${fields.role}`.split(/ ?[(),;] ?/))
        if (/^\p{Lu}\p{L}+$/u.test(remark)) index(byRemark, remark, person.name);
      if (!known && isUserName(name)) {
        report.find('user-name', line, name, message('import.finding.userName'));
      }
      // Any other list says more of somebody than that of the invited.
      const { invited: wasInvited, ...before } = person;
      const isListed = known && known.kind !== 'named' && !wasInvited;
      const invited = fields.invited && !isListed && kind === 'attendee';
      const strongest = isListed || (wasInvited && kind === 'named') ? person.kind : kind;
      people.set(nameKey(name), {
        ...before,
        ...merged(person, fields),
        kind: strongest,
        ...(invited && { invited }),
      });
      return person.id;
    },
    name(name, line, as) {
      const known = people.get(nameKey(name));
      // Only here is "Walt" certain to be a name: in "Car park needs lines", no Carol is meant.
      const full =
        known || !/mover|assignee|helper/.test(as) ? known : people.get(nameKey(longer(name) ?? ''));
      if (full && !known)
        report.find('person', line, name, message('import.finding.shortName', { other: full.name }));
      if (full) return full.id;
      const person = add(name, 'named');
      mentions.set(nameKey(name), { line, as });
      return person.id;
    },
    isKnown: (name) => people.has(nameKey(name)),
    fullName,
    meant(name) {
      const short = name.replaceAll('.', '');
      const initials =
        short.length > 1 ? (byInitials.has(short) ? byInitials : byFirstLetters).get(short) : null;
      const found = [fullName(name), byRemark.get(short), initials, fullName(name.replace(HONORIFIC, ''))];
      found.push(name.replace(/ [JS]r\.?$/, ''), `${name} Jr`, `${name} Sr`);
      const isName = name.includes(' ') && looksLikeName(name);
      return (
        found.find((one) => one && people.has(nameKey(one)) && !titlesDiffer(name, one)) ??
        (isName ? longer(name) : null) ??
        name
      );
    },
    kindOf: (name) => people.get(nameKey(name))?.kind ?? null,
    isEmpty: () => people.size === 0,
    hasList: () => byInitials.size > 1,
    finish() {
      const listed = [...people.values()].filter((person) => person.kind !== 'named').map(({ name }) => name);
      const comparable = listed.length * mentions.size <= MOST_COMPARISONS;
      for (const [key, { line, as }] of mentions) {
        const person = people.get(key);
        if (person?.kind !== 'named') continue;
        const other = comparable ? lookAlike(person.name, listed) : null;
        if (other !== null) {
          const reason = message('import.finding.similarName', { other });
          report.find('look-alike', line, person.name, reason, other);
        } else if (listed.length > 0) {
          const reason = message('import.finding.unlisted', { role: as });
          report.find('person', line, person.name, reason);
        }
      }
      return [...people.values()];
    },
  };
}
