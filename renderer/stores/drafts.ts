// The fields of this window that hold text which is not stored yet. While there is one, nothing says "Saved".

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Dispose } from '../../shared/base/disposer.ts';

export interface Draft {
  /** Stores the text now. Absent where only the user can say that it is complete. */
  readonly save?: () => void;
}

export const drafts: StoreApi<readonly Draft[]> = createStore<readonly Draft[]>(() => []);

export function holdDraft(draft: Draft): Dispose {
  drafts.setState((all) => [...all, draft], true);
  return () => drafts.setState((all) => all.filter((other) => other !== draft), true);
}

/** Whether none is left afterwards. */
export function saveDrafts(): boolean {
  for (const draft of drafts.getState()) draft.save?.();
  return drafts.getState().length === 0;
}

/** For text that has left its field and is on its way to the disk. */
export function holdUntil<T>(stored: Promise<T>): Promise<T> {
  return stored.finally(holdDraft({}));
}
