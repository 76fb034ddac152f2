// Whether a line says a decision, or who does what by when, or an action item its due date. Cautious: a suggestion nobody wants disturbs more than one that
// is missing helps. Pure.

import type { PersonId } from '../../../shared/domain/ids.ts';
import type { Person } from '../../../shared/domain/meeting.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { findDeadline } from '../typed/date-words.ts';
import { readName } from '../typed/known-name.ts';
import { ENGLISH, type SentencePatterns } from './english.ts';

export interface Recognised {
  /** `due`: an action item that says by when, and has no due date yet. */
  readonly kind: 'decision' | 'actionItem' | 'due';
  /** What of the line stays, as places in it. */
  readonly from: number;
  readonly to: number;
  readonly assignees: readonly PersonId[];
  readonly due: CalendarDate | null;
}

export interface SentenceContext {
  readonly people: readonly Person[];
  readonly today: CalendarDate;
}

/** Minutes are short; a long line is a paragraph that tells something. */
const LONGEST = 300;

export function recognise(
  line: string,
  context: SentenceContext,
  patterns: SentencePatterns = ENGLISH,
): Recognised | null {
  if (line.length > LONGEST) return null;
  const actionFrom = patterns.actionLabel.exec(line)?.[0].length ?? 0;
  const action = readDuty(line, actionFrom, context, patterns);
  if (action) return action;
  const from = patterns.decisionLabel.exec(line)?.[0].length ?? 0;
  const isDecision = from > 0 || (patterns.decision.test(line) && !patterns.noDecision.test(line));
  if (!isDecision || line.slice(from).trim() === '') return null;
  return { kind: 'decision', from, to: line.length, assignees: [], due: null };
}

/** Of an action item without a due date: the date at its end. */
export function recogniseDue(line: string, { today }: SentenceContext): Recognised | null {
  const deadline = line.length <= LONGEST ? findDeadline(line, today) : null;
  return deadline && { kind: 'due', from: 0, to: deadline.to, assignees: [], due: deadline.date };
}

function readDuty(
  line: string,
  labelled: number,
  context: SentenceContext,
  patterns: SentencePatterns,
): Recognised | null {
  const head = readPeople(line, labelled, context.people, patterns.and);
  const duty = head && patterns.duty.exec(line.slice(head.end));
  const from = duty ? head.end + duty[0].length : labelled;
  if (from === 0 || line.slice(from).trim() === '') return null;
  if (labelled === 0 && (patterns.noDuty.test(line.slice(from)) || /\?\s*$/.test(line))) return null;
  const deadline = findDeadline(line.slice(from), context.today);
  const to = deadline ? from + deadline.to : line.length;
  return { kind: 'actionItem', from, to, assignees: duty ? head.people : [], due: deadline?.date ?? null };
}

/** Known people at `from`, by whole name or by a part that only one of them has. */
function readPeople(line: string, from: number, people: readonly Person[], and: RegExp) {
  const found: PersonId[] = [];
  let end = from;
  for (;;) {
    const glue = found.length > 0 ? (and.exec(line.slice(end))?.[0] ?? null) : '';
    if (glue === null) break;
    const next = readName(line, end + glue.length, people);
    if (!next) break;
    found.push(next.id);
    end = next.end;
  }
  return found.length > 0 ? { people: found, end } : null;
}
