import type { Fields } from '../../flatten.ts';
import type { RichDoc, RichInline } from '../../rich-text.ts';
import { toInline } from '../../runs.ts';
import type { Layout, Line, SharedText } from '../model.ts';
import { layoutOf } from './text-index.ts';

const known = new WeakMap<Layout, RichDoc>();

/** The text as plain data, always well-formed, and the same object until it changes. `unknown` names what was not understood. */
export function readRichText(text: SharedText): { doc: RichDoc; unknown: readonly string[] } {
  const layout = layoutOf(text);
  const doc = known.get(layout) ?? (toNode(layout.tree, layout) as RichDoc);
  known.set(layout, doc);
  return { doc, unknown: layout.unknown };
}

export function inlineOf({ spans, fields }: Line): RichInline[] {
  return toInline(spans, fields.type === 'codeBlock');
}

function toNode({ type, attrs, children, line }: Layout['tree'], layout: Layout): object {
  const own = line && layout.lines[line.index];
  const content = own ? inlineOf(own) : children.map((child) => toNode(child, layout));
  const node: { type: string; attrs?: Fields; content?: readonly object[] } = { type };
  if (attrs) node.attrs = attrs;
  if (content.length > 0) node.content = content;
  return node;
}
