// The one polite live region. What is announced within a short while becomes one sentence, so that a burst is not a
// stammer. Alerts (not saved) do not come here: they are role="alert" strips.

import { useEffect, useState } from 'react';
import { debounce, throttle } from '../../../shared/base/debounce.ts';

const JOIN_WITHIN = 150;
/** A browser passes changes on to screen readers in batches, so text that is replaced sooner can be lost. */
const HELD_FOR = 600;
/** Orca takes in a changed page first, and skips a text that was replaced meanwhile. */
const HELD_WITH_PAGE = 1500;
/** Then the region is emptied, so that nobody who reads to the end of the page finds old news there. */
const KEPT_FOR = 10_000;

type Listener = (text: string, subject: string | symbol, atLeast: number) => void;

const listeners = new Set<Listener>();

/** Says `text` to screen readers without moving the focus. It replaces what is still unsaid on the same `subject`. */
export function announce(text: string, subject?: string): void {
  for (const listener of listeners) listener(text, subject ?? Symbol(), HELD_FOR);
}

/** Like `announce`, for news with which much of the page changes. */
export function announceWithPage(text: string): void {
  for (const listener of listeners) listener(text, Symbol(), HELD_WITH_PAGE);
}

/** Rendered once, by the app. */
export function LiveRegion() {
  const [spoken, setSpoken] = useState('');
  useEffect(() => {
    const waiting = new Map<string | symbol, string>();
    let last = '';
    let heldFor = HELD_FOR;
    let lastSubjects: readonly (string | symbol)[] = [];
    const clear = debounce(() => setSpoken(''), KEPT_FOR);
    const prepare = (): void => {
      hold.cancel();
      // Emptied first: the same words twice in a row would otherwise not be a change, and not be read.
      setSpoken('');
      flush();
    };
    const hold = debounce(() => waiting.size > 0 && prepare());
    const flush = throttle(() => {
      const text = [...waiting.values()].join(' ');
      // Orca takes the same words twice in a row for a duplicate event.
      last = text === last ? `${text}\u00a0` : text;
      lastSubjects = [...waiting.keys()];
      waiting.clear();
      setSpoken(last);
      hold.after(heldFor);
      heldFor = HELD_FOR;
      clear();
    }, JOIN_WITHIN);
    const listen: Listener = (text, subject, atLeast) => {
      heldFor = Math.max(heldFor, atLeast);
      waiting.set(subject, text);
      if (!hold.isPending() || lastSubjects.includes(subject)) prepare();
    };
    listeners.add(listen);
    return () => {
      listeners.delete(listen);
      for (const timer of [flush, hold, clear]) timer.cancel();
    };
  }, []);
  // React Aria makes everything outside a dialog or menu inert, except for an element with this data attribute.
  // Being inside the app's root, it also keeps the root from turning inert as a whole. Orca would then move to a dialog's
  // field without a word, and go on taking letters for its own commands.
  return (
    <div role="status" aria-live="polite" className="visually-hidden" style={{ top: 0 }} data-live-announcer>
      {spoken}
    </div>
  );
}
