import { memo, type ReactNode, useRef, useState } from 'react';
import type { ThreadAction } from '../../../shared/domain/comments/comment.ts';
import {
  isClosing,
  isOpenSuggestion,
  isWritten,
  type PlacedThread,
} from '../../../shared/domain/comments/threads.ts';
import { shownName } from '../../../shared/i18n/display-names.ts';
import type { MessageKey } from '../../../shared/i18n/message.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { Button } from '../controls/button.tsx';
import { announce } from '../overlays/live-region.tsx';
import { useToasts } from '../overlays/toast.tsx';
import { CommentForm } from './comment-form.tsx';
import { CommentView } from './comment-view.tsx';
import type { Commenting } from './commenting.ts';
import styles from './comments.module.css';

interface ThreadViewProps {
  readonly thread: PlacedThread;
  readonly commenting: Commenting;
  /** Says which item or proposal it is on. */
  readonly hasTitle: boolean;
  /** Called before the thread goes out of sight with the focus in it. */
  readonly onLeave: () => void;
}

export const ThreadView = memo(function ThreadView(props: ThreadViewProps): ReactNode {
  const { thread, commenting, onLeave } = props;
  const { id, first, rest, quote } = thread;
  const { useDraft, readOnly } = commenting;
  const field = `reply-${id}`;
  const [[unsent]] = useDraft(field);
  const [reply, setReply] = useState<'kept' | 'asked' | null>(unsent ? 'kept' : null);
  const card = useRef<HTMLDivElement>(null);
  const { show } = useToasts();
  const notice = noticeOf(thread);
  // An edit is worth a line only where it says why the thread is open again.
  const later = rest.filter(({ action }, i) => action !== 'edit' || rest.slice(0, i).some(isClosing));
  const entries = isWritten(first) ? [first, ...later] : later;
  const keepFocus = (): void => card.current?.focus({ preventScroll: true });
  const closeReply = (): void => {
    keepFocus();
    setReply(null);
  };
  const act = (action: ThreadAction): void => {
    onLeave();
    const refusal = commenting.act(id, action);
    if (refusal) show({ text: t(refusal), subject: 'meeting' });
    else announce(t(`comments.did.${action}`));
  };
  return (
    <div ref={card} tabIndex={-1} data-id={id} className={styles.thread}>
      {props.hasTitle && <p className={styles.by}>{thread.title}</p>}
      {quote && (
        <blockquote dir="auto" className={styles.quote}>
          {quote}
        </blockquote>
      )}
      {notice && <p className={styles.notice}>{t(notice)}</p>}
      <ul
        className={styles.list}
        aria-label={t('comments.thread', { name: shownName(entries[0]?.by ?? '') })}
      >
        {entries.map((comment) => (
          <CommentView
            key={comment.id}
            comment={comment}
            commenting={commenting}
            keepFocus={entries.length > 1 ? keepFocus : onLeave}
          />
        ))}
      </ul>
      {!readOnly && reply && (
        <CommentForm
          commenting={commenting}
          label={t('comments.replyField')}
          verb={t('comments.reply')}
          field={field}
          autoFocus={reply === 'asked'}
          onText={(text) => {
            const isSent = commenting.reply(id, text);
            if (isSent) closeReply();
            return isSent;
          }}
          onClose={closeReply}
        />
      )}
      {!readOnly && !reply && (
        <div className={styles.acts}>
          {actionsOf(thread).map((action) => (
            <Button key={action} size="sm" onPress={() => act(action)}>
              {t(`comments.action.${action}`)}
            </Button>
          ))}
          <Button size="sm" variant="quiet" onPress={() => setReply('asked')}>
            {t('comments.reply')}
          </Button>
        </div>
      )}
    </div>
  );
});

function actionsOf(thread: PlacedThread): readonly ThreadAction[] {
  if (isOpenSuggestion(thread)) return noticeOf(thread) ? ['reject'] : ['accept', 'reject'];
  if (thread.state === 'accepted') return [];
  return [thread.state === 'open' ? 'resolve' : 'reopen'];
}

function noticeOf(thread: PlacedThread): MessageKey | null {
  const { passage, isAccepted, isDisputed, isItemDeleted } = thread;
  if (isItemDeleted) return 'comments.itemDeleted';
  if (isDisputed) return 'comments.disputed';
  if (!passage || isAccepted) return null;
  if (passage.words === '') return 'comments.textDeleted';
  const isChanged = passage.isChanged || passage.ranges.length > 1;
  return isOpenSuggestion(thread) && isChanged ? 'comments.textChanged' : null;
}
