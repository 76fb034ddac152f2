import { type ReactNode, useEffect, useRef, useState } from 'react';
import type * as Y from 'yjs';
import { closedLines, mayWithhold } from '../../shared/doc/moved-lines.ts';
import { readShownLines } from '../../shared/doc/read-minutes.ts';
import type { Person } from '../../shared/domain/meeting.ts';
import { RichTextView } from '../ui/text/rich-text-view.tsx';
import { CommentsSlot } from './comments-slot.tsx';
import styles from './editor.module.css';
import { anchorScroll } from './scroll-anchor.ts';
import { markSpeakers } from './speakers/speaker-marks.ts';

/** A text as it is, following its changes, never changing it. `reason` says why it cannot be edited. */
export function StaticText(props: {
  readonly text: Y.XmlFragment;
  readonly label: string;
  readonly people: readonly Person[];
  readonly heading?: ReactNode;
  readonly reason?: string | undefined;
}) {
  const { text, people } = props;
  const frame = useRef<HTMLElement>(null);
  const shown = useRef<HTMLDivElement>(null);
  const [content, setContent] = useState(() => readShownLines(text));
  useEffect(() => {
    let closed = '';
    const readClosed = (): string => [...closedLines(text).keys()].join();
    const read = (): void => {
      closed = readClosed();
      setContent(readShownLines(text));
    };
    const onChange = (transaction: Y.Transaction): void => {
      if (mayWithhold(transaction, text) && closed !== readClosed()) read();
    };
    read();
    text.observeDeep(read);
    text.doc?.on('afterTransaction', onChange);
    return () => {
      text.unobserveDeep(read);
      text.doc?.off('afterTransaction', onChange);
    };
  }, [text]);
  useEffect(() => void (frame.current && anchorScroll(frame.current)), []);
  useEffect(() => (shown.current ? markSpeakers(shown.current, people) : undefined), [people]);
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset is for controls, and a page has too many texts for landmarks
    <section ref={frame} role="group" aria-label={props.label}>
      {props.heading && <div className={styles.head}>{props.heading}</div>}
      {props.reason && (
        <p role="note" className={styles.reason}>
          {props.reason}
        </p>
      )}
      <div ref={shown} tabIndex={-1} className={styles.shown} data-findable>
        <RichTextView doc={content} people={people} />
      </div>
      <CommentsSlot text={text} label={props.label} frame={frame} />
    </section>
  );
}
