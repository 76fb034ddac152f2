// What people say about a proposal before it has a place: threads on its card.

import type { ReactNode } from 'react';
import { addComment } from '../../../../shared/doc/commands/comments.ts';
import type { ProposalId } from '../../../../shared/domain/ids.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useCommenting } from '../../../session/meeting/comments/use-commenting.ts';
import { useThreads } from '../../../session/meeting/comments/use-threads.ts';
import { CommentForm } from '../../../ui/comments/comment-form.tsx';
import { ThreadList } from '../../../ui/comments/thread-list.tsx';
import { announce } from '../../../ui/overlays/live-region.tsx';
import { usePlan } from '../plan-context.tsx';
import styles from './comments.module.css';

export function ProposalComments(props: {
  readonly proposal: ProposalId;
  readonly title: string;
  readonly onClose: () => void;
}): ReactNode {
  const { proposal, title } = props;
  const { doc, newId } = usePlan();
  const commenting = useCommenting();
  const threads = useThreads(({ first }) => first.proposal === proposal);
  const add = (text: string): boolean => {
    const isAdded = addComment(doc, newId, proposal, commenting.written(text)) !== null;
    if (isAdded) announce(t('comments.added'));
    return isAdded;
  };
  return (
    <section className={styles.comments} aria-label={t('comments.on', { title })}>
      <ThreadList threads={threads} commenting={commenting} />
      {!commenting.readOnly && (
        <CommentForm
          commenting={commenting}
          label={t('comments.field')}
          verb={t('comments.submit')}
          field={proposal}
          onText={add}
          onClose={props.onClose}
        />
      )}
    </section>
  );
}
