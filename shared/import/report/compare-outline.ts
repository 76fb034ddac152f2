// Asks of each agenda item whether the source vouches for it: by its own agenda, by a number or by a time. An item that nothing
// vouches for passes only if it looks like a topic and like its siblings. And each entry of the source's agenda must be an item.

import { findDates, withoutDates } from '../../grammar/dates.ts';
import { isFullName } from '../../grammar/names.ts';
import type { MessageKey } from '../../i18n/message.ts';
import type { BlockDraft, ItemDraft } from '../recognise/agenda/agenda-draft.ts';
import { OTHER_MEETING } from '../recognise/dates/date-candidates.ts';
import { BODY } from '../recognise/doubt-words.ts';
import { fold } from '../recognise/label-key.ts';
import { namesDetail, ownWords, ROSTER, WRAPPER } from '../recognise/outline/non-topics.ts';
import type { PlacedPage } from '../recognise/placed-part.ts';
import { contains } from '../tree/html-text.ts';
import type { ItemSource } from './compare-items.ts';
import { isQuestion, type ReportDraft } from './fidelity-report.ts';
import { isCorrected, linesOfItem, type OutlineLine, wordsOf } from './written-lines.ts';

const MOST_ITEMS = 200;

const AGENDA = /\b(?:agenda|tagesordnung\w*|ordre du jour|orden del dia)\b(?!\+)/;
/** An item that deals with the agenda, or the agenda of another day. */
const ABOUT_AGENDA =
  /review|bash|consent|future|addition|change|amend|accept|agree|genehmig|feststell|aproba/;
/** Words of a heading that only groups topics, even if it is numbered: "3. Other topics". */
const GROUPS = /^(?:topics|items|discussions|themen|sujets|temas)$/;
const GATHERING = /meeting|minutes|agenda|\bcall\b|telecon|sitzung|versammlung|protokoll|reunion|assembl/;
/** Most meetings have these without listing them. */
const USUAL =
  /next|upcoming|adjourn|clos|other business|\baob\b|action|announce|welcome|to order|nachste|sonstig|divers|prochain|proxim/;
const NUMBERED =
  /^\W*(?:(?:top|item|topic|point|punto) ?#?\d|\d{1,3}(?:[./]\d+)*[.):]? |(?:[ivx]+|[a-z])[.)] )/i;

/** Whether most of the shorter title's words begin like words of the other. */
function isAlike(one: string, other: string): boolean {
  const [few = [], many = []] = [one, other]
    .map((title) => ownWords(title.slice(0, 200)).map((word) => word.slice(0, 5)))
    .sort((a, b) => a.length - b.length);
  return few.filter((word) => many.includes(word)).length * 3 >= Math.max(few.length * 2, 1) || one === other;
}

/** The outermost of the subheadings below a line, or else of the list entries. */
function childrenOf(lines: readonly OutlineLine[], at: number, takesHeadings: boolean): OutlineLine[] {
  const { level = 0, depth = 0 } = lines[at] ?? {};
  const next = lines.slice(at + 1, at + 1000);
  const ends = (one: OutlineLine): boolean =>
    one.level > 0 ? !takesHeadings || one.level <= (level || 9) : depth > 0 && one.depth <= depth;
  const below = next.slice(0, next.some(ends) ? next.findIndex(ends) : undefined);
  const top = Math.min(...below.map((one) => one.level || 9));
  if (top < 9) return below.filter((one) => one.level === top);
  const entries = below.filter((one) => one.depth === depth + 1 && one.listed);
  const numbered = below.filter((one) => one.depth === depth && NUMBERED.test(one.text));
  const ordered = entries.filter(({ label }) => label);
  return [ordered, numbered].find(({ length }) => length > 1) ?? entries;
}

const isLink = ({ text, nodes }: OutlineLine): boolean =>
  text.length < 200 &&
  (/https?:/.test(text) || nodes.some((node) => contains(node, ({ tag }) => tag === 'a')));

export function compareOutline(
  blocks: readonly BlockDraft[],
  lines: readonly OutlineLine[],
  { title: ownTitle, titleLine }: PlacedPage,
  { isSettled, isPerson, isMinutes }: ItemSource,
  report: ReportDraft,
): void {
  const asked = report
    .finish()
    .findings.filter((one) => isQuestion(one) && /Topic|Agenda/.test(one.reason.key));
  const said = new Set(asked.map(({ text }) => text));
  const find = (key: MessageKey, line: number, text: string): void => {
    if (!said.has(text)) report.find('structure', line, text, { key });
    said.add(text);
  };
  const byLine = Map.groupBy(lines.keys(), (at) => lines[at]?.line);
  const items = blocks
    .flatMap((block) => block.items)
    .slice(0, MOST_ITEMS)
    .map((item) => {
      const places = byLine.get(item.line) ?? [];
      const at = places.find((i) => lines[i]?.text.includes(item.title.slice(0, 20))) ?? places[0] ?? -1;
      const { label, text = '' } = lines[at] ?? {};
      const isTimed = item.duration !== '' || item.start !== null;
      return {
        ...item,
        at,
        isCounted:
          isTimed ||
          !!label ||
          lines[at]?.part.kind === 'table' ||
          [text, item.title].some((one) => NUMBERED.test(one)),
      };
    });
  const titles = [...items, ...blocks.slice(0, MOST_ITEMS)].map(({ title }) => title).filter(Boolean);
  const starts = new Set(items.map(({ at }) => lines[at]));
  const isItem = (one: OutlineLine): boolean =>
    starts.has(one) || isCorrected(one) || titles.some((title) => isAlike(title, one.text));

  const lists = lines.slice(0, 400).flatMap((label, at) => {
    const words = fold(label.text.slice(0, 200));
    const isLabel = label.level
      ? label.line !== titleLine || label.level > 2
      : label.depth === 0 && (words.endsWith(':') || wordsOf(words).length < 4);
    if (!isLabel || !AGENDA.test(words) || ABOUT_AGENDA.test(words) || OTHER_MEETING.test(words)) return [];
    const entries = childrenOf(lines, at, false).slice(0, MOST_ITEMS);
    return entries.length > 1 ? { label, entries } : [];
  });
  const agenda = lists.find(({ entries }) => entries.filter(isItem).length * 2 >= entries.length);
  const entries = agenda?.entries ?? [];
  // Above a timetable, a list holds remarks on it.
  if (!agenda && lists[0] && !items.some(({ cell, duration, start }) => cell && (duration || start !== null)))
    find('import.finding.unreadAgenda', lists[0].label.line, lists[0].label.text);
  for (const { line, text } of entries.filter(
    (one) => !isItem(one) && !/^(?:[^:]{1,30}: )?https?:\S+$/.test(one.text),
  ))
    find('import.finding.unreadTopic', line, text);

  // A heading like those of the topics may be the first of them, unless it names a meeting or a body.
  const [head, first] = [lines.find(({ line }) => line === titleLine), lines[items[0]?.at ?? -1]];
  const isPlain = ![GATHERING, BODY, /\d/].some((words) => words.test(fold(ownTitle)));
  if (head?.level && head.level === first?.level && isPlain && !isCorrected(head))
    find('import.finding.unreadTopic', head.line, head.text);

  const counted = items.filter(({ isCounted, at }) => isCounted && lines[at]?.part.kind !== 'table').length;
  for (const item of items) {
    const { title, line, at } = item;
    const own = lines[at];
    if (!own || isSettled?.(item) || item.kind !== 'topic') continue;
    // A heading that rewords an entry of the agenda has become a second item.
    if (
      own.level > 0 &&
      entries.some((one) => starts.has(one) && isAlike(one.text, title) && !USUAL.test(fold(title)))
    )
      find('import.finding.outsideAgenda', line, title);
    if (item.presenters.length > 0) continue;
    const words = ownWords(title);
    const children = childrenOf(lines, at, true);
    const isVouched = item.isCounted || entries.includes(own);
    const isGeneric = words.length > 0 && words.every((word) => WRAPPER.test(word)) && !/\d/.test(title);
    const isWrapper = isVouched
      ? words.length < 4 && GROUPS.test(words.at(-1) ?? '') && !USUAL.test(fold(title))
      : !agenda &&
        (isGeneric ||
          items.length === 1 ||
          (words.length < 5 && words.some((word) => GROUPS.test(word)) && !USUAL.test(fold(title))));
    const isEdge = item === items[0] || item === items.at(-1);
    // Entries that each name a ticket and have notes of their own are topics.
    const tickets = children.filter(
      (one) =>
        one.listed &&
        /#\d+\W*$|\/\d+$/.test(one.text) &&
        (lines[lines.indexOf(one, at) + 1]?.depth ?? 0) > one.depth,
    );
    const holdsTickets = !isVouched && !USUAL.test(fold(title)) && tickets.length * 3 > children.length * 2;
    if ((isWrapper || holdsTickets) && children.length > 1 && !children.some(isCorrected))
      for (const child of children.slice(0, 20)) find('import.finding.unreadTopic', child.line, child.text);
    else if (isVouched || USUAL.test(fold(title))) continue;
    else if (isDetail(item, words, isEdge) || (words.length > 2 && title === ownTitle))
      find('import.finding.notATopic', line, title);
    else if (agenda && !(isMinutes && own.level > 0 && items.length > entries.length * 3))
      find('import.finding.outsideAgenda', line, title);
    else if (counted > 1 && counted * 2 >= items.length) find('import.finding.unnumberedTopic', line, title);
    else if (
      (isGeneric && own.level > 0) ||
      (isEdge &&
        own.level > 0 &&
        items.length > 2 &&
        items.every((one) => one === item || lines[one.at]?.level !== own.level)) ||
      (isFullName(title) && isPerson(title)) ||
      (own.level === 0 && /^(?:\S+ ){5,}\S*\p{Ll}[.!]$/u.test(title.slice(0, 300)))
    )
      find('import.finding.oddTopic', line, title);
  }
}

/** A detail of the call, a date, a subtitle, or the links at either end of a page. */
function isDetail(item: ItemDraft, words: readonly string[], isEdge: boolean): boolean {
  const title = item.title.slice(0, 200);
  if (OTHER_MEETING.test(title)) return false;
  const text = linesOfItem(item).filter((one) => one.text !== '');
  // "April 2026" is a date too.
  const month = `1 ${title.replace(/^\p{L}+day,? /u, '')}`;
  const isDated = findDates(title).length > 0 || findDates(month)[0]?.length === month.length;
  const beside = findDates(title).length > 0 ? withoutDates(title).replace(/\p{L}+(?:day|tag)\b/u, '') : '';
  return (
    namesDetail(title.split(': ', 1)[0] ?? '') ||
    (isEdge && ROSTER.test(fold(title))) ||
    (words.length === 0 && /https?:/.test(title)) ||
    (isDated &&
      (!/\p{L}{4}/u.test(beside) || (/\d{4}/.test(title) && GATHERING.test(fold(beside)) && isEdge))) ||
    (isEdge && text.length > 2 && text.filter(isLink).length * 4 >= text.length * 3 && item.prep.length === 0)
  );
}
