import type { ReactNode } from 'react';
import type { Move } from './late-focus.ts';
import { type LazyCode, LazyView } from './lazy-view.tsx';

export interface LazyDialogProps<P> {
  readonly code: LazyCode<P>;
  readonly props: P;
  /** For a dialog that a shortcut opens to be typed into: keys that come early were meant for it. */
  readonly expectsTyping?: boolean;
}

/** A modal dialog cannot open without taking the focus, so it is cancelled if the user moves on while its code loads. */
export function LazyDialog<P extends { readonly onClose: () => void }>({
  code,
  props,
  expectsTyping,
}: LazyDialogProps<P>): ReactNode {
  const cancel = (move: Move): void => {
    if (move === 'focus' || !expectsTyping) props.onClose();
  };
  return <LazyView code={code} props={props} waiting={null} onMovedOn={cancel} />;
}
