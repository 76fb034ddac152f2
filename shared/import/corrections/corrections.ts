// What a user says that lines of a document are. Plain data, which overrules the recognisers.

import type { CalendarDate } from '../../domain/time.ts';
import { markerOf } from '../../grammar/markers.ts';
import { columnOf, zoneOf } from '../recognise/vocabulary.ts';
import type { Role } from '../tree/corrected.ts';
import type { SourceLine } from './source-lines.ts';

/** `text` finds the lines that contain a value, in the same case; the others compare that field of a line. */
export const SELECTORS = ['id', 'style', 'text', 'column', 'table'] as const;

export interface Correction {
  readonly role: Role;
  /**
   * `part` selects characters of lines (line-parts.ts), for an outcome or text.
   * `typed` selects no lines: the values are the title, date or names; as `action` other people, as `text` names to remove.
   */
  readonly by: (typeof SELECTORS)[number] | 'part' | 'typed';
  readonly values: readonly string[];
  /** For what is typed: one of `meetingKeys`. The other fields stand in the place of values. */
  readonly meeting?: string | undefined;
  readonly task?: TypedTask | undefined;
  readonly words?: TypedWords | undefined;
  readonly accepted?: Suggested | undefined;
  /** The `findingKey` of a warning. */
  readonly dismissed?: string | undefined;
}

/** Something in the result, by the line that it was made of: its own id does not outlast a reading. */
export interface Place {
  readonly kind: 'topic' | 'action' | 'decision' | 'motion';
  /** '' for what no line holds. */
  readonly line: string;
  readonly words: string;
  /** Which of those with these words. */
  readonly index: number;
}

export interface TypedWords {
  readonly place: Place;
  readonly text: string;
}

/** Where its place is a decision, the task is added below that. */
export interface TypedTask extends TypedWords {
  /** Missing where they stay as they are read. */
  readonly assignees?: readonly string[] | undefined;
  readonly due: CalendarDate | null;
}

/** What of a finding says how to answer it. */
export interface Suggested {
  readonly kind: string;
  readonly text: string;
  readonly suggestion?: string | undefined;
}

export const isPeople = (role?: string): boolean => role === 'attendees' || role === 'absent';
export const isOutcome = (role?: string): boolean =>
  role === 'action' || role === 'decision' || role === 'motion';

/** "Follow-up:" only introduces what follows; a whole sentence before a colon says something itself. */
export const isLeadIn = (text: string): boolean => text.endsWith(':') && text.split(' ', 11).length <= 10;

/** Whether a line and the list below it are one decision or motion, as in "The board elected:". A mere label heads several. */
export function takesList({ text }: SourceLine, role?: Role): boolean {
  const isLabel =
    text.split(' ', 2).length < 2 || markerOf(text)?.length === text.length || zoneOf(text) !== null;
  return (role === 'decision' || role === 'motion') && text.endsWith(':') && !isLabel;
}

/** The lines that a correction is about. A style or a text names one title or date; a row has one topic. */
export function selectLines({ role, by, values }: Correction, lines: readonly SourceLine[]): SourceLine[] {
  if (by === 'typed') return [];
  if (by === 'part') {
    const ids = new Set(values.map((value) => value.split(':')[0]));
    return lines.filter(({ id }) => ids.has(id));
  }
  const wanted = new Set<string | undefined>(values);
  const found = lines.filter((line) =>
    by === 'text' ? values.some((value) => line.text.includes(value)) : wanted.has(line[by]),
  );
  const body = by === 'id' ? found : found.filter(({ cell }) => !cell?.isHead);
  if (role === 'title') return by === 'id' ? body : body.slice(0, 1);
  if (role === 'date') return [body.find(({ text }) => /\d{4}/.test(text)) ?? body.slice(0, 1)].flat();
  if (role === 'topic' && (by === 'column' || by === 'table')) {
    const worded = body.filter(({ text }) => /\p{L}{3}/u.test(text));
    return worded.filter(({ cell }, i) => cell?.row !== worded[i - 1]?.cell?.row);
  }
  if (by === 'table' || role === 'text') return found;
  const whole = (line: SourceLine): SourceLine[] =>
    isPeople(role) && isNameCell(line) ? withSurname(line, lines) : withList(line, lines, role);
  return role === 'topic' ? body : [...new Set(body.flatMap(whole))];
}

export const isNameCell = ({ cell, column = '' }: SourceLine): boolean =>
  cell?.isHead === false && /name/.test(columnOf(column) ?? '');

/** A first name and a surname in two cells are one person. */
function withSurname(line: SourceLine, lines: readonly SourceLine[]): SourceLine[] {
  const near = lines.slice(Math.max(Number(line.id) - 10, 0), Number(line.id) + 10);
  const isOther = ({ cell }: SourceLine): boolean =>
    cell?.row === line.cell?.row && cell?.column !== line.cell?.column;
  return near.filter((one) => one === line || (isOther(one) && isNameCell(one)));
}

/** A line that ends with a colon brings the list or the names below it, else the next line. */
function withList(line: SourceLine, lines: readonly SourceLine[], role: Role): SourceLine[] {
  const next = lines[Number(line.id)];
  const leads = isPeople(role)
    ? line.text.endsWith(':') || zoneOf(line.text) !== null
    : isLeadIn(line.text) && !takesList(line, role);
  if (!next || next.heading || !leads) return [line];
  const goesOn = ({ depth, style }: SourceLine): boolean =>
    next.depth > line.depth
      ? depth >= next.depth
      : isPeople(role) && style === next.style.replace('first ', '');
  const below = [next];
  for (let one = lines[Number(next.id)]; one && goesOn(one); one = lines[Number(one.id)]) below.push(one);
  return [line, ...below.filter(({ depth }) => depth === next.depth)];
}

/** The words that a correction looks for, if they are a label at the start of `text`. */
export function typedLabel({ by, values }: Omit<Correction, 'role'>, text: string): string | undefined {
  return values.find((value) => by === 'text' && value.endsWith(':') && text.startsWith(value));
}
