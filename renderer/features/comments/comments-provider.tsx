import { createContext, type ReactNode, use, useEffect, useState } from 'react';
import { CommentsContext, type TextCommentsProps } from '../../editor/comments-slot.tsx';
import { useHasComments } from '../../session/meeting/comments/use-has-comments.ts';
import { holdTyping } from '../../ui/hold-typing.ts';
import { bindKeys } from '../../ui/keyboard/bind-keys.ts';
import { KEYS, toBinding } from '../../ui/keyboard/shortcuts.ts';
import { LazyView, lazyCode } from '../../ui/lazy-view.tsx';

// Together, so that the notice has arrived whenever a comment can be written.
const load = () => Promise.all([import('./text-comments.tsx'), import('./stranded-notice.tsx')]);
const COMMENTS = lazyCode(async () => (await load())[0].TextComments);
const NOTICE = lazyCode(async () => (await load())[1].StrandedNotice);

export const preloadComments = COMMENTS.preload;

const AskedContext = createContext(false);

function LazyComments(props: TextCommentsProps): ReactNode {
  return <LazyView code={COMMENTS} props={{ ...props, isAsked: use(AskedContext) }} waiting={null} />;
}

/** Whether the shortcut for a comment was pressed on the present selection before the texts' comments were mounted. */
function useEarlyShortcut(isNeeded: boolean): boolean {
  const [isAsked, setAsked] = useState(false);
  useEffect(() => {
    const ask = (event: KeyboardEvent): void => {
      const selection = getSelection();
      const text = selection?.anchorNode?.parentElement?.closest('[data-findable]');
      if ((isNeeded && COMMENTS.loaded) || selection?.type !== 'Range' || !text) return;
      event.preventDefault();
      // Or else the comment would replace the selected words.
      holdTyping({ work: COMMENTS.fetch(), onCancel: () => setAsked(false) });
      setAsked(true);
    };
    return bindKeys({ [toBinding(KEYS.comment)]: ask }, { capture: true });
  }, [isNeeded]);
  useEffect(() => {
    if (!isAsked) return;
    const forget = (): void => setAsked(false);
    const listening = new AbortController();
    for (const type of ['pointerdown', 'focusin'])
      window.addEventListener(type, forget, { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, [isAsked]);
  return isAsked;
}

/** Gives texts their comments, once there are any or somebody selects words. */
export function CommentsProvider({ children }: { readonly children: ReactNode }): ReactNode {
  const [hasSelected, setHasSelected] = useState(false);
  const hasComments = useHasComments();
  const isNeeded = hasComments || hasSelected;
  const isAsked = useEarlyShortcut(isNeeded);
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
  return (
    <CommentsContext value={isNeeded ? LazyComments : null}>
      <AskedContext value={isAsked}>{children}</AskedContext>
      {hasComments && <LazyView code={NOTICE} props={{}} waiting={null} />}
    </CommentsContext>
  );
}
