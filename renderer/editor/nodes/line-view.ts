// The look of a line of a simple kind inside the editor: a mark, which is its checkbox if it has one, a label, the text.

import type { NodeViewRendererProps } from '@tiptap/core';
import type { Node } from '@tiptap/pm/model';
import type { NodeView } from '@tiptap/pm/view';
import { t } from '../../../shared/i18n/translate.ts';
import { needsFollowUp } from '../../../shared/text/line-kinds.ts';
import { isSettled, kindOf, lineLabel } from '../../../shared/text/line-nodes.ts';
import type { LineNode } from '../../../shared/text/rich-text.ts';
import { LINE_ICONS, settledLabel } from '../../ui/text/line-looks.ts';
import styles from '../editor.module.css';
import { button, element, isOutside, leaveByEscape } from './parts.ts';

/** Without its content. The editor is only mounted on texts whose attributes were checked. */
export function readLine({ type, attrs }: Node): LineNode {
  return { type: type.name, attrs } as LineNode;
}

export function lineView({ editor, node, getPos }: NodeViewRendererProps): NodeView {
  const kind = kindOf(readLine(node));
  const dom = element('div', styles.remark);
  const mark = needsFollowUp(kind) ? button(styles.mark) : element('span', styles.mark);
  const body = element('div', undefined);
  const head = element('span', styles.kind);
  const name = element('bdi', undefined);
  const text = element('div', undefined);
  dom.setAttribute('role', 'group');
  dom.dir = 'auto';
  dom.dataset.kind = kind;
  mark.dataset.mark = LINE_ICONS[kind].glyph;
  for (const part of [mark, head]) part.contentEditable = 'false';
  head.append(name);
  body.append(head, text);
  dom.append(mark, body);
  leaveByEscape(dom, editor);

  let current = node;
  const show = () => {
    const settled = isSettled(readLine(current));
    const label = lineLabel(readLine(current), t);
    dom.setAttribute('aria-label', label);
    dom.toggleAttribute('data-settled', settled);
    name.textContent = label;
    if (!(mark instanceof HTMLButtonElement)) return;
    mark.setAttribute('aria-checked', String(settled));
    mark.disabled = !editor.isEditable;
  };
  if (mark instanceof HTMLButtonElement) {
    const settle = settledLabel(kind);
    mark.setAttribute('role', 'checkbox');
    mark.setAttribute('aria-label', settle);
    mark.title = settle;
    // The caret stays where it is.
    mark.addEventListener('mousedown', (event) => event.preventDefault());
    mark.addEventListener('click', () => {
      const pos = getPos();
      if (pos === undefined) return;
      editor.view.dispatch(editor.state.tr.setNodeAttribute(pos, 'settled', !current.attrs.settled));
    });
  }
  show();

  return {
    dom,
    contentDOM: text,
    update: (next) => {
      if (next.type !== current.type || kindOf(readLine(next)) !== kind) return false;
      current = next;
      show();
      return true;
    },
    stopEvent: (event) => event.target instanceof globalThis.Node && mark.contains(event.target),
    ignoreMutation: (mutation) => isOutside(text, mutation),
  };
}
