// Lines that were cut and stand nowhere now. The first paste puts them back as what they were, with their ids, also into
// another text of the meeting; each further paste, and every copy, makes new ones.

import { Fragment, type Node, type ResolvedPos, Slice } from '@tiptap/pm/model';
import { type Selection, TextSelection } from '@tiptap/pm/state';
import type { EditorView } from '@tiptap/pm/view';
import type * as Y from 'yjs';
import { hasLine } from '../../../shared/doc/line-ids.ts';
import { sharedTextOf } from '../binding/sync-state.ts';
import { buildLine, lineAt } from '../line-nodes.ts';
import { CellSelection } from '../table/cell-selection.ts';

const cut = new WeakMap<Y.Doc, ReadonlyMap<string, Node>>();

/**
 * What is copied or cut by a selection of text, as those mean it who select whole lines: a line that is selected from its
 * first letter to beyond its end is taken as a whole, and the line at whose very start the selection ends is no part of it,
 * nor is a decision, action item or remark at whose very end it starts.
 * ProseMirror would pour the words of the one into the line where they are pasted, and make what follows like the other.
 */
export function wholeLines(slice: Slice, { state }: EditorView): Slice {
  const { selection, doc } = state;
  const { $from, $to, from, to } = selection;
  if (!(selection instanceof TextSelection) || selection instanceof CellSelection) return slice;
  const next = $from.sharedDepth(to) + 1;
  const endsAtStart = $to.depth >= next && to === $to.start(next) + $to.depth - next;
  const end = endsAtStart ? $to.before(next) : to;
  const line = lineAt($from);
  if (line && line.depth >= next && isAtEnd($from, line.depth)) {
    const last = lineAt($to);
    const stop = !endsAtStart && last && isAtEnd($to, last.depth) ? $to.after(last.depth) : end;
    let depth = line.depth;
    while (depth > next && isAtEnd($from, depth - 1)) depth -= 1;
    const rest = doc.slice($from.after(depth), stop, line.depth > next);
    return new Slice(withStart(rest.content), rest.openStart, rest.openEnd);
  }
  const taken = endsAtStart ? doc.slice(from, end, true) : slice;
  const isWhole = line?.start === from && to >= line.pos + line.node.nodeSize;
  const lines = isWhole ? doc.slice(line.pos, end) : taken;
  if (isWhole && lines.openStart === 0) return lines;
  const content = withStart(taken.content);
  // Words of a nested bullet are just words: they do not bring an empty outline along.
  if ($from.sameParent($to) && content.size > taken.content.size)
    return new Slice(Fragment.from($from.parent.cut($from.parentOffset, $to.parentOffset)), 1, 1);
  return isWhole || content.size > taken.content.size ? new Slice(content, 0, taken.openEnd) : taken;
}

/** A part of a line with a kind is copied as mere words. A paste would otherwise repeat its vote or assignees. */
export function withPartsAsWords(slice: Slice, { $from, $to, from, to }: Selection): Slice {
  const [first, last] = [$from, $to].map(($at) => {
    const line = lineAt($at);
    const selected = Math.min(to, $at.end()) - Math.max(from, $at.start());
    const isPart = line?.start === $at.start() && selected > 0 && selected < $at.parent.content.size;
    return isPart ? line.node.attrs.id : undefined;
  });
  if (!first && !last) return slice;
  let { openStart, openEnd } = slice;
  const plain = (node: Node): readonly Node[] => {
    const { id } = node.attrs;
    // An action item keeps its progress notes, which may not be part of these minutes.
    if (!id || (id !== first && id !== last) || (!node.isTextblock && node.childCount > 1))
      return [
        node.inlineContent || node.isLeaf ? node : node.copy(Fragment.from(node.children.flatMap(plain))),
      ];
    if (!node.isTextblock && id === first) openStart -= 1;
    if (!node.isTextblock && id === last) openEnd -= 1;
    return buildLine(node, 'paragraph');
  };
  const content = Fragment.from(slice.content.content.flatMap(plain));
  return new Slice(content, openStart, openEnd);
}

const isAtEnd = ($pos: ResolvedPos, depth: number): boolean =>
  $pos.pos + $pos.depth - depth === $pos.end(depth);

/** A list item that was entered behind its paragraph gets an empty one: ProseMirror's paste would fail on it. */
function withStart(content: Fragment): Fragment {
  const first = content.firstChild;
  if (!first || first.isTextblock) return content;
  const inner = withStart(first.content);
  const missing = first.type.contentMatch.fillBefore(inner);
  return content.replaceChild(0, first.copy(missing ? missing.append(inner) : inner));
}

/** To be called before the selection is cut. */
export function noteCut(view: EditorView): void {
  const lines = new Map<string, Node>();
  view.state.selection.content().content.descendants((node) => {
    if (node.attrs.id) lines.set(String(node.attrs.id), node);
  });
  const doc = docOf(view);
  if (doc) cut.set(doc, lines);
}

/** The ids of the action items that are selected from their first letter to their last. A selection of only a line's words leaves it. */
export function removedLines({ state: { selection, doc } }: EditorView): ReadonlySet<string> {
  const ids = new Set<string>();
  const { $from, $to, from, to } = selection;
  doc.nodesBetween(from, to, (node, pos) => {
    if (node.type.name === 'actionItem' && from <= pos + 2 && to >= pos + node.nodeSize - 2)
      ids.add(node.attrs.id);
  });
  return $from.sameParent($to) && $from.parent.isTextblock ? new Set() : ids;
}

/** The line as it was cut, if the pasted one is that line. */
export function movedLine(view: EditorView, { attrs }: Node): Node | undefined {
  const doc = docOf(view);
  const line = doc ? cut.get(doc)?.get(String(attrs.id)) : undefined;
  return doc && line && !hasLine(doc, String(attrs.id)) ? line : undefined;
}

function docOf(view: EditorView): Y.Doc | null {
  return sharedTextOf(view.state)?.doc ?? null;
}
