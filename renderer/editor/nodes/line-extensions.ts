// The editor's nodes for every kind of line, made from the schema of the document.

import { Node } from '@tiptap/core';
import type { Attrs } from '@tiptap/pm/model';
import { t } from '../../../shared/i18n/translate.ts';
import type { CustomKind } from '../../../shared/text/line-kinds.ts';
import { LINE_NODES } from '../../../shared/text/line-nodes.ts';
import { RICH_NODES, type RichNodeName } from '../../../shared/text/rich-text-check.ts';
import { motionView } from '../motions/motion-view.ts';
import { type ActionHost, actionView } from './action-view.ts';
import { dateWords } from './action-words.ts';
import { attributesOf, dataName } from './attributes.ts';
import { lineView } from './line-view.ts';

/** `shown` gives HTML attributes that only serve its look. */
function lineNode(name: RichNodeName, shown?: (attrs: Attrs) => object): Node {
  const { group, content } = RICH_NODES[name];
  return Node.create({
    name,
    ...(group && { group }),
    content,
    defining: true,
    addAttributes: () => attributesOf(name),
    parseHTML: () => [{ tag: `div[${dataName(name)}]` }],
    renderHTML: ({ HTMLAttributes, node }) => [
      'div',
      { [dataName(name)]: '', ...shown?.(node.attrs), ...HTMLAttributes },
      0,
    ],
  });
}

/** `host` is what an action item's view may ask of the outside. */
export function lineExtensions(host: ActionHost | null): readonly Node[] {
  const custom: Record<CustomKind, Node> = {
    actionItem: lineNode('actionItem').extend({
      addNodeView: () => host && ((props) => actionView(host, props)),
    }),
    // Its look and its name for screen readers are plain attributes, so it needs no view.
    decision: lineNode('decision', () => ({
      dir: 'auto',
      role: 'group',
      'aria-label': t('editor.kind.decision'),
    })),
    motion: lineNode('motion').extend({ addNodeView: () => host && ((props) => motionView(host, props)) }),
  };
  const simple = [...LINE_NODES.keys()].filter((name) => !(name in custom));
  return [
    ...Object.values(custom),
    ...simple.map((name) => lineNode(name).extend({ addNodeView: () => lineView })),
    lineNode('progressNote', ({ date }) => ({ 'data-shown-date': date && dateWords(date) })),
  ];
}
