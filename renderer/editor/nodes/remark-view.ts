// The look of a remark inside of the editor: a mark, which is the tick of a question or a parked topic, a word, the text.

import type { Editor } from '@tiptap/core';
import type { Node } from '@tiptap/pm/model';
import type { NodeView } from '@tiptap/pm/view';
import { needsFollowUp, remarkState } from '../../../shared/text/line-kinds.ts';
import type { RemarkNode } from '../../../shared/text/rich-text.ts';
import { REMARK_ICONS } from '../../ui/text/line-icons.ts';
import { remarkLabel, settledLabel } from '../../ui/text/line-labels.ts';
import styles from '../editor.module.css';
import { button, element, isOutside, leaveByEscape } from './parts.ts';

/** The editor is only mounted on texts whose attributes were checked. */
export function readRemark(node: Node): RemarkNode['attrs'] {
  return node.attrs as RemarkNode['attrs'];
}

interface ViewProps {
  readonly editor: Editor;
  readonly node: Node;
  readonly getPos: () => number | undefined;
}

export function remarkView({ editor, node, getPos }: ViewProps): NodeView {
  const { kind } = readRemark(node);
  const dom = element('div', styles.remark);
  const mark = needsFollowUp(kind) ? button(styles.mark) : element('span', styles.mark);
  const body = element('div', undefined);
  const head = element('span', styles.kind);
  const name = element('bdi', undefined);
  const text = element('div', undefined);
  dom.setAttribute('role', 'group');
  dom.dir = 'auto';
  dom.dataset.kind = kind;
  mark.dataset.mark = REMARK_ICONS[kind].glyph;
  for (const part of [mark, head]) part.contentEditable = 'false';
  head.append(name);
  body.append(head, text);
  dom.append(mark, body);
  leaveByEscape(dom, editor);

  let current = node;
  const show = () => {
    const state = remarkState(readRemark(current));
    const label = remarkLabel(readRemark(current));
    dom.setAttribute('aria-label', label);
    dom.toggleAttribute('data-settled', state !== '');
    name.textContent = label;
    if (!(mark instanceof HTMLButtonElement)) return;
    mark.setAttribute('aria-checked', String(state !== ''));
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
      const { settled } = readRemark(current);
      editor.view.dispatch(editor.state.tr.setNodeAttribute(pos, 'settled', !settled));
    });
  }
  show();

  return {
    dom,
    contentDOM: text,
    update: (next) => {
      if (next.type !== current.type || readRemark(next).kind !== kind) return false;
      current = next;
      show();
      return true;
    },
    stopEvent: (event) => event.target instanceof globalThis.Node && mark.contains(event.target),
    ignoreMutation: (mutation) => isOutside(text, mutation),
  };
}
