// Gives children a place where the schema has none for them, losing no text: what two peers' edits can leave behind (a
// list item without its paragraph) and what only a stranger would write (a heading inside a heading).

import type * as Y from 'yjs';
import { misplacedChild, nodeRule, RICH_NODES, type RichNodeRule } from '../../rich-text-check.ts';
import type { Formats } from '../../runs.ts';
import type { CharId } from '../char-ids.ts';

export interface RawNode {
  readonly type: string;
  readonly attrs?: Readonly<Record<string, unknown>>;
  readonly content?: readonly RawNode[];
  readonly text?: string;
  readonly formats?: Formats;
  /** Of the element, or of a text's first character. Missing on nodes that were added to make the tree valid. */
  readonly id?: CharId | undefined;
  readonly element?: Y.XmlElement;
}

export interface Fitted {
  readonly content: readonly RawNode[];
  /** Children that had to be changed. */
  readonly forced: boolean;
}

export function fitContent(children: readonly RawNode[], rule: RichNodeRule): Fitted {
  const fits =
    misplacedChild(
      rule.content,
      children.map(({ type }) => type),
    ) === -1;
  return { content: fits ? children : force(children, rule), forced: !fits };
}

function force(children: readonly RawNode[], rule: RichNodeRule): readonly RawNode[] {
  switch (rule.content) {
    case 'inline*':
    case 'text*':
      return lineOf(children);
    case 'listItem+':
      return wrapped(children, 'listItem');
    case 'tableRow+':
      return wrapped(children, 'tableRow');
    case 'tableCell+':
      return wrapped(children, 'tableCell');
    case 'paragraph block*': {
      const blocks = blocksOf(children);
      return blocks[0]?.type === 'paragraph' ? blocks : [{ type: 'paragraph' }, ...blocks];
    }
    case 'paragraph progressNote*': {
      const [first, ...rest] = blocksOf(children, ['progressNote']);
      const head =
        first?.type === 'paragraph' ? [first] : [{ type: 'paragraph' }, ...(first ? [asNote(first)] : [])];
      return [...head, ...rest.map(asNote)];
    }
    case 'block+':
      return blocksOf(children);
    default:
      return [];
  }
}

/** Blocks as they are, lines wrapped in paragraphs, everything else replaced by what it holds. */
function blocksOf(children: readonly RawNode[], kept: readonly string[] = []): RawNode[] {
  const blocks: RawNode[] = [];
  let line: RawNode[] = [];
  const endLine = () => {
    if (line.length > 0) blocks.push({ type: 'paragraph', content: line });
    line = [];
  };
  for (const child of children) {
    const group = nodeRule(child.type)?.group;
    if (group === 'inline') line.push(child);
    else {
      endLine();
      if (group === 'block' || kept.includes(child.type)) blocks.push(child);
      else blocks.push(...blocksOf(child.content ?? []));
    }
  }
  endLine();
  return blocks;
}

/** Each child as a node of that name. */
function wrapped(children: readonly RawNode[], name: 'listItem' | 'tableRow' | 'tableCell'): RawNode[] {
  return children.map((child) =>
    child.type === name ? child : { type: name, content: force([child], RICH_NODES[name]) },
  );
}

function asNote(child: RawNode): RawNode {
  if (child.type === 'progressNote') return child;
  const content = lineOf([child]);
  return {
    type: 'progressNote',
    id: child.id,
    attrs: { date: null, by: null },
    ...(content.length > 0 && { content }),
  };
}

/** All that is written in the nodes as one line. */
function lineOf(nodes: readonly RawNode[]): RawNode[] {
  return nodes.flatMap((node, i) => {
    if (nodeRule(node.type)?.group === 'inline') return [node];
    const gap = i > 0 ? [{ type: 'text', text: ' ', id: node.id }] : [];
    return [...gap, ...lineOf(node.content ?? [])];
  });
}
