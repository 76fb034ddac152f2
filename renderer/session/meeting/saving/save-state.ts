import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { StoredMeeting } from '../../../storage/log/stored-meeting.ts';
import type { SaveStatus } from '../../../storage/log/update-log.ts';

export interface SaveState extends Pick<SaveStatus, 'state' | 'problem'> {
  /** Tries again at once, after a failure. */
  readonly retry: () => void;
}

const SAVED_DELAY_MS = 300;

/** The save indicator's state. "Saved" goes at once and returns debounced, so that it does not flicker while one types. */
export function watchSaveState(stored: StoredMeeting): { saving: StoreApi<SaveState>; dispose: Dispose } {
  const { state, problem } = stored.status;
  const saving = createStore<SaveState>(() => ({ state, problem, retry: stored.retry }));
  let timer: ReturnType<typeof setTimeout> | undefined;
  const off = stored.onStatus(({ state, problem }) => {
    clearTimeout(timer);
    if (state === 'saved') timer = setTimeout(() => saving.setState({ state, problem }), SAVED_DELAY_MS);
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
