import { useState } from 'react';
import { useListen } from '../../stores/listen.ts';
import { shortcutKey } from './bind-keys.ts';
import { IS_MAC } from './shortcuts.ts';

export interface Steps {
  /** Which of them is looked at; -1 before the first step. */
  readonly at: number;
  readonly step: (by: 1 | -1) => void;
}

/** From one of `count` changes to the next, round and round; also by [ and ], which belong to a text that has the focus. */
export function useSteps(count: number): Steps {
  const [at, setAt] = useState(-1);
  const step = (by: 1 | -1) => {
    if (count > 0) setAt((now) => (now < 0 && by < 0 ? count - 1 : (now + by + count) % count));
  };
  useListen(window, {
    keydown: (event) => {
      const key = shortcutKey(event);
      const by = key === ']' ? 1 : key === '[' ? -1 : null;
      // Windows types brackets with Ctrl Alt as with AltGr.
      const isCommand = event.metaKey || event.ctrlKey !== (event.altKey && !IS_MAC);
      if (by === null || event.defaultPrevented || isCommand || isText(event.target)) return;
      event.preventDefault();
      step(by);
    },
  });
  return { at, step };
}

function isText(target: EventTarget | null): boolean {
  if (!(target instanceof HTMLElement)) return false;
  return target.isContentEditable || target.matches('input, textarea, select');
}
