// While backups are being restored, nothing else may add their meetings: one that is here already comes back as a copy.

import type { Dispose } from '../../../shared/base/disposer.ts';

let restoring: Promise<unknown> = Promise.resolve();

/** Until the returned function is called. */
export function beginRestoring(): Dispose {
  let end: Dispose = () => {};
  const ended = new Promise<void>((resolve) => {
    end = resolve;
  });
  restoring = Promise.all([restoring, ended]);
  return end;
}

/** The work goes on if the user leaves the dialog, as by opening a link. */
export function whileRestoring<T>(work: () => Promise<T>): Promise<T> {
  const end = beginRestoring();
  return work().finally(end);
}

export function untilRestored(): Promise<unknown> {
  return restoring;
}
