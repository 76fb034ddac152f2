// Marks the words of open threads. The browser paints them (CSS Custom Highlights), so the editor has nothing to do.

import { type RefObject, useEffect, useRef } from 'react';
import { throttle } from '../../../shared/base/debounce.ts';
import type { PlacedThread } from '../../../shared/domain/comments/threads.ts';
import type { CommentId } from '../../../shared/domain/ids.ts';
import type { TextCommentsProps } from '../../editor/comments-slot.tsx';
import { highlightOf } from '../../editor/highlight.ts';
import { THREADS_THROTTLE, threadsIn } from '../../session/meeting/comments/use-threads.ts';
import { fieldIn, shownLines, toPageRanges } from './shown-lines.ts';

export type Marks = readonly { readonly id: CommentId; readonly range: Range }[];

export function useHighlights(
  { text, frame }: TextCommentsProps,
  threads: readonly PlacedThread[],
  active: CommentId | undefined,
): RefObject<Marks> {
  const marks = useRef<Marks>([]);
  const open = threads.flatMap(({ id, state }) => (state === 'open' ? id : [])).join(' ');
  useEffect(() => {
    const [field, { doc }] = [fieldIn(frame.current), text];
    if (!field || !doc || open === '') return;
    const ids = new Set(open.split(' '));
    const paint = (next: Marks): void => {
      const of = (id: CommentId): Highlight => highlightOf(id === active ? 'comment-active' : 'comment');
      if (typeof Highlight !== 'undefined') {
        for (const { id, range } of marks.current) of(id).delete(range);
        for (const { id, range } of next) of(id).add(range);
      }
      marks.current = next;
    };
    const look = (): void => {
      const lines = shownLines(text, field);
      const own = threadsIn(doc)
        .read()
        .filter(({ id }) => ids.has(id));
      paint(
        own.flatMap(({ id, passage }) =>
          toPageRanges(lines, passage?.ranges ?? []).map((range) => ({ id, range })),
        ),
      );
    };
    const soon = throttle(look, THREADS_THROTTLE);
    const observer = new MutationObserver(() => soon());
    observer.observe(field, { subtree: true, childList: true, characterData: true });
    look();
    return () => {
      observer.disconnect();
      soon.cancel();
      paint([]);
    };
  }, [text, frame, open, active]);
  return marks;
}
