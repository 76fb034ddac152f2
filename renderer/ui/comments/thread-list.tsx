import { type ReactNode, useCallback, useRef, useState } from 'react';
import type { PlacedThread } from '../../../shared/domain/comments/threads.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { Button } from '../controls/button.tsx';
import type { Commenting } from './commenting.ts';
import styles from './comments.module.css';
import { ThreadView } from './thread-view.tsx';

/** It is open, or something is being written in it. `drafts` are the fields that have a draft. */
export function isInUse({ id, state, first, rest }: PlacedThread, drafts: readonly string[]): boolean {
  return (
    state === 'open' ||
    drafts.includes(`reply-${id}`) ||
    [first, ...rest].some((entry) => drafts.includes(entry.id))
  );
}

/** Threads on a proposal or a whole meeting. Those that are not in use are folded away. */
export function ThreadList(props: {
  readonly threads: readonly PlacedThread[];
  readonly commenting: Commenting;
  readonly hasTitles?: boolean;
}): ReactNode {
  const { threads, commenting } = props;
  const list = useRef<HTMLDivElement>(null);
  const [isUnfolded, setUnfolded] = useState(false);
  const onLeave = useCallback(() => list.current?.focus({ preventScroll: true }), []);
  const drafts = commenting.useDraftFields();
  const count = threads.filter(({ state }) => state !== 'open').length;
  return (
    <div ref={list} tabIndex={-1} className={styles.threads}>
      {threads
        .filter((thread) => isUnfolded || isInUse(thread, drafts))
        .map((thread) => (
          <ThreadView
            key={thread.id}
            thread={thread}
            commenting={commenting}
            hasTitle={props.hasTitles ?? false}
            onLeave={onLeave}
          />
        ))}
      {count > 0 && (
        <div className={styles.acts}>
          <Button
            size="sm"
            variant="quiet"
            aria-expanded={isUnfolded}
            onPress={() => setUnfolded(!isUnfolded)}
          >
            {t('comments.resolved', { count })}
          </Button>
        </div>
      )}
    </div>
  );
}
