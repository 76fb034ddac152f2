// Next meetings: a section or an item of their own, or the list of places and dates in the item that wraps the meeting up.

import type { NewId, NextMeetingId } from '../../domain/ids.ts';
import type { NextMeeting } from '../../domain/meeting.ts';
import type { CalendarDate } from '../../domain/time.ts';
import { findDates, WEEKDAY, withoutDates } from '../../grammar/dates.ts';
import { message } from '../../i18n/message.ts';
import type { ReportDraft } from '../report/fidelity-report.ts';
import { firstLine } from '../tree/first-line.ts';
import { contains, isElement, linesOf, oneLine, textOf } from '../tree/html-text.ts';
import type { HtmlNode } from '../tree/html-tree.ts';
import { linesWithin } from '../tree/lines.ts';
import type { PagePart } from '../tree/page.ts';
import { type DayDraft, paragraphNode, textNode } from './agenda/agenda-draft.ts';
import { datesOf } from './dates/read-dates.ts';
import type { Placed } from './placed-part.ts';
import { zoneOf } from './vocabulary.ts';

const DAY_NAME = new RegExp(`\\b${WEEKDAY},?\\s+$`, 'i');
const TO = /^\s*(?:-|–|—|to|until|\/)\s*$/;
/** Meeting modes by the words that Quorum prints for them in its four languages. */
const MODES: Readonly<Record<string, string>> = {
  ...{ virtual: 'virtual', online: 'virtual', 'en ligne': 'virtual', 'en línea': 'virtual' },
  ...{
    'in person': 'in person',
    'vor Ort': 'in person',
    'en présentiel': 'in person',
    presencial: 'in person',
  },
  ...{ hybrid: 'hybrid', hybride: 'hybrid', híbrida: 'hybrid' },
};

export function readNextMeetings(
  parts: readonly Placed[],
  agenda: readonly DayDraft[],
  newId: NewId,
  report: ReportDraft,
  own: CalendarDate | null,
  isPrinted = false,
): NextMeeting[] {
  const printed = parts.flatMap(({ zone, part }) =>
    isPrinted && zone === 'next' ? [printedMeeting(part, newId)] : [],
  );
  // Quorum prints them all, so an item that mentions one adds nothing.
  if (printed.length > 0 && printed.every((meeting) => meeting !== null)) return printed;
  const lines = parts.flatMap(({ zone, part }) => (zone === 'next' ? linesOfPart(part) : []));
  const listed = lines.flatMap(({ nodes, line }) => {
    const meeting = meetingOf(nodes, newId);
    if (!meeting) report.find('leftover', line, textOf(nodes), message('import.finding.nextWithoutDate'));
    return meeting ?? [];
  });
  const items = agenda.flatMap(({ blocks }) => blocks).flatMap(({ items }) => items);
  const within = items.flatMap(({ title, notes, minutes }) => {
    const [, label = '', value = ''] = /^([^:]*):?(.*)/.exec(title) ?? [];
    if (zoneOf(label) !== 'next') return mentioned([...notes, ...minutes], newId);
    const own = linesWithin([paragraphNode([textNode(value)], 1), ...notes, ...minutes], 1);
    return own.flatMap(({ nodes }) => meetingOf(nodes, newId) ?? []).slice(0, 1);
  });
  return [...listed, ...within.filter(({ dates }) => !own || datesOf(dates).first !== own)];
}

/** Quorum's own paragraph: the title in bold, the dates and the mode, with dots between them, and the note below. */
function printedMeeting(part: PagePart, newId: NewId): NextMeeting | null {
  if (part.kind !== 'text' || !part.nodes.every((node) => isElement(node, 'p'))) return null;
  const [line = '', ...note] = linesOf(part.nodes);
  const facts = line.split(' · ');
  const hasTitle = part.nodes.some((node) => contains(node, (one) => isElement(one, 'b', 'strong')));
  const title = hasTitle ? (facts.shift() ?? '') : '';
  const dates = facts.length === 1 && Object.hasOwn(MODES, facts[0] ?? '') ? '' : (facts.shift() ?? '');
  const mode = facts.join(' · ');
  const usual = Object.hasOwn(MODES, mode) ? MODES[mode] : undefined;
  return { id: newId() as NextMeetingId, title, dates, mode: usual ?? mode, note: note.join('\n') };
}

function linesOfPart(part: PagePart): { nodes: readonly HtmlNode[]; line: number }[] {
  if (part.kind !== 'table') return linesWithin(part.nodes, part.line);
  return part.rows.map(({ cells, line }) => ({
    line,
    nodes: cells.flatMap(({ nodes }) => [...nodes, textNode(' ')]),
  }));
}

/** From the text of an item that speaks of next meetings; the text keeps its words. */
function mentioned(nodes: readonly HtmlNode[], newId: NewId): NextMeeting[] {
  if (!/\b(?:next|future|upcoming) meetings?\b/i.test(textOf(nodes))) return [];
  return linesWithin(nodes, 1).flatMap(({ nodes: item, listed }) => {
    const { text } = firstLine(item).first;
    const [date, other] = findDates(text);
    // A line of the list is a meeting when it says little more than a place and a date.
    const isShort = withoutDates(text).split(' ').length <= 5;
    return listed && date?.year && !other && isShort ? (meetingOf(item, newId) ?? []) : [];
  });
}

function meetingOf(nodes: readonly HtmlNode[], newId: NewId): NextMeeting | null {
  const { first, rest } = firstLine(nodes);
  const [head, next] = findDates(first.text);
  if (head === undefined) return null;
  const weekday = DAY_NAME.exec(first.text.slice(0, head.index))?.[0] ?? '';
  // "12 May 2026 to 14 May 2026" are two dates and one range.
  const last = next && TO.test(first.text.slice(head.index + head.length, next.index)) ? next : head;
  const end = last.index + last.length;
  const dates = weekday + first.text.slice(head.index, end);
  const before = trim(first.text.slice(0, head.index - weekday.length));
  const after = trim(first.text.slice(end));
  const isName = before === '' && /^\p{Lu}[^\d]*$/u.test(after);
  const note = [...(isName ? [] : [after]), ...linesOf(rest)].filter((line) => line !== '').join(' ');
  return {
    id: newId() as NextMeetingId,
    title: before !== '' ? before : isName ? after : '',
    dates,
    mode: modeOf(`${before} ${after} ${note}`),
    note,
  };
}

function trim(text: string): string {
  return oneLine(text.replace(/^[\s,:;.()–—-]+|[\s,:;.()–—-]+$/g, ''));
}

function modeOf(text: string): string {
  if (/\bhybrid\b/i.test(text)) return 'hybrid';
  if (/\bin[- ]person\b|\bface[- ]to[- ]face\b|\bon[- ]site\b/i.test(text)) return 'in person';
  return /\bvirtual(?:ly)?\b|\bonline\b|\bremote(?:ly)?\b/i.test(text) ? 'virtual' : '';
}
