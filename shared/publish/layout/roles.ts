// Who chaired and who took the minutes. Both can change hands during a meeting.

import { wallTime } from '../../domain/calendar/zones.ts';
import type { PersonId } from '../../domain/ids.ts';
import type { Person } from '../../domain/meeting.ts';
import { agendaLines } from '../../domain/plan/find-item.ts';
import type { RunRole } from '../../domain/run/run-event.ts';
import { ROLE_WORDS } from '../../domain/run/runners.ts';
import { type Instant, MINUTE, type TimeZone } from '../../domain/time.ts';
import { predates } from '../revisions.ts';
import { dim, inBrackets, joined } from './blocks.ts';
import type { Context } from './context.ts';
import type { Span } from './model.ts';
import { momentWords } from './times.ts';

/** Versions before revision 3 credit every kind of secretary with the minutes. */
const OLD_NOTE_TAKER = /note.?taker|minutes|scribe|secretar|protokoll|schriftf|secrétaire/iu;

/** Whether the people list gives somebody the role in this meeting. */
export function isListedAs(role: RunRole, person: Person, context: Context): boolean {
  const words = role === 'note-taker' && predates('statedFacts', context) ? OLD_NOTE_TAKER : ROLE_WORDS[role];
  return words.test(person.role.trim()) && couldServe(person.id, context);
}

/** Somebody who holds an office and was absent neither chaired nor took the minutes. */
function couldServe(id: PersonId, context: Context): boolean {
  const person = context.record.people.find((each) => each.id === id);
  if (!person || person.kind === 'named' || predates('statedFacts', context)) return true;
  return context.attendanceOf(person)?.came ?? person.kind !== 'absent';
}

/** Who passed a role on sooner was picked by mistake. */
const SHORTEST_TERM = MINUTE;
/** Roles are picked once the timer runs: whoever had one by default for less than this never took it up. */
const SETTING_UP = 5 * MINUTE;

const MOST_PERIODS = 2;

interface Term {
  readonly people: readonly PersonId[];
  readonly from: Instant | null;
}

export function moderatorsOf({ record }: Context): readonly PersonId[] {
  return [...new Set(record.days.flatMap((day) => day.blocks.flatMap((block) => block.moderators)))];
}

/** Each name once, in the order in which they had the role. */
export function holdersOf(role: RunRole, context: Context): readonly string[] {
  const ids = new Set(termsOf(role, context).flatMap(({ people }) => people));
  return [...ids].map(context.nameOf).filter((name) => name !== '');
}

/** "Nora Vale, Sam Okoro (from 14:58)". */
export function roleLine(role: RunRole, context: Context): readonly Span[] {
  const { options, zone, namesOf, t } = context;
  if (!options.actualTimes || zone === null) return joined(', ', holdersOf(role, context));
  const terms = termsOf(role, context);
  const holders = terms.flatMap(({ people }) => people);
  if (new Set(holders).size < holders.length && !predates('rolesOnce', context))
    return lineByPerson(terms, zone, context);
  return joined(
    ', ',
    terms.map(({ people, from }, index) => {
      const since = index === 0 || from === null ? '' : t('from', momentWords(from, zone, context));
      return joined(' ', [namesOf(people), dim(inBrackets(since))]);
    }),
  );
}

/** "Jo (until 09:10 and from 09:20), Sam (09:10–09:20)". People who took turns more often than that are only named. */
function lineByPerson(terms: readonly Term[], zone: TimeZone, context: Context): readonly Span[] {
  const { t, nameOf, clock } = context;
  const moment = (at: Instant): string => momentWords(at, zone, context);
  const periodWords = (from?: Instant | null, to?: Instant | null): string => {
    if (!from || !to) return from ? t('from', moment(from)) : to ? t('until', moment(to)) : '';
    const isOneDay = wallTime(from, zone).date === wallTime(to, zone).date;
    return `${moment(from)}–${isOneDay ? clock(to) : moment(to)}`;
  };
  const holders = [...new Set(terms.flatMap(({ people }) => people))].filter(nameOf).map((id) => {
    const periods = terms.flatMap(({ people, from }, at) => {
      if (!people.includes(id) || terms[at - 1]?.people.includes(id)) return [];
      const successor = terms.slice(at).find((term) => !term.people.includes(id));
      return periodWords(at === 0 ? null : from, successor?.from);
    });
    return { name: nameOf(id), periods };
  });
  const hasTimes = holders.every(({ periods }) => periods.length <= MOST_PERIODS);
  return joined(
    ', ',
    holders.map(({ name, periods }) =>
      joined(' ', [name, dim(hasTimes ? inBrackets(periods.join(` ${t('and')} `)) : '')]),
    ),
  );
}

/** Whoever was handed the role; else whoever has it in the people list; else, for the chair, the only moderator. */
function termsOf(role: RunRole, context: Context): readonly Term[] {
  const listed = context.record.people
    .filter((person) => isListedAs(role, person, context))
    .map(({ id }) => id);
  const last = context.handOvers.findLast((each) => each.role === role && context.nameOf(each.person));
  if (last) {
    const timed = timedTerms(role, listed, context);
    return timed.length > 0 ? timed : [{ people: [last.person], from: null }];
  }
  const moderators = role === 'chair' ? moderatorsOf(context) : [];
  const people = listed.length === 0 && moderators.length === 1 ? moderators : listed;
  return [{ people: people.filter((id) => couldServe(id, context)), from: null }];
}

/** Who had the role while the items of this copy were live. */
function timedTerms(role: RunRole, listed: readonly PersonId[], context: Context): readonly Term[] {
  const { record, run, options, namesOf } = context;
  const handOvers = context.handOvers.filter((each) => each.role === role);
  // Until the first hand-over, as Run shows it.
  const firstHolders = new Map(
    record.days
      .flatMap(({ blocks }) => blocks)
      .flatMap((block) => {
        const people = role === 'chair' && listed.length === 0 ? block.moderators.slice(0, 1) : listed;
        return agendaLines(block).map(({ id }) => [id, people] as const);
      }),
  );
  const terms: (Term & { length: number; shortest: number })[] = [];
  for (const { item, start, end } of run.stays) {
    const first = firstHolders.get(item);
    if (!first) continue;
    const changes = handOvers.map(({ at }) => at).filter((at) => at > start && (end === null || at < end));
    [start, ...changes].forEach((from, index) => {
      const holder = handOvers.findLast(({ at }) => at <= from);
      const people = holder ? [holder.person] : first.filter((id) => couldServe(id, context));
      const length = (changes[index] ?? end ?? options.now) - from;
      const before = terms.at(-1);
      if (before?.people.join() === people.join()) before.length += length;
      else terms.push({ people, from, length, shortest: holder ? SHORTEST_TERM : SETTING_UP });
    });
  }
  return terms
    .filter((term) => (term.length >= term.shortest || term === terms.at(-1)) && namesOf(term.people) !== '')
    .filter(({ people }, index, kept) => people.join() !== kept[index - 1]?.people.join());
}
