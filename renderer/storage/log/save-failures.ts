// What this window could not save, whichever page it shows by now.

import type * as Y from 'yjs';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { type SaveProblem, saveProblem } from './save-problem.ts';
import type { StoredMeeting } from './stored-meeting.ts';

export interface SaveFailure {
  /** The meeting's document, or `null` for the preferences. */
  readonly doc: Y.Doc | null;
  readonly problem: SaveProblem;
  retry(): unknown;
}

export interface SaveFailures {
  readonly store: StoreApi<readonly SaveFailure[]>;
  follow(meeting: StoredMeeting): void;
  /** Runs a write of the preferences. A later one replaces it. */
  attempt(write: () => Promise<void>): Promise<void>;
}

export function createSaveFailures(): SaveFailures {
  const store = createStore<readonly SaveFailure[]>(() => []);
  const report = (doc: Y.Doc | null, problem: SaveProblem | null, retry: () => unknown): void => {
    const others = store.getState().filter((failure) => failure.doc !== doc);
    if (problem) store.setState([...others, { doc, problem, retry }], true);
    else if (others.length < store.getState().length) store.setState(others, true);
  };
  const attempt = async (write: () => Promise<void>): Promise<void> => {
    const problem = await write().then(() => null, saveProblem);
    report(null, problem, () => attempt(write));
  };
  return {
    store,
    attempt,
    follow: (meeting) => {
      const retry = (): Promise<unknown> => {
        meeting.retry();
        return meeting.settled();
      };
      // A failure lasts until everything is saved: a retry that is under way has proved nothing yet.
      meeting.onStatus(({ state, problem }) => state !== 'saving' && report(meeting.doc, problem, retry));
    },
  };
}
