// Polite messages for screen readers. What is announced within a short while becomes one message, so that a burst is not a
// stammer. Alerts (not saved) do not come here: they are role="alert" strips.

import { type ReactNode, useEffect, useState } from 'react';
import { debounce, throttle } from '../../../shared/base/debounce.ts';
import { listen } from '../../stores/listen.ts';

const JOIN_WITHIN = 150;
/** Every key cuts speech off, so messages wait for this pause in the writing. */
const AFTER_KEY = 500;
/** Orca drops messages while it is flooded with the changes of a new page. */
const AFTER_PAGE = 1000;
/** Messages take turns in these regions, because a busy Orca skips a change once the same element has changed again. */
const REGIONS = [0, 1, 2, 3, 4, 5] as const;
/** Then a message is removed, so that nobody who reads to the end of the page finds old news there. */
const KEPT_FOR = 10_000;

type Listener = (text: string, subject: string | symbol) => void;

const listeners = new Set<Listener>();

/** Says `text` to screen readers without moving the focus. It replaces what is still unsaid on the same `subject`, even if it is empty. */
export function announce(text: string, subject?: string): void {
  // A title that ends a sentence may bring its own mark.
  const words = text.replace(/([?!…])\.(?= |$)/g, '$1');
  for (const listener of listeners) listener(words, subject ?? Symbol());
}

/** Says `text` when it appears or changes. An element with role="status" is said again whenever a dialog has hidden it. */
export function useAnnouncement(text: string | null | false): void {
  useEffect(() => {
    if (text) announce(text);
  }, [text]);
}

/** Rendered once, by the app. */
export function LiveRegion(): ReactNode {
  const [spoken, setSpoken] = useState<Readonly<Record<number, string>>>({});
  useEffect(() => {
    const waiting = new Map<string | symbol, string>();
    let last = '';
    let turn = 0;
    const write = (region: number, text: string): void => setSpoken((all) => ({ ...all, [region]: text }));
    const clearLater = REGIONS.map((region) => debounce(() => write(region, ''), KEPT_FOR));
    const flush = throttle(() => {
      if (waiting.size === 0 || typed.isPending() || moved.isPending()) return;
      const text = [...waiting.values()].join(' ');
      waiting.clear();
      // Orca takes the same words twice in a row for a duplicate event.
      last = text === last ? `${text}\u00a0` : text;
      write(turn, last);
      clearLater[turn]?.();
      turn = (turn + 1) % REGIONS.length;
      // The next message is then a change, whatever its words.
      write(turn, '');
    }, JOIN_WITHIN);
    const resume = (): void => void (waiting.size > 0 && flush());
    const [typed, moved] = [debounce(resume, AFTER_KEY), debounce(resume, AFTER_PAGE)];
    const isInText = ({ target }: Event): boolean =>
      target instanceof HTMLElement && target.isContentEditable;
    const stop = listen(
      window,
      {
        keydown: (event) => isInText(event) && typed(),
        focusin: (event) => isInText(event) && moved(),
        hashchange: () => moved(),
      },
      { capture: true },
    );
    const onMessage: Listener = (text, subject) => {
      if (text === '') waiting.delete(subject);
      else waiting.set(subject, text);
      flush();
    };
    listeners.add(onMessage);
    return () => {
      stop();
      listeners.delete(onMessage);
      for (const timer of [flush, typed, moved, ...clearLater]) timer.cancel();
    };
  }, []);
  // React Aria makes everything outside a dialog or menu inert, except for an element with this data attribute.
  // Being inside the app's root, it also keeps the root from turning inert as a whole. Orca would then move to a dialog's
  // field without a word, and go on taking letters for its own commands.
  return (
    <div className="visually-hidden" style={{ top: 0 }} data-live-announcer>
      {REGIONS.map((region) => (
        <div key={region} aria-live="polite" aria-atomic>
          {spoken[region]}
        </div>
      ))}
    </div>
  );
}
