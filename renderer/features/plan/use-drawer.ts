// Whether the right column is shown. A wide window opens with it if it has content; in a narrow one it is a drawer
// that Escape or a click beside it closes. A shortcut takes it away and brings it back in both.

import { useCallback, useEffect, useRef, useState } from 'react';
import { listen, useListen } from '../../stores/listen.ts';
import { bindKeys } from '../../ui/keyboard/bind-keys.ts';
import { KEYS, toBinding } from '../../ui/keyboard/shortcuts.ts';
import { isInUse } from '../../ui/window-size.ts';

/** 1000 px in the styles. */
const NARROW = '(max-width: 62.5em)';

export interface Drawer {
  readonly isOpen: boolean;
  /** The window is too narrow for a column that a wide one opens with. */
  readonly replacesColumn: boolean;
  readonly open: () => void;
  readonly toggle: () => void;
  readonly close: () => void;
}

export function useDrawer(hasContent: boolean): Drawer {
  // As it was on opening: the agenda does not move because somebody else proposes a topic.
  const [isWanted] = useState(hasContent);
  const [isNarrow, setNarrow] = useState(() => window.matchMedia(NARROW).matches);
  const [isOpen, setOpen] = useState(isWanted && !isNarrow);
  const toggle = useCallback(() => setOpen((isOpen) => !isOpen), []);
  const open = useCallback(() => setOpen(true), []);
  const close = useCallback(() => setOpen(false), []);
  // Zooming in and out again brings back a column that the user opened.
  const wasOpenWhenWide = useRef(false);
  useEffect(() => {
    if (!isNarrow) wasOpenWhenWide.current = isOpen;
  }, [isNarrow, isOpen]);
  useEffect(() => {
    const narrow = window.matchMedia(NARROW);
    const onWidth = () => {
      setNarrow(narrow.matches);
      setOpen(((isWanted || wasOpenWhenWide.current) && !narrow.matches) || isInUse('aside'));
    };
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
  const onClick = ({ target }: MouseEvent): void => {
    if (target instanceof Element && target.closest('main') && !target.closest('[aria-expanded]')) close();
  };
  useListen(isNarrow && isOpen ? window : null, { click: onClick }, { capture: true });
  return { isOpen, replacesColumn: isWanted && isNarrow, open, toggle, close };
}
