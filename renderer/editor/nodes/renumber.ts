// Keeps a list one list, whatever command cuts through it: its numbers go on below what stands between its parts, and parts
// that touch again are joined. The document stores only that a list continues (shared/text/flatten.ts).

import type { Command } from '@tiptap/core';
import type { Node } from '@tiptap/pm/model';
import { type EditorState, Plugin, type Transaction } from '@tiptap/pm/state';
import { Mapping } from '@tiptap/pm/transform';
import { isFromDocument, movedBy } from '../binding/sync-state.ts';
import { isInline } from '../binding/writer.ts';
import { isList } from '../keyboard/take-out.ts';

/** Meta: the position of a list whose first number the user has set. */
const CHOSEN = 'chosenStart';

/** A numbered list before an edit. `first` is where its numbers began, in an earlier list if it continues one. */
interface Source {
  readonly depth: number;
  readonly continues: boolean;
  readonly first: number;
}

const isNumbered = (node: Node): boolean => node.type.name === 'orderedList';

/** The number that follows the last numbered list before child `index`. */
export function nextNumber(parent: Node, index: number): number | null {
  const above = parent.children.slice(0, index).findLast(isNumbered);
  return above ? Number(above.attrs.start) + above.childCount : null;
}

export function renumber(): Plugin {
  return new Plugin({
    appendTransaction: (edits, before, { tr }) => {
      if (edits.some(isFromDocument) || edits.every(isInline)) return null;
      const sourceOf = findSources(before.doc, edits);
      let above: Source | undefined;
      for (const lists of numberedLists(tr.doc))
        for (const [i, { list, pos }] of lists.entries()) {
          const source = sourceOf(list, pos);
          const $list = tr.doc.resolve(pos);
          const goesOn = source && (source.continues || (i > 0 && source === above));
          const start = goesOn && (nextNumber($list.parent, $list.index()) ?? source.first);
          const isChosen = edits.some((edit) => edit.getMeta(CHOSEN) === pos);
          if (goesOn && !isChosen && start !== list.attrs.start) tr.setNodeAttribute(pos, 'start', start);
          above = source;
        }
      joinLists(tr);
      return tr.docChanged ? tr : null;
    },
  });
}

/** Grouped by the node that holds them. */
function numberedLists(doc: Node): { readonly list: Node; readonly pos: number }[][] {
  const groups = new Map<number, { list: Node; pos: number }[]>();
  doc.descendants((list, pos) => {
    const parent = isNumbered(list) ? doc.resolve(pos).start() : null;
    if (parent !== null && !groups.get(parent)?.push({ list, pos })) groups.set(parent, [{ list, pos }]);
    return !list.isTextblock;
  });
  return [...groups.values()];
}

/** Which list of `before` a list comes from. Its lines are known by their nodes or, if they changed, by their positions. */
function findSources(before: Node, edits: readonly Transaction[]) {
  const mapping = new Mapping(edits.flatMap((edit) => edit.mapping.maps));
  const moved = new Set(edits.flatMap(movedBy).map((item) => item.firstChild));
  const known = new Map<Node | number | null, Source>();
  for (const lists of numberedLists(before)) {
    let first = 1;
    for (const { list, pos } of lists) {
      const $list = before.resolve(pos);
      const continues = list.attrs.start === nextNumber($list.parent, $list.index());
      if (!continues) first = Number(list.attrs.start);
      const source = { depth: $list.depth, continues, first };
      list.forEach((item, offset) => {
        const line = mapping.mapResult(pos + offset + 3, -1);
        known.set(item.firstChild, source);
        if (!line.deleted) known.set(line.pos, source);
      });
    }
  }
  return (list: Node, pos: number): Source | undefined => {
    const depth = edits.at(-1)?.doc.resolve(pos).depth;
    const sources: Source[] = [];
    list.forEach(({ firstChild }, offset) => {
      const source = known.get(firstChild) ?? known.get(pos + offset + 3);
      // A line that was moved in has no say, unless it is alone.
      if (source && source.depth === depth && (sources.length === 0 || !moved.has(firstChild)))
        sources[moved.has(firstChild) ? 0 : Math.max(1, sources.length)] = source;
    });
    return sources[1] ?? sources[0];
  };
}

function joinLists(tr: Transaction): void {
  const seams: number[] = [];
  tr.doc.descendants((node, pos, parent, index) => {
    const touches = isList(node) && parent?.maybeChild(index - 1)?.type === node.type;
    if (touches && (!isNumbered(node) || node.attrs.start === nextNumber(parent, index))) seams.unshift(pos);
    return !node.isTextblock;
  });
  for (const pos of seams) tr.join(pos);
}

/** What the numbered item of the caret can do: start again at 1 or, where it starts a list anew, continue the one above. */
export function numberingAt({ selection: { $from } }: EditorState): 'restart' | 'continue' | null {
  if ($from.depth < 3 || !isNumbered($from.node(-2))) return null;
  if (Number($from.node(-2).attrs.start) + $from.index(-2) !== 1) return 'restart';
  return nextNumber($from.node(-3), $from.index(-3)) === null ? null : 'continue';
}

export const toggleNumbering: Command = ({ state, tr }) => {
  const way = numberingAt(state);
  const { $from } = tr.selection;
  if (!way) return false;
  const isFirst = $from.index(-2) === 0;
  if (!isFirst) tr.split($from.before(-1));
  const pos = isFirst ? $from.before(-2) : $from.before(-1) + 1;
  const start = way === 'restart' ? 1 : nextNumber($from.node(-3), $from.index(-3));
  tr.setNodeAttribute(pos, 'start', start).setMeta(CHOSEN, pos);
  return true;
};
