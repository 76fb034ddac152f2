// The title block (when, where, who) and the signature block.

import { type DaysOfPerson, dayName } from '../../domain/attendance/attendance-days.ts';
import type { PersonId } from '../../domain/ids.ts';
import type { JoinWay, Person } from '../../domain/meeting.ts';
import { foldName } from '../../domain/people/person-search.ts';
import { isServiceName } from '../../domain/plan/call-links.ts';
import type { LeftRoom } from '../../domain/series/from-series.ts';
import { undatedName } from '../../domain/series/undated-name.ts';
import { safeHref } from '../../text/safe-href.ts';
import type { Label } from '../labels/labels.ts';
import { hasMinutes } from '../publish-options.ts';
import { predates } from '../revisions.ts';
import { isFullRoll } from '../roll-call.ts';
import { cells, dim, inBrackets, joined, section, spans, words } from './blocks.ts';
import type { Context } from './context.ts';
import type { Block, Row, Span } from './model.ts';
import { quorumLines } from './quorum.ts';
import { holdersOf, isListedAs, moderatorsOf, roleLine } from './roles.ts';
import { meetingDates, meetingTimes } from './times.ts';

/** A longer place reads like a sentence, and is listed among the ways to join only. */
const LONGEST_PLACE = 40;

/** `name`, unless the title says the same, with or without its dates. */
export function unlessTitle(name: string, { title }: Context): string {
  const isSame = [title, undatedName(title)].some((each) => foldName(each) === foldName(name));
  return isSame ? '' : name;
}

export function subtitleOf(context: Context): string {
  const { record, t, days } = context;
  const places = record.logistics
    .filter((way) => way.kind === 'place')
    .map((way) => way.value || way.label)
    .filter((place) => place.length <= LONGEST_PLACE);
  const online = record.logistics.some(({ kind }) => kind === 'link' || kind === 'phone' || kind === 'room');
  const isSaid = places.some((place) => place.toLowerCase().includes(t('online')));
  const theme = days.size === 1 ? unlessTitle(record.days[0]?.title ?? '', context) : '';
  return words(
    ' · ',
    theme,
    meetingDates(context),
    meetingTimes(context),
    ...places,
    online && !isSaid ? t('online') : '',
  );
}

export type Fact = readonly [label: Label, value: readonly Span[]];

export function peopleFacts(context: Context): readonly Fact[] {
  const { record, sittings, t } = context;
  const people = record.people.map((person) => {
    const days = context.attendanceOf(person) ?? presumed(person);
    // Whoever no roll call found is absent on those days, and nothing is said of the others.
    const isUnseen = days.onlyMissed !== undefined && person.kind !== 'guest';
    return { ...person, ...days, ...(isUnseen && { came: false, words: days.onlyMissed ?? '' }) };
  });
  const list = (wanted: (person: Person & DaysOfPerson) => boolean): readonly Span[] =>
    joined(
      ', ',
      people.filter(wanted).map((person) => {
        const role = isListedAs('note-taker', person, context) ? '' : person.role;
        const items = person.guestOf.flatMap((id) => context.referTo(id)?.number ?? []).join(', ');
        // What was recorded often repeats the remark that was there before.
        const notes = new Set([
          person.shortName ?? '',
          person.organisation,
          role,
          person.remark,
          items ? t('forItem', items) : person.words,
        ]);
        const name = context.distinct(person);
        const isSaid = [...notes].some((note) => name === `${person.name} (${note})`);
        return joined(' ', [isSaid ? person.name : name, dim(inBrackets(words(', ', ...notes)))]);
      }),
    );
  const apologies = people.flatMap(({ id, apology, missed }) =>
    apology !== null && missed ? words(': ', context.nameOf(id), apology) : [],
  );
  const wasTaken =
    record.people.some((person) => context.attendanceOf(person) !== null) &&
    (predates('statedFacts', context) || sittings.every((day) => isFullRoll(day, record.people)));
  const attended = (person: Person & DaysOfPerson): boolean =>
    person.came && person.kind !== 'guest' && !context.isOnlyInvited(person);
  const isEachRecorded =
    people.some(context.isOnlyInvited) && people.filter(attended).every(context.attendanceOf);
  const left = leftRoom(context);
  const chairs = holdersOf('chair', context);
  const moderators = moderatorsOf(context);
  return [
    ['chair', roleLine('chair', context)],
    [
      moderators.length === 1 ? 'moderator' : 'moderators',
      spans(moderators.every((id) => chairs.includes(context.nameOf(id))) ? '' : context.namesOf(moderators)),
    ],
    ['noteTaker', hasMinutes(context.options.what) ? roleLine('note-taker', context) : []],
    [wasTaken || isEachRecorded ? 'present' : 'attendees', list(attended)],
    ['invited', list(context.isOnlyInvited)],
    ['guests', list(({ came, kind }) => came && kind === 'guest')],
    ['apologies', joined('\n', apologies)],
    [
      'absent',
      list(({ id, came, kind, apology }) => !came && kind !== 'named' && apology === null && !left.has(id)),
    ],
    ['leftRoom', joined(', ', [...left.values()])],
    ['noRollCall', spans(unrecordedDays(context))],
    ['quorum', joined('\n', quorumLines(context))],
  ];
}

/** Each person who left the room for a closed item: "Cy (item 2, 09:40–09:52)". */
function leftRoom(context: Context): ReadonlyMap<PersonId, readonly Span[]> {
  const { record, options, days, itemNumbers, clock, t } = context;
  const shown = (record.leftRoom ?? []).filter(({ item }) =>
    record.days.some(({ id }) => days.get(id)?.items.has(item)),
  );
  const when = ({ item, from, to }: LeftRoom): string => {
    const number = options.placeholders && !options.partOf && itemNumbers.get(item);
    const [start, end] = [clock(from), clock(to)];
    return words(
      ', ',
      number ? t('forItem', number) : '',
      start && (end ? `${start}–${end}` : t('from', start)),
    );
  };
  return new Map(
    [...Map.groupBy(shown, ({ person }) => person)].map(([person, all]) => [
      person,
      joined(' ', [context.nameOf(person), dim(inBrackets(words('; ', ...all.map(when))))]),
    ]),
  );
}

/** The days without a roll call, where other days have one. */
function unrecordedDays(context: Context): string {
  const { record, sittings, locale } = context;
  const days = sittings.filter((day) => !isFullRoll(day, record.people));
  if (predates('dayEnds', context) || days.length === 0 || days.length === sittings.length) return '';
  return days.map(({ date }) => dayName(date, sittings, locale)).join(', ');
}

/** Without attendance, whoever is on the list came, and whoever apologised missed something. */
function presumed({ kind }: Person): DaysOfPerson {
  return { came: kind === 'attendee' || kind === 'guest', missed: true, words: '' };
}

/** Without dial-in details, the link of an unknown service has given way to its host. */
function namesServiceOnly({ kind, value, details }: JoinWay, { options }: Context): boolean {
  const isHost = kind === 'link' && !options.dialIn && /^[\w-]+(?:\.[\w-]+)+(?::\d+)?$/.test(value);
  return details === '' && (isHost || isServiceName(value));
}

export function joinFacts(context: Context): readonly Fact[] {
  const { logistics } = context.record;
  const isDetail = ({ kind }: JoinWay): boolean => kind === 'other';
  const line = (entry: JoinWay): readonly Span[] => {
    const { kind, label, value, details } = entry;
    const href = safeHref(value);
    const way = joined(': ', [
      label.toLowerCase() === kind ? '' : label,
      { text: value, ...(href && { href }) },
    ]);
    return isDetail(entry) ? joined('\n', [way, details]) : joined(' ', [way, dim(inBrackets(details))]);
  };
  const lines = (wanted: (entry: JoinWay) => boolean) => joined('\n', logistics.filter(wanted).map(line));
  const isWay = (entry: JoinWay): boolean => entry.kind !== 'slides' && !isDetail(entry);
  const isBare =
    !predates('bareService', context) &&
    logistics.filter(isWay).every((way) => namesServiceOnly(way, context));
  return [
    ['toJoin', isBare ? [] : lines(isWay)],
    ['slides', lines(({ kind }) => kind === 'slides')],
    ['details', lines(isDetail)],
  ];
}

export function factsTable(context: Context): readonly Block[] {
  const rows = [...peopleFacts(context), ...joinFacts(context)]
    .filter(([, value]) => value.length > 0)
    .map(([label, value]) => ({ cells: cells(dim(context.t(label)), value) }));
  return rows.length === 0 ? [] : [{ type: 'table', style: 'facts', header: false, widths: [18, 82], rows }];
}

/** Lines to fill in by hand. */
export function approvalBlock(context: Context): readonly Block[] {
  const { t, options } = context;
  if (!options.approval) return [];
  const signatures = (label: Label, names: readonly string[]): readonly Row[] =>
    (names.length > 0 ? names : ['']).map((name) => ({
      cells: cells(dim(t(label)), name, dim(t('signature'))),
    }));
  const rows = [
    { cells: cells(dim(t('approvedOn')), '', '') },
    ...signatures('chair', holdersOf('chair', context)),
    ...signatures('noteTaker', holdersOf('note-taker', context)),
  ];
  return section(t('approval'), 'approval', [
    { type: 'table', style: 'form', header: false, widths: [18, 32, 50], rows },
  ]);
}
