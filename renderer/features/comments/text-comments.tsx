// The comments of one text: marks on the words, a button beside a selection, and the threads below, where nothing moves
// under the caret when one arrives.

import { MessageSquare, MessageSquarePlus } from 'lucide-react';
import { type CSSProperties, type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react';
import { debounce } from '../../../shared/base/debounce.ts';
import { parseSelected, placeOfText, selectWords } from '../../../shared/doc/comments/anchors.ts';
import type { Passage } from '../../../shared/domain/comments/comment.ts';
import type { CommentId } from '../../../shared/domain/ids.ts';
import { t } from '../../../shared/i18n/translate.ts';
import type { TextCommentsProps } from '../../editor/comments-slot.tsx';
import { useCommenting } from '../../session/meeting/comments/use-commenting.ts';
import { useThreads } from '../../session/meeting/comments/use-threads.ts';
import { useKeptEntry } from '../../session/meeting/saving/use-kept-entry.ts';
import { ThreadList } from '../../ui/comments/thread-list.tsx';
import { bindKeys } from '../../ui/keyboard/bind-keys.ts';
import { keyNames } from '../../ui/keyboard/kbd.tsx';
import { KEYS, toBinding } from '../../ui/keyboard/shortcuts.ts';
import { NewComment } from './new-comment.tsx';
import { fieldIn, selectionIn, shownLines, toLineRanges } from './shown-lines.ts';
import styles from './text-comments.module.css';
import { useHighlights } from './use-highlights.ts';

/** Milliseconds for which the selection rests before the button follows it. */
const REST = 150;
/** Pixels between the end of a selection and the button: room for a phone's handle. */
const CLEARANCE = 20;

interface Props extends TextCommentsProps {
  /** The shortcut for a new comment was pressed before this was on screen. */
  readonly isAsked: boolean;
}

/** Nothing for a text that is not an item's. */
export function TextComments(props: Props): ReactNode {
  const place = placeOfText(props.text);
  return place && <ItemComments key={`${place.item} ${place.field}`} {...props} {...place} />;
}

function ItemComments(props: Props & Pick<Passage, 'item' | 'field'>): ReactNode {
  const { text, frame, item, field } = props;
  const commenting = useCommenting();
  const { readOnly } = commenting;
  const threads = useThreads(({ passage }) => passage?.item === item && passage.field === field);
  const draft = `comment-${item}-${field}`;
  const [[kept = ''], keep] = useKeptEntry(`${draft}-words`);
  const selected = kept === '' || readOnly ? null : parseSelected(kept);
  const [starts, setStarts] = useState(0);
  /** With the thread that the caret is in, or else for a new comment. */
  const [offer, setOffer] = useState<{ readonly place: CSSProperties; readonly thread?: CommentId } | null>(
    null,
  );
  const [focused, setFocused] = useState<CommentId>();
  const active = offer?.thread ?? focused;
  const marks = useHighlights(props, threads, active);
  const root = useRef<HTMLDivElement>(null);

  const start = (): boolean => {
    const shown = fieldIn(frame.current);
    const range = selectionIn(shown);
    const words =
      shown && range && !readOnly && selectWords(text, toLineRanges(shownLines(text, shown), range));
    if (!words) return false;
    keep([JSON.stringify(words)]);
    setStarts(starts + 1);
    setOffer(null);
    return true;
  };
  const onShortcut = useEffectEvent((event: KeyboardEvent) => start() && event.preventDefault());
  const onAsked = useEffectEvent(start);
  useEffect(() => void (props.isAsked && onAsked()), [props.isAsked]);
  const follow = useEffectEvent(() => {
    const range = selectionIn(fieldIn(frame.current));
    const thread = range?.collapsed
      ? marks.current.find((mark) => mark.range.isPointInRange(range.startContainer, range.startOffset))?.id
      : undefined;
    const isOffered = range && (thread || (!readOnly && range.toString().trim() !== ''));
    if (!isOffered || !root.current) return setOffer(null);
    const [words, box] = [range.getBoundingClientRect(), root.current.getBoundingClientRect()];
    const room = Math.max(0, box.right - words.right - CLEARANCE);
    const place = { top: words.bottom - box.top, '--room': `${room}px` };
    setOffer({ place, ...(thread && { thread }) });
  });
  useEffect(() => {
    const soon = debounce(() => follow(), REST);
    const unbind = bindKeys({ [toBinding(KEYS.comment)]: (event) => onShortcut(event) }, { capture: true });
    document.addEventListener('selectionchange', soon);
    follow();
    return () => {
      document.removeEventListener('selectionchange', soon);
      soon.cancel();
      unbind();
    };
  }, []);

  const showThread = (id: CommentId): void => {
    root.current?.querySelector<HTMLElement>(`[data-id="${CSS.escape(id)}"]`)?.focus();
    setOffer(null);
  };
  return (
    <div ref={root} className={styles.root}>
      {offer && (
        <button
          type="button"
          className={styles.offer}
          style={offer.place}
          title={offer.thread ? undefined : keyNames(KEYS.comment)}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => (offer.thread ? showThread(offer.thread) : start())}
        >
          {offer.thread ? <MessageSquare size={14} /> : <MessageSquarePlus size={14} />}
          {t(offer.thread ? 'comments.show' : 'comments.submit')}
        </button>
      )}
      {(selected || threads.length > 0) && (
        <section
          aria-label={t('comments.on', { title: props.label })}
          className={styles.comments}
          onFocus={({ target }) =>
            setFocused(target.closest<HTMLElement>('[data-id]')?.dataset.id as CommentId)
          }
          onBlur={() => setFocused(undefined)}
        >
          {selected && (
            <NewComment
              key={starts}
              selected={selected}
              field={draft}
              autoFocus={starts > 0}
              onClose={() => {
                keep([]);
                fieldIn(frame.current)?.focus();
              }}
            />
          )}
          <ThreadList threads={threads} commenting={commenting} active={active} />
        </section>
      )}
    </div>
  );
}
