// Upholds one rule for every edit of the user: a line's kind and details go only when that line is deleted or converted.
//
// A line is *deleted* when all of its words are. It is *converted* when the transaction says so, with `markConverted`.
// Otherwise it is *broken* if it is gone, or if its words now stand in another line. A transaction that breaks a line is
// replaced by one with the same words that leaves the line whole, or dropped if there is none.

import { type Command, commands, Extension } from '@tiptap/core';
import type { Node } from '@tiptap/pm/model';
import {
  type EditorState,
  NodeSelection,
  Selection,
  TextSelection,
  type Transaction,
} from '@tiptap/pm/state';
import { ReplaceAroundStep, ReplaceStep } from '@tiptap/pm/transform';
import { findChange } from './binding/render.ts';
import { isFromDocument } from './binding/sync-state.ts';
import { isInline } from './binding/writer.ts';
import { copyMeta } from './input/internals.ts';
import { kindOf, lineAt } from './line-nodes.ts';

const CONVERTED = 'convertedLines';

/** Allows `tr` to make another kind of line of `line`. */
export function markConverted(tr: Transaction, line: Node): Transaction {
  return tr.setMeta(CONVERTED, [...convertedBy(tr), line]);
}

function convertedBy(tr: Transaction): readonly Node[] {
  return tr.getMeta(CONVERTED) ?? [];
}

/** Whether `tr` makes another kind of line of a motion with a result. */
export function removesVote(tr: Transaction): boolean {
  return convertedBy(tr).some(({ attrs }) => attrs.result);
}

export const LineGuard = Extension.create({
  name: 'lineGuard',
  addCommands: () => ({
    selectNodeBackward: () => selectingNoLines(commands.selectNodeBackward()),
    selectNodeForward: () => selectingNoLines(commands.selectNodeForward()),
  }),
  dispatchTransaction({ transaction: tr, next }) {
    const { state } = this.editor;
    if (isFromDocument(tr)) return next(tr);
    if (!breaksLine(tr, state.selection)) return next(withCaret(tr, state.selection));
    const instead = asTyped(tr, state) ?? withoutJoin(tr, state);
    if (instead && !breaksLine(instead, state.selection)) next(instead.scrollIntoView());
  },
});

/** `selection` is the one before `tr`. Typing is not examined, and any other edit only where it changed the text. */
function breaksLine(tr: Transaction, selection: Selection): boolean {
  const change = !isInline(tr) && findChange(tr.before.content, tr.doc.content);
  if (!change) return false;
  const now = linesBetween(tr.doc, change.from - 1, change.to + 1);
  const byId = new Map([...now.values()].map((line) => [line.attrs.id, line]));
  const passed = new Set(convertedBy(tr).map(({ attrs }) => attrs.id));
  const unchanged = new Set(now.values());
  return [...linesBetween(tr.before, change.from, change.oldTo)].some(([pos, line]) => {
    const { id } = line.attrs;
    const start = pos + (line.isTextblock ? 1 : 2);
    const end = start + sizeOfWords(line);
    if (start === end || unchanged.has(line) || passed.has(id)) return false;
    const kept = [start, end - 1].map((at) => tr.mapping.mapResult(at)).find((char) => !char.deletedAfter);
    if (kept) return lineAt(tr.doc.resolve(kept.pos))?.node.attrs.id !== id;
    // Some commands, and the browser, take words out and put them back. That deletes no line.
    const isSelected = selection.from <= start && end <= selection.to;
    const left = byId.get(id);
    const isGone = !left || (!selection.empty && sizeOfWords(left) === 0);
    return isGone && !isSelected && insertsWords(tr);
  });
}

/** Progress notes do not count. */
function sizeOfWords(line: Node): number {
  return (line.isTextblock ? line : line.child(0)).content.size;
}

/** The lines with a kind, by their positions. */
function linesBetween(doc: Node, from: number, to: number): ReadonlyMap<number, Node> {
  const lines = new Map<number, Node>();
  doc.nodesBetween(Math.max(0, from), Math.min(to, doc.content.size), (node, pos) => {
    if (kindOf(node) !== null) lines.set(pos, node);
    return !node.isTextblock;
  });
  return lines;
}

function insertsWords({ steps }: Transaction): boolean {
  return steps.some(
    (step) =>
      (step instanceof ReplaceStep || step instanceof ReplaceAroundStep) &&
      step.slice.content.textBetween(0, step.slice.content.size) !== '',
  );
}

/** Where Backspace or Delete cannot join, it selects what is next, for the next press to delete. That may be a picture, but no lines. */
function selectingNoLines(select: Command): Command {
  return (props) => {
    const { tr } = props;
    const { selection } = tr;
    const isDone = select(props);
    if (holdsLines(tr.selection)) tr.setSelection(selection);
    return isDone;
  };
}

function holdsLines(selection: Selection): boolean {
  return selection instanceof NodeSelection && !selection.node.isLeaf;
}

/** An edit must not leave whole lines selected, for the next key to replace. A divider above an action item would. */
function withCaret(tr: Transaction, before: Selection): Transaction {
  const { selection } = tr;
  if (!tr.docChanged || !(before instanceof TextSelection) || selection.$from.parent.isTextblock) return tr;
  const isUnsafe = holdsLines(selection) || selection instanceof TextSelection;
  return isUnsafe ? tr.setSelection(Selection.near(selection.$from)) : tr;
}

/** Only the key that set off a Markdown rule: "# " at the start of a decision stays text. */
function asTyped(tr: Transaction, state: EditorState): Transaction | null {
  const [typed] = state.plugins.flatMap((plugin) => (plugin.spec.isInputRules && tr.getMeta(plugin)) || []);
  return typed ? state.tr.insertText(typed.text, typed.from, typed.to) : null;
}

/** What `tr` does without joining the line below: it replaces the selected words, or removes the caret's empty line. */
function withoutJoin(tr: Transaction, { selection, tr: own }: EditorState): Transaction | null {
  const { $from, $to, from, to, empty } = selection;
  const last = lineAt($to);
  if (empty && $from.parent.isTextblock && (last?.node ?? $from.parent).textContent === '') {
    const depth = last?.depth ?? $from.depth;
    own.deleteRange($from.before(depth), $from.after(depth));
  } else if (last && from < last.pos) {
    const { parent, parentOffset } = tr.selection.$head;
    const typed = parent.content.cut(Math.min($from.parentOffset, parentOffset), parentOffset);
    own.delete(last.start, to);
    if (typed.size === 0 && $from.parentOffset === 0) own.deleteRange(from, last.pos);
    else own.delete(from, last.pos).insert(from, typed);
    own.setSelection(TextSelection.near(own.doc.resolve(own.mapping.map(from, -1) + typed.size)));
  }
  const wordsOf = ({ doc }: Transaction): string => doc.textBetween(0, doc.content.size, '', '\ufffc');
  return own.docChanged && wordsOf(own) === wordsOf(tr) ? copyMeta(tr, own) : null;
}
