import type { ReactNode } from 'react';
import { LazyView, type LazyViewProps } from './lazy-view.tsx';

/** A modal dialog cannot open without taking the focus, so it is cancelled if the user moves on while its code loads. */
export function LazyDialog<P extends { readonly onClose: () => void }>(
  dialog: Pick<LazyViewProps<P>, 'code' | 'props' | 'expectsTyping'>,
): ReactNode {
  return <LazyView {...dialog} waiting={null} onMovedOn={dialog.props.onClose} />;
}
