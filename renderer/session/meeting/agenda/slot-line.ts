// One bullet read as the slot of a round: "Platform (Jonas Lindqvist)", "Loans – Ada and Ben, 10 min".

import type { PersonId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem, Person } from '../../../../shared/domain/meeting.ts';
import { findByName, foldName, goesBy } from '../../../../shared/domain/people/person-search.ts';
import { readAgendaLine } from '../../../../shared/grammar/agenda-line.ts';

export interface SlotLine extends Pick<AgendaItem, 'title' | 'presenters' | 'duration'> {
  /** It reads like the name of a team or a person, and not like a sentence. */
  readonly isTeam: boolean;
}

const MOST_WORDS = 5;
/** A longer line is prose, and a title as it stands. */
const LONGEST_LINE = 200;
const BETWEEN_NAMES = /\s*[,/&+]\s*|\s+(?:and|und|et|y)\s+/;

/** Only people of the meeting become presenters; other words stay in the title. */
export function readSlotLine(line: string, people: readonly Person[]): SlotLine {
  if (line.length > LONGEST_LINE) return { title: line, presenters: [], duration: '', isTeam: false };
  const slotNames = (text: string): PersonId[] | null => namedIn(text, people);
  const { title, duration, ...read } = readAgendaLine(line, { only: ['duration', 'presenters'], slotNames });
  if (title === '') return { title: line, presenters: [], duration: '', isTeam: false };
  const presenters = slotNames(title) ?? (read.presenters as PersonId[]);
  const words = title.split(/\s+/).length;
  // "About ten minutes each:" introduces its sub-bullets, and "Platform:" is a team.
  const most = presenters.length > 0 ? 2 * MOST_WORDS : line.endsWith(':') ? 2 : MOST_WORDS;
  return { title, presenters, duration, isTeam: words <= most && !/[.!?;,。]$/.test(title) };
}

/** `null` unless the text is nothing but names. */
function namedIn(text: string, people: readonly Person[]): PersonId[] | null {
  const whole = personNamed(text, people);
  const found = whole ? [whole] : text.split(BETWEEN_NAMES).map((name) => personNamed(name, people));
  return found.every((id) => id !== null) ? found : null;
}

/** By the full name, or a first name that only one has. */
function personNamed(typed: string, people: readonly Person[]): PersonId | null {
  const name = foldName(typed.replace(/^@/, ''));
  if (name === '') return null;
  const short = people.filter((person) => goesBy(person, typed.trim().replace(/^@/, '')));
  const [first, second] =
    short.length > 0 ? short : people.filter((person) => foldName(person.name).split(' ')[0] === name);
  return (findByName(people, name) ?? (second ? null : first))?.id ?? null;
}
