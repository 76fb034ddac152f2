// Gives a place to the text that no recogniser took, so that nothing of a document is dropped.

import type { JoinWayId, NewId } from '../../domain/ids.ts';
import type { JoinWay, JoinWayKind } from '../../domain/meeting.ts';
import { isDialIn } from '../../domain/plan/dial-in.ts';
import { readMotionText } from '../../grammar/motion-text.ts';
import type { DefaultTitles } from '../default-titles.ts';
import type { ReportDraft } from '../report/fidelity-report.ts';
import { isBlank, linesOf, textOf } from '../tree/html-text.ts';
import type { HtmlNode } from '../tree/html-tree.ts';
import type { PagePart } from '../tree/page.ts';
import { bodyLines, headingPart, partText } from '../tree/sections.ts';
import { contentOf } from './agenda/part-content.ts';
import { hasOutcome } from './agenda/split-notes.ts';
import { isDateLine } from './dates/read-dates.ts';
import { isClockTable } from './outline/forms.ts';
import { PEOPLE_ZONES } from './outline/label-lines.ts';
import { type Placed, placedText } from './placed-part.ts';
import { visibleLines } from './read-logistics.ts';
import { zoneOf } from './vocabulary.ts';

/** More text than this above the agenda is content, not a detail of the meeting. */
const LONGEST_DETAILS = 1500;
/** Below the longest text that a meeting's JSON may hold. */
const LONGEST_ENTRY = 100_000;

/** An action, a decision or a motion. */
export function holdsOutcome(nodes: readonly HtmlNode[]): boolean {
  return hasOutcome(nodes) || linesOf(nodes).some((line) => readMotionText(line, line, () => false));
}

/** Details are plain lines, so a numbered list or a table of times goes into the overview, with the line that introduces it. */
export function splitOverview(parts: readonly Placed[]): { overview: HtmlNode[]; rest: readonly Placed[] } {
  const loose = parts.map(({ zone, part }) =>
    zone === 'other' && !('isMetadata' in part) && !part.corrected ? part : null,
  );
  const isShaped = loose.map(
    (part) =>
      part !== null &&
      (isClockTable(part) || bodyLines([part]).some(({ label }) => label)) &&
      partText(part).length <= LONGEST_DETAILS &&
      !holdsOutcome(contentOf(part)) &&
      !linesOf(contentOf(part)).some((line) => isDialIn(line) || /https?:/.test(line)),
  );
  const taken = loose.map((part, i) =>
    part && (isShaped[i] || (isShaped[i + 1] && /^[^\d]{2,200}:$/.test(partText(part)))) ? part : null,
  );
  const rest = parts.filter((_, i) => !taken[i]);
  // Text that becomes an item stays together.
  if (withNotesItem(rest, true, '') !== rest) return { overview: [], rest: parts };
  return { overview: taken.flatMap((part) => (part ? contentOf(part) : [])), rest };
}

/** Makes an item "Notes" of the text outside all sections, unless it is short and the meeting has other items. */
export function withNotesItem(parts: readonly Placed[], hasItems: boolean, title: string): readonly Placed[] {
  const rest = parts.flatMap(({ zone, part }) =>
    zone === 'other' && !(part.kind === 'text' && part.isMetadata) ? [part] : [],
  );
  const nodes = rest.flatMap(contentOf);
  const isContent =
    textOf(nodes).length > LONGEST_DETAILS ||
    holdsOutcome(nodes) ||
    rest.some(({ kind }) => kind === 'table');
  if (!rest[0] || isBlank(nodes) || (hasItems && !isContent)) return parts;
  const taken = new Set<PagePart>(rest);
  return [
    { zone: 'agenda', role: 'item', part: headingPart(title, 1, rest[0].line) },
    ...rest.map((part) => placedText('agenda', '', part)),
    { zone: 'agenda', role: 'listing', part: headingPart('', 1, rest[0].line) },
    ...parts.filter(({ part }) => !taken.has(part)),
  ];
}

/** Quorum's own subtitle is no detail where it only repeats the dates, and that there is a way to join online. */
export function withoutSubtitle(
  parts: readonly Placed[],
  ways: readonly JoinWay[],
  report: ReportDraft,
): readonly Placed[] {
  const [first, ...rest] = parts;
  if (first?.zone !== 'other' || first.part.kind !== 'text') return parts;
  const text = textOf(first.part.nodes);
  // A German range begins "10.–11. März".
  const dates = text.replace(/^\d\d?\.\s?–\s?| · (?:online|en ligne|en línea)$/g, '');
  // Minutes do not list a way to join that only names a service.
  const isOnline =
    !text.endsWith(dates) || ways.some(({ kind }) => kind === 'link' || kind === 'phone' || kind === 'room');
  if (!isOnline || dates.includes(':') || !isDateLine(dates)) return parts;
  report.read(first.part.line, text, 'date');
  return rest;
}

/** Quorum's note on what a copy lacks. It is about that copy, and would be untrue in the next. */
const LEFT_OUT =
  /^(?:Left out of this copy|In dieser Fassung nicht enthalten|Omis dans cet exemplaire|Omitido en esta copia)\s?: [^.]+\.$/;

/** What is still outside all sections, and what the recognisers left over, as details of the meeting. */
export function restAsDetails(
  parts: readonly Placed[],
  newId: NewId,
  report: ReportDraft,
  titles: DefaultTitles,
  hours: readonly string[],
): JoinWay[] {
  const lines = parts.flatMap(({ zone, part }) =>
    (zone === 'other' ? visibleLines(contentOf(part), part.line, report) : []).filter((line) => {
      if (LEFT_OUT.test(line)) report.read(part.line, line, 'label');
      return !LEFT_OUT.test(line);
    }),
  );
  const all = [...parts.flatMap(groupSentence), ...lines, ...report.keepLeftovers()];
  // As a way to join, they are left out of a copy that hides dial-in details.
  const access = all.filter(isDialIn);
  const notes = all.filter((line) => !isDialIn(line));
  return [
    ...entries('phone', titles.dialIn, access, newId),
    ...entries('other', titles.time, hours, newId),
    ...entries('other', titles.notes, notes, newId),
  ];
}

/** "Board members in attendance were", or a subheading, says more than the list of people can hold: who is on the board. */
function groupSentence(placed: Placed): string[] {
  const { zone, part } = placed;
  if (!('under' in placed) || part.kind !== 'text' || !PEOPLE_ZONES.includes(zone)) return [];
  const { under } = placed;
  const isTelling = zoneOf(under)
    ? /attendees|moderators/.test(zone) && /^(?:\p{L}+ ){2,}\p{L}+$/u.test(under)
    : under !== '';
  return isTelling ? [`${under}: ${linesOf(part.nodes).join(', ')}`] : [];
}

function entries(kind: JoinWayKind, label: string, lines: readonly string[], newId: NewId): JoinWay[] {
  const text = lines.join('\n');
  return Array.from({ length: Math.ceil(text.length / LONGEST_ENTRY) }, (_, index) => {
    const [value = '', ...details] = text
      .slice(index * LONGEST_ENTRY, (index + 1) * LONGEST_ENTRY)
      .split('\n');
    return { id: newId() as JoinWayId, kind, label, value, details: details.join('\n') };
  });
}
