import { useEffect, useState } from 'react';
import { debounce } from '../../../shared/base/debounce.ts';
import { useListen } from '../../stores/listen.ts';
import { shortcutKey } from '../../ui/keyboard/bind-keys.ts';

/** How long the pointer and the hint stay after the last move. */
const HINTED_FOR = 2_000;

export interface WallKeys {
  /** For a screen that is seen through glass or projected from behind. */
  readonly mirrored: boolean;
  readonly black: boolean;
  /** The pointer was just moved, or a key pressed that does nothing: the keys are shown. */
  readonly hinted: boolean;
}

/** The wall has no controls, only these keys. */
export function useWallKeys(onLeave: () => void): WallKeys {
  const [mirrored, setMirrored] = useState(false);
  const [black, setBlack] = useState(false);
  const [hinted, setHinted] = useState(false);
  const [hideHint] = useState(() => debounce(() => setHinted(false), HINTED_FOR));
  useEffect(() => hideHint.cancel, [hideHint]);
  const hint = () => {
    setHinted(true);
    hideHint();
  };
  const onKey = (event: KeyboardEvent) => {
    if (event.repeat || event.ctrlKey || event.metaKey || event.altKey) return;
    const key = shortcutKey(event);
    if (key === 'm') setMirrored((now) => !now);
    else if (key === 'b') setBlack((now) => !now);
    else if (key === 'escape') onLeave();
    else if (key !== 'f11') hint();
  };
  useListen(window, { keydown: onKey, pointermove: hint });
  return { mirrored, black, hinted };
}
