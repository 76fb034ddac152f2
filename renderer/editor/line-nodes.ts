// What a line of the text is (plain, decision, action item, remark) and how one becomes another. Positions and nodes only.

import type { Attrs, Fragment, Node, ResolvedPos } from '@tiptap/pm/model';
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
export function buildLine(old: Node, kind: LineKind | 'paragraph', attrs: Attrs = {}): readonly Node[] {
  const { schema } = old.type;
  const [first = old, ...rest] = old.isTextblock ? [] : old.children;
  const paragraph = schema.node('paragraph', null, first.content);
  const notes = rest.map((note) => schema.node('paragraph', null, note.content));
  if (kind === 'paragraph') return [paragraph, ...notes];
  if (kind === 'actionItem') return [schema.node(kind, attrs, paragraph), ...notes];
  // A question that becomes a parked topic is the same one still, also for those who write on it at that moment.
  const { id } = old.type.name === nodeOf(kind) ? old.attrs : attrs;
  return [schema.node(nodeOf(kind), { ...attrs, id, kind }, first.content), ...notes];
}

/** What one line says; `null` for more than one. */
export function onlyWords(content: Fragment): Fragment | null {
  const line = content.childCount === 1 ? content.firstChild : null;
  return line?.isTextblock ? line.content : line && onlyWords(line.content);
}
