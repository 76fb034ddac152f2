// Puts the updates of one document down in the order they came, without ever making the writer of text wait. While one
// write is in flight, further updates collect; they go down merged as one row. (A row per keystroke backs up for tens
// of seconds in a burst.) Knows nothing of databases: `write` resolves once it is durable.

import { debounce } from '../../../shared/base/debounce.ts';
import type { Dispose } from '../../../shared/base/disposer.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { mergeUpdates } from './merge-updates.ts';
import { type SaveProblem, saveProblem } from './save-problem.ts';

export interface SaveStatus {
  /** `saved` is said only when every update of one's own so far is durable. */
  readonly state: 'saved' | 'saving' | 'failed';
  readonly problem: SaveProblem | null;
  /** When `saved` was last true. */
  readonly savedAt: Instant | null;
}

export interface UpdateLog {
  /**
   * `theirs`: somebody else's, who has it too. It may wait a little for more, and costs the disk less. So does what `isTyped`,
   * except after a pause.
   */
  append(update: Uint8Array, theirs?: boolean, isTyped?: boolean): void;
  readonly status: SaveStatus;
  onStatus(listener: (status: SaveStatus) => void): Dispose;
  /** Tries again at once after a failure. */
  retry(): void;
  /** Hands everything to the disk now, without waiting for the write in flight: the page may be gone in a moment. */
  hurry(): void;
  /** Everything that is not durable yet, as one update. */
  pending(): Uint8Array;
  /** Resolves with the status once nothing is in flight: everything is durable, or the disk refused it. */
  settled(): Promise<SaveStatus>;
  /** Resolves once all updates so far are durable, without hurrying them; `null` if they already are. */
  whenDurable(): Promise<void> | null;
}

export interface UpdateLogOptions {
  /** Resolves when the bytes are durable; called for one row at a time, except by `hurry`. */
  readonly write: (update: Uint8Array) => Promise<void>;
  readonly now: () => Instant;
  /** Time between tries while the disk refuses. */
  readonly retryEvery?: number;
}

/** Each row waits for the disk to be sure: with a dozen writers that would be a hundred times a second. */
const GATHER_MS = 500;
/** A frame of 60 a second and a little: what was pressed is on the screen before the disk is asked. */
const SHOWN_MS = 20;

export function createUpdateLog({ write, now, retryEvery = 5_000 }: UpdateLogOptions): UpdateLog {
  const listeners = new Set<(status: SaveStatus) => void>();
  let waiting: Uint8Array[] = [];
  const writing = new Set<Uint8Array>();
  /** Callers of `whenDurable` whose updates wait for the next write, and those whose updates are being written. */
  const beforeWrite: (() => void)[] = [];
  const inWrite: (() => void)[] = [];
  /** Something of one's own waits. */
  let urgent = false;
  /** All of that was typed. */
  let isTyping = false;
  let typingPutAt = Number.NEGATIVE_INFINITY;
  const putLater = debounce(() => void put());
  const settling: ((status: SaveStatus) => void)[] = [];
  const retryLater = debounce(retry, retryEvery);
  let status: SaveStatus = { state: 'saved', problem: null, savedAt: null };

  function tell(next: SaveStatus): void {
    const changed = next.state !== status.state || next.problem?.detail !== status.problem?.detail;
    status = next;
    if (changed) for (const listener of [...listeners]) listener(status);
  }

  /** Begins the next write: of others' words when more has come, of one's own once the press that made it is shown. */
  function next(): void {
    if (settling.length > 0 || (urgent && !isShown())) return void put();
    const restMs = isTyping ? typingPutAt + GATHER_MS - performance.now() : 0;
    putLater.after(urgent ? Math.max(SHOWN_MS, restMs) : GATHER_MS);
  }

  async function put(): Promise<void> {
    putLater.cancel();
    if (isTyping) typingPutAt = performance.now();
    urgent = isTyping = false;
    const [first, ...rest] = waiting;
    if (!first) return;
    const row = rest.length === 0 ? first : mergeUpdates(waiting);
    waiting = [];
    inWrite.push(...beforeWrite.splice(0));
    writing.add(row);
    let problem: SaveProblem | null = null;
    try {
      await write(row);
    } catch (error) {
      problem = saveProblem(error);
      // In front: what comes later may build on it.
      waiting.unshift(row);
      beforeWrite.push(...inWrite.splice(0));
      urgent = true;
    }
    writing.delete(row);
    if (writing.size === 0) for (const resolve of inWrite.splice(0)) resolve();
    afterWrite(problem);
  }

  function afterWrite(problem: SaveProblem | null): void {
    if (problem) {
      tell({ ...status, state: 'failed', problem });
      retryLater();
    } else if (writing.size === 0 && !urgent && (waiting.length === 0 || !retryLater.isPending())) {
      retryLater.cancel();
      tell({ state: 'saved', problem: null, savedAt: now() });
      if (waiting.length > 0) next();
    } else if (!retryLater.isPending()) {
      tell({ ...status, state: 'saving', problem: null });
      if (writing.size === 0) next();
    }
    if (writing.size === 0) for (const resolve of settling.splice(0)) resolve(status);
  }

  function retry(): void {
    retryLater.cancel();
    if (waiting.length > 0 && writing.size === 0) void put();
  }

  return {
    append: (update, theirs = false, isTyped = false) => {
      waiting.push(update);
      const isFirst = !theirs && (!urgent || (isTyping && !isTyped));
      if (isFirst) isTyping = isTyped;
      urgent ||= !theirs;
      if (urgent && status.state === 'saved') tell({ ...status, state: 'saving' });
      if (writing.size === 0 && !retryLater.isPending() && (isFirst || !putLater.isPending())) next();
    },
    get status() {
      return status;
    },
    onStatus: (listener) => {
      listeners.add(listener);
      return () => {
        listeners.delete(listener);
      };
    },
    retry,
    whenDurable: () => {
      if (waiting.length === 0 && writing.size === 0) return null;
      return new Promise((resolve) => (waiting.length > 0 ? beforeWrite : inWrite).push(resolve));
    },
    hurry: () => void put(),
    pending: () => mergeUpdates([...writing, ...waiting]),
    settled: () => {
      if (putLater.isPending() && writing.size === 0) void put();
      return writing.size === 0
        ? Promise.resolve(status)
        : new Promise((resolve) => {
            settling.push(resolve);
          });
    },
  };
}

/** Where nobody looks, timers are slow, and no press waits to be shown. */
function isShown(): boolean {
  return globalThis.document?.visibilityState === 'visible';
}
