// What a correction has changed beyond its own lines. The importer guesses from a line's neighbours, so it may well do that. Pure.

import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import {
  type Correction,
  isOutcome,
  isPeople,
  selectLines,
} from '../../../shared/import/corrections/corrections.ts';
import type { SourceLine } from '../../../shared/import/corrections/source-lines.ts';
import type { ImportResult } from '../../../shared/import/import-page.ts';
import { datesOf } from '../../../shared/import/recognise/dates/read-dates.ts';
import { isDateQuestion } from '../../../shared/import/report/fidelity-report.ts';
import type { Role } from '../../../shared/import/tree/corrected.ts';
import { KEY_WORDS, keyOf, type LineKind, readAs } from './source/read-as.ts';

const FIELDS = ['title', 'topic', 'attendees', 'absent', 'action', 'decision', 'motion'] as const;
type Field = (typeof FIELDS)[number];

type Kinds = ReadonlyMap<string, readonly LineKind[]>;

/** A topic that goes on for this many characters has minutes in its own line. */
const RUN_ON = 20;

/** The corrections that would take back the side effects of `correction`, which turned `before` into `after`. */
export function sideEffects(before: ImportResult, after: ImportResult, correction: Correction): Correction[] {
  // Several meetings in one file are themselves a guess, which any correction may end.
  if (before.earlier || !before.lines || !after.lines) return [];
  const [was, is] = [readAs(before.lines, [before]), readAs(after.lines, [after, ...(after.earlier ?? [])])];
  const [old, now] = [valuesOf(before), valuesOf(after)];
  const selected = selectLines(correction, before.lines);
  const [own, ownWords] = [new Set(selected), selected.map(({ text }) => keyOf(text)).join('\n')];
  const isRevealing =
    selected.length < 3 && without(now.topic, old.topic).length > Math.max(old.topic.length, 2);
  const { mayLose, mayGain } = intentOf(correction.role, selected, was, isRevealing);
  const pins = new Map<string, Role>();
  for (const field of FIELDS) {
    const [lost, gained] = [without(old[field], now[field]), without(now[field], old[field])];
    for (const line of before.lines) {
      const { id, text, roles, parts } = line;
      const [had, has] = [was.get(id)?.includes(field), is.get(id)?.includes(field)];
      if (!had === !has || parts.length > 0 || roles.some((role) => role !== 'date')) continue;
      const words = keyOf(text);
      const value = (had ? lost : gained).find((key) => words.includes(key));
      if (value === undefined) continue;
      if (own.has(line)) {
        // "3. Roof: we mend it in May" stays a topic, since what runs on is the action. A decision never takes its topic away.
        const runsOn = value.split(' ').length < KEY_WORDS && words.length > value.length + RUN_ON;
        const stays = correction.role === 'action' ? runsOn : isOutcome(correction.role);
        if (had && field === 'topic' && stays) pins.set(id, field);
        continue;
      }
      // Words that stand in the corrected line too may be that one's.
      if (field !== 'topic' && !isPeople(field) && ownWords.includes(value)) continue;
      // What is left of a title of several lines is no new guess.
      if (has && field === 'title' && keyOf(before.record.meta.title).includes(value)) continue;
      if (had && !mayLose(field, line)) pins.set(id, field);
      else if (has && !pins.has(id) && !mayGain(field, line)) pins.set(id, 'text');
    }
  }
  const date = dateToKeep(before, after, correction.role, selected, was);
  return [
    ...[...pins].map(([id, role]): Correction => ({ role, by: 'id', values: [id] })),
    ...(date ? [{ role: 'date', by: 'typed', values: [date] } as const] : []),
  ];
}

/** What else a correction is meant to change. `isRevealing` says that it has brought out more topics than there were. */
function intentOf(role: Role, selected: readonly SourceLine[], was: Kinds, isRevealing: boolean) {
  const corrects = (kind: LineKind): boolean => selected.some(({ id }) => was.get(id)?.includes(kind));
  const [ofLabel, ofTopic, ofTitle] = [corrects('heading'), corrects('topic'), corrects('title')];
  const styles = new Set(selected.map(({ style }) => style));
  return {
    mayLose(field: Field, { id, style }: SourceLine): boolean {
      if (field === 'title') return role === 'title';
      // A motion's wording and its vote stand in several lines, and correcting one of them is about all.
      if (field === 'motion') return isOutcome(role) || role === 'text';
      // Without its label, a list is text.
      if (role === 'text' && ofLabel) return true;
      // A line with both those present and those absent cannot be pinned as either.
      if (isPeople(field)) return was.get(id)?.filter(isPeople).length === 2;
      // Who marks topics that were found anyway is stating the outline, and guesses of another style may go.
      return field === 'topic' && role === 'topic' && ofTopic && selected.length > 2 && !styles.has(style);
    },
    mayGain(field: Field, { id, heading }: SourceLine): boolean {
      if (field === 'title') return role === 'text' && ofTitle;
      if (field === 'motion' && (isOutcome(role) || role === 'text')) return true;
      // Motions and actions are told by the names in them.
      if (isPeople(role)) return field === 'motion' || isOutcome(field);
      // One false topic can hide the whole outline, and a heading whose entries become text is their topic.
      const isFreed = field === 'topic' && heading !== undefined && was.get(id)?.join() === 'heading';
      return ofTopic && (role === 'title' || role === 'text') && (isRevealing || isFreed);
    },
  };
}

function dateToKeep(
  before: ImportResult,
  after: ImportResult,
  role: Role,
  selected: readonly SourceLine[],
  was: Kinds,
): CalendarDate | undefined {
  const [old, now] = [before, after].map(({ record, report }) =>
    report.findings.some(isDateQuestion) ? undefined : record.days[0]?.date,
  );
  const isMeant = ({ id, text }: SourceLine): boolean =>
    role === 'title' ? datesOf(text).first === now : role === 'text' && was.get(id)?.join() === 'date';
  return role === 'date' || (old === now && !after.earlier) || selected.some(isMeant) ? undefined : old;
}

function valuesOf(result: ImportResult): Record<Field, string[]> {
  const records = [result, ...(result.earlier ?? [])].map(({ record }) => record);
  const keys = (texts: readonly string[]): string[] =>
    texts.map((text) => keyOf(text, KEY_WORDS)).filter(Boolean);
  const registers = records.map(collectRegisters);
  // By surname, which is found in "Oltman, Mira" too.
  const names = (...kinds: string[]): string[] =>
    keys(
      result.record.people.flatMap(({ kind, name }) =>
        kinds.includes(kind) ? name.split(' ').slice(-1) : [],
      ),
    );
  return {
    title: keys([result.record.meta.title]),
    topic: keys(records.flatMap(({ days }) => agendaItems(days)).map(({ title }) => title)),
    attendees: names('attendee', 'guest'),
    absent: names('absent'),
    action: keys(registers.flatMap(({ actions }) => actions).map(({ text }) => text)),
    decision: keys(registers.flatMap(({ decisions }) => decisions).map(({ text }) => text)),
    motion: keys(registers.flatMap(({ motions }) => motions).map(({ text }) => text)),
  };
}

/** A value that occurs twice and then once has gone once. */
function without(values: readonly string[], others: readonly string[]): string[] {
  const left = new Map<string, number>();
  for (const key of others) left.set(key, (left.get(key) ?? 0) + 1);
  return values.filter((key) => (left.set(key, (left.get(key) ?? 0) - 1).get(key) ?? 0) < 0);
}
