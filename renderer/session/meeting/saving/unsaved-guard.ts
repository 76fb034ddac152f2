import { debounce } from '../../../../shared/base/debounce.ts';
import type { Dispose } from '../../../../shared/base/disposer.ts';
import type { Host } from '../../../platform/host.ts';
import type { SaveFailures } from '../../../storage/log/save-failures.ts';
import type { StoredMeeting } from '../../../storage/log/stored-meeting.ts';
import { drafts, saveDrafts } from '../../../stores/drafts.ts';

/** `saved` alternates with `saving` at every key; the host hears of it once the typing pauses. */
const CALM = 300;

/** What holds something unsaved in a window: the host asks before it closes over any of them. */
const holding = new WeakMap<Host, Set<object>>();

function hold(host: Host, holder: object, isUnsaved: boolean): void {
  const held = holding.get(host) ?? new Set();
  holding.set(host, held);
  const before = held.size > 0;
  if (isUnsaved) held.add(holder);
  else held.delete(holder);
  if (before !== held.size > 0) host.setUnsaved(!before);
}

/**
 * For the life of the window: covers its fields, and meetings that failed to save without being open. Call it before any
 * meeting opens, so that drafts reach their document before that is flushed.
 */
export function guardWindow(host: Host, { store: failures }: SaveFailures): void {
  const hasFailed = (): boolean => failures.getState().some(({ doc }) => doc);
  drafts.subscribe((all) => hold(host, drafts, all.length > 0));
  failures.subscribe(() => hold(host, failures, hasFailed()));
  host.onClosing(async () => {
    const isSaved = saveDrafts();
    await Promise.all(failures.getState().map(({ retry }) => retry()));
    return isSaved && !hasFailed();
  });
  window.addEventListener('pagehide', saveDrafts);
  document.addEventListener('visibilitychange', saveDrafts);
}

/** Lets no window close over something that is not on the disk. Ends by itself once all is, after `release`. */
export function guardUnsaved(host: Host, stored: StoredMeeting): { release: Dispose } {
  const letGoSoon = debounce(letGo, CALM);
  let released = false;

  function letGo(): void {
    hold(host, stored, false);
    if (released) end();
  }

  function follow(): void {
    letGoSoon.cancel();
    if (stored.status.state !== 'saved') hold(host, stored, true);
    else if (released) letGo();
    else letGoSoon();
  }

  const offStatus = stored.onStatus(follow);
  const offClosing = host.onClosing(async () => {
    stored.retry();
    stored.hurry();
    return (await stored.settled()).state === 'saved';
  });

  function end(): void {
    offStatus();
    offClosing();
  }

  follow();
  return {
    release: () => {
      released = true;
      follow();
    },
  };
}
