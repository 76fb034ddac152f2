// Lifts nested bullets where other lines (an action item, say) stand below the same item behind them. ProseMirror would lift
// none, or tear the item apart; here they go with the last bullet, as the bullets behind it do.

import type { Editor } from '@tiptap/core';
import { Fragment } from '@tiptap/pm/model';
import { type EditorState, TextSelection, type Transaction } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import { setMoved } from '../binding/sync-state.ts';
import { type Line, lineAt } from '../line-nodes.ts';
import { takeOut } from './take-out.ts';

export function liftBullet(editor: Editor): boolean {
  const line = lineAt(editor.state.selection.$from);
  if (line) return liftLine(editor.view, line);
  const ready = takeAlong(editor.state);
  if (ready) editor.view.dispatch(ready);
  return editor.commands.liftListItem('listItem');
}

/** Moves a nested decision or action item up a level. Nothing can be nested in it, so it passes its parent's other points. */
function liftLine({ state: { selection, tr }, dispatch }: EditorView, { node, pos, depth }: Line): boolean {
  const { $from, from, to } = selection;
  if ($from.node(depth - 1).type.name !== 'listItem') return false;
  const [list, above, end] = [$from.node(depth - 2), $from.indexAfter(depth - 2), $from.after(depth - 1)];
  const attrs = 'start' in list.attrs ? { start: Number(list.attrs.start) + above } : null;
  if (above < list.childCount) tr.split(end, 1, [{ type: list.type, attrs }]);
  tr.insert(end + 1, node).delete(pos, pos + node.nodeSize);
  const shift = end + 1 - node.nodeSize - pos;
  tr.setSelection(TextSelection.create(tr.doc, from + shift, Math.min(to, $from.end()) + shift));
  dispatch(setMoved(tr, [node]).scrollIntoView());
  return true;
}

/** Enter in an empty bullet is the way out of its list, also where lines are nested below or behind it. */
export function leaveEmptyBullet(editor: Editor): boolean {
  const { $from, empty } = editor.state.selection;
  return empty && $from.parent.content.size === 0 && takeOut($from) !== null && liftBullet(editor);
}

/** Nests what follows below the item above under the last bullet of the selection; `null`: no other lines follow. */
function takeAlong({ selection: { $to }, tr }: EditorState): Transaction | null {
  const depth = $to.depth - 1;
  if (depth < 4 || ![depth, depth - 2].every((at) => $to.node(at).type.name === 'listItem')) return null;
  const lines = $to.node(depth - 2).children.slice($to.index(depth - 2) + 1);
  if (lines.length === 0) return null;
  const list = $to.node(depth - 1);
  const items = list.children.slice($to.index(depth - 1) + 1);
  tr.delete($to.after(depth - 1), $to.end(depth - 2));
  tr.delete($to.after(depth), $to.end(depth - 1));
  return tr.insert($to.end(depth), [
    ...(items.length > 0 ? [list.copy(Fragment.from(items))] : []),
    ...lines,
  ]);
}
