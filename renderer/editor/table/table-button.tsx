// The button in the cell of the caret that adds and deletes rows and columns.

import type { Editor } from '@tiptap/core';
import { ChevronDown } from 'lucide-react';
import { type RefObject, useEffect, useRef, useState } from 'react';
import { Popover } from 'react-aria-components/Popover';
import { t } from '../../../shared/i18n/translate.ts';
import list from '../../ui/controls/list-box.module.css';
import { MenuList } from '../../ui/overlays/menu.tsx';
import styles from '../toolbar.module.css';
import { cellAt, cellPos } from './place.ts';
import { TABLE_ACTS } from './tables.ts';

export function TableButton(props: {
  readonly editor: Editor;
  /** Holds text and button. */
  readonly frame: RefObject<HTMLElement | null>;
}) {
  const { editor, frame } = props;
  const button = useRef<HTMLButtonElement>(null);
  const [isOpen, setOpen] = useState(false);
  useEffect(
    () => (frame.current && button.current ? followCell(editor, frame.current, button.current) : undefined),
    [editor, frame],
  );
  const close = () => {
    setOpen(false);
    editor.commands.focus();
  };
  const entries = () =>
    TABLE_ACTS.map(({ id, label, run }) => ({
      id,
      label: t(label),
      separated: id === 'header-row' || id === 'delete-row',
      onAction: () => {
        close();
        run(editor);
      },
    }));
  return (
    <>
      <button
        ref={button}
        type="button"
        hidden
        className={styles.cellButton}
        aria-label={t('editor.table.options')}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        title={t('editor.table.options')}
        // The caret stays in the text.
        onMouseDown={(event) => event.preventDefault()}
        onClick={() => setOpen(true)}
      >
        <ChevronDown size={14} aria-hidden />
      </button>
      <Popover
        aria-label={t('editor.table.options')}
        triggerRef={button}
        isOpen={isOpen}
        onOpenChange={close}
        placement="bottom start"
        className={list.popover ?? ''}
      >
        <MenuList label={t('editor.table.options')} items={entries} autoFocus="first" />
      </Popover>
    </>
  );
}

/** Keeps the button on the top corner of the cell, once per frame. */
function followCell(editor: Editor, frame: HTMLElement, button: HTMLElement): () => void {
  let request = 0;
  const place = () => {
    const at = editor.isDestroyed ? null : cellAt(editor.state.selection.$head);
    const cell = at && editor.view.nodeDOM(cellPos(at, at.row, at.column));
    button.hidden = !(cell instanceof Element);
    if (!(cell instanceof Element)) return;
    const [box, origin] = [cell.getBoundingClientRect(), frame.getBoundingClientRect()];
    button.style.top = `${box.top - origin.top}px`;
    button.style.left = `${Math.max(0, Math.min(box.right, origin.right) - origin.left)}px`;
  };
  const soon = () => {
    cancelAnimationFrame(request);
    // Typing outside a table costs no frame.
    if (!button.hidden || cellAt(editor.state.selection.$head)) request = requestAnimationFrame(place);
  };
  const resized = new ResizeObserver(soon);
  resized.observe(frame);
  editor.on('transaction', soon);
  frame.addEventListener('scroll', soon, true);
  return () => {
    cancelAnimationFrame(request);
    resized.disconnect();
    editor.off('transaction', soon);
    frame.removeEventListener('scroll', soon, true);
  };
}
