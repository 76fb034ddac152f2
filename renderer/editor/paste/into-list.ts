import { Fragment, Slice } from '@tiptap/pm/model';
import { Selection } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import { takeOut } from '../keyboard/take-out.ts';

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
