// Makes a line of the editor what the grammar reads in it. Enter, pasting and suggestions all come here.

import type { Fragment, Node, ResolvedPos } from '@tiptap/pm/model';
import { Selection, TextSelection, type Transaction } from '@tiptap/pm/state';
import type { NewId, PersonId } from '../../../shared/domain/ids.ts';
import { type ActionText, readActionText } from '../../../shared/grammar/action-text.ts';
import { NOBODY } from '../../../shared/grammar/assignees.ts';
import { findDue } from '../../../shared/grammar/due.ts';
import { laterLabels, readLine } from '../../../shared/grammar/read-line.ts';
import type { Writing } from '../../../shared/grammar/writing.ts';
import { takeOut } from '../keyboard/take-out.ts';
import { lineAt } from '../line-nodes.ts';
import { readAction } from '../nodes/action-words.ts';

export interface LineReader {
  readonly writing: Writing;
  readonly newId: NewId;
  /** Given once an offer is taken: then what is not sure is applied too. */
  readonly addPerson?: (name: string) => PersonId;
}

/** Meta of a transaction that applies a reading. */
export const READING = 'reading';

/** What a line may stand in to become one of its own. */
const AROUND: readonly string[] = ['doc', 'bulletList', 'orderedList', 'listItem'];

export function isPlain($pos: ResolvedPos): boolean {
  const around = Array.from({ length: $pos.depth }, (_, depth) => $pos.node(depth).type.name);
  return $pos.parent.type.name === 'paragraph' && around.every((name) => AROUND.includes(name));
}

/** One letter for each place, so that places in the words are places in the line. */
export function wordsOf(line: Node): string {
  return line.textBetween(0, line.content.size, '\n', '\n');
}

/** Of the words of an action item. The people that it has stay its only ones. */
export function readOwnWords(action: Node, writing: Writing): ActionText {
  const isAssigned = readAction(action).assignees.length > 0;
  const words = wordsOf(action.child(0));
  // The name of "@Ann - call" has been taken, and has left its dash.
  const end = /^[–—-] (?=\p{L})/u.test(words) ? 2 : 0;
  return readActionText(words, writing, isAssigned ? { ...NOBODY, end } : undefined);
}

/** Reads the line of the caret, which stays in its words. Returns whether that changed it. */
export function applyReading(tr: Transaction, reader: LineReader, keepsLabel = false): boolean {
  const { $from } = tr.selection;
  const line = lineAt($from);
  const { parent } = $from;
  const text = wordsOf(parent);
  const isCode = parent.firstChild?.marks.some(({ type }) => type.spec.code);
  const isRead = line ? line.start === $from.start() : isPlain($from) && !isCode;
  if (!isRead || (text.includes('\n') && !line && !reader.addPerson)) return false;
  const old = line?.node ?? parent;
  const nodes = [0, ...laterLabels(text)].flatMap((from, i, starts) => {
    const next = starts[i + 1];
    const piece = parent.cut(from, next && text.slice(0, next).trimEnd().length);
    if (i > 0) return readParagraph(tr.doc.type.schema.node('paragraph', null, piece.content), reader);
    if (line?.kind !== 'actionItem') return line || keepsLabel ? piece : readParagraph(piece, reader);
    const action = old.copy(old.content.replaceChild(0, piece));
    return filled(action, readOwnWords(action, reader.writing), reader);
  });
  if (nodes.length === 1 && nodes[0]?.eq(old)) return false;
  const out = line || nodes[0]?.type === old.type ? null : takeOut($from);
  const pos = line?.pos ?? $from.before();
  const { from = pos, to = pos + old.nodeSize, before = [], after = [] } = out ?? {};
  tr.replaceWith(from, to, [...before, ...nodes, ...after]).setMeta(READING, true);
  const end = [...before, ...nodes].reduce((sum, node) => sum + node.nodeSize, from);
  const $end = Selection.near(tr.doc.resolve(end), -1).$from;
  const cut = Math.max(0, text.indexOf(wordsOf($end.parent)));
  const place = $from.pos === $from.end() ? $end.pos : $end.start() + Math.max(0, $from.parentOffset - cut);
  tr.setSelection(TextSelection.create(tr.doc, Math.min(place, $end.pos)));
  return true;
}

function readParagraph(paragraph: Node, reader: LineReader): Node {
  const read = readLine(wordsOf(paragraph), reader.writing);
  if (!read || !(read.isSure || reader.addPerson)) return paragraph;
  const { schema } = paragraph.type;
  const [id, words] = [reader.newId(), paragraph.cut(read.from)];
  if (read.kind !== 'actionItem') return schema.node(read.kind, { id }, words.content);
  return filled(
    schema.node(read.kind, { id, status: read.isTicked ? 'done' : 'open' }, words),
    read.action,
    reader,
  );
}

/** The action with the fields that its words give, and without those words. A date or status that it has is never replaced. */
function filled(action: Node, read: ActionText, { writing, addPerson }: LineReader): Node {
  const { schema } = action.type;
  const had = readAction(action);
  const line = action.child(0);
  const text = wordsOf(line);
  const cut = ({ from, to }: { from: number; to: number }): Fragment =>
    line.content.cut(from, from + text.slice(from, to).replace(/\s*[,;]?\s*$/, '').length);
  const ids = (names: readonly string[]) =>
    names.map((name) => writing.idOf(name) ?? (writing.isAmbiguous(name) ? undefined : addPerson?.(name)));
  const [assignees, helpers] = [
    ids(addPerson ? [...read.assignees, ...read.guessed] : read.assignees),
    ids(read.helpers),
  ];
  const isNamed = assignees.length > 0 && [...assignees, ...helpers].every(Boolean);
  const keepsEnd = read.due !== null && (had.due ?? read.due) !== read.due;
  const words = cut({
    from: isNamed || assignees.length === 0 ? read.from : 0,
    to: keepsEnd ? text.length : withoutOldDeadline(text, read, writing),
  });
  const notes = keepsEnd ? [] : read.notes.map((note) => schema.node('progressNote', null, cut(note)));
  const attrs = {
    ...had,
    ...(isNamed && {
      assignees: [...new Set(assignees)],
      helpers: [...new Set([...had.helpers, ...helpers])],
    }),
    ...(had.status === 'open' && read.progress),
    due: had.due ?? read.due,
    carriedFrom: read.carriedFrom ?? had.carriedFrom,
  };
  const isWhole = words.size >= text.replace(/\s*[,;]?\s*$/, '').length;
  return action.type.create(attrs, [
    isWhole ? line : line.copy(words),
    ...action.children.slice(1),
    ...notes,
  ]);
}

/** Where the words end. In "call by Friday by 15 February", the second deadline replaces the first. */
function withoutOldDeadline(text: string, { from, to, due }: ActionText, writing: Writing): number {
  const words = text.slice(0, to).trimEnd();
  const old = due && findDue(words, from, writing);
  const wordAt = (at: number): string | undefined => /\p{L}+/u.exec(text.slice(at))?.[0];
  return old && !old.isInSentence && old.end === words.length && wordAt(old.start) === wordAt(to)
    ? old.start
    : to;
}
