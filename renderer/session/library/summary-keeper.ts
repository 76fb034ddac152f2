// Keeps what lists, registers and search show of the open meeting up to date, off the typing path: once the meeting has been left in peace
// for a moment, in idle time, and at the end.

import type * as Y from 'yjs';
import { debounce, throttle } from '../../../shared/base/debounce.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { derive } from '../../storage/lists/derived.ts';
import type { StoredMeeting } from '../../storage/log/stored-meeting.ts';
import { whenIdle } from '../when-idle.ts';

export interface SummaryKeeper {
  /** The meeting changed: `soon` for what a list shows at once (title, run), `later` for words in texts. */
  changed(when: 'soon' | 'later'): void;
  /** Writes what is still to be written, and stops. */
  finish(): Promise<void>;
}

/**
 * Milliseconds. For words in texts all texts are read, which somebody who types would feel: that waits for a pause, but not
 * for ever.
 */
const WAIT = { soon: 300, pause: 3_000, patience: 20_000 } as const;

export function createSummaryKeeper(stored: StoredMeeting, doc: Y.Doc, now: () => Instant): SummaryKeeper {
  const writeWhenIdle = (): void => whenIdle(() => void write());
  const soon = throttle(writeWhenIdle, WAIT.soon);
  const inPause = debounce(writeWhenIdle, WAIT.pause);
  const atLatest = throttle(writeWhenIdle, WAIT.patience);
  let changedAt: Instant | null = null;
  let writing: Promise<void> = Promise.resolve();

  function write(): Promise<void> {
    for (const timer of [soon, inPause, atLatest]) timer.cancel();
    if (changedAt === null) return writing;
    const at = changedAt;
    changedAt = null;
    // Whoever acts on a list reads the meeting from the disk, so the disk comes first.
    writing = stored
      .settled()
      // Background sync may have written meanwhile, and this entry replaces the one that it made.
      .then(() => stored.catchUp())
      .then(() => stored.putDerived(derive(stored.id, doc, at)))
      .catch((error: unknown) => {
        // A list entry that is behind; the next start finds and renews it.
        console.warn('The list entry of this meeting could not be kept', error);
      });
    return writing;
  }

  return {
    changed: (when) => {
      changedAt = now();
      if (when === 'soon') return soon();
      inPause();
      atLatest();
    },
    finish: write,
  };
}
