// Checks the imported meeting for signs that the document was misread.

import type { MeetingRecord } from '../../domain/meeting.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import { decisionPoints } from '../../domain/registers/decision-lists.ts';
import { collectRegisters, plainText } from '../../domain/registers/registers.ts';
import type { MessageKey } from '../../i18n/message.ts';
import type { DefaultTitles } from '../default-titles.ts';
import type { ReportDraft } from '../report/fidelity-report.ts';
import type { TextContext } from '../rich-text/action-node.ts';
import { firstLine } from '../tree/first-line.ts';
import { contains, isList, textOf } from '../tree/html-text.ts';
import { bodyLines } from '../tree/sections.ts';
import { findHeader } from './columns.ts';
import { doubtMarkup } from './doubt-markup.ts';
import { doubtAttendees, namesUnderLabels, tellsAbsence } from './doubt-people.ts';
import { doubtTitle, type Warn } from './doubt-title.ts';
import { doubtNumbering, type Line, likelyHeadings, numberOf } from './doubt-topics.ts';
import * as words from './doubt-words.ts';
import { fold } from './label-key.ts';
import { namesMeeting } from './outline/find-title.ts';
import { labelOf, PEOPLE_ZONES } from './outline/label-lines.ts';
import type { Placed, PlacedPage } from './placed-part.ts';
import { type Column, columnOf, zoneOf } from './vocabulary.ts';

/** An item with less text than this, in characters, is unlikely to hide other topics. */
const LONG_ITEM = 1200;
const LARGEST_SHARE = 0.7;
const MUCH_TEXT = 600;
/** Minutes with less text have no room for a task or a decision. */
const SOME_TEXT = 100;

/** What a table that stayed text may hold, by the heading of a column. */
const UNREAD_COLUMNS: Partial<Record<Column, MessageKey>> = {
  decisions: 'import.finding.unreadDecision',
  action: 'import.finding.unreadAction',
  actions: 'import.finding.unreadAction',
  assignee: 'import.finding.unreadAction',
  name: 'import.finding.unreadNames',
};

const keyOf = (text: string): string => fold(text.slice(0, 200)).replace(/^\d[\d.]*\)? |[ :.]{1,3}$/g, '');
const headOf = (text: string): string => keyOf(text).split(/ ?[:;(–—]| - /, 1)[0] ?? '';
const isUnderAgenda = (line: Line): boolean => 'under' in line && zoneOf(line.under) === 'agenda';

export function reportDoubts(
  record: MeetingRecord,
  placed: PlacedPage,
  {
    titles,
    doubt,
    isPast,
  }: { readonly titles: DefaultTitles; readonly isPast: boolean } & Pick<TextContext, 'doubt'>,
  report: ReportDraft,
): void {
  const { page, parts } = placed;
  if (page.isInvitation || page.isOwn) return;
  const said = new Set(report.finish().findings.map(({ reason, line }) => reason.key + line));
  const isMinutes = doubt !== undefined;
  let tell = report.find;
  const absent = new Set<string>();
  const warn: Warn = (suspected, text = '', line) => {
    const isAbsent = suspected === 'import.finding.unreadNames' && (absent.has(text) || tellsAbsence(text));
    const key = isAbsent ? 'import.finding.unreadAbsent' : suspected;
    const kind = /Action|Decision/.test(key) ? 'action' : 'structure';
    if (!said.has(key + line) && !said.has(key + line + text)) tell(kind, line ?? null, text, { key });
    said.add(key + line + text);
  };
  const items = agendaItems(record.days).filter(
    ({ title }) => ![titles.actions, titles.decisions].includes(title),
  );
  const topics = items.map(({ title }) => title).filter((title) => title !== titles.notes);
  const sizes = items.map(({ prep, minutes }) => plainText(prep).length + plainText(minutes).length);
  const [most, total] = [sizes.reduce((a, b) => Math.max(a, b), 0), sizes.reduce((a, b) => a + b, 0)];
  const longest = items[sizes.indexOf(most)]?.title ?? '';
  // Among several items, one with a heading of its own is simply long.
  const isHeaded =
    topics.length > 2 &&
    topics.includes(longest) &&
    parts.some(
      ({ part }) =>
        part.kind === 'heading' &&
        !part.isGuessed &&
        keyOf(part.text).startsWith(keyOf(longest)) &&
        !zoneOf(part.text),
    );
  const isLopsided =
    !isHeaded && most > LONG_ITEM && (most > total * LARGEST_SHARE || (most > 3000 && topics.length < 4));
  const isRegister = parts.some(({ zone }) => ['actions', 'decisions', 'proposals'].includes(zone));

  if (topics.length === 0 && (items.length > 0 || isMinutes || !isRegister)) warn('import.finding.noTopics');
  else if (isLopsided || items.some(({ title }, i) => title === titles.notes && (sizes[i] ?? 0) > MUCH_TEXT))
    warn('import.finding.longTopic', items[isLopsided ? sizes.indexOf(most) : 0]?.title);
  else if (isMinutes && topics.length === 1) warn('import.finding.oneTopic', topics[0]);
  if (!placed.corrected?.title) doubtTitle(placed, isMinutes, warn);
  if (!words.NO_NAME.test(placed.title))
    report.soften(({ reason }) => reason.key === 'import.finding.noTitle');

  const lists = bodyLines(page.parts.filter((part) => part.kind === 'text')).filter(
    (line) => labelOf(line)?.zone === 'attendees' && !words.HEADCOUNT.test(textOf(line.nodes)),
  );
  const repeated = lists.find((line, i) => i > 0 && labelOf(line)?.name === labelOf(lists[0] ?? line)?.name);
  if (repeated && record.days.length === 1)
    warn('import.finding.secondList', textOf(repeated.nodes), repeated.line);
  const lines = parts.flatMap(linesOf);
  doubtMarkup(page, warn);
  // Without a heading, a number or a column's name, nothing in the document says that a line is a topic.
  const isDeclared = lines.some(
    (one) =>
      one.role === 'item' ||
      one.role === 'listing' ||
      (one.zone === 'agenda' &&
        (numberOf(one) ||
          /^\d\d?\.?$/.test(one.text) ||
          columnOf(one.text) === 'topic' ||
          isUnderAgenda(one))),
  );
  if (
    (isMinutes || (isPast && !/agenda/i.test(placed.title + placed.fileName))) &&
    topics.length > 1 &&
    !isDeclared
  )
    warn('import.finding.listedTopics', topics[0]);
  // Whatever its date and title, a document with an outcome tells who was there.
  if (!doubt && agendaItems(record.days).every(({ minutes }) => plainText(minutes) === '')) return;
  for (const { text, line, isAbsent } of namesUnderLabels(record, lines)) {
    if (isAbsent) absent.add(text);
    warn('import.finding.unreadNames', text, line);
  }
  if (!doubt) return;
  if (topics.length === 1)
    for (const { text, line } of likelyHeadings(lines, topics))
      warn('import.finding.unreadTopic', text, line);
  tell = doubt;

  const named = new Map(lines.map((line) => [keyOf(line.text), line]));
  const bare = new Set(items.flatMap(({ kind, title }, i) => (kind === 'topic' && !sizes[i] ? title : [])));
  const timed = new Set(items.flatMap(({ title, duration }) => (duration ? title : [])));
  const counted = new Set(
    lines.flatMap((line) => (numberOf(line) && (line.role || isUnderAgenda(line)) ? keyOf(line.text) : [])),
  );
  const pauses = new Set(items.flatMap(({ kind, title }) => (kind === 'topic' ? [] : title)));
  // The only topic above the attendees is more likely a subtitle.
  const above = lines.slice(0, lines.findIndex(({ zone }) => zone === 'attendees') + 1);
  const [subtitle, second] = above.filter(({ role }) => role === 'item').map(({ text }) => keyOf(text));
  for (const [key, [topic = '', again]] of Map.groupBy(topics, keyOf)) {
    const isBare =
      ((bare.has(topic) && (bare.size * 2 < topics.length || named.get(key)?.role === 'item')) ||
        (key === subtitle && !second && namesMeeting(key))) &&
      !words.FORMALITY.test(key);
    // A number or a duration says that the author meant it as an item, however short or long it is.
    const isMeant = timed.has(topic) || counted.has(key);
    const isOdd = again || words.DETAIL.test(key);
    const { part, line } = named.get(key) ?? {};
    // Among many headings, one without text is more often a topic on which nothing was said.
    const isQuiet = topics.length > 3 && topic !== topics[0] && part?.kind === 'heading' && !part.isGuessed;
    tell = !isOdd && isQuiet ? report.hint : doubt;
    if ((isOdd || (isBare && !isMeant)) && !pauses.has(topic) && !part?.corrected)
      warn('import.finding.oddTopic', topic, line);
  }
  tell = doubt;
  // An agenda that lists the same words confirms a guess.
  const mentions = Map.groupBy(lines, ({ text }) => headOf(text));
  const guess = lines.find(
    ({ role, part, text }) =>
      role === 'item' && 'isGuessed' in part && mentions.get(headOf(text))?.length === 1,
  );
  if (guess && !parts.some(({ part }) => part.corrected?.role === 'topic'))
    warn('import.finding.guessedTopics', guess.text, guess.line);
  doubtNumbering(lines, topics, warn);
  doubtAttendees(record, lines, warn);
  const { actions, decisions } = collectRegisters(record);
  const listed = decisionPoints(record);
  const alone = decisions.filter(({ decision }) => !listed.has(decision));
  for (const { text } of [...alone, ...actions.filter(({ action }) => action.content.length === 1)])
    if (/:$| (?:the|an?|of|and|or|that)$/.test(text)) warn('import.finding.cutShort', text);
  reportLines(lines, record, topics, actions.length > 0, warn);

  const content = lines.filter(
    ({ zone, part }) => part.kind === 'table' || ['agenda', 'other'].includes(zone),
  );
  const aside = [
    ...record.logistics.map(({ value, details }) => value + details),
    ...record.people.map(({ remark }) => remark),
  ];
  const isAstray = aside.some(({ length }) => length > MUCH_TEXT);
  if (
    [...content, ...placed.lines].reduce((size, { text }) => size + text.length, 0) < SOME_TEXT &&
    !isAstray
  )
    return;
  if (actions.length === 0) warn('import.finding.noActions');
  if (decisions.length === 0) warn('import.finding.noDecisions');
}

function reportLines(lines: Line[], record: MeetingRecord, topics: string[], hasTasks: boolean, warn: Warn) {
  const known = new Set(record.people.flatMap(({ name }) => [name, ...name.split(' ')]));
  const heads = new Set(topics.map(headOf));
  const same = Map.groupBy(lines, ({ text }) => text);
  const levels = new Set(lines.map(({ role, part }) => role === 'item' && 'level' in part && part.level));
  // Where many headings give the topics, a label or a list that begins at 1 is part of one's text.
  const headed = lines.filter(({ role, part }) => role === 'item' && !('isGuessed' in part));
  const isOutlined = headed.length > 3 && headed.length * 2 > topics.length;
  const isCounted = headed.some(numberOf);
  let [counted, inner] = [0, 0];
  let inItem = false;
  lines.forEach((current, i) => {
    const { line, text, nodes, zone, part, role } = current;
    if (role) inItem = role === 'item' || role === 'inside';
    const [key, isTopic] = [keyOf(text), heads.has(headOf(text))];
    const isText = part.kind === 'text' && !isTopic;
    // "3." goes on from the topic "2.", unless a list in that topic has come as far.
    const number = numberOf(current);
    const goesOn = number === counted + 1 && number !== inner + 1;
    if (number) [counted, inner] = goesOn || !isText ? [number, 0] : [counted, number];
    const isCorrected = part.corrected || nodes.some((node) => contains(node, (one) => !!one.corrected));
    if (isCorrected || !['agenda', 'other'].includes(zone)) return;
    const above = lines.slice(Math.max(i - (/^(?:Mrs?|Ms|Dr|Cllr)\b/.test(text) ? 2 : 1), 0), i);
    const followsList = isText && above.some((one) => PEOPLE_ZONES.includes(one.zone));
    const isLabel =
      words.LABEL.test(text) && same.get(text)?.length === 1 && !zoneOf(text) && !columnOf(text);
    const column = part.kind === 'table' && inItem ? columnOf(text) : null;
    // A few topics may be mere frames, with the real ones as their subheadings, in a list or in a table.
    const isPeer =
      part.kind === 'heading'
        ? levels.has(part.level) && !zoneOf(text)
        : columnOf(lines[i + 1]?.text ?? '') === 'decisions';
    const isParent =
      inItem && isText && current.hasList && /^(?:\S+ ){0,4}\S*[^.\s]$/.test(text) && !zoneOf(text);
    const isHidden =
      (topics.length < 4 || isPeer) && !isTopic && (role === 'inside' || column === 'topic' || isParent);
    // Names beside tasks are their owners.
    const isOwners = column === 'name' && part.kind === 'table' && findHeader(part)?.includes('topic');
    const unread = column && UNREAD_COLUMNS[isOwners ? 'assignee' : column];
    if (unread) warn(unread, text, line);
    const isRoll =
      words.MORE_PEOPLE.test(key) && !words.HEADCOUNT.test(key) && lines[i + 1]?.zone !== 'attendees';
    const isNew = (): boolean =>
      text
        .replace(/^[^:]*: /, '')
        .split(/,? (?:and )?/)
        .some((word) => !known.has(word));
    const isNames = isRoll
      ? !known.has(text.split(' ').at(-1) ?? '')
      : followsList && words.NAMES.test(text) && !zoneOf(text) && isNew();
    const isTitle =
      (goesOn && (isCounted || !isOutlined)) ||
      /^\d\d?[.)] \p{Lu}{4,} \p{Lu}{2}/u.test(text) ||
      (isLabel && zone === 'agenda' && !(isOutlined && /\p{Ll}/u.test(text))) ||
      words.USUAL_TOPIC.test(key);
    if (words.TASK_HEADING.test(key) && (isTopic || !hasTasks))
      warn('import.finding.unreadAction', text, line);
    else if (isNames && !known.has(text)) warn('import.finding.unreadNames', text, line);
    else if (isHidden || (isText && isTitle)) warn('import.finding.unreadTopic', text, line);
    // The text of items was looked over as it was read. A name at the end of a title is its presenter's.
    const said = isTopic ? text.replace(/ [([][^()[\]]*[)\]]$/, '') : text;
    if ((zone === 'other' || isTopic) && text.split(' ').length > 4)
      for (const doubt of words.unreadOutcomes(said, (name) => known.has(name))) warn(doubt, text, line);
  });
}

function linesOf(placed: Placed): Line[] {
  const { part } = placed;
  if (part.kind === 'text')
    return bodyLines([part]).map((one) => ({
      ...placed,
      ...one,
      ...firstLine(one.nodes).first,
      rest: firstLine(one.nodes).rest,
      hasList: one.nodes.some(isList),
    }));
  const lines = part.kind === 'table' ? part.rows.flatMap(({ cells }) => cells) : [part];
  return lines.map((one) => ({ ...placed, ...one }));
}
