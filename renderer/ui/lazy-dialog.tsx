import type { ReactNode } from 'react';
import { LazyView, type LazyViewProps } from './lazy-view.tsx';

type LazyDialogProps<P> = Pick<LazyViewProps<P>, 'code' | 'props' | 'expectsTyping'>;

/** A modal dialog cannot open without taking the focus, so it is cancelled if the user moves on while its code loads. */
export function LazyDialog<P extends { readonly onClose: () => void }>(
  dialog: LazyDialogProps<P>,
): ReactNode {
  const { onClose } = dialog.props;
  return <LazyView {...dialog} waiting={null} onMovedOn={onClose} onCancel={onClose} />;
}
