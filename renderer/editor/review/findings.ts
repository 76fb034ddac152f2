// What a merge left for people to decide, in words, each with its choices.

import { namesOf } from '../../../shared/doc/changes-between.ts';
import { closedItems, forgetOrigin, originOf } from '../../../shared/doc/closed/closed-items.ts';
import { moveMinutes, moveObstacle } from '../../../shared/doc/commands/move-minutes.ts';
import { placeOfText } from '../../../shared/doc/comments/anchors.ts';
import { readItemFate } from '../../../shared/doc/item-fate.ts';
import { lateLines } from '../../../shared/doc/late-lines.ts';
import { closedLines, keepLineHere, withheldLines } from '../../../shared/doc/moved-lines.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { isRemoved } from '../../../shared/doc/removal.ts';
import { allTexts } from '../../../shared/doc/texts.ts';
import { fieldOf } from '../../../shared/doc/values.ts';
import { readWriters } from '../../../shared/doc/writers.ts';
import type { Person } from '../../../shared/domain/meeting.ts';
import { findPerson } from '../../../shared/domain/people/aliases.ts';
import { motionFacts, motionWords } from '../../../shared/domain/voting/motion-words.ts';
import type { MessageKey } from '../../../shared/i18n/message.ts';
import { shownLanguage, t } from '../../../shared/i18n/translate.ts';
import { attrsOf } from '../../../shared/text/build-tree.ts';
import {
  type Conflict,
  conflictsIn,
  type Reading,
  resolveConflict,
} from '../../../shared/text/crdt/conflicts.ts';
import {
  combineLines,
  type Duplicate,
  findDuplicates,
  keepBothLines,
} from '../../../shared/text/crdt/duplicates.ts';
import { say } from '../../../shared/text/crdt/merge/sequence.ts';
import {
  DELETED_BY_OLD_APP,
  isVisible,
  type Line,
  LOST,
  offsetOf,
  type SharedText,
} from '../../../shared/text/crdt/model.ts';
import { indexOf } from '../../../shared/text/crdt/read/text-index.ts';
import { textOf } from '../../../shared/text/runs.ts';
import type { MotionAttrs } from '../../ui/text/motion-facts.ts';
import { type ActionAttrs, dateWords, statusFact } from '../nodes/action-words.ts';
import type { LineOrigins } from './line-origins.ts';

export interface Choice {
  readonly label: string;
  /** To be called in a transaction, on a finding made just now. */
  readonly apply: () => void;
  /** It makes its own transaction, which the meeting's undo takes back. */
  readonly isCommand?: boolean;
}

export interface Version {
  readonly name: string;
  readonly client: number;
  /** The line: before, in and after the part that differs. */
  readonly parts: readonly [string, string, string];
  readonly choice?: Choice;
}

export interface Finding {
  readonly key: string;
  readonly title: string;
  readonly isConflict: boolean;
  /** It looks like a conflict, but is only about a line that exports leave out. */
  readonly isWithheld?: boolean;
  /** It says where a line of a closed session was written. */
  readonly isOrigin?: boolean;
  readonly line: number;
  readonly versions: readonly Version[];
  readonly choices: readonly Choice[];
}

type NameOf = (client: number) => string;

/** How many characters of its line are quoted on each side of a version. */
const CONTEXT = 60;

const TITLES: Readonly<Record<Conflict['kind'], MessageKey>> = {
  'same-words': 'editor.review.sameWords',
  'deleted-line': 'editor.review.deletedLine',
  'moved-away': 'editor.review.movedAway',
  'moved-here': 'editor.review.movedHere',
  'old-app': 'editor.review.oldApp',
  field: 'editor.review.sameField',
  reworded: 'editor.review.reworded',
  converted: 'editor.review.converted',
};

const MOTION_TITLES: Partial<typeof TITLES> = { field: 'voting.conflict', converted: 'voting.converted' };

export function findFindings(text: SharedText, origins: LineOrigins | null = null): Finding[] {
  const index = indexOf(text);
  const { lines } = index.layout();
  const writers = readWriters(index.doc);
  const nameOf: NameOf = (client) =>
    client === DELETED_BY_OLD_APP
      ? t('editor.review.olderQuorum')
      : namesOf([client], writers)[0] || t('common.somebody');
  const conflicts = lines.flatMap((line, at) =>
    conflictsIn(index.doc, line).map((conflict) => ({
      ...ofConflict(text, line, conflict, nameOf),
      line: at,
    })),
  );
  const duplicates = findDuplicates(text).filter(
    (duplicate) =>
      namesOf(
        duplicate.lines.map(({ client }) => client),
        writers,
      ).length === 2,
  );
  const closed = closedLines(text);
  return [
    ...conflicts,
    ...ofWithheld(text).filter(({ line }) => !conflicts.some((conflict) => conflict.line === line)),
    ...(origins ? ofOrigins(text, origins) : []),
    ...duplicates.map((found) => ({
      ...ofDuplicate(found, nameOf),
      line: lines.indexOf(found.lines[1].line),
    })),
  ].filter(({ line }) => !closed.has(line));
}

function ofOrigins(text: SharedText, origins: LineOrigins): Finding[] {
  const index = indexOf(text);
  return index.layout().lines.flatMap(({ segments }, line): Finding | [] => {
    const segment = segments[0]?.id ?? '';
    const from = originOf(index.doc, segment);
    const item = from && origins.titleOf(from);
    if (!from || item === null) return [];
    const choices = [
      { label: t('closed.putBack.ask'), apply: () => origins.putBack(text, segment, from) },
      { label: t('closed.putBack.keep'), apply: () => forgetOrigin(index.doc, segment) },
    ];
    return {
      ...{ key: `origin ${segment}`, title: t('closed.putBack.from', { item }), line, versions: [] },
      ...{ isConflict: false, isOrigin: true },
      choices: choices.map((choice) => ({ ...choice, isCommand: true })),
    };
  });
}

function ofWithheld(text: SharedText): Finding[] {
  const index = indexOf(text);
  const [{ doc }, { lines }] = [index, index.layout()];
  const [withheld, place] = [withheldLines(text), placeOfText(text)];
  if (!place || withheld.size === 0) return [];
  const late = lateLines(text).map(({ line }) => line);
  const closed = closedItems(readMeeting(doc));
  return [...withheld].map(([line, to]) => {
    const lateTitle = closed.includes(to) ? 'editor.review.withheldClosed' : 'editor.review.withheldLate';
    const from = { item: place.item, segment: lines[line]?.segments[0]?.id ?? '' };
    const item = readItemFate(doc, to)?.title || t('common.untitledItem');
    // A move takes along all lines below.
    const canMove =
      !closed.includes(to) &&
      !moveObstacle(doc, from, to) &&
      lines.every(({ spans }, i) => i < line || spans.length === 0 || withheld.get(i) === to);
    const move = { label: t('editor.review.withheldMove'), apply: () => moveMinutes(doc, from, to, 'below') };
    const keep = { label: t('editor.review.withheldKeep'), apply: () => keepLineHere(text, line) };
    return {
      key: `withheld ${from.segment} ${canMove}`,
      title: t(late.includes(line) ? lateTitle : 'editor.review.withheld', { item }),
      isConflict: true,
      isWithheld: true,
      line,
      versions: [],
      choices: (canMove ? [move, keep] : [keep]).map((choice) => ({ ...choice, isCommand: true })),
    };
  });
}

function ofConflict(text: SharedText, line: Line, conflict: Conflict, nameOf: NameOf): Omit<Finding, 'line'> {
  const spans = line.segments.flatMap((segment) => segment.spans);
  const ends = [conflict.chars, conflict.readings[0]?.chars ?? []].flatMap((chars) =>
    chars.map((char) => offsetOf(spans, char)).filter((offset) => offset >= 0),
  );
  const start = ends.reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
  const end = ends.reduce((a, b) => Math.max(a, b), start) + 1;
  let [before, after, at] = ['', '', 0];
  for (const span of spans) {
    if (isVisible(span)) {
      before += span.text.slice(0, Math.max(0, start - at));
      after += span.text.slice(Math.max(0, end - at));
    }
    at += span.text.length;
  }
  const isMotion = line.fields.type === 'motion';
  const wordsOf = (field: string, value: unknown): string =>
    isMotion
      ? motionFieldWords(line, field, value, readMeeting(indexOf(text).doc).people)
      : fieldWords(line, field, value);
  const partsOf = ({ chars: own, value }: Reading): Version['parts'] =>
    conflict.field
      ? [line.spans.length > 0 ? `${textOf(line.spans)}: ` : '', wordsOf(conflict.field, value), '']
      : [lastWords(before), say(own).replaceAll(new RegExp(`${LOST}+`, 'g'), '…'), firstWords(after)];
  const item = conflict.kind === 'moved-away' ? pastedInto(text, conflict) : null;
  return {
    key: conflict.key,
    title:
      item === null
        ? t((isMotion && MOTION_TITLES[conflict.kind]) || TITLES[conflict.kind])
        : t('editor.review.movedTo', { item }),
    isConflict: true,
    versions: (item === null ? conflict.readings : []).map((reading) => ({
      name: nameOf(reading.client),
      client: reading.client,
      parts: partsOf(reading),
      choice: { label: t('editor.review.use'), apply: () => resolveConflict(text, conflict, reading) },
    })),
    choices: [],
  };
}

/** The title of the item in which the conflict's words stand now, disputed. Only a choice there decides both places. */
function pastedInto(source: SharedText, { chars }: Conflict): string | null {
  const found = allTexts(indexOf(source).doc).find(
    ({ entity, text }) =>
      !isRemoved(entity) &&
      indexOf(text)
        .layout()
        .lines.some(({ copies }) => copies?.some(({ overlap }) => overlap.chars === chars)),
  );
  if (found?.root === 'meta') return t('common.overview');
  return found ? String(fieldOf(found.entity, 'title') || t('common.untitledItem')) : null;
}

function firstWords(text: string): string {
  const chars = [...text.slice(0, 2 * CONTEXT + 1)];
  return chars.length > CONTEXT
    ? `${chars
        .slice(0, CONTEXT)
        .join('')
        .replace(/ \S{0,20}$/, ' ')}…`
    : text;
}

function lastWords(text: string): string {
  const chars = [...text.slice(-2 * CONTEXT - 1)];
  return chars.length > CONTEXT
    ? `…${chars
        .slice(-CONTEXT)
        .join('')
        .replace(/^\S{0,20} /, ' ')}`
    : text;
}

function fieldWords({ fields }: Line, name: string, value: unknown): string {
  if (fields.type === 'image')
    return value === 'line' ? t('editor.image.name', { text: String(fields.alt) }) : '';
  const action = attrsOf('actionItem', { ...fields, [name]: value }) as ActionAttrs;
  const due = action.due && t('editor.fact.due', { date: dateWords(action.due) });
  if (name === 'due') return due || t('editor.action.noDate');
  if (name !== 'type' && name !== 'state') return statusFact(action);
  if (value === 'actionItem' || value === 'line')
    return t('editor.action.name', { details: [due, statusFact(action)].filter(Boolean).join(', ') });
  if (name === 'state') return '';
  return t(value === 'decision' || value === 'motion' ? `editor.kind.${value}` : 'editor.review.noAction');
}

function motionFieldWords(line: Line, name: string, value: unknown, people: readonly Person[]): string {
  const nameOf = (id: string): string => findPerson(people, id)?.name ?? '';
  const facts = (fields: Line['fields']): string =>
    motionFacts(
      motionWords(attrsOf('motion', fields) as MotionAttrs, shownLanguage(), nameOf, undefined, true),
    );
  if (name !== 'type' && name !== 'state')
    return facts({ [name]: value }) || t(name === 'result' ? 'voting.noAnswer' : 'editor.action.nobody');
  if (value === 'motion' || value === 'line')
    return [t('editor.kind.motion'), facts(line.fields)].filter(Boolean).join(' · ');
  return name === 'state' || value === 'decision' || value === 'actionItem'
    ? fieldWords(line, name, value)
    : t('voting.noMotion');
}

function ofDuplicate(duplicate: Duplicate, nameOf: NameOf): Omit<Finding, 'line'> {
  const { lines } = duplicate;
  return {
    key: lines.map(({ line }) => line.segments[0]?.id).join(),
    title:
      lines[0].line.fields.type === 'decision'
        ? t('editor.review.sameDecisions')
        : t('editor.review.sameActions'),
    isConflict: false,
    versions: lines.map(({ line, client }) => ({
      name: nameOf(client),
      client,
      parts: [textOf(line.spans), '', ''],
    })),
    choices: [
      { label: t('editor.review.combine'), apply: () => combineLines(duplicate) },
      { label: t('editor.review.keepBoth'), apply: () => keepBothLines(duplicate) },
    ],
  };
}
