// The open meeting's threads. A comment shows at once; where its words stand is worked out off the typing path.

import * as Y from 'yjs';
import { useStore } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { debounce, throttle } from '../../../../shared/base/debounce.ts';
import { readThreads } from '../../../../shared/doc/comments/read-threads.ts';
import { rootOf } from '../../../../shared/doc/schema.ts';
import type { PlacedThread } from '../../../../shared/domain/comments/threads.ts';
import { useOpenMeeting } from '../meeting-context.tsx';

/** Milliseconds. */
export const THREADS_THROTTLE = 400;
/** While a colleague types without a pause. Reading takes as long as there are threads. */
const TYPING_THROTTLE = 2_000;

interface Threads {
  readonly store: StoreApi<readonly PlacedThread[]>;
  /** Up to date. A thread that has not changed is the same object. */
  readonly read: () => readonly PlacedThread[];
}

const known = new WeakMap<Y.Doc, Threads>();

/** Lives as long as the document. */
export function threadsIn(doc: Y.Doc): Threads {
  const threads = known.get(doc) ?? watchThreads(doc);
  known.set(doc, threads);
  return threads;
}

function watchThreads(doc: Y.Doc): Threads {
  const store = createStore<readonly PlacedThread[]>(() => readThreads(doc));
  let isStale = false;
  const read = (): readonly PlacedThread[] => {
    if (!isStale || doc.isDestroyed) return store.getState();
    isStale = false;
    const old = new Map(store.getState().map((thread) => [JSON.stringify(thread), thread]));
    const threads = readThreads(doc).map((thread) => old.get(JSON.stringify(thread)) ?? thread);
    store.setState(threads, true);
    return threads;
  };
  const soon = throttle(read, THREADS_THROTTLE);
  const inPause = debounce(read, THREADS_THROTTLE);
  const whileTyping = throttle(read, TYPING_THROTTLE);
  const comments = rootOf(doc, 'comments');
  comments.observeDeep(() => {
    isStale = true;
    queueMicrotask(read);
  });
  doc.on('update', (_update, _origin, _doc, { local, changed }) => {
    isStale = true;
    if (comments.size === 0) return;
    const isTyping = [...changed.keys()].every((type) => type instanceof Y.Text);
    (local || isTyping ? inPause : soon)();
    if (!local && isTyping) whileTyping();
  });
  return { store, read };
}

export function useThreads(isWanted: (thread: PlacedThread) => boolean): readonly PlacedThread[] {
  const select = useShallow((all: readonly PlacedThread[]) => all.filter(isWanted));
  return useStore(threadsIn(useOpenMeeting().doc).store, select);
}
