import { Node } from '@tiptap/core';
import { isRemarkKind, type RemarkKind } from '../../../shared/text/line-kinds.ts';
import { textAttribute } from './attributes.ts';
import { remarkView } from './remark-view.ts';

/** Information, a question or a parked topic: one line of the text, with a tick where it can be settled. */
export const Remark = Node.create({
  name: 'remark',
  group: 'block',
  content: 'inline*',
  defining: true,
  addAttributes: () => ({
    id: textAttribute('id', ''),
    kind: {
      default: 'information' satisfies RemarkKind,
      parseHTML: (element) => {
        const kind = element.getAttribute('data-remark') ?? '';
        return isRemarkKind(kind) ? kind : 'information';
      },
      renderHTML: ({ kind }) => ({ 'data-remark': String(kind) }),
    },
    settled: {
      default: false,
      parseHTML: (element) => element.hasAttribute('data-settled'),
      renderHTML: ({ settled }) => (settled === true ? { 'data-settled': '' } : {}),
    },
  }),
  parseHTML: () => [{ tag: 'div[data-remark]' }],
  renderHTML: ({ HTMLAttributes }) => ['div', HTMLAttributes, 0],
  addNodeView: () => remarkView,
});
