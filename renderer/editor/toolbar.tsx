// The editor's toolbar: one stop of the Tab key, arrows within. Presses never take the caret out of the text.

import type { Editor } from '@tiptap/core';
import type { Transaction } from '@tiptap/pm/state';
import {
  Bold,
  Diamond,
  Heading,
  Italic,
  Link,
  List,
  ListOrdered,
  Plus,
  SquareCheck,
  Strikethrough,
} from 'lucide-react';
import { type KeyboardEvent, type ReactNode, useEffect, useRef, useState } from 'react';
import type { MessageKey } from '../../shared/i18n/message.ts';
import { t } from '../../shared/i18n/translate.ts';
import { cx } from '../ui/cx.ts';
import { OverlayBoundary } from '../ui/error-boundaries.tsx';
import { keyNames } from '../ui/keyboard/kbd.tsx';
import { IN_WORD, isRemote } from './binding/sync-state.ts';
import { isInline } from './binding/writer.ts';
import { LinkField } from './links/link-field.tsx';
import { ToolMenu } from './tool-menu.tsx';
import styles from './toolbar.module.css';
import { useEditorState } from './use-editor-state.ts';

interface Tool {
  readonly id: string;
  readonly label: MessageKey;
  readonly keys: string;
  readonly icon: ReactNode;
  readonly wide?: boolean;
  /** What it opens once it has run. */
  readonly opens?: 'dialog' | 'menu';
  readonly run?: (editor: Editor) => void;
}

const ICON = { size: 16, strokeWidth: 1.75, 'aria-hidden': true } as const;

const TOOLS: readonly Tool[] = [
  {
    id: 'bold',
    label: 'editor.toolbar.bold',
    keys: 'Ctrl B',
    icon: <Bold {...ICON} />,
    run: (e) => e.chain().focus().toggleBold().run(),
  },
  {
    id: 'italic',
    label: 'editor.toolbar.italic',
    keys: 'Ctrl I',
    icon: <Italic {...ICON} />,
    run: (e) => e.chain().focus().toggleItalic().run(),
  },
  {
    id: 'strike',
    label: 'editor.toolbar.strike',
    keys: 'Ctrl Shift X',
    icon: <Strikethrough {...ICON} />,
    run: (e) => e.chain().focus().toggleStrike().run(),
  },
  { id: 'format', label: 'editor.toolbar.format', keys: '', icon: <Heading {...ICON} />, opens: 'menu' },
  {
    id: 'link',
    label: 'editor.link.title',
    keys: 'Ctrl K',
    icon: <Link {...ICON} />,
    opens: 'dialog',
    run: showCaret,
  },
  {
    id: 'bulletList',
    label: 'editor.toolbar.list',
    keys: 'Ctrl Shift 8',
    icon: <List {...ICON} />,
    run: (e) => e.chain().focus().toggleBulletList().run(),
  },
  {
    id: 'orderedList',
    label: 'editor.insert.numbers',
    keys: 'Ctrl Shift 9',
    icon: <ListOrdered {...ICON} />,
    run: (e) => e.chain().focus().toggleOrderedList().run(),
  },
  {
    id: 'decision',
    label: 'editor.kind.decision',
    keys: 'Ctrl Shift D',
    icon: <Diamond {...ICON} />,
    wide: true,
    run: (e) => e.chain().focus().convertLine('decision').run(),
  },
  {
    id: 'actionItem',
    label: 'editor.kind.actionItem',
    keys: 'Ctrl Shift A',
    icon: <SquareCheck {...ICON} />,
    wide: true,
    run: (e) => e.chain().focus().convertLine('actionItem').run(),
  },
  { id: 'insert', label: 'editor.insert.title', keys: '', icon: <Plus {...ICON} />, opens: 'menu' },
];

export function Toolbar(props: { readonly editor: Editor | null; readonly label: string }) {
  const { editor } = props;
  const bar = useRef<HTMLDivElement>(null);
  const [stop, setStop] = useState(0);
  const [opened, setOpened] = useState<Tool>();
  const anchor = useRef<Element>(null);
  const active = useEditorState(
    editor,
    (e) =>
      TOOLS.filter((tool) => e.isActive(tool.id))
        .map((tool) => tool.id)
        .join(' '),
    '',
    mayChangeStyles,
  ).split(' ');

  useEffect(() => {
    const dom = editor && !editor.isDestroyed ? editor.view.dom : null;
    const enter = (event: globalThis.KeyboardEvent) => {
      if (event.key !== 'F10' || !event.altKey) return;
      event.preventDefault();
      bar.current?.querySelector<HTMLElement>('[tabindex="0"]')?.focus({ preventScroll: true });
    };
    dom?.addEventListener('keydown', enter);
    return () => dom?.removeEventListener('keydown', enter);
  }, [editor]);

  const move = (event: KeyboardEvent) => {
    // Keys in a popover come by here too.
    if (opened) return;
    if (event.key === 'Escape') editor?.view.focus();
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    const edge = { Home: 0, End: TOOLS.length - 1 }[event.key];
    if (step === undefined && edge === undefined) return;
    event.preventDefault();
    const next = edge ?? (stop + (step ?? 0) + TOOLS.length) % TOOLS.length;
    setStop(next);
    bar.current?.querySelectorAll('button')[next]?.focus({ preventScroll: true });
  };

  return (
    <div ref={bar} role="toolbar" aria-label={props.label} className={styles.toolbar} onKeyDown={move}>
      {TOOLS.map((tool, index) => (
        <button
          key={tool.id}
          type="button"
          tabIndex={index === stop ? 0 : -1}
          title={`${t(tool.label)}  ${keyNames(tool.keys)}`.trimEnd()}
          aria-label={t(tool.label)}
          aria-pressed={tool.opens === 'menu' ? undefined : active.includes(tool.id)}
          aria-haspopup={tool.opens}
          disabled={!editor}
          className={cx(styles.tool, tool.wide && styles.wide)}
          onMouseDown={(event) => event.preventDefault()}
          onFocus={() => setStop(index)}
          onClick={(event) => {
            anchor.current = event.currentTarget;
            editor?.commands.ensureLine();
            if (editor) tool.run?.(editor);
            setOpened(tool.opens && tool);
          }}
        >
          {tool.icon}
          {tool.wide && <span className={styles.toolName}>{t(tool.label)}</span>}
        </button>
      ))}
      {editor && opened?.opens === 'dialog' && (
        <OverlayBoundary onClose={() => setOpened(undefined)}>
          <LinkField editor={editor} onClose={() => setOpened(undefined)} />
        </OverlayBoundary>
      )}
      {editor && opened?.opens === 'menu' && (
        <ToolMenu
          editor={editor}
          label={t(opened.label)}
          isFormat={opened.id === 'format'}
          anchor={anchor}
          onClose={() => setOpened(undefined)}
        />
      )}
    </div>
  );
}

/** The field for a link stands beside the caret, which may have been scrolled away. */
function showCaret(editor: Editor): void {
  editor.commands.scrollIntoView();
}

/** Letters within a word do not, nor does a colleague's typing in other lines. */
function mayChangeStyles(tr: Transaction): boolean {
  if (tr.getMeta(IN_WORD)) return false;
  if (!isRemote(tr) || !tr.selection.empty || !isInline(tr)) return true;
  const { head, $head } = tr.selection;
  return (
    tr.before.resolve(Math.min(tr.mapping.invert().map(head), tr.before.content.size)).parent !== $head.parent
  );
}
