// From strands to what is shown: segments are ordered, joined into lines, and placed in the tree.

import { buildTree, type TreeNode } from '../../build-tree.ts';
import { type Fields, isLeaf, lineId, sameValue } from '../../flatten.ts';
import { nest } from '../merge/parents.ts';
import { findRivalRuns, findTwins } from '../merge/rival-lines.ts';
import { spansAcrossSeams } from '../merge/seams.ts';
import {
  hidesWhenEmpty,
  isDeleted,
  type Layout,
  type Line,
  REJOINED,
  type Segment,
  type Strand,
} from '../model.ts';
import { baseOrder, depthFirst, replayMoves } from './order.ts';

interface Entry {
  readonly fields: Fields;
  readonly line: Line;
  index: number;
}

/** Lines that are the same as in `previous` keep their identity. */
export function layOut(
  strands: readonly Strand[],
  unknown: readonly string[],
  previous: Layout | null,
): Layout {
  const moves = strands.flatMap((strand) => strand.moves);
  const order = replayMoves(baseOrder(strands), moves).map(({ segment }) => segment);
  const runs = findRivalRuns(strands);
  const twins = findTwins(runs);
  const shown: Line[] = [];
  for (const segments of joinSegments(order)) {
    const [head] = segments;
    if (head && segments.length === 1 && twins.has(head.id)) continue;
    if (!head || (hidesWhenEmpty(head) && segments.every(({ isEmpty }) => isEmpty))) continue;
    const known = previous?.lines[previous.lineOf.get(head.id) ?? -1];
    const isSame =
      known?.segments.length === segments.length && segments.every((one, i) => one === known.segments[i]);
    shown.push(isSame ? known : toLine(segments));
  }
  const parents = new Map<string, string>();
  const entries = nest(shown, strands, runs, twins).map(({ fields, line, parent }): Entry => {
    if (parent) parents.set(line.segments[0]?.id ?? '', parent.segments[0]?.id ?? '');
    return { fields, line, index: 0 };
  });
  const tree = buildTree(entries, (fields) => ({
    fields,
    line: { fields, segments: [], spans: [] },
    index: 0,
  }));

  const lines: Line[] = [];
  const paths: (readonly number[])[] = [];
  const lineOf = new Map<string, number>();
  const visit = ({ line: entry, children }: TreeNode<Entry>, path: readonly number[]): void => {
    if (entry) {
      entry.index = lines.push(entry.line) - 1;
      paths.push(path);
      for (const { id } of entry.line.segments) lineOf.set(id, entry.index);
    }
    for (let i = 0; i < children.length; i += 1) visit(children[i] as TreeNode<Entry>, [...path, i]);
  };
  visit(tree, []);
  return {
    lines,
    tree,
    paths,
    lineOf,
    parents,
    rivals: new Set(runs.flat(2).map(({ id }) => id)),
    twins,
    unknown: [...new Set([...unknown, ...strands.flatMap((strand) => strand.unknown)])],
  };
}

/** Whether only characters differ, so that `withStrands` can do without a new layout. */
export function sameShape(a: Strand, b: Strand): boolean {
  const shapeOf = ({ after, moves, pastes, unknown, segments }: Strand): unknown => [
    [after, moves, pastes, unknown],
    segments.map((one) => [one.id, one.fields, one.isEmpty, hidesWhenEmpty(one)]),
  ];
  return sameValue(shapeOf(a), shapeOf(b));
}

/** Whether a change to the characters of some strands leaves the same lines out. */
export function sameTwins(
  layout: Layout,
  changed: readonly string[],
  strands: () => readonly Strand[],
): boolean {
  if (!changed.some((id) => layout.rivals.has(id))) return true;
  return sameValue([...layout.twins], [...findTwins(findRivalRuns(strands()))]);
}

export function withStrands(layout: Layout, strands: readonly Strand[]): Layout {
  const lines = layout.lines.slice();
  for (const segment of strands.flatMap(({ segments }) => segments)) {
    const index = layout.lineOf.get(segment.id) ?? -1;
    const line = lines[index];
    if (line) lines[index] = toLine(line.segments.map((old) => (old.id === segment.id ? segment : old)));
  }
  return { ...layout, lines };
}

function toLine(segments: readonly Segment[]): Line {
  const spans = spansAcrossSeams(segments);
  const fields = segments[0]?.fields ?? {};
  return { fields: spans.length > 0 && isLeaf(fields) ? { ...fields, type: null } : fields, segments, spans };
}

/**
 * A joined segment follows the one that it continues. It stays a line of its own if meanwhile that one was deleted, or someone
 * made the segment an action, decision or remark.
 */
function joinSegments(order: readonly Segment[]): (readonly Segment[])[] {
  if (order.every(({ fields }) => !fields.join)) return order.map((segment) => [segment]);
  const byEnd = new Map<unknown, Segment>(order.map((segment) => [segment.end, segment]));
  const children = new Map<string, Segment[]>();
  const heads: Segment[] = [];
  for (const segment of order) {
    const parent = lineId(segment.fields) === null ? byEnd.get(segment.fields.join) : undefined;
    if (!parent || (parent.isEmpty && isDeleted(parent) && !isDeleted(segment))) heads.push(segment);
    else if (!children.get(parent.end)?.push(segment)) children.set(parent.end, [segment]);
  }
  // Text moved into the middle of a line comes before the rest of that line.
  for (const [end, siblings] of children) {
    const strand = byEnd.get(end)?.strand;
    const rank = (one: Segment): number =>
      one.fields.seam === REJOINED ? -1 : Number(one.strand === strand);
    siblings.sort((a, b) => rank(a) - rank(b));
  }
  const visited = new Set<Segment>();
  const lines = new Map(heads.map((head) => [head, depthFirst([head], children, visited)]));
  // What no head reaches was joined in a circle.
  return order.map((segment) => lines.get(segment) ?? depthFirst([segment], children, visited));
}
