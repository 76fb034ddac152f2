// Decisions, action items and remarks as lines of the text: made by shortcut, toolbar or typing at the start of a line, turned
// into each other and back without losing a word, left by Enter.

import { Extension } from '@tiptap/core';
import type { Attrs, Node, ResolvedPos } from '@tiptap/pm/model';
import {
  type EditorState,
  Plugin,
  PluginKey,
  Selection,
  TextSelection,
  type Transaction,
} from '@tiptap/pm/state';
import { hasLine } from '../../shared/doc/line-ids.ts';
import type { NewId } from '../../shared/domain/ids.ts';
import { formerDetails } from '../../shared/text/crdt/former-details.ts';
import { indexOf } from '../../shared/text/crdt/read/text-index.ts';
import { toPlace } from './binding/shown.ts';
import { isFromDocument, sharedTextOf } from './binding/sync-state.ts';
import { isList, takeOut } from './keyboard/take-out.ts';
import { markConverted } from './line-guard.ts';
import { buildLine, kindOf, type Line, type LineKind, lineAt } from './line-nodes.ts';
import { changeLines, replaceLine, selectedLines } from './selected-lines.ts';

declare module '@tiptap/core' {
  interface Commands<ReturnType> {
    lines: {
      /** Turns the selected lines into `kind`, or back into text when all are one. */
      convertLine: (kind: LineKind, status?: 'open' | 'done') => ReturnType;
      /** A new line of `kind` after a finished one; otherwise (selection, empty line, caret inside) `convertLine`. */
      makeLine: (kind: LineKind) => ReturnType;
      /** Goes on below such a line: with the list that it stands in, or as plain text. */
      leaveLine: () => ReturnType;
      /** Backspace at the start of such a line. It removes an empty line above, or else makes a line without details plain text. */
      unmakeLine: () => ReturnType;
    };
  }
}

/** The ids of the lines that the user made of a plain line, as opposed to a bullet. */
const outsideLists = new PluginKey<ReadonlySet<unknown>>('outsideLists');

export const Lines = Extension.create<{ readonly newId: NewId }>({
  name: 'lines',
  priority: 200,
  addOptions: () => ({
    newId: () => {
      throw new Error('Lines needs newId');
    },
  }),

  addCommands() {
    const { newId } = this.options;
    return {
      convertLine:
        (kind, status = 'open') =>
        ({ state, tr, dispatch }) => {
          if (selectedLines(state.selection).length === 0) return false;
          const ticked = status === 'done' && { status };
          if (dispatch)
            convert(tr, kind, ($at) => ({ id: newId(), ...formerAttrs(state, $at, kind), ...ticked }));
          return true;
        },
      makeLine:
        (kind) =>
        ({ state, tr, dispatch, commands }) => {
          const { $from, empty } = state.selection;
          const finished =
            empty &&
            $from.parent.isTextblock &&
            $from.parent.content.size > 0 &&
            $from.parentOffset === $from.parent.content.size;
          if (!finished || lineAt($from)?.kind === kind) return commands.convertLine(kind);
          if (dispatch) {
            openLineAfter(tr, $from);
            convert(tr, kind, () => ({ id: newId() }));
          }
          return true;
        },
      leaveLine:
        () =>
        ({ state, tr, dispatch }) =>
          leave(state, tr, dispatch !== undefined),
      unmakeLine:
        () =>
        ({ state, tr, commands }) => {
          const { $from, empty } = state.selection;
          const line = lineAt($from);
          if (!empty || line?.start !== $from.pos) return false;
          return (line.node.textContent !== '' && stepBack(tr, line)) || commands.convertLine(line.kind);
        },
    };
  },

  addKeyboardShortcuts() {
    return {
      'Mod-Shift-a': () => this.editor.commands.makeLine('actionItem'),
      'Mod-Shift-d': () => this.editor.commands.makeLine('decision'),
      Enter: () => {
        const { state, view } = this.editor;
        // Selected lines go first, so that the key acts in the line that is left.
        if (!state.selection.$from.sameParent(state.selection.$to)) view.dispatch(state.tr.deleteSelection());
        return this.editor.commands.leaveLine();
      },
      Backspace: () => this.editor.commands.unmakeLine(),
    };
  },

  addProseMirrorPlugins: () => [
    new Plugin<ReadonlySet<unknown>>({
      key: outsideLists,
      state: {
        init: () => new Set(),
        apply: (tr, ids, { selection: { $from } }) => {
          const made = tr.docChanged && !isFromDocument(tr) && !lineAt($from) && lineAt(tr.selection.$from);
          return made && !takeOut($from) ? new Set(ids).add(made.node.attrs.id) : ids;
        },
      },
    }),
  ],
});

/** Removes the empty line above `line`, or leaves a line with assignees, a due date or a vote for the one above. False if neither applies. */
function stepBack(tr: Transaction, { node, pos }: Line): boolean {
  const $line = tr.doc.resolve(pos);
  const above = Selection.findFrom($line, -1, true);
  const gap = above?.$from;
  if (
    gap?.parent.content.size === 0 &&
    !lineAt(gap) &&
    $line.nodeBefore === gap.parent &&
    $line.parent.canReplace($line.index() - 1, $line.index())
  ) {
    tr.delete(gap.before(), gap.after()).scrollIntoView();
    return true;
  }
  const { assignees = [], due, result } = node.attrs;
  if (assignees.length === 0 && !due && !result) return false;
  if (above) tr.setSelection(above).scrollIntoView();
  return true;
}

/**
 * Makes the selected lines a `kind`, or plain lines if all are one already. Among several, empty lines and code stay as they are,
 * and so do lines of other kinds, unless nothing else is selected. `attrsFor` gives the attributes of a new line.
 */
export function convert(
  tr: Transaction,
  kind: LineKind | 'paragraph',
  attrsFor: ($at: ResolvedPos) => Attrs = () => ({}),
): void {
  const selected = selectedLines(tr.selection).filter(
    ({ parent }, _, { length }) => length === 1 || (parent.content.size > 0 && !parent.type.spec.code),
  );
  const meant = selected.filter(($at) => kind === 'paragraph' || (lineAt($at)?.kind ?? kind) === kind);
  const lines = meant.length > 0 ? meant : selected;
  const others = lines.filter(($at) => lineAt($at)?.kind !== kind);
  const target = others.length > 0 ? kind : 'paragraph';
  const attrs = new Map(others.map(($at) => [$at.pos, attrsFor($at)]));
  changeLines(tr, others.length > 0 ? others : lines, ($at) => {
    const old = lineAt($at)?.node;
    if (old) markConverted(tr, old);
    replaceLine(tr, $at, buildLine(old ?? $at.parent, target, attrs.get($at.pos)));
  });
}

/** The details that the line at `$at` had when it was last a `kind`, and its id unless another line has that. */
function formerAttrs(state: EditorState, $at: ResolvedPos, kind: LineKind): Attrs {
  const text = sharedTextOf(state);
  if (!text) return {};
  const index = indexOf(text);
  const layout = index.layout();
  const line = layout.lines[toPlace({ layout, doc: $at.doc }, $at.pos)?.line ?? -1];
  const { id, ...details } = line ? formerDetails(index, line, kind) : {};
  return id && !hasLine(index.doc, String(id)) ? { id, ...details } : details;
}

/** An empty line after the one of `$from` (after what hangs below it, in a list), with the caret in it. */
function openLineAfter(tr: Transaction, $from: ResolvedPos): void {
  const { paragraph, listItem } = tr.doc.type.schema.nodes;
  if (!paragraph || !listItem) return;
  const line = lineAt($from);
  let depth = line ? line.depth : $from.depth;
  const inList = $from.node(depth - 1).type === listItem;
  if (inList) depth -= 1;
  const pos = $from.after(depth);
  tr.insert(pos, inList ? listItem.create(null, paragraph.create()) : paragraph.create());
  tr.setSelection(TextSelection.create(tr.doc, pos + (inList ? 2 : 1)));
}

/** Enter in a decision, an action item or a remark: what is after the caret becomes a line below it. At its start, the new line is above. */
function leave(state: EditorState, tr: Transaction, write: boolean): boolean {
  const { $from, $to } = state.selection;
  const line = lineAt($from);
  const { paragraph, listItem } = state.schema.nodes;
  if (!line || !paragraph || !listItem || $to.pos > line.pos + line.node.nodeSize) return false;
  if (!write) return true;
  if (line.node.textContent === '') {
    convert(tr.setSelection(TextSelection.create(tr.doc, line.start)), 'paragraph');
    return true;
  }
  const rest = $to.parent.content.cut($to.parentOffset);
  if ($from.pos === line.start && $from.sameParent($to) && rest.size > 0) {
    tr.deleteSelection().insert(line.pos, paragraph.create()).scrollIntoView();
    return true;
  }
  // A dated note may belong to a later meeting, so its rest must not become text of this one.
  if ($to.parent.attrs.date && $from.sameParent($to) && rest.size > 0) {
    tr.deleteSelection();
    if ($from.parentOffset > 0) tr.split($from.pos).scrollIntoView();
    return true;
  }
  tr.delete($from.pos, $to.end());
  const after = tr.mapping.map(line.pos + line.node.nodeSize, -1);
  const text = paragraph.create(null, rest);
  const item = listItem.create(null, text);
  const $after = tr.doc.resolve(after);
  const isOutside = hasLeftList(state, $after);
  const joins = !isOutside && $after.nodeAfter !== null && isList($after.nodeAfter);
  const below = joins ? item : isOutside ? text : (listGoingOn($after, item) ?? text);
  tr.insert(joins ? after + 1 : after, below);
  tr.setSelection(TextSelection.create(tr.doc, after + (below === text ? 1 : 3))).scrollIntoView();
  return true;
}

/** Whether one of the lines with a kind that end at `$at` was begun outside a list, as after Enter twice. */
function hasLeftList(state: EditorState, $at: ResolvedPos): boolean {
  const above = $at.parent.children.slice(0, $at.index());
  const lines = above.slice(above.findLastIndex((node) => kindOf(node) === null) + 1);
  return lines.some(({ attrs }) => outsideLists.getState(state)?.has(attrs.id));
}

/**
 * A list of `item` that goes on from the one at `$at`; `null` outside of lists. A bullet that becomes a decision is taken
 * out of its list, so such lines do not end one.
 */
function listGoingOn($at: ResolvedPos, item: Node): Node | null {
  const above = $at.parent.children.slice(0, $at.index()).findLast((node) => kindOf(node) === null);
  if (above && isList(above)) {
    const attrs = 'start' in above.attrs ? { start: Number(above.attrs.start) + above.childCount } : null;
    return above.type.create(attrs, item);
  }
  return $at.parent.type === item.type ? item.type.schema.node('bulletList', null, item) : null;
}
