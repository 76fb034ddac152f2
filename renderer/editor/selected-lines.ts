// The lines that a selection means for a command that changes what they are.

import type { Node, ResolvedPos } from '@tiptap/pm/model';
import { type Selection, TextSelection, type Transaction } from '@tiptap/pm/state';
import { takeOut } from './keyboard/take-out.ts';
import { lineAt } from './line-nodes.ts';

/**
 * Where the words of each selected line start. A line that the selection only touches at its edge is left out, as the one
 * below after Home and Shift Down. A progress note stands for its action item.
 */
export function selectedLines({ ranges, $from, $to }: Selection): readonly ResolvedPos[] {
  const { doc } = $from;
  const blocks: ResolvedPos[] = [];
  for (const range of ranges)
    doc.nodesBetween(range.$from.pos, range.$to.pos, (node, pos) => {
      if (node.isTextblock) blocks.push(doc.resolve(pos + 1));
      return !node.isTextblock;
    });
  if (blocks.length > 1 && blocks.at(-1)?.pos === $to.pos) blocks.pop();
  if (blocks.length > 1 && $from.parentOffset > 0 && blocks[0]?.end() === $from.pos) blocks.shift();
  return [...new Set(blocks.map(($at) => lineAt($at)?.start ?? $at.pos))].map((pos) => doc.resolve(pos));
}

/** Puts `nodes` in the place of the line at `$at`. A bullet leaves its list, and no position above it changes. */
export function replaceLine(tr: Transaction, $at: ResolvedPos, nodes: readonly Node[]): number {
  const line = lineAt($at);
  const out = line ? null : takeOut($at);
  const depth = line?.depth ?? $at.depth;
  const { from = $at.before(depth), to = $at.after(depth), before = [], after = [] } = out ?? {};
  tr.replaceWith(from, to, [...before, ...nodes, ...after]);
  return before.reduce((pos, node) => pos + node.nodeSize, from);
}

/** Runs `change` on each line, from the last to the first, and keeps the selection on its words. It must add or remove no line. */
export function changeLines(
  tr: Transaction,
  lines: readonly ResolvedPos[],
  change: ($at: ResolvedPos) => void,
): void {
  const before = textStarts(tr.doc);
  const { $anchor, $head } = TextSelection.between(tr.selection.$anchor, tr.selection.$head);
  for (const { pos } of lines.toReversed()) change(tr.doc.resolve(pos));
  const after = textStarts(tr.doc);
  const follow = ($end: ResolvedPos): ResolvedPos => {
    const $start = tr.doc.resolve(after[before.indexOf($end.start())] ?? 0);
    return tr.doc.resolve(Math.min($start.pos + $end.parentOffset, $start.end()));
  };
  tr.setSelection(TextSelection.between(follow($anchor), follow($head))).scrollIntoView();
}

function textStarts(doc: Node): readonly number[] {
  const starts: number[] = [];
  doc.descendants((node, pos) => {
    if (node.isTextblock) starts.push(pos + 1);
    return !node.isTextblock;
  });
  return starts;
}
