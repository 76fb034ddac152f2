// What a line of the text is (plain, decision, action item, remark) and how one becomes another. Positions and nodes only.

import type { Fragment, Node, ResolvedPos, Schema } from '@tiptap/pm/model';
import type { LineKind } from '../../shared/text/line-kinds.ts';
import { isLine, kindOf as kindOfLine, nodeOf } from '../../shared/text/line-nodes.ts';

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
  const line = { type: node.type.name, attrs: node.attrs };
  return isLine(line) ? kindOfLine(line) : null;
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
  if (kind === 'paragraph') return { nodes: [paragraph, ...notes], offset: 1 };
  if (kind === 'actionItem') return { nodes: [schema.node(kind, fresh, paragraph), ...notes], offset: 2 };
  // A question that becomes a parked topic is the same one still, also for those who write on it at that moment.
  const id = old.type.name === nodeOf(kind) ? String(old.attrs.id) : fresh.id;
  return { nodes: [schema.node(nodeOf(kind), { id, kind }, paragraph.content), ...notes], offset: 1 };
}

/** What one line says; `null` for more than one. */
export function onlyWords(content: Fragment): Fragment | null {
  const line = content.childCount === 1 ? content.firstChild : null;
  return line?.isTextblock ? line.content : line && onlyWords(line.content);
}
