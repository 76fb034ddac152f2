import { Fragment, type Node, Slice } from '@tiptap/pm/model';
import { Selection } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import { isList, takeOut } from '../keyboard/take-out.ts';
import { kindOf, onlyWords } from '../line-nodes.ts';

/** Several plain lines that are pasted into a list become an item each. */
export function asItems(slice: Slice, { state: { selection, schema } }: EditorView): Slice {
  const lines = slice.content.content;
  const isPlain = lines.length > 1 && lines.every(({ type }) => type.name === 'paragraph');
  if (!isPlain || !takeOut(selection.$from)) return slice;
  return new Slice(Fragment.from(lines.map((line) => schema.node('listItem', null, line))), 2, 2);
}

/** A numbered list from elsewhere takes the place of an empty numbered item. Both lists keep their numbers. */
export function pasteIntoList(view: EditorView, { content, openStart }: Slice): boolean {
  const { selection, tr } = view.state;
  const { $from } = selection;
  const list = $from.depth >= 3 ? $from.node(-2) : null;
  const isEmptyItem = $from.parent.content.size === 0 && $from.node(-1)?.childCount === 1;
  if (
    list?.type.name !== 'orderedList' ||
    !isEmptyItem ||
    openStart > 0 ||
    content.firstChild?.type !== list.type
  )
    return false;
  const index = $from.index(-2);
  const part = (from: number, to: number) =>
    from < to
      ? [list.type.create({ start: Number(list.attrs.start) + from }, list.children.slice(from, to))]
      : [];
  const [above, below] = [part(0, index), part(index + 1, list.childCount)];
  tr.replaceWith($from.before(-2), $from.after(-2), [...above, ...content.content, ...below]);
  const end = $from.before(-2) + (above[0]?.nodeSize ?? 0) + content.size;
  tr.setSelection(Selection.near(tr.doc.resolve(end), -1));
  view.dispatch(tr.scrollIntoView().setMeta('paste', true).setMeta('uiEvent', 'paste'));
  return true;
}

/** Points, decisions and action items take the place of an empty point, at its level. ProseMirror would nest them under it. */
export function pasteOverEmptyItem(view: EditorView, { content, openStart }: Slice): boolean {
  const { selection, tr } = view.state;
  const out = selection.$from.parent.content.size === 0 ? takeOut(selection.$from) : null;
  const first = content.firstChild;
  if (!out || !first) return false;
  // ProseMirror joins words, and the points of one open list, to the list that is there.
  if (openStart > 0 && (onlyWords(content) || (content.childCount === 1 && isList(first)))) return false;
  const lines = withoutEmptyParents(content.content.map(complete));
  if (!isList(first) && !lines.some(kindOf)) return false;
  const upToCaret = Fragment.from([...out.before, ...lines]);
  tr.replaceWith(out.from, out.to, upToCaret.append(Fragment.from(out.after)));
  const end = Selection.findFrom(tr.doc.resolve(out.from + upToCaret.size), -1, true);
  if (end) tr.setSelection(end);
  view.dispatch(tr.scrollIntoView().setMeta('paste', true).setMeta('uiEvent', 'paste'));
  return true;
}

/** Lines that were cut from a nested list come inside an empty point for each level above them. */
function withoutEmptyParents(lines: readonly Node[]): readonly Node[] {
  const [list, ...rest] = lines;
  const item = list && isList(list) ? list.firstChild : null;
  if (!list || !item || item.childCount < 2 || item.firstChild?.content.size !== 0) return lines;
  const others = list.childCount > 1 ? [list.cut(item.nodeSize)] : [];
  return withoutEmptyParents([...item.children.slice(1), ...others, ...rest]);
}

/** Adds the required children that a clipboard slice may omit at its edges, such as the line of an empty task. */
export function complete(node: Node): Node {
  if (node.isLeaf) return node;
  const inside = Fragment.from(node.children.map(complete));
  const missing = node.type.contentMatch.fillBefore(inside, true);
  return node.copy(missing ? missing.append(inside) : inside);
}
