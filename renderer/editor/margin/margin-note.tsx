import { X } from 'lucide-react';
import { type ReactNode, useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { t } from '../../../shared/i18n/translate.ts';
import { IconButton } from '../../ui/controls/button.tsx';
import styles from './margin.module.css';
import { marginOf } from './margin.ts';
import type { Note } from './note.ts';

interface MarginNoteProps {
  /** Holds the text, and is on the page already. */
  readonly frame: HTMLElement;
  readonly words: Note['words'];
  readonly label: string;
  readonly icon: ReactNode;
  readonly startsOpen?: boolean;
  /** Marks its words while they are near the view, until the result is called. */
  readonly mark?: (isActive: boolean) => () => void;
  /** Gives the focus back to the words. */
  readonly onLeave: () => void;
  readonly children: ReactNode;
}

/** A card beside some words. In a narrow window it is a marker, which opens it as a sheet. Out of view it is nothing. */
export function MarginNote(props: MarginNoteProps): ReactNode {
  const { frame, label, startsOpen } = props;
  const margin = marginOf(frame);
  const { store } = margin;
  const words = useRef(props.words);
  const [note] = useState<Note>(() => ({ frame, words: () => words.current(), element: null }));
  const isWide = useStore(store, (state) => state.isWide);
  const isActive = useStore(store, ({ active }) => active === note);
  const isOpen = useStore(store, (state) => state.isOpen && state.active === note);
  const isDrawn = useStore(store, ({ drawn }) => drawn.has(note));
  const hasCard = isDrawn && (isWide || isOpen);
  const card = useRef<HTMLElement>(null);
  const open = (): void => store.setState({ active: note, isOpen: true });
  const close = (): void => void (isOpen && store.setState({ isOpen: false }));
  const leave = (): void => {
    props.onLeave();
    close();
  };
  useLayoutEffect(() => {
    words.current = props.words;
    margin.refresh();
  });
  useLayoutEffect(() => margin.add(note), [margin, note]);
  useLayoutEffect(() => {
    if (startsOpen) store.setState({ active: note, isOpen: true });
  }, [store, note, startsOpen]);
  useEffect(() => (hasCard && card.current ? margin.watch(card.current) : undefined), [margin, hasCard]);
  useEffect(() => {
    if (!isOpen || !hasCard || card.current?.contains(document.activeElement)) return;
    // A comment that is being written goes on at its end.
    const field = card.current?.querySelector('textarea');
    (field ?? card.current)?.focus({ preventScroll: true });
    field?.setSelectionRange(field.value.length, field.value.length);
  }, [isOpen, hasCard]);
  const isMarked = useStore(store, ({ marked }) => marked.has(note));
  const mark = useEffectEvent((isStrong: boolean) => props.mark?.(isStrong));
  useEffect(() => (isMarked ? mark(isActive) : undefined), [isMarked, isActive]);
  if (!isDrawn) return null;
  return (
    <div
      ref={(element) => {
        note.element = element;
      }}
      className={styles.note}
      data-active={isActive || undefined}
    >
      {!isWide && (
        <button
          type="button"
          className={styles.marker}
          aria-label={label}
          aria-expanded={isOpen}
          onFocus={({ target }) =>
            !isActive && target.matches(':focus-visible') && store.setState({ active: note, isOpen: false })
          }
          onClick={isOpen ? close : open}
        >
          {props.icon}
        </button>
      )}
      {hasCard && (
        <article
          ref={card}
          // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, and has no buttons for a viewer
          tabIndex={0}
          aria-label={label}
          className={isWide ? styles.card : styles.sheet}
          data-open={isOpen || undefined}
          // A card must not move between the press and the release of a pointer.
          onFocus={({ target }) => target.matches(':focus-visible') && open()}
          onClick={open}
          onBlur={({ relatedTarget }) => relatedTarget && !note.element?.contains(relatedTarget) && close()}
          onKeyDown={({ key }) => key === 'Escape' && leave()}
        >
          {props.children}
          {!isWide && (
            <IconButton
              size="sm"
              label={t('common.close')}
              hideTooltip
              icon={<X size={16} />}
              onPress={leave}
            />
          )}
        </article>
      )}
    </div>
  );
}
