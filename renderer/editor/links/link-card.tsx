// Where a link goes, and what can be done with it: shown below the link that the pointer or the caret rests on.

import type { Editor, EditorEvents } from '@tiptap/core';
import { Copy, ExternalLink, Heading, Pencil, Unlink } from 'lucide-react';
import { type RefObject, useEffect, useRef, useState } from 'react';
import { t } from '../../../shared/i18n/translate.ts';
import { safeHref } from '../../../shared/text/safe-href.ts';
import { copyText } from '../../platform/copy-text.ts';
import { IconButton } from '../../ui/controls/button.tsx';
import { shortcutKey } from '../../ui/keyboard/bind-keys.ts';
import { IS_MAC } from '../../ui/keyboard/shortcuts.ts';
import { announce } from '../../ui/overlays/live-region.tsx';
import styles from './link-card.module.css';
import { LinkField } from './link-field.tsx';
import { useTitle } from './use-title.ts';

/** The pointer only passes when it is shorter on a link, or off it, milliseconds. */
const REST = 350;

interface ShownLink {
  readonly element: HTMLElement;
  readonly href: string;
  readonly left: number;
  readonly top: number;
}

export function LinkCard(props: {
  readonly editor: Editor;
  /** Holds text and card. */
  readonly frame: RefObject<HTMLElement | null>;
  readonly openLink: (url: string) => void;
  readonly readTitle?: ((url: string) => Promise<string>) | null | undefined;
}) {
  const { editor, frame, readTitle } = props;
  const card = useRef<HTMLDivElement>(null);
  const [link, setLink] = useState<ShownLink | null>(null);
  const [editing, setEditing] = useState(false);
  const lookup = useTitle(editor, readTitle);

  useEffect(() => {
    const around = frame.current;
    if (!around) return;
    return watchLinks(editor, around, card, setLink);
  }, [editor, frame]);

  useEffect(() => {
    if (editor.isDestroyed) return;
    const { dom } = editor.view;
    const open = (event: KeyboardEvent) => {
      if (!asksForLink(editor, event)) return;
      event.preventDefault();
      editor.commands.scrollIntoView();
      setEditing(true);
    };
    dom.addEventListener('keydown', open);
    return () => dom.removeEventListener('keydown', open);
  }, [editor]);

  if (editing) return <LinkField editor={editor} onClose={() => setEditing(false)} />;
  if (!link) return null;
  const { host, rest } = partsOf(link.href);
  // The link of a ticket is derived, so there is nothing to edit.
  const isStored = link.element.dataset.ticket === undefined;
  /** With the caret in the link, which is what the editor's commands go by. */
  const atLink = () => editor.chain().setTextSelection(editor.view.posAtDOM(link.element, 0) + 1);
  const copy = () => {
    void copyText(link.href).then((copied) =>
      announce(copied ? t('editor.link.copied') : t('editor.link.copyBlocked')),
    );
    setLink(null);
  };
  return (
    <section
      ref={card}
      aria-label={t('editor.link.to', { host })}
      className={styles.card}
      style={{ left: link.left, top: link.top }}
    >
      <span className={styles.address} title={link.element.title || link.href}>
        <b>{host}</b>
        {link.element.title ? ` ${link.element.title}` : rest}
      </span>
      {lookup.problem?.link === link.element && (
        <span role="alert" className={styles.problem}>
          {lookup.problem.words}
        </span>
      )}
      <IconButton
        size="sm"
        label={t('common.open')}
        shortcut={t('editor.link.click', { key: 'Ctrl' })}
        icon={<ExternalLink size={14} />}
        onPress={() => props.openLink(link.href)}
      />
      <IconButton size="sm" label={t('editor.link.copy')} icon={<Copy size={14} />} onPress={copy} />
      {isStored && readTitle && /^https?:/i.test(link.href) && (
        <IconButton
          size="sm"
          label={t('editor.link.useTitle')}
          icon={<Heading size={14} />}
          isDisabled={lookup.isBusy}
          onPress={() => void lookup.name(link).then((named) => named && setLink(null))}
        />
      )}
      {isStored && (
        <>
          <IconButton
            size="sm"
            label={t('editor.link.edit')}
            shortcut="Ctrl K"
            icon={<Pencil size={14} />}
            onPress={() => {
              atLink().run();
              setLink(null);
              setEditing(true);
            }}
          />
          <IconButton
            size="sm"
            label={t('editor.link.remove')}
            icon={<Unlink size={14} />}
            onPress={() => {
              atLink().extendMarkRange('link').unsetLink().focus().run();
              setLink(null);
            }}
          />
        </>
      )}
    </section>
  );
}

/** Without selected words and outside a link, Ctrl K is the app's search. */
function asksForLink({ state: { doc, selection } }: Editor, event: KeyboardEvent): boolean {
  if (shortcutKey(event) !== 'k' || !(IS_MAC ? event.metaKey : event.ctrlKey) || event.altKey) return false;
  const { nodeBefore, nodeAfter } = selection.$from;
  const isInLink = nodeBefore?.marks.some(
    (mark) => mark.type.name === 'link' && mark.isInSet(nodeAfter?.marks ?? []),
  );
  return event.shiftKey || isInLink || doc.textBetween(selection.from, selection.to) !== '';
}

/** "example.org" and "/plans/2026": the host is what says whether to trust it. */
function partsOf(href: string): { readonly host: string; readonly rest: string } {
  const url = new URL(href);
  if (url.host === '') return { host: decodeURI(url.pathname), rest: '' };
  const rest = url.pathname + url.search + url.hash;
  return { host: url.host.replace(/^www\./, ''), rest: rest === '/' ? '' : rest };
}

function watchLinks(
  editor: Editor,
  frame: HTMLElement,
  card: RefObject<HTMLElement | null>,
  show: (link: ShownLink | null) => void,
): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const soon = (pointed?: HTMLElement | null) => {
    clearTimeout(timer);
    timer = setTimeout(() => {
      const element = pointed ?? linkAtCaret(editor);
      show(element && shownLink(element, frame));
    }, REST);
  };
  const point = (event: PointerEvent) => {
    const { target } = event;
    if (!(target instanceof Element)) return;
    if (card.current?.contains(target)) clearTimeout(timer);
    else soon(target.closest<HTMLElement>('.ProseMirror :is(a, [data-ticket])'));
  };
  const rest = () => {
    if (!card.current?.contains(document.activeElement)) soon();
  };
  const follow = ({ transaction }: EditorEvents['transaction']) => {
    if (transaction.docChanged || transaction.selectionSet) rest();
  };
  const leave = (event: KeyboardEvent) => {
    if (event.key !== 'Escape' || !card.current) return;
    event.preventDefault();
    event.stopPropagation();
    clearTimeout(timer);
    show(null);
    editor.commands.focus();
  };
  const events = new AbortController();
  const { signal } = events;
  frame.addEventListener('pointerover', point, { signal });
  frame.addEventListener('pointerleave', rest, { signal });
  frame.addEventListener('keydown', leave, { signal, capture: true });
  frame.addEventListener('focusout', rest, { signal });
  editor.on('transaction', follow);
  return () => {
    events.abort();
    clearTimeout(timer);
    editor.off('transaction', follow);
  };
}

function linkAtCaret(editor: Editor): HTMLElement | null {
  if (editor.isDestroyed) return null;
  const { view, state } = editor;
  if (!view.hasFocus() || !state.selection.empty) return null;
  const { node } = view.domAtPos(state.selection.head);
  const element = node instanceof Element ? node : node.parentElement;
  return element?.closest<HTMLElement>(editor.isActive('link') ? 'a' : '[data-ticket]') ?? null;
}

function shownLink(element: HTMLElement, frame: HTMLElement): ShownLink | null {
  const href = safeHref(element.getAttribute('href') ?? element.dataset.ticket ?? '');
  if (!href || !element.isConnected) return null;
  const origin = frame.getBoundingClientRect();
  const last = [...element.getClientRects()].at(-1) ?? element.getBoundingClientRect();
  return { element, href, left: Math.max(0, last.left - origin.left), top: last.bottom - origin.top + 2 };
}
