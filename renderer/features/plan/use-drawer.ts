// Whether the right column is shown. A wide window opens with it if it has content; in a narrow one it is a drawer
// that Escape closes. A shortcut takes it away and brings it back in both.

import { useCallback, useEffect, useState } from 'react';
import { listen } from '../../stores/listen.ts';
import { bindKeys } from '../../ui/keyboard/bind-keys.ts';
import { KEYS, toBinding } from '../../ui/keyboard/shortcuts.ts';

const NARROW = '(max-width: 1000px)';

export interface Drawer {
  readonly isOpen: boolean;
  readonly open: () => void;
  readonly toggle: () => void;
  readonly close: () => void;
}

export function useDrawer(hasContent: boolean): Drawer {
  // As it was on opening: the agenda does not move because somebody else proposes a topic.
  const [isWanted] = useState(hasContent);
  const [isOpen, setOpen] = useState(() => isWanted && !window.matchMedia(NARROW).matches);
  const toggle = useCallback(() => setOpen((isOpen) => !isOpen), []);
  const open = useCallback(() => setOpen(true), []);
  const close = useCallback(() => setOpen(false), []);
  useEffect(() => {
    const narrow = window.matchMedia(NARROW);
    const onWidth = () => setOpen(isWanted && !narrow.matches);
    const onKey = (event: KeyboardEvent) => {
      if (event.key === 'Escape' && !event.defaultPrevented && narrow.matches) close();
    };
    const onShortcut = (event: KeyboardEvent) => {
      event.preventDefault();
      toggle();
    };
    // Before the app's own keys: on a Russian layout this one types the slash that opens the help.
    const unbind = bindKeys({ [toBinding(KEYS.rightColumn)]: onShortcut }, { capture: true });
    const stops = [unbind, listen(narrow, { change: onWidth }), listen(window, { keydown: onKey })];
    return () => {
      for (const stop of stops) stop();
    };
  }, [close, toggle, isWanted]);
  return { isOpen, open, toggle, close };
}
