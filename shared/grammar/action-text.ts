// The grammar of action items in running text: "Names — what is to be done. 16 Mar 2020 Update: how it went". Takes one line
// apart into assignees, helpers, text, due date and remarks. Knows no people: who is known is asked of `isKnown`.

import { oneLine } from '../base/one-line.ts';

import type { CalendarDate } from '../domain/time.ts';
import type { ActionItemNode } from '../text/rich-text.ts';
import { type Head, readOwners } from './assignees.ts';
import { type DueContext, findDue, STATUS_WORDS, WORD } from './due.ts';
import { anyOf } from './words.ts';

export interface ActionContext extends DueContext {
  isKnown(name: string): boolean;
  /** It may mean somebody else than the known person. */
  isUnsure?(name: string): boolean;
}

export type Progress = Pick<ActionItemNode['attrs'], 'status' | 'deferredTo'>;

/** Places in the line are offsets, so that its links and marks can be cut with it. */
export interface ActionText {
  readonly assignees: readonly string[];
  /** Who may be meant, where the first word may as well be no name: "Will need a cable". */
  readonly guessed: readonly string[];
  readonly helpers: readonly string[];
  readonly from: number;
  readonly to: number;
  readonly due: CalendarDate | null;
  /** Remarks, in order: what is said of progress before the date, then what follows it. */
  readonly notes: readonly { readonly from: number; readonly to: number }[];
  readonly carriedFrom: string | null;
  readonly progress: Progress;
  /** Words that became attributes, and the glue between the parts. */
  readonly read: readonly string[];
}

/** A longer line is no action item that anybody wrote, and not worth the time of the patterns below. */
const LONGEST_LINE = 5000;
const UNREAD = {
  assignees: [],
  guessed: [],
  helpers: [],
  from: 0,
  due: null,
  notes: [],
  carriedFrom: null,
  read: [],
};
/** Divides the words of an action from what is said about it. */
export const REMARKS = ' — Update: ';
const SENTENCE_END = /(?<![.\s])(?:[.!?]\s+|\)\s+(?!done and ))/g;
const STATUS =
  '(?:(?:NOT |TO BE )?DONE|PENDING|IN PROGRESS|IN PROCESS|ONGOING|ON HOLD|BLOCKED|WAITING|NO UPDATE|TBD)';
/** A status that ends the line, alone behind a dash or a full stop. */
const LAST_STATUS = new RegExp(`(?: [–—-]|(?<=\\.)) (?=${STATUS}\\.?$)`, 'i');
/** A remark in capitals: a sentence, or a status that is no part of the task, as it is in "move it to DONE". */
const IN_CAPITALS = new RegExp(
  `(?<=\\p{Ll}\\P{L}{0,12})(?:(?<=\\.) (?=\\p{Lu}{2,} \\p{Lu}{2})|(?: [–—-]|(?<!\\b(?:as|to|is|are|be|in|not|of|the|when|until|almost|nearly|half|partly|date|time|(?:[Gg]et|[Mm]ark|[Ll]abel|[Rr]ename) [^.]{0,80}))) (?=${STATUS}\\b))(?=\\P{Ll}*$)`,
  'u',
);
const DONE = new RegExp(`(?: [–—-] | [([]|(?<=\\.) )${anyOf('done')}[)\\]]?\\.?$`, 'i');

export function readActionText(line: string, context: ActionContext, given?: Head): ActionText {
  const parts = line.length > LONGEST_LINE ? { ...UNREAD, to: line.length } : partsOf(line, context, given);
  const noted = progressIn(parts.notes.map(({ from, to }) => line.slice(from, to)));
  return { ...parts, progress: DONE.test(line) ? { status: 'done', deferredTo: null } : noted };
}

function partsOf(line: string, context: ActionContext, given?: Head): Omit<ActionText, 'progress'> {
  const end = line.indexOf(REMARKS);
  if (end > (given?.end ?? 0)) {
    const own = partsOf(line.slice(0, end), context, given);
    const notes = [...own.notes, { from: end + REMARKS.length, to: line.length }];
    return { ...own, notes, read: [...own.read, REMARKS] };
  }
  const owners = given ?? readOwners(line, context);
  const isUnsure = owners.assignees.some((name) => context.isUnsure?.(name));
  const head: Head = isUnsure ? { ...owners, end: 0, isGuess: true } : owners;
  // Names alone are the text too.
  const from = WORD.test(line.slice(head.end)) ? head.end : 0;
  const due = findDue(line, from, context);
  const read = from > 0 ? [line.slice(0, from)] : [];
  let to = line.length;
  const notes: { from: number; to: number }[] = [];
  if (due && !due.isInSentence && !due.saysMore) {
    to = due.start;
    read.push(line.slice(due.start, due.end));
    notes.push(...tailNote(line, due.end, read));
  }
  const carried = /\(?\s*\bcarried (?:over |in )?from:? ([^()]+?)\s*\)?\s*\.?\s*$/i.exec(
    line.slice(from, to),
  );
  if (carried) {
    read.push(line.slice(from + carried.index, to));
    to = from + carried.index;
  }
  const done = DONE.exec(line.slice(from, to === line.length ? to : from))?.[0] ?? '';
  if (done !== '') read.push(done);
  to -= done.length;
  const status = findStatus(line.slice(from, to));
  if (status) {
    notes.unshift({ from: from + status.start, to });
    to = from + status.before;
  }
  return {
    assignees: head.isGuess ? [] : head.assignees,
    guessed: head.isGuess ? head.assignees : [],
    helpers: head.helpers,
    from,
    to,
    due: due?.date ?? null,
    notes,
    carriedFrom: carried ? oneLine(carried[1] ?? '') : null,
    read,
  };
}

/** Where the first words start that tell of progress ("In progress on DM-1"), and where the task before them ends. */
export function findStatus(text: string): { readonly before: number; readonly start: number } | null {
  const last = IN_CAPITALS.exec(text) ?? LAST_STATUS.exec(text);
  for (const match of text.matchAll(SENTENCE_END)) {
    const start = match.index + match[0].length;
    if (last && start > last.index) break;
    if (STATUS_WORDS.test(text.slice(start))) return { before: start, start };
  }
  return last && { before: last.index, start: last.index + last[0].length };
}

/** What follows the date, without the dash, label or parentheses around it. */
function tailNote(line: string, start: number, read: string[]): { from: number; to: number }[] {
  const lead = /^[\s.,;]*(?:[–—-]\s*)?(?:update\s*:\s*)?/i.exec(line.slice(start))?.[0] ?? '';
  let [from, to] = [start + lead.length, line.length];
  read.push(lead);
  const inner = line.slice(from, to).trim();
  if (/^\([^()]*\)\.?$/.test(inner)) {
    from = line.indexOf('(', from) + 1;
    to = line.lastIndexOf(')');
  }
  return oneLine(line.slice(from, to)) === '' ? [] : [{ from, to }];
}

const DEFERRAL =
  /\b(?:deferred|postponed|carried over|moved|scheduled|rescheduled|put off)\s+(?:to|for|until|till)\s+(?:the\s+)?(.+?)(?=,?\s+(?:due to|because|since|as|so that)\b|[;.]\s|[;,.)]*$)/i;

/** The meeting a remark puts an action off to; `null` when it does not. */
export function deferral(remark: string): string | null {
  return DEFERRAL.exec(remark.slice(0, 1000))?.[1]?.trim() ?? null;
}

/** What the remarks on an open action say of it. */
export function progressIn(remarks: readonly string[]): Progress {
  if (/^DONE(?:$|\.| \()/.test(remarks.at(-1) ?? '')) return { status: 'done', deferredTo: null };
  const to = remarks.map(deferral).find((target) => target !== null);
  if (to || remarks.some((remark) => /^(?:deferred|postponed|on hold|vertagt|reporté|aplazad)/i.test(remark)))
    return { status: 'deferred', deferredTo: to ?? null };
  const started = remarks.some((remark) =>
    /^(?:in progress|in process|started|ongoing|under ?way)\b/i.test(remark),
  );
  return { status: started ? 'in-progress' : 'open', deferredTo: null };
}
