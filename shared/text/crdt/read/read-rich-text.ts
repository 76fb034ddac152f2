import type { Fields } from '../../flatten.ts';
import { withShownAddresses } from '../../link-address.ts';
import type { RichDoc, RichInline } from '../../rich-text.ts';
import { DISPUTED, textOf, toInline } from '../../runs.ts';
import { isDeleted, type Layout, type Line, type Segment, type SharedText } from '../model.ts';
import { layoutOf } from './text-index.ts';

const known = new WeakMap<Layout, RichDoc>();
const nodes = new WeakMap<Layout['tree'], { readonly sources: readonly object[]; readonly node: object }>();

/** The text as plain data, always well-formed, and the same object until it changes. `unknown` names what was not understood. */
export function readRichText(text: SharedText): { doc: RichDoc; unknown: readonly string[] } {
  const layout = layoutOf(text);
  const doc = known.get(layout) ?? (toNode(layout.tree, layout) as RichDoc);
  known.set(layout, doc);
  return { doc, unknown: layout.unknown };
}

/** What is disputed gets the mark `disputed`: the words of one version, or all where it is the line itself or a field. */
export function inlineOf({ spans, fields, segments, copies }: Line): RichInline[] {
  const isWhole = copies !== undefined || segments.some(isDisputedWhole);
  const runs = spans.map((span) =>
    isWhole || span.isDisputed ? { ...span, formats: { ...span.formats, [DISPUTED]: {} } } : span,
  );
  return toInline(withShownAddresses(runs), fields.type === 'codeBlock');
}

function isDisputedWhole(segment: Segment, i: number): boolean {
  const rivals = segment.overlaps.filter(({ versions }) => versions.length > 0);
  return (
    (i === 0 && segment.conflicts.length > 0) ||
    (isDeleted(segment) && !segment.isEmpty && !segment.spans.some(({ isDisputed }) => isDisputed)) ||
    rivals.some(({ shown }) => textOf(shown).trim() === '')
  );
}

/** A node is the same object until its line or one of its children changes, so that a view can skip it. */
export function toNode(tree: Layout['tree'], layout: Layout): object {
  const { type, attrs, children, line } = tree;
  const own = line && layout.lines[line.index];
  const sources = own ? [own] : children.map((child) => toNode(child, layout));
  const before = nodes.get(tree);
  if (before?.sources.every((source, at) => source === sources[at])) return before.node;
  const content = own ? inlineOf(own) : sources;
  const node: { type: string; attrs?: Fields; content?: readonly object[] } = { type };
  if (attrs) node.attrs = attrs;
  if (content.length > 0) node.content = content;
  nodes.set(tree, { sources, node });
  return node;
}
