import { type ReactNode, useRef, useState } from 'react';
import { compare } from '../../../shared/base/sorted.ts';
import { addComment } from '../../../shared/doc/commands/comments.ts';
import { parseSelected } from '../../../shared/doc/comments/anchors.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { useCommenting } from '../../session/meeting/comments/use-commenting.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useKeptEntry } from '../../session/meeting/saving/use-kept-entry.ts';
import { useServices } from '../../session/services.tsx';
import { CommentForm } from '../../ui/comments/comment-form.tsx';
import styles from '../../ui/comments/comments.module.css';
import { announce } from '../../ui/overlays/live-region.tsx';
import { NewComment } from './new-comment.tsx';
import { type Draft, useDrafts } from './use-drafts.ts';

/** The drafts that no thread shows. */
export function UnsentComments(): ReactNode {
  const drafts = useDrafts().filter(({ isInThread }) => !isInThread);
  /** It stays while its field is empty. */
  const [edited, setEdited] = useState<Draft | null>(null);
  const list = useRef<HTMLDivElement>(null);
  const isEmptied = edited && !drafts.some(({ field }) => field === edited.field);
  const shown = isEmptied ? [...drafts, edited].sort((a, b) => compare(a.field, b.field)) : drafts;
  const close = (): void => {
    list.current?.focus({ preventScroll: true });
    setEdited(null);
  };
  return (
    <div ref={list} tabIndex={-1} className={styles.threads}>
      {shown.map((draft) => {
        const label = [t('comments.unsent.title'), draft.title].filter(Boolean).join(' · ');
        return (
          <section
            key={draft.field}
            aria-label={label}
            className={styles.unsent}
            onFocus={() => setEdited(draft)}
          >
            <p className={styles.by}>{label}</p>
            <DraftForm draft={draft} onClose={close} />
          </section>
        );
      })}
    </div>
  );
}

function DraftForm({ draft, onClose }: { readonly draft: Draft; readonly onClose: () => void }): ReactNode {
  const { field, on } = draft;
  const { doc } = useOpenMeeting();
  const { newId } = useServices();
  const commenting = useCommenting();
  const [[text]] = useKeptEntry(field);
  const [[words = ''], keepWords] = useKeptEntry(`${field}-words`);
  if (commenting.readOnly) return <p className={styles.text}>{text}</p>;
  if ('item' in on) {
    const selected = parseSelected(words);
    const close = (): void => {
      keepWords([]);
      onClose();
    };
    return (
      <>
        {draft.isStranded && <p className={styles.notice}>{t('comments.itemDeleted')}</p>}
        {selected && <NewComment selected={selected} field={field} onClose={close} />}
      </>
    );
  }
  const send = (said: string): boolean => {
    const isSent =
      'thread' in on
        ? commenting.reply(on.thread, said)
        : addComment(doc, newId, on.proposal, commenting.written(said)) !== null;
    if (!isSent) return false;
    announce(t('comments.added'));
    onClose();
    return true;
  };
  return (
    <>
      {'thread' in on && <p className={styles.notice}>{t('comments.threadGone')}</p>}
      <CommentForm
        commenting={commenting}
        label={t('thread' in on ? 'comments.replyField' : 'comments.field')}
        verb={t('thread' in on ? 'comments.reply' : 'comments.submit')}
        field={field}
        autoFocus={false}
        refusal={t('comments.proposalDeleted')}
        onText={send}
        onClose={onClose}
      />
    </>
  );
}
