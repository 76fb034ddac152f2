import { useCallback, useSyncExternalStore } from 'react';
import { rootOf } from '../../../../shared/doc/schema.ts';
import { useOpenMeeting } from '../meeting-context.tsx';

/** Whether anybody has ever commented in the open meeting. It needs none of the code of comments. */
export function useHasComments(): boolean {
  const comments = rootOf(useOpenMeeting().doc, 'comments');
  const watch = useCallback(
    (changed: () => void) => {
      comments.observe(changed);
      return () => comments.unobserve(changed);
    },
    [comments],
  );
  return useSyncExternalStore(watch, () => comments.size > 0);
}
