import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { StoredMeeting } from '../../../storage/stored-meeting.ts';
import type { SaveStatus } from '../../../storage/update-log.ts';

export interface SaveState extends Pick<SaveStatus, 'state' | 'problem'> {
  /** Tries again at once, after a failure. */
  readonly retry: () => void;
}

const CALM = 300;

/**
 * What screens say of saving. "Saved" goes the moment something is not, and comes back once nothing was written for 300 ms:
 * so it is never a lie, and whoever types on changes nothing on the screen by it.
 */
export function followSaving(stored: StoredMeeting): { saving: StoreApi<SaveState>; dispose: Dispose } {
  const { state, problem } = stored.status;
  const saving = createStore<SaveState>(() => ({ state, problem, retry: stored.retry }));
  let timer: ReturnType<typeof setTimeout> | undefined;
  const off = stored.onStatus(({ state, problem }) => {
    clearTimeout(timer);
    if (state === 'saved') timer = setTimeout(() => saving.setState({ state, problem }), CALM);
    else if (state !== saving.getState().state || problem) saving.setState({ state, problem });
  });
  return {
    saving,
    dispose: () => {
      clearTimeout(timer);
      off();
    },
  };
}
