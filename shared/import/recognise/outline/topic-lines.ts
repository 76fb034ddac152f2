// Which lines of plain text open a section, and with what words.

import { findDates } from '../../../grammar/dates.ts';
import { markerOf } from '../../../grammar/markers.ts';
import { readMotionText } from '../../../grammar/motion-text.ts';
import { looksLikeName } from '../../../grammar/names.ts';
import { readVote } from '../../../grammar/result.ts';
import { firstLine } from '../../tree/first-line.ts';
import { isElement } from '../../tree/html-text.ts';
import type { NodeLine } from '../../tree/lines.ts';
import { isPlanned, topicKey } from '../agenda/item-line.ts';
import { hasOutcome } from '../agenda/split-notes.ts';
import { isDateLine } from '../dates/read-dates.ts';
import { LABEL, USUAL_TOPIC } from '../doubt-words.ts';
import { CLOSING, type Zone, zoneOf } from '../vocabulary.ts';
import { isCode, LABELLED_TITLE, STAMP } from './find-title.ts';
import { TOPIC } from './forms.ts';
import { holdsRoll, labelOf, OPENS_AGENDA, PEOPLE_ZONES } from './label-lines.ts';

export interface Line extends NodeLine {
  readonly text: string;
  readonly lead: string;
  readonly kind: 'heading' | 'paragraph' | 'other';
}

const LONGEST_HEADING = 100;
const SECTIONS: readonly (Zone | null)[] = ['agenda', 'minutes', 'actions', 'decisions', 'contents', 'next'];
const CAPITALS = /^(?!ADJOURNED)(?:\d+[.)]? )?\p{Lu}[\p{Lu}\d &/,.'’-]{4,}:?$/u;
const NUMBER = /^(?:\d{2,4}\/)?(\d{1,3})(?:\.0| ?[.)])?(?:$| \p{Lu})/u;
const ROMAN = 'I II III IV V VI VII VIII IX X XI XII XIII XIV XV'.split(' ');
/** "Members: 7", "End time: 8:15 pm" */
const FACT = /^[^:\d]+: \d[\d .:/-]*(?:[ap]\.?m\.?)?$/i;

/**
 * Marked lines always count, numbered ones unless they are fewer, and bold openings only where there is nothing else.
 * The title block ends at `start`.
 */
export function findTitles(lines: readonly Line[], start: number): Map<Line, string> {
  const repeats = countRepeats(lines);
  const { titles, entries } = markedLines(lines, start, repeats);
  const hasAgenda = lines.some(({ text }) => zoneOf(text) === 'agenda' || OPENS_AGENDA.test(text));
  const run = numberedRun(
    lines.filter((line) => (line.kind === 'paragraph' || line.listed) && !entries.has(line)),
  );
  const others = [...titles.keys()].filter(
    (line) => line !== lines[0] && zoneOf(line.text) === null && !run.has(line),
  );
  const minuted = lines.filter((line, i) => {
    const next = lines[i + 1];
    const hasText =
      !(line.listed || line.text.endsWith('.')) ||
      (next?.kind === 'paragraph' && !run.has(next)) ||
      holdsText(line) ||
      /: .+\.$/.test(line.text.slice(0, 2000));
    return run.has(line) && (line.lead !== '' || (hasText && (!hasAgenda || others.length > 0)));
  });
  const hasRoll =
    run.size > 1 && minuted.some(({ nodes, listed }) => listed && holdsRoll(firstLine(nodes).rest));
  if ((hasRoll || (minuted.length > 1 && minuted.length * 2 >= run.size)) && run.size >= others.length)
    for (const line of run) titles.set(line, titleOf(line));
  else if (others.length === 0 && !hasAgenda) {
    const leads = lines.filter(
      (line, i) =>
        labelIn(line) !== '' &&
        i >= start &&
        line.kind === 'paragraph' &&
        repeats[i] === 1 &&
        mayBeTitle(line),
    );
    for (const line of leads.length > 2 ? leads : []) titles.set(line, labelIn(line));
  }
  return titles;
}

/** In a list, the text below an entry may be indented, and is then part of that entry. */
function holdsText({ nodes, listed }: Line): boolean {
  const rest = listed ? firstLine(nodes).rest : [];
  return rest.some((node) => isElement(node, 'p')) || hasOutcome(rest) || holdsRoll(rest);
}

/** Without emphasis: "Parking:" alone, and what most meetings have, such as "Old business". */
function labelIn({ lead, text }: Line): string {
  return (
    lead ||
    (LABEL.test(text) || USUAL_TOPIC.test(text.toLowerCase())
      ? (text.split(/ ?[:;–-](?: |$)/, 1)[0] ?? '')
      : '')
  );
}

/** Bold lines, capitals, "Agenda", "Topic: ..." and repeated entries of the agenda. `entries` are those of a section's list. */
function markedLines(lines: readonly Line[], start: number, repeats: readonly number[]) {
  const titles = new Map<Line, string>();
  const entries = new Set<Line>();
  const listed = new Set<string>();
  let zone: Zone | null = null;
  let inRoll = false;
  const opens = (line: Line, i: number, own: Zone | null): boolean => {
    const { text, nodes, lead } = line;
    if (line.kind !== 'paragraph' || text === '' || text.length > LONGEST_HEADING) return false;
    // "Discussion:" returns under every topic.
    if ((repeats[i] ?? 0) > (own !== null || text.endsWith(':') ? 1 : 2)) return false;
    if (i > 0 && i < start) return false;
    if (SECTIONS.includes(own)) return !nodes.some((node) => isElement(node, 'a'));
    if (listed.has(topicKey(text))) return true;
    const isMarked = lead === text || TOPIC.test(text) || (CAPITALS.test(text) && zone !== 'attendees');
    // The only date, with its time, says when the meeting is, and opens no day.
    const isWhen = isDateLine(text) && (i === 0 || (titles.size === 0 && /\d:\d\d/.test(text)));
    const isPlaced = !isWhen || lines.some((one) => one !== line && isDateLine(one.text));
    return (
      isMarked && isPlaced && own === null && !/[.,;!]$|^(?:[a-z]|[ivx]+)[.)] /.test(text) && mayBeTitle(line)
    );
  };
  lines.forEach((line, i) => {
    const { text } = firstLine(line.nodes).first;
    const own = zoneOf(text);
    if (opens(line, i, own)) titles.set(line, text);
    inRoll &&= line.lead === '' && /^\d/.test(text) && looksLikeName(text.replace(/^\S+ /, ''));
    if (inRoll) entries.add(line);
    inRoll ||= own !== null && PEOPLE_ZONES.includes(own) && !NUMBER.test(text);
    const isRollCall = own === 'attendees' && line.kind === 'paragraph' && text !== text.toUpperCase();
    if (titles.has(line) || line.kind === 'heading' || isRollCall) zone = own;
    else if (zone === 'contents' || (zone === 'agenda' && (line.listed || !isPlanned(text))))
      listed.add(topicKey(text));
    if (line.listed && (zone === 'actions' || zone === 'decisions') && line.lead !== text) entries.add(line);
  });
  return { titles, entries };
}

function mayBeTitle({ nodes, text }: Line): boolean {
  const motion = readMotionText(text, text, () => false);
  if (
    (motion && (motion.label > 0 || motion.mover || !motion.hasWording)) ||
    CLOSING.test(text) ||
    FACT.test(text)
  )
    return false;
  if (
    markerOf(text) ||
    isCode(text) ||
    /^https?:\S+$/.test(text) ||
    (STAMP.test(text) && !/\d/.test(text)) ||
    LABELLED_TITLE.test(text) ||
    (text.length < 50 && readVote(text, 'far'))
  )
    return false;
  return TOPIC.test(text) || !labelOf({ nodes });
}

/** How often each line, or its bold beginning, occurs in its meeting. A dated line may begin another meeting. */
function countRepeats(lines: readonly Line[]): number[] {
  const counts = new Map<string, number>();
  let meeting = 0;
  const keys = lines.map(({ text, lead }) => {
    if (isDateLine(text) || (lead === text && findDates(text).some(({ year }) => year))) meeting += 1;
    const key = `${meeting} ${lead || text}`;
    counts.set(key, (counts.get(key) ?? 0) + 1);
    return key;
  });
  return keys.map((key) => counts.get(key) ?? 0);
}

/** "3. Bus shelter: the roof leaks." is about the bus shelter. */
function titleOf({ nodes, lead }: Line): string {
  const { text } = firstLine(nodes).first;
  if (isPlanned(text)) return text;
  const words = ROMAN.includes(lead) ? '' : lead;
  return words || (/^(.{2,80}?\p{L}\)?)(?::| [–—-]) \S+ \S+ \S/u.exec(text)?.[1] ?? text);
}

/** The lines that are numbered in rising order, without the entries of lists between them. */
function numberedRun(lines: readonly Line[]): Set<Line> {
  const starts = lines.map((line) => (line.listed ? (line.label ?? '') : line.text));
  // Roman numerals rank above the numbers between them.
  const roman = starts.map(
    (text) => ROMAN.indexOf(/^[IVX]+(?=[.)])/.exec(text)?.[0] ?? '') + 1 || Number.NaN,
  );
  const isRoman = roman.includes(2) && roman.includes(3);
  const numbered = lines.flatMap((line, index) => {
    const number = Number(isRoman ? roman[index] : NUMBER.exec(starts[index] ?? '')?.[1]);
    const isNumber = number >= 0 && !markerOf(line.text) && (line.listed || !isDateLine(line.text));
    return isNumber ? [{ line, index, number }] : [];
  });
  const bold = numbered.filter(({ line }) => line.lead !== '');
  const run: typeof numbered = [];
  let inner: (typeof numbered)[number] | undefined;
  for (const entry of bold.length > 1 && !isRoman ? bold : numbered) {
    const step = entry.number - (run.at(-1)?.number ?? entry.number - 1);
    const isInner = inner?.index === entry.index - 1 && inner.number === entry.number - 1;
    // The minutes count again what the agenda has listed.
    const isRepeat = run[0] && topicKey(titleOf(run[0].line)) === topicKey(titleOf(entry.line));
    if (isRepeat || (step > 0 && step <= 3 && !isInner)) run.push(entry);
    else inner = entry;
  }
  // Plain lines that have the numbers which the bold ones skip are their siblings.
  const siblings = run.slice(0, 100).flatMap((entry, i) => {
    const { index = -1, number = 0 } = run[i - 1] ?? {};
    const between = numbered.filter(
      (one) =>
        one.index > index && one.index < entry.index && one.number > number && one.number < entry.number,
    );
    return between.length === entry.number - number - 1 ? between : [];
  });
  return new Set([...run, ...siblings].map(({ line }) => line));
}
