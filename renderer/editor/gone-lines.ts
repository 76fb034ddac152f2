// An action item, decision or remark stays the same part of the document as long as it is there. Where some lines are joined,
// the binding by itself may keep another of them and give it the id of the one that is left: who deletes that other one at
// the same moment would take both away.

import type { Node } from '@tiptap/pm/model';
import type { EditorState } from '@tiptap/pm/state';
import { type ProsemirrorBinding, ySyncPluginKey } from '@tiptap/y-tiptap';
import * as Y from 'yjs';
import { elementsOf } from '../../shared/doc/texts.ts';
import { NODES_WITH_ID } from '../../shared/text/nodes-with-id.ts';

/** To be called once the editor is mounted: lines that are gone leave the text before the binding looks for what is left. */
export function takeGoneLinesFirst(state: EditorState): void {
  const { binding }: { readonly binding: ProsemirrorBinding } = ySyncPluginKey.getState(state);
  const write = binding._prosemirrorChanged.bind(binding);
  binding._prosemirrorChanged = (doc: Node) => {
    binding.doc.transact(() => {
      for (const line of goneLines(binding, doc)) {
        binding.mapping.delete(line);
        const holder = line.parent as Y.XmlElement;
        holder.delete(holder.toArray().indexOf(line), 1);
      }
      write(doc);
    }, ySyncPluginKey);
  };
}

/** Only what has changed is looked through: this is asked at every letter. */
function goneLines({ type, mapping }: ProsemirrorBinding, doc: Node): readonly Y.XmlElement[] {
  const blocks = type.toArray();
  const nodes = new Set<unknown>(doc.children);
  const changed = blocks.filter((block) => !nodes.delete(mapping.get(block)));
  const lines = changed.flatMap((block) => (block instanceof Y.XmlElement ? withIds(block) : []));
  if (lines.length === 0) return [];
  const left = new Set<unknown>();
  for (const node of nodes as Set<Node>) {
    left.add(node.attrs.id);
    node.descendants(({ attrs }) => {
      left.add(attrs.id);
    });
  }
  return lines.filter((line) => !left.has(line.getAttribute('id')));
}

function withIds(block: Y.XmlElement): readonly Y.XmlElement[] {
  const below = elementsOf(block, NODES_WITH_ID);
  return NODES_WITH_ID.includes(block.nodeName) ? [block, ...below] : below;
}
