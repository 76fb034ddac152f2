// What a line of the text is (plain, decision, action item, remark) and how one becomes another. Positions and nodes only.

import type { Fragment, Node, ResolvedPos, Schema } from '@tiptap/pm/model';
import { LINE_KINDS, type LineKind } from '../../shared/text/line-kinds.ts';
import { readRemark } from './nodes/remark-view.ts';

export type { LineKind };

export interface Line {
  readonly kind: LineKind;
  readonly node: Node;
  readonly depth: number;
  /** Before the node. */
  readonly pos: number;
  /** Where its text starts. */
  readonly start: number;
}

/** The decision, action item or remark around a position. */
export function lineAt($pos: ResolvedPos): Line | null {
  for (let depth = $pos.depth; depth > 0; depth--) {
    const node = $pos.node(depth);
    const kind = kindOf(node);
    if (kind === null) continue;
    const pos = $pos.before(depth);
    return { kind, node, depth, pos, start: pos + (kind === 'actionItem' ? 2 : 1) };
  }
  return null;
}

export function kindOf(node: Node): LineKind | null {
  const { name } = node.type;
  if (name === 'remark') return readRemark(node).kind;
  return name === 'actionItem' || name === 'decision' ? name : null;
}

/** `old` as `kind`. Progress notes of an action become paragraphs after it; marks, text and line breaks are kept. */
export function buildLine(
  schema: Schema,
  old: Node,
  kind: LineKind | 'paragraph',
  fresh: { readonly id: string; readonly status: string },
): { readonly nodes: Node[]; readonly offset: number } {
  const isAction = old.type.name === 'actionItem';
  const text = isAction ? (old.firstChild?.content ?? null) : old.content;
  const paragraph = schema.node('paragraph', null, text ?? undefined);
  const notes: Node[] = [];
  for (const part of isAction ? old.children.slice(1) : [])
    notes.push(schema.node('paragraph', null, part.content));
  // A question that becomes a parked topic is the same one still, also for those who write on it at that moment.
  const id = old.type.name === 'remark' ? String(old.attrs.id) : fresh.id;
  return { nodes: [lineOf(kind, paragraph, fresh, id), ...notes], offset: kind === 'actionItem' ? 2 : 1 };
}

function lineOf(
  kind: LineKind | 'paragraph',
  paragraph: Node,
  fresh: { readonly id: string; readonly status: string },
  remark: string,
): Node {
  const { schema } = paragraph.type;
  if (kind === 'paragraph') return paragraph;
  switch (LINE_KINDS[kind].node) {
    case 'actionItem':
      return schema.node('actionItem', fresh, [paragraph]);
    case 'decision':
      return schema.node('decision', { id: fresh.id }, paragraph.content);
    case 'remark':
      return schema.node('remark', { id: remark, kind }, paragraph.content);
  }
}

/** What one line says; `null` for more than one. */
export function onlyWords(content: Fragment): Fragment | null {
  const line = content.childCount === 1 ? content.firstChild : null;
  return line?.isTextblock ? line.content : line && onlyWords(line.content);
}
