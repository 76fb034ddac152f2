// The editor of the overview: that of the minutes, without what makes line kinds or takes pictures.

import { type AnyExtension, Extension } from '@tiptap/core';
import { Fragment, type Node, Slice } from '@tiptap/pm/model';
import { Plugin } from '@tiptap/pm/state';
import { labelOf } from './copy/labels.ts';
import { withNames } from './copy/people.ts';
import { buildExtensions, type EditorHost } from './extensions.ts';
import { kindOf } from './line-nodes.ts';
import { Lines } from './lines.ts';
import { ReadPasted } from './paste/read-pasted.ts';
import { Suggestions } from './suggest/suggestions.ts';
import { TypedChoices } from './typed/typed-choices.ts';

const LEFT_OUT: readonly string[] = [Lines, ReadPasted, Suggestions, TypedChoices].map(({ name }) => name);

export function plainExtensions(host: EditorHost): readonly AnyExtension[] {
  const transformPasted = ({ content, openStart, openEnd }: Slice): Slice => {
    const lines = asParagraphs(withNames(content, host.people.get()));
    const most = Slice.maxOpen(lines);
    return new Slice(lines, Math.min(openStart, most.openStart), Math.min(openEnd, most.openEnd));
  };
  const plain = Extension.create({
    name: 'plainLines',
    // It comes after the other steps of a paste.
    priority: 50,
    addProseMirrorPlugins: () => [new Plugin({ props: { transformPasted } })],
  });
  return [
    ...buildExtensions({ ...host, images: undefined }).filter(({ name }) => !LEFT_OUT.includes(name)),
    plain,
  ];
}

/** Each line kind and picture becomes a paragraph that says in words what it was: "Decision: We ship." */
function asParagraphs(content: Fragment): Fragment {
  return Fragment.from(
    content.content.flatMap((node): readonly Node[] => {
      if (kindOf(node) === null && !['image', 'progressNote'].includes(node.type.name))
        return [node.isLeaf ? node : node.copy(asParagraphs(node.content))];
      const { schema } = node.type;
      const [first, ...notes] = node.type.name === 'actionItem' ? node.children : [node];
      const label = labelOf(node);
      const words = [...(label ? [schema.text(label)] : []), ...(first?.children ?? [])];
      return [schema.node('paragraph', null, words), ...asParagraphs(Fragment.from(notes)).content];
    }),
  );
}
