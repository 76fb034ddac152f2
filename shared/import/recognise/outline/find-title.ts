// Takes the title out of a page: its first heading or line, else what the format or the file name says.

import { withoutDates } from '../../../grammar/dates.ts';
import { markerOf } from '../../../grammar/markers.ts';
import { readTime } from '../../../grammar/times.ts';
import { isElement, isList, textOf } from '../../tree/html-text.ts';
import { idsOf } from '../../tree/line-ids.ts';
import { joinLines, linesWithin } from '../../tree/lines.ts';
import type { Page, PagePart } from '../../tree/page.ts';
import { numberedLines, partText } from '../../tree/sections.ts';
import { isPlanned } from '../agenda/item-line.ts';
import { readDayLabel } from '../dates/day-label.ts';
import { datesOf, isDateLine } from '../dates/read-dates.ts';
import { fold } from '../label-key.ts';
import { titleKey } from '../title-key.ts';
import { zoneOf } from '../vocabulary.ts';
import { labelOf } from './label-lines.ts';
import { titleBlockEnd } from './title-block.ts';

export interface TitledPage {
  readonly title: string;
  readonly titleLine: number;
  /** The lines that hold it. */
  readonly titleIds?: readonly string[];
  /** Without the title. */
  readonly parts: readonly PagePart[];
}

export const LABELLED_TITLE: RegExp =
  /^(?:(?:meeting )?title|meeting name|name of meeting|meeting|subject|course|workshop|event|betreff|objet(?: de la réunion)?|asunto) ?: (.{3,120})$/i;
const MEETING_WORD =
  /meeting|minutes|agenda|notes|committee|\bwg\b|board|sitzung|protokoll|versammlung|treffen|reunion|assemblee|proces.verbal|compte.rendu|\bacta\b/;
/** Of a sentence that goes on with when and where. */
const OPENING = /^Minutes of .{5,100}?(?=,? held )/i;
export const STAMP: RegExp =
  /^\P{L}*(?:(?:draft|confidential)\P{L}*)?$|^(?:exported|generated|printed) (?:by|on|from) |^(?:approved|adopted) (?:by|on|at) /iu;
const SUBTITLE = /^.{0,40}\b(?:minutes|meeting|protokoll|reunion)\b(?:[^.]{0,60}$|.{0,80}\bheld\b)/;

export const namesMeeting = (text: string): boolean => MEETING_WORD.test(fold(text));

export function findTitle(page: Page, fileName: string): TitledPage {
  const { parts } = page;
  // A web page's <title> may name only its site, or only the kind of page. Then a line that names the meeting is better.
  const isVague =
    !namesMeeting(page.title) || zoneOf(withoutDates(page.title).replace(/[\d/.-]/g, '')) === 'minutes';
  const isFree = (text: string): boolean =>
    page.title === '' || (isVague && !page.source && !page.isInvitation && namesMeeting(text));
  const [first, ...others] = parts.filter((part) => part.kind === 'heading');
  const at = first ? parts.indexOf(first) : parts.length;
  const isTop = first !== undefined && others.every(({ level }) => level > first.level);
  // A calendar event's title is its title, even if it looks like a date or an item.
  const isGiven = page.isInvitation && at === 0;
  // "1. Opening" before "2. Budget" is the first topic.
  const isCounted =
    /^1[.)]? /.test(first?.text ?? '') &&
    others.some(({ level, text }) => level === first?.level && /^2[.)]? /.test(text));
  if (first && !isCounted && (isGiven || (isTitle(first.text) && !isPlanned(first.text) && at < 12))) {
    const next = parts[at + 1];
    const opensHeader =
      next?.kind !== 'text' ||
      labelOf(next) !== null ||
      isDateLine(partText(next)) ||
      SUBTITLE.test(fold(partText(next)));
    const above = parts.slice(0, at).filter((part) => partText(part) !== '' && !('isMetadata' in part));
    const isKind = namesMeeting(first.text);
    const leads =
      (first.level === 1 && at < titleBlockEnd(parts)) || above.every((part) => isKind && isFiller(part));
    const isNamed = page.title !== '' && titleKey(page.title).includes(titleKey(first.text));
    const fits =
      first.level === 1
        ? leads || above.every((part) => part.kind === 'text' && part.nodes.some(isList))
        : leads && (isTop || opensHeader || isKind);
    if (isGiven || isNamed || (isTop && first.level === 1) || (fits && isFree(first.text)))
      return {
        title: first.text,
        titleLine: first.line,
        titleIds: idsOf(first.nodes),
        parts: parts.toSpliced(at, 1),
      };
  }
  // "# Minutes" says what the document is; the line under it may say of what.
  const kind = first && at === 0 && zoneOf(first.text);
  const below = parts.slice(1, others[0] && parts.indexOf(others[0]));
  // So does "# Agenda" above nothing but sentences, since it heads no list of topics.
  const isBare = first && (kind === 'minutes' || (kind === 'agenda' && others[0] && isProse(below)));
  const inText = titleInText(parts, isBare && isTop && others.length > 0 ? 1 : 0);
  if (!isFree(inText?.title ?? '')) return { title: page.title, titleLine: 1, parts };
  for (const { line, text, nodes } of parts.slice(0, 8).flatMap(numberedLines)) {
    const title = LABELLED_TITLE.exec(text)?.[1];
    if (title && !isDateLine(title) && !isCode(title))
      return { title, titleLine: line, titleIds: idsOf(nodes), parts };
  }
  if (!inText && isBare && (isTop || parts[1]?.kind === 'text'))
    return { title: first.text, titleLine: first.line, titleIds: idsOf(first.nodes), parts: parts.slice(1) };
  return inText ?? { title: titleOfFile(fileName), titleLine: 0, parts };
}

/** A reference such as "AGM23-B". */
export const isCode = (text: string): boolean => /^(?=.*\d)\p{Lu}[\p{Lu}\d/_.-]{1,30}$/u.test(text);

const isProse = (parts: readonly PagePart[]): boolean =>
  parts.length > 0 &&
  parts.every((part) => part.kind === 'text' && !part.nodes.some(isList) && partText(part).endsWith('.'));

/** What may stand above a title: a date, a reference, a stamp, a block of code. */
function isFiller(part: PagePart): boolean {
  const text = partText(part).slice(0, 200);
  const isListing = part.kind === 'text' && part.nodes.some((node) => isElement(node, 'pre'));
  return isListing || isCode(text) || isDateLine(text) || STAMP.test(text);
}

function titleInText(parts: readonly PagePart[], start: number): TitledPage | null {
  for (const [index, part] of parts.entries()) {
    if (index < start) continue;
    if (part.kind !== 'text') return null;
    if (part.isMetadata || isFiller(part)) continue;
    const lines = linesWithin(part.nodes, part.line);
    const line = lines.find((one) => !isFiller({ ...one, kind: 'text' }));
    if (!line) continue;
    const text = textOf(line.nodes);
    const opening = OPENING.exec(text)?.[0];
    if (opening && /\.$|^.{121}/.test(text))
      return { title: opening, titleLine: line.line, titleIds: idsOf(line.nodes), parts };
    const isSentence = /(?<!e\. ?V|Inc|Ltd)[.,:;!]$/.test(text) && datesOf(text).first === null;
    const isOther = line.listed || labelOf(line) || isPlanned(text) || markerOf(text);
    if (text.length > 120 || isSentence || isOther || !isTitle(text)) return null;
    const nodes = joinLines(lines.filter((other) => other !== line));
    const rest = nodes.length > 0 ? [{ ...part, nodes }] : [];
    return {
      title: text,
      titleLine: line.line,
      titleIds: idsOf(line.nodes),
      parts: parts.toSpliced(index, 1, ...rest),
    };
  }
  return null;
}

function isTitle(text: string): boolean {
  const day = readDayLabel(text);
  return (
    !(/\p{L}/u.test(text) && STAMP.test(text)) &&
    zoneOf(text) === null &&
    readTime(text) === null &&
    !isDateLine(text) &&
    day?.number == null
  );
}

/** Pasted text gets its name from the app (renderer/app/drop-import.tsx). */
function titleOfFile(name: string): string {
  return name.replace(/\.\w+$/, '').replace(/^Pasted (?:text|page)$/, '');
}
