// The handle beside a line: drag it to move the line, press it for what else can be done with it.

import type { Editor } from '@tiptap/core';
import { Selection } from '@tiptap/pm/state';
import { type RefObject, useEffect, useRef, useState } from 'react';
import { Popover } from 'react-aria-components/Popover';
import type { NewId } from '../../../shared/domain/ids.ts';
import { t } from '../../../shared/i18n/translate.ts';
import list from '../../ui/controls/list-box.module.css';
import { GripDots } from '../../ui/display/dots-icons.tsx';
import { useOffered } from '../../ui/keyboard/view-commands.tsx';
import { type MenuEntry, MenuList } from '../../ui/overlays/menu.tsx';
import { motionsOf } from '../motions/motions.ts';
import { LINE_FORMS } from '../typed/line-forms.ts';
import { linesAt } from './chosen-lines.ts';
import { dragByHandle } from './drag-lines.ts';
import { followLines } from './handle-place.ts';
import { deleteLines, duplicateLines } from './line-acts.ts';
import { lineAtHeight } from './line-at-height.ts';
import styles from './line-handle.module.css';
import { moveLines } from './move-lines.ts';
import { useNextItemCommands } from './next-item.ts';

export function LineHandle(props: {
  readonly editor: Editor;
  /** Holds the text; the handle moves along its left side. */
  readonly frame: RefObject<HTMLElement | null>;
  readonly newId: NewId;
}) {
  const { editor, frame } = props;
  const handle = useRef<HTMLButtonElement>(null);
  const mark = useRef<HTMLDivElement>(null);
  const [isOpen, setOpen] = useState(false);
  const nextItem = useNextItemCommands(editor);
  useOffered(nextItem);

  useEffect(() => {
    const grip = handle.current;
    if (!frame.current || !grip || !mark.current) return;
    const unfollow = followLines(editor, frame.current, grip);
    const choose = () => chooseLine(editor, grip);
    const undrag = dragByHandle({ editor, handle: grip, mark: mark.current, choose });
    return () => {
      unfollow();
      undrag();
    };
  }, [editor, frame]);

  const act = (run: () => void) => () => {
    setOpen(false);
    editor.commands.focus();
    run();
  };
  const entries: readonly MenuEntry[] = [
    {
      id: 'up',
      label: t('common.moveUp'),
      shortcut: 'Alt Shift Up',
      onAction: act(() => moveLines(editor, -1)),
    },
    {
      id: 'down',
      label: t('common.moveDown'),
      shortcut: 'Alt Shift Down',
      onAction: act(() => moveLines(editor, 1)),
    },
    ...nextItem.map(({ id, label, run }) => ({ id, label, onAction: act(run) })),
    // A team that never votes does not see motions.
    ...LINE_FORMS.filter(({ id }) => id !== 'motion' || motionsOf(editor.state.doc).length > 0).map(
      ({ id, label, make }, index) => ({
        id,
        label: t(label),
        separated: index === 0,
        onAction: act(() => make(editor.chain()).run()),
      }),
    ),
    {
      id: 'duplicate',
      label: t('common.duplicate'),
      separated: true,
      onAction: act(() => duplicateLines(editor, props.newId)),
    },
    { id: 'delete', label: t('common.delete'), danger: true, onAction: act(() => deleteLines(editor)) },
  ];

  return (
    <>
      <button
        ref={handle}
        type="button"
        className={styles.handle}
        aria-label={t('editor.line.options')}
        aria-haspopup="menu"
        aria-expanded={isOpen}
        title={t('editor.line.handleHint')}
        // The caret stays in the text.
        onMouseDown={(event) => event.preventDefault()}
        onClick={(event) => {
          chooseLine(editor, event.currentTarget);
          setOpen(true);
        }}
      >
        <GripDots />
      </button>
      <div ref={mark} className={styles.mark} aria-hidden />
      <Popover
        aria-label={t('editor.line.options')}
        triggerRef={handle}
        isOpen={isOpen}
        onOpenChange={setOpen}
        placement="bottom start"
        className={list.popover ?? ''}
      >
        <MenuList label={t('editor.line.menu')} items={entries} autoFocus="first" />
      </Popover>
    </>
  );
}

/** Keeps the selected lines where the handle stands beside one of them; otherwise the caret goes to the line it is at. */
function chooseLine(editor: Editor, handle: HTMLElement): boolean {
  const { state, view } = editor;
  const { top, height } = handle.getBoundingClientRect();
  const line = lineAtHeight(view, top + height / 2);
  if (!line) return false;
  const { $from, $to, empty } = state.selection;
  const chosen = linesAt($from, $to);
  const isOne = chosen?.from === line.from && chosen.to === line.to;
  if (chosen && (isOne || (!empty && chosen.from <= line.from && line.to <= chosen.to))) return true;
  view.dispatch(state.tr.setSelection(Selection.near(state.doc.resolve(line.from), 1)));
  return true;
}
