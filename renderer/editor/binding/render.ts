// From the document to the editor, in the smallest steps: what did not change keeps its DOM, and with it any composition.

import { Fragment, type Node, type Schema } from '@tiptap/pm/model';
import type { Transform } from '@tiptap/pm/transform';
import type { Layout, Line } from '../../../shared/text/crdt/model.ts';
import { inlineOf } from '../../../shared/text/crdt/read/read-rich-text.ts';
import { sameValue } from '../../../shared/text/flatten.ts';
import { findLine } from './shown.ts';

const contents = new WeakMap<Line, { readonly schema: Schema; readonly content: Fragment }>();

export function toEditorDoc(layout: Layout, schema: Schema): Node {
  const build = ({ type, attrs, children, line }: Layout['tree']): Node => {
    const own = line && layout.lines[line.index];
    return schema.node(type, attrs, own ? contentOf(own, schema) : children.map(build));
  };
  return build(layout.tree);
}

/** Adds the steps that make `tr.doc` show `layout`. `before` is the layout that it shows now, if that is certain. */
export function render(tr: Transform, layout: Layout, before: Layout | null): void {
  const { schema } = tr.doc.type;
  if (before?.tree !== layout.tree) {
    patchDoc(tr, toEditorDoc(layout, schema));
    return;
  }
  layout.lines.forEach((line, i) => {
    const found = line === before.lines[i] ? null : findLine({ layout, doc: tr.doc }, i);
    if (found) patchText(tr, found.pos + 1, found.node.content, contentOf(line, schema));
  });
}

export function patchDoc(tr: Transform, wanted: Node): void {
  patchChildren(tr, 0, tr.doc, wanted);
}

/** The stretch in which two fragments differ: its start, and its end in each. */
export function findChange(
  old: Fragment,
  next: Fragment,
): { from: number; oldTo: number; to: number } | null {
  const [from, end] = [old.findDiffStart(next), old.findDiffEnd(next)];
  if (from === null || !end) return null;
  const overlap = Math.max(0, from - Math.min(end.a, end.b));
  return { from, oldTo: end.a + overlap, to: end.b + overlap };
}

function contentOf(line: Line, schema: Schema): Fragment {
  const known = contents.get(line);
  if (known?.schema === schema) return known.content;
  const content = Fragment.from(inlineOf(line).map((node) => schema.nodeFromJSON(node)));
  contents.set(line, { schema, content });
  return content;
}

function patchText(tr: Transform, start: number, old: Fragment, next: Fragment): void {
  const change = findChange(old, next);
  if (change) tr.replaceWith(start + change.from, start + change.oldTo, next.cut(change.from, change.to));
}

function patchChildren(
  tr: Transform,
  start: number,
  { children: old }: Node,
  { children: next }: Node,
): void {
  let [first, oldEnd, end] = [0, old.length, next.length];
  const pairs: [number, number][] = [];
  const trim = (matches: (a: Node, b: Node) => boolean, found: typeof pairs): void => {
    while (first < oldEnd && first < end && matches(old[first] as Node, next[first] as Node))
      found.push([first, first++]);
    while (first < oldEnd && first < end && matches(old[oldEnd - 1] as Node, next[end - 1] as Node))
      found.push([--oldEnd, --end]);
  };
  trim((a, b) => a.eq(b), []);
  trim((a, b) => a.type === b.type && a.attrs.id === b.attrs.id, pairs);

  const positions = [start];
  for (const node of old) positions.push((positions.at(-1) ?? 0) + node.nodeSize);
  const patch = ([a, b]: [number, number]): void =>
    patchNode(tr, positions[a] ?? 0, old[a] as Node, next[b] as Node);
  // From the end, so that earlier positions stay valid.
  pairs.filter(([a]) => a >= first).forEach(patch);
  if (first < oldEnd || first < end)
    tr.replaceWith(positions[first] ?? 0, positions[oldEnd] ?? 0, next.slice(first, end));
  pairs
    .filter(([a]) => a < first)
    .reverse()
    .forEach(patch);
}

function patchNode(tr: Transform, pos: number, old: Node, next: Node): void {
  if (old.isTextblock) patchText(tr, pos + 1, old.content, next.content);
  else patchChildren(tr, pos + 1, old, next);
  for (const [name, value] of Object.entries(next.attrs))
    if (!sameValue(value, old.attrs[name])) tr.setNodeAttribute(pos, name, value);
}
