// What a section is, judged by its heading and its content together: "Schedule" above prose is a topic, not an agenda.

import { findDates } from '../../../grammar/dates.ts';
import { itemKind } from '../../../grammar/item-kind.ts';
import { readTime } from '../../../grammar/times.ts';
import { isBlank, isElement, isList, textOf } from '../../tree/html-text.ts';
import type { HtmlNode } from '../../tree/html-tree.ts';
import type { NodeLine } from '../../tree/lines.ts';
import { type BodyPart, bodyLines, listEntries, partText, type Section } from '../../tree/sections.ts';
import { isPlanned, topicKey } from '../agenda/item-line.ts';
import { hasOutcome } from '../agenda/split-notes.ts';
import { zoneOfTable } from '../columns.ts';
import { readDayLabel } from '../dates/day-label.ts';
import { labelKey } from '../label-key.ts';
import { listsPeople } from '../people/person-entries.ts';
import { moderatorLabel, textLabel, type Zone, zoneOf } from '../vocabulary.ts';
import { labelOf, PEOPLE_ZONES } from './label-lines.ts';

const LONGEST_FACT = 600;

/** `null` for a topic. `around` is the zone of the enclosing section. */
export function zoneOfSection(section: Section, around: Zone): Zone | null {
  const { heading, body } = section;
  const named = readDayLabel(heading.text) || isPlanned(heading.text) ? null : zoneOf(heading.text);
  if (around === 'next' && (named === 'date' || named === 'place')) return around;
  if ((named === null || (named === 'join' && around !== 'logistics')) && isAboutCall(section))
    return 'logistics';
  if ((named === null || named === 'minutes') && around === 'other' && pointsElsewhere(section))
    return 'logistics';
  const inherits =
    around !== 'other' && around !== 'agenda' && body.length > 0 && readDayLabel(heading.text) === null;
  const zone =
    named ?? (inherits && (PEOPLE_ZONES.includes(around) || around === 'logistics') ? around : null);
  return zone !== null && fits(section, zone, around === 'agenda') ? zone : null;
}

const RECORDS =
  /^(?:(?:meeting|useful|video|call) )?(?:transcripts?|recordings?|links|resources|references|minutes|notes)$/;

const ABOUT_CALL =
  /^(?:(?:meeting|call|conference|video|zoom|webex|dial.?in|call.?in|joining|connection) )+(?:info(?:rmation)?|details|instructions|links?|logistics)$|^(?:how to|joining) (?:join|attend|participate|the meeting|the call)\b|^anti-?trust (?:policy )?(?:notice|statement|reminder)$/;

/** A short section such as "Dial-in details", which is no topic wherever it stands. */
function isAboutCall({ heading, body, children }: Section): boolean {
  return (
    children.length === 0 &&
    !/^\d/.test(heading.text) &&
    ABOUT_CALL.test(labelKey(heading.text)) &&
    body.every((part) => part.kind === 'text' && !hasOutcome(part.nodes)) &&
    body.length > 0 &&
    body.map(partText).join('').length < LONGEST_FACT * 3
  );
}

/** A section such as "Recording" that has nothing but links. */
function pointsElsewhere({ heading, body, children }: Section): boolean {
  if (children.length > 0 || !RECORDS.test(labelKey(heading.text)) || /^\d/.test(heading.text)) return false;
  return hasOnlyLinks(body);
}

export function hasOnlyLinks(body: readonly BodyPart[]): boolean {
  const lines = bodyLines(body);
  const isLink = (node: HtmlNode): boolean =>
    isBlank([node]) || isElement(node, 'a') || (isElement(node, 'p') && node.children.every(isLink));
  return lines.length > 0 && lines.every(({ nodes }) => nodes.every(isLink));
}

function fits({ heading, body, children }: Section, zone: Zone, inAgenda: boolean): boolean {
  const lines = bodyLines(body);
  const text = body.map(partText).join(' ');
  const hasTable = body.some((part) => part.kind === 'table');
  const hasList = lines.some(({ listed }) => listed);
  if (PEOPLE_ZONES.includes(zone)) {
    if (hasTable || (children.length > 0 && lines.length === 0)) return true;
    if (lines.length === 0) return !inAgenda && !/^\d|-in|call/i.test(heading.text);
    const entries = hasList ? lines.filter(({ listed }) => listed) : lines;
    const isHandle = ({ nodes }: NodeLine): boolean => /^@[\w-]+(?: [^\s:]+){0,3}$/.test(textOf(nodes));
    return (
      entries.filter((line) => listsPeople(line) || labelOf(line) || isHandle(line)).length * 2 >=
      entries.length
    );
  }
  switch (zone) {
    case 'agenda':
      if (inAgenda && !labelKey(heading.text).includes('agenda')) return holdsTimetable(body);
      return (
        hasTable ||
        hasList ||
        children.length > 0 ||
        lines.every(({ nodes }) => /^.{0,160}(?<!\.)$/.test(textOf(nodes)))
      );
    case 'minutes':
      return true;
    case 'contents':
      return !inAgenda && !hasTable && body.length <= 1;
    case 'actions':
    case 'decisions':
      return (
        children.every((child) => zoneOf(child.heading.text) !== null) &&
        textOf(lines.flatMap(({ listed, nodes }) => (listed ? [] : nodes))).length < LONGEST_FACT
      );
    case 'proposals':
      return !inAgenda && (hasTable || hasList || text === '');
    case 'attachments':
      return (
        !inAgenda && (hasTable || lines.some(({ nodes }) => /\w\.[a-z]{2,4}(?: |$)/i.test(textOf(nodes))))
      );
    case 'next':
      return text.length < LONGEST_FACT && findDates(text).length > 0;
    case 'logistics':
      return !inAgenda || text === '' || lines.some(labelOf);
    default:
      return !inAgenda && (hasTable || text.length < LONGEST_FACT);
  }
}

/** Whether a heading only groups items. `headings` has the `topicKey` of every heading of the page. */
export function isBlockSection(
  { heading, body, children }: Section,
  inBlock: boolean,
  headings: ReadonlySet<string>,
): boolean {
  if (readTime(heading.text) || itemKind(heading.text) !== 'topic') return false;
  if (holdsTimetable(body)) return true;
  const isTimed = ({ heading: { text }, body }: Section): boolean =>
    readTime(text) !== null ||
    moderatorLabel(text) > 0 ||
    (holdsTimetable(body) && !/actions|decisions/.test(zoneOf(text) ?? ''));
  if (children.some(isTimed)) return true;
  const entries = listEntries(body);
  if (entries.filter((entry) => headings.has(topicKey(entry))).length * 2 > entries.length) return true;
  const topics = children.filter(
    (child) => textLabel(child.heading.text) === null && zoneOf(child.heading.text) === null,
  );
  if (inBlock || isPlanned(heading.text) || topics.length * 2 <= children.length) return false;
  return body.length === 0 || (topics.length > 2 && body.map(partText).join('').length < 200);
}

export function holdsTimetable(body: readonly BodyPart[]): boolean {
  return (
    isTimeboxed(body) || body.some((part) => part.kind === 'table' && zoneOfTable(part, null) === 'agenda')
  );
}

/** Most list entries have a start or a length. */
export function isTimeboxed(body: readonly BodyPart[]): boolean {
  const entries = listEntries(body);
  return entries.filter(isPlanned).length * 2 > entries.length;
}

/** A list of short titles, of which most have their notes below them. */
export function isNestedOutline(body: readonly BodyPart[]): boolean {
  const entries = listEntries(body);
  const parents = bodyLines(body).filter(({ listed, nodes }) => listed && nodes.some(isList));
  const titles = entries.filter((entry) => entry.length < 80 && !/\.$|^[^:]{1,25}: \S+ /.test(entry));
  return parents.length > 1 && parents.length * 2 > entries.length && titles.length * 4 >= entries.length * 3;
}

/** A numbered list of short titles. */
export function isOutline(body: readonly BodyPart[]): boolean {
  const lists = body.filter(
    (part) => part.kind === 'text' && part.nodes.some((node) => isElement(node, 'ol')),
  );
  const entries = listEntries(lists);
  return entries.filter((entry) => entry.length < 100 && !entry.endsWith('.')).length * 2 > entries.length;
}
