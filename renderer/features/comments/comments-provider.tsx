import { type ReactNode, useEffect, useState } from 'react';
import { CommentsContext, type TextCommentsProps } from '../../editor/comments-slot.tsx';
import { useHasComments } from '../../session/meeting/comments/use-has-comments.ts';
import { LazyView, lazyCode } from '../../ui/lazy-view.tsx';

const COMMENTS = lazyCode(async () => (await import('./text-comments.tsx')).TextComments);

export const preloadComments = COMMENTS.preload;

function LazyComments(props: TextCommentsProps): ReactNode {
  return <LazyView code={COMMENTS} props={props} waiting={null} />;
}

/** Gives texts their comments, once there are any or somebody selects words. */
export function CommentsProvider({ children }: { readonly children: ReactNode }): ReactNode {
  const [hasSelected, setHasSelected] = useState(false);
  const isNeeded = useHasComments() || hasSelected;
  useEffect(() => {
    if (isNeeded) return;
    // A fetch that fails is tried again with the next selection.
    const fetch = (): void => {
      if (getSelection()?.type === 'Range')
        COMMENTS.fetch().then(
          () => setHasSelected(true),
          () => undefined,
        );
    };
    document.addEventListener('selectionchange', fetch);
    return () => document.removeEventListener('selectionchange', fetch);
  }, [isNeeded]);
  return <CommentsContext value={isNeeded ? LazyComments : null}>{children}</CommentsContext>;
}
