// The people in the title block: who steered, wrote, came, came for a part, and did not. Where attendance was taken, it
// decides; on days without it the list of attendees says who was expected.

import type { DaysOfPerson } from '../domain/attendance/attendance-days.ts';
import type { MeetingRecord, Person } from '../domain/meeting.ts';
import type { BuildContext } from './build-context.ts';
import type { Fact, FactValue } from './printable.ts';

const NOTE_TAKER = /note.?taker|minutes|scribe|secretary/iu;

export function noteTakers(record: MeetingRecord): readonly Person[] {
  return record.people.filter((person) => NOTE_TAKER.test(person.role));
}

export function buildPeople(record: MeetingRecord, context: BuildContext): readonly Fact[] {
  const isMinutes = context.options.what === 'minutes';
  const people = record.people.map((person): Listed => {
    return { person, days: context.attendanceOf(person) ?? presumed(person) };
  });
  const wasTaken = isMinutes && record.people.some((person) => context.attendanceOf(person) !== null);
  const isGuest = ({ person }: Listed) => person.kind === 'guest';
  const came = people.filter(({ days }) => days.came);
  const away = people.filter(({ person, days }) => !days.came && person.kind !== 'named');
  return [
    { label: 'Moderators', values: moderators(record, context), layout: 'run-on' },
    { label: 'Minutes by', values: isMinutes ? noteTakers(record).map(nameOnly) : [], layout: 'run-on' },
    {
      label: wasTaken ? 'Present' : 'Attendees',
      values: came.filter((one) => !isGuest(one)).map(withRemark),
      layout: 'run-on',
    },
    {
      label: 'Guests',
      values: came.filter(isGuest).map((one) => guest(one, context)),
      layout: 'run-on',
    },
    {
      label: 'Apologies',
      values: people.filter(({ person, days }) => person.apology !== null && days.missed).map(apology),
      layout: 'lines',
    },
    {
      label: 'Absent',
      values: away.filter(({ person }) => person.apology === null).map(withRemark),
      layout: 'run-on',
    },
  ];
}

interface Listed {
  readonly person: Person;
  readonly days: DaysOfPerson;
}

/** Without attendance whoever is on the list came, and whoever apologised missed something. */
function presumed({ kind }: Person): DaysOfPerson {
  return { came: kind === 'attendee' || kind === 'guest', missed: true, words: '' };
}

function moderators(record: MeetingRecord, { namesOf }: BuildContext): readonly FactValue[] {
  const ids = new Set(record.days.flatMap((day) => day.blocks.flatMap((block) => block.moderators)));
  return namesOf([...ids]).map((text) => ({ text, remark: '', href: null }));
}

function nameOnly(person: Person): FactValue {
  return { text: person.name, remark: '', href: null };
}

function withRemark({ person, days }: Listed): FactValue {
  const role = NOTE_TAKER.test(person.role) ? '' : person.role;
  // What was recorded often repeats the remark that was there before.
  const words = days.words === person.remark ? '' : days.words;
  const remark = [person.organisation, role, person.remark, words].filter((part) => part !== '').join(', ');
  return { text: person.name, remark, href: null };
}

function guest(one: Listed, context: BuildContext): FactValue {
  const numbers = one.person.guestOf.flatMap((id) => context.referTo(id)?.number ?? []);
  const items = numbers.length === 0 ? '' : `item ${numbers.join(', ')}`;
  // The item says when they were there.
  const own = withRemark(items === '' ? one : { ...one, days: { ...one.days, words: '' } }).remark;
  return { text: one.person.name, remark: [own, items].filter((part) => part !== '').join('; '), href: null };
}

function apology({ person }: Listed): FactValue {
  const reason = person.apology ?? '';
  return { text: reason === '' ? person.name : `${person.name}: ${reason}`, remark: '', href: null };
}
