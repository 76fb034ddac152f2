import type { ReactNode } from 'react';
import { OverlayBoundary } from './error-boundaries.tsx';
import { LazyView, type LazyViewProps } from './lazy-view.tsx';

type LazyDialogProps<P> = Pick<LazyViewProps<P>, 'code' | 'props' | 'expectsTyping'>;

/** A modal dialog cannot open without taking the focus, so it is cancelled if the user moves on while its code loads. */
export function LazyDialog<P extends { readonly onClose: () => void }>(
  dialog: LazyDialogProps<P>,
): ReactNode {
  const { onClose } = dialog.props;
  return (
    <OverlayBoundary onClose={onClose}>
      <LazyView {...dialog} waiting={null} onMovedOn={onClose} onCancel={onClose} />
    </OverlayBoundary>
  );
}
