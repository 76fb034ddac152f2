// One typed line as an item of this meeting: "10:30 45m Recovery rehearsals @ruya @ben #DOC-118", "break 15". Reads, creates
// nothing: who is not yet in the meeting is returned by name.

import { currentRegion } from '../../../../shared/domain/calendar/region.ts';
import type { AgendaItem, Meeting, Person } from '../../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { timeOfDay } from '../../../../shared/domain/time.ts';
import { type AcceptsName, readAgendaLine } from '../../../../shared/grammar/agenda-line.ts';
import { personNamed } from '../../../../shared/grammar/known-name.ts';
import { isFullName } from '../../../../shared/grammar/names.ts';
import type { List } from '../../../../shared/grammar/numbering.ts';
import type { WrittenTime } from '../../../../shared/grammar/times.ts';
import { type Mentions, readMentions } from './mentions.ts';

export type QuickEntry = Pick<Mentions, 'newPeople' | 'unclear'> &
  Pick<AgendaItem, 'kind' | 'start' | 'duration' | 'title' | 'presenters' | 'tickets'> &
  Partial<Pick<AgendaItem, 'presenterNote'>> & { readonly time?: WrittenTime };

export const HALF_DAY: number = 12 * 60;
/** On a 12-hour clock, an earlier time without "am" is in the afternoon. */
const EARLIEST = 7 * 60;

/**
 * A timed line may introduce its presenter until the meeting lists somebody who presents nothing. So lines that are typed one
 * by one give the presenters that they give when pasted together.
 */
export function newPresenters({ people, days }: Pick<Meeting, 'people' | 'days'>): AcceptsName {
  return (name, isTimed) => {
    if (!isTimed || !isFullName(name)) return false;
    const presenters = new Set(agendaItems(days).flatMap((item) => item.presenters));
    return people.every(({ id }) => presenters.has(id));
  };
}

/** A paste has its own `accepts`, which knows the names in its other lines. */
export function parseQuickEntry(
  line: string,
  people: readonly Person[],
  accepts: AcceptsName = newPresenters({ people, days: [] }),
  list?: List,
): QuickEntry {
  let mentions: Mentions = { people: [], newPeople: [], unclear: [], rest: '' };
  const { time, ...read } = readAgendaLine(line, {
    list,
    shorthand: (text) => {
      mentions = readMentions(text, people);
      return mentions.rest;
    },
    accepts: (name, isTimed) => personNamed(name, people) !== undefined || accepts(name, isTimed),
  });
  const { kind, title } = read;
  const listed = read.presenters.flatMap((name) => personNamed(name, people)?.id ?? []);
  const unlisted = read.presenters.filter((name) => !personNamed(name, people));
  const isAfternoon = time && currentRegion().clock === '12' && isEarly(time, time.start);
  return {
    kind,
    start: time && timeOfDay(time.start + (isAfternoon ? HALF_DAY : 0)),
    ...(time && { time }),
    duration: read.duration || (time ? lengthOf(time) : ''),
    title: kind === 'break' || kind === 'close' ? title.slice(0, 1).toUpperCase() + title.slice(1) : title,
    presenters: [...new Set([...mentions.people, ...listed])],
    newPeople: [...new Set([...mentions.newPeople, ...unlisted])],
    ...(read.presenterNote && { presenterNote: read.presenterNote }),
    unclear: mentions.unclear,
    tickets: read.tickets,
  };
}

/** For a line that has a length and nothing else of an item: times, names and tickets stay in its title. */
export function splitLength(line: string): Pick<QuickEntry, 'title' | 'duration'> {
  const { title, duration } = readAgendaLine(line, { only: ['duration'] });
  return title === '' ? { title: line.trim(), duration: '' } : { title, duration };
}

const isEarly = ({ halfless }: WrittenTime, time: WrittenTime['start']): boolean =>
  time < EARLIEST && halfless?.includes(time) === true;

/** "12:30-1:30" is one hour. Any other end that lies shortly before its start is a slip, and gives no duration. */
function lengthOf(time: WrittenTime): string {
  const { start, end } = time;
  if (end === null) return '';
  const length = timeOfDay(end - start);
  if (length > HALF_DAY && isEarly(time, timeOfDay(Math.min(start, end)))) return String(length - HALF_DAY);
  return end > start || length <= HALF_DAY ? String(length) : '';
}
