// "d: ", "Decision: ", "TODO: ": a label typed at the start of a line sets the line's kind.

import type { Editor } from '@tiptap/core';
import type { ResolvedPos } from '@tiptap/pm/model';
import { Selection, type Transaction } from '@tiptap/pm/state';
import { halfWidth } from '../../../shared/base/half-width.ts';
import { foldName } from '../../../shared/domain/people/person-search.ts';
import { tellsAttendance } from '../../../shared/grammar/check-box.ts';
import type { Named } from '../../../shared/grammar/known-name.ts';
import { markerOf, tickOf } from '../../../shared/grammar/markers.ts';
import { isPlaceholder, isWording, LEFT_OPEN, readLine } from '../../../shared/grammar/read-line.ts';
import { anyOf, only } from '../../../shared/grammar/words.ts';
import type { Writing } from '../../../shared/grammar/writing.ts';
import { ALL_LINE_KINDS, specOf } from '../../../shared/text/line-kinds.ts';
import { markConverted } from '../line-guard.ts';
import { type Line, type LineKind, lineAt } from '../line-nodes.ts';
import { mainId, motionsOf } from '../motions/motions.ts';

const AMENDMENT = only(anyOf('amendment'));
/** A capital may be a speaker, an option or a side of a straw poll. Only "Q:" is a common label. */
const CAPITAL = /^[A-Z]\s?:\s/;

/** Without accents. Every language works, whatever the interface shows. */
function labelsOf(kind: LineKind): readonly string[] {
  const { letter, names, synonyms = [] } = specOf(kind);
  return [letter, ...names, ...synonyms].map(foldName);
}

export interface LinePrefix {
  readonly kind: LineKind;
  readonly status: 'open' | 'done';
  readonly amendment?: { readonly amendment: true; readonly amends: string | null };
}

/** The prefix that `typed` completes when it is inserted at `$at`. */
export function findPrefix(
  $at: ResolvedPos,
  typed: string,
  people: readonly Named[] = [],
): LinePrefix | null {
  if (!/\s$/.test(typed) || $at.parent.type.name !== 'paragraph') return null;
  const text = halfWidth($at.parent.textBetween(0, $at.parentOffset, '', '\ufffc') + typed);
  const tick = tickOf(text);
  if (tick?.length === text.length)
    return lineAt($at) ? null : { kind: 'actionItem', status: tick.done ? 'done' : 'open' };
  const label = /^(.{1,30}?)\s?:\s$/.exec(text)?.[1]?.toLowerCase();
  if (label === undefined || (label === 'a' && isAnswer($at)) || (label === 'd' && isFourthOption($at)))
    return null;
  if (label.length === 1 && people.some(({ shortName }) => shortName === text[0])) return null;
  if (CAPITAL.test(text) && (label !== 'q' || people.some(({ name }) => name.startsWith('Q')))) return null;
  // "À :" heads a French email, so a single letter keeps its accent.
  const word = label.length > 2 && label === label.trim() ? foldName(label) : label;
  const isAmendment = AMENDMENT.test(word);
  const above = isAmendment && motionsOf($at.doc).findLast(({ motion }) => motion.pos < $at.pos);
  if (above)
    return { kind: 'motion', status: 'open', amendment: { amendment: true, amends: mainId(above.motion) } };
  const kind = ALL_LINE_KINDS.find((each) => labelsOf(each).includes(word)) ?? labelledKind(text);
  return kind && lineAt($at)?.kind !== kind ? { kind, status: 'open' } : null;
}

/** The kind to offer for a line that begins with its letter in upper case, as a phone's keyboard writes it. */
export function capitalPrefix($at: ResolvedPos): { readonly kind: LineKind; readonly length: number } | null {
  const text = halfWidth($at.parent.textContent);
  const head = CAPITAL.exec(text)?.[0] ?? '';
  const kind = findPrefix($at.doc.resolve($at.start()), head.toLowerCase())?.kind;
  return kind && (text === head || !isPlaceholder(text.slice(head.length)))
    ? { kind, length: head.length }
    : null;
}

/** Whether the finished line is still what its typed `label` made it. "Decision: TBD" is not. */
export function fitsLabel({ kind, node }: Line, label: string, writing: Writing): boolean {
  const words = node.textContent.trim();
  const isAssigned = node.attrs.assignees?.length > 0;
  // Enter would clear an action item without words, and its names with it.
  if (words === '') return !isAssigned;
  if (isAssigned && tickOf(label) && !label.startsWith('[]')) return !tellsAttendance(words);
  if (isAssigned || node.attrs.result) return true;
  // "[]" is Quorum's own shortcut, and never a box of a form.
  if (markerOf(label) && !label.startsWith('[]')) return readLine(label + words, writing)?.isSure === true;
  if (kind === 'decision' && LEFT_OPEN.test(words)) return false;
  return kind === 'motion' ? isWording(words, writing) : !isPlaceholder(words);
}

/** What "AI:" means, only the rest of the line tells. */
function labelledKind(label: string): LineKind | undefined {
  const marker = /^AI\b/.test(label) ? null : markerOf(label);
  if (marker?.length === label.length) return marker.kind === 'action' ? 'actionItem' : marker.kind;
}

/** Whether a prefix begins this plain line. Then its conversion was taken back. */
export function hasPrefix($at: ResolvedPos): boolean {
  const head = /^(?:\[.?\]|[^:]{1,30}:|\S)\s/.exec(halfWidth($at.parent.textContent))?.[0] ?? '';
  return findPrefix($at.doc.resolve($at.start()), head) !== null;
}

/** The nearest line above that has text. */
export function lineAbove($at: ResolvedPos): ResolvedPos | undefined {
  let $above: ResolvedPos | undefined = $at;
  do $above = Selection.findFrom($at.doc.resolve($above.before()), -1, true)?.$from;
  while ($above?.parent.content.size === 0);
  return $above;
}

/** Whether the line above is a question ("F:" in German). */
function isAnswer($at: ResolvedPos): boolean {
  const $above = lineAbove($at);
  return (
    $above !== undefined &&
    (lineAt($above)?.kind === 'question' || /^[qf]\s?:/i.test($above.parent.textContent))
  );
}

/** Whether the line is only "a: ", below a question. A name after that makes it an action item after all. */
export function isEmptyAnswer($at: ResolvedPos): boolean {
  return $at.parent.textContent === 'a: ' && $at.pos === $at.end() && !lineAt($at) && isAnswer($at);
}

const isFourthOption = ($at: ResolvedPos): boolean => /^c: /.test(lineAbove($at)?.parent.textContent ?? '');

/** Where the line at the caret begins with "b: ", makes the action item `id` above it the option "a: " again. */
export function restoreFirstOption(tr: Transaction, id: unknown): void {
  const { $from } = tr.selection;
  const above = $from.depth === 1 && tr.doc.resolve($from.before()).nodeBefore;
  if (!above || above.attrs.id !== id || !$from.parent.textContent.startsWith('b: ')) return;
  if (above.childCount > 1 || above.attrs.assignees.length > 0 || above.attrs.due) return;
  const { schema } = above.type;
  const option = schema.node('paragraph', null, [schema.text('a: '), ...above.child(0).children]);
  markConverted(tr, above).replaceWith($from.before() - above.nodeSize, $from.before(), option);
}

/** Removes the prefix before the caret and converts the line. */
export function convertPrefix(editor: Editor, { kind, status, amendment }: LinePrefix): void {
  const { $from } = editor.state.selection;
  const chain = editor.chain().deleteRange({ from: $from.start(), to: $from.pos }).convertLine(kind, status);
  (amendment ? chain.updateAttributes('motion', amendment) : chain).run();
}
