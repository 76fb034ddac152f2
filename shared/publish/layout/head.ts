// The title block (when, where, who) and the signature block.

import type { DaysOfPerson } from '../../domain/attendance/attendance-days.ts';
import type { PersonId } from '../../domain/ids.ts';
import type { JoinWay, Person } from '../../domain/meeting.ts';
import { safeHref } from '../../text/safe-href.ts';
import type { Label } from '../labels/labels.ts';
import { hasMinutes } from '../publish-options.ts';
import { cells, dim, inBrackets, joined, section, spans, words } from './blocks.ts';
import type { Context } from './context.ts';
import type { Block, Span } from './model.ts';
import { meetingDates, meetingTimes } from './times.ts';

const NOTE_TAKER = /note.?taker|minutes|scribe|secretar|protokoll|schriftf|secrétaire/iu;
const CHAIR = /^(?:chair(?:man|woman|person)?|vorsitz(?:ender?)?|sitzungsleitung|pr[ée]sident[ea]?)$/iu;
/** A longer place reads like a sentence, and is listed among the ways to join only. */
const LONGEST_PLACE = 40;

export function moderatorsOf({ record }: Context): readonly PersonId[] {
  return [...new Set(record.days.flatMap((day) => day.blocks.flatMap((block) => block.moderators)))];
}

function withRole({ record }: Context, role: RegExp): readonly PersonId[] {
  return record.people.filter((person) => role.test(person.role.trim())).map(({ id }) => id);
}

/** Whoever chaired the run; else whoever has the role; else the only moderator. */
export function chairOf(context: Context): string {
  const { namesOf, nameOf, run } = context;
  const moderators = moderatorsOf(context);
  return (
    nameOf(run.chair) ||
    namesOf(withRole(context, CHAIR)) ||
    (moderators.length === 1 ? namesOf(moderators) : '')
  );
}

export function noteTakerOf(context: Context): string {
  return context.nameOf(context.run.noteTaker) || context.namesOf(withRole(context, NOTE_TAKER));
}

export function subtitleOf(context: Context): string {
  const { record, t, days } = context;
  const places = record.logistics
    .filter((way) => way.kind === 'place')
    .map((way) => way.value || way.label)
    .filter((place) => place.length <= LONGEST_PLACE);
  const online = record.logistics.some(({ kind }) => kind === 'link' || kind === 'phone' || kind === 'room');
  const theme = days.size === 1 ? (record.days[0]?.title ?? '') : '';
  return words(
    ' · ',
    theme,
    meetingDates(context),
    meetingTimes(context),
    ...places,
    online ? t('online') : '',
  );
}

export type Fact = readonly [label: Label, value: readonly Span[]];

export function peopleFacts(context: Context): readonly Fact[] {
  const { record, t } = context;
  const people = record.people.map((person) => ({
    ...person,
    ...(context.attendanceOf(person) ?? presumed(person)),
  }));
  const list = (wanted: (person: Person & DaysOfPerson) => boolean): readonly Span[] =>
    joined(
      ', ',
      people.filter(wanted).map((person) => {
        const role = NOTE_TAKER.test(person.role) ? '' : person.role;
        const items = person.guestOf.flatMap((id) => context.referTo(id)?.number ?? []).join(', ');
        // What was recorded often repeats the remark that was there before.
        const notes = new Set([
          person.organisation,
          role,
          person.remark,
          items ? t('forItem', items) : person.words,
        ]);
        return joined(' ', [person.name, dim(inBrackets(words(', ', ...notes)))]);
      }),
    );
  const apologies = people.flatMap(({ name, apology, missed }) =>
    apology !== null && missed ? words(': ', name, apology) : [],
  );
  const wasTaken = record.people.some((person) => context.attendanceOf(person) !== null);
  const chair = chairOf(context);
  const moderators = moderatorsOf(context);
  const moderatorNames = context.namesOf(moderators);
  return [
    ['chair', spans(chair)],
    [
      moderators.length === 1 ? 'moderator' : 'moderators',
      spans(moderatorNames === chair ? '' : moderatorNames),
    ],
    ['noteTaker', spans(hasMinutes(context.options.what) ? noteTakerOf(context) : '')],
    [wasTaken ? 'present' : 'attendees', list(({ came, kind }) => came && kind !== 'guest')],
    ['guests', list(({ came, kind }) => came && kind === 'guest')],
    ['apologies', joined('\n', apologies)],
    ['absent', list(({ came, kind, apology }) => !came && kind !== 'named' && apology === null)],
  ];
}

/** Without attendance, whoever is on the list came, and whoever apologised missed something. */
function presumed({ kind }: Person): DaysOfPerson {
  return { came: kind === 'attendee' || kind === 'guest', missed: true, words: '' };
}

export function joinFacts({ record: { logistics } }: Context): readonly Fact[] {
  const line = ({ kind, label, value, details }: JoinWay): readonly Span[] => {
    const href = safeHref(value);
    const way = joined(': ', [
      label.toLowerCase() === kind ? '' : label,
      { text: value, ...(href && { href }) },
    ]);
    return joined(' ', [way, dim(inBrackets(details))]);
  };
  return [
    ['toJoin', joined('\n', logistics.filter(({ kind }) => kind !== 'slides').map(line))],
    ['slides', joined('\n', logistics.filter(({ kind }) => kind === 'slides').map(line))],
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
  const rows = [
    { cells: cells(dim(t('approvedOn')), '', '') },
    { cells: cells(dim(t('chair')), chairOf(context), dim(t('signature'))) },
    { cells: cells(dim(t('noteTaker')), noteTakerOf(context), dim(t('signature'))) },
  ];
  return section(t('approval'), 'approval', [
    { type: 'table', style: 'form', header: false, widths: [18, 32, 50], rows },
  ]);
}
