import type { ItemId } from '../../../shared/domain/ids.ts';
import { useServices } from '../../session/services.tsx';
import { LazyDialog } from '../../ui/lazy-dialog.tsx';
import { LazyView, lazyCode } from '../../ui/lazy-view.tsx';
import type { BesideMeeting } from './beside.ts';

const SHARE = lazyCode(
  async () => (await import('../../features/share/invite/share-dialog.tsx')).ShareDialog,
);
const ERASE = lazyCode(async () => (await import('../../features/erase/erase-dialog.tsx')).EraseDialog);
const CONNECTION = lazyCode(
  async () => (await import('../../features/share/status/connection-panel.tsx')).ConnectionPanel,
);
const MERGED = lazyCode(
  async () => (await import('../../features/share/merges/merged-panel.tsx')).MergedPanel,
);
const COMMENTS = lazyCode(
  async () => (await import('../../features/comments/comments-dialog.tsx')).CommentsDialog,
);

/** Fetches what a press in the top bar shows, so that it is there at once, and without a network too. */
export function preloadBeside(): void {
  SHARE.preload();
  CONNECTION.preload();
  MERGED.preload();
  ERASE.preload();
}

export function BesideView(
  props: BesideMeeting & {
    /** The relay for new invites; '' when none is set. */
    readonly relay: string;
    readonly onRelay: (relay: string) => void;
    readonly onName: (name: string) => void;
    readonly itemHref: (item: ItemId) => string;
  },
) {
  const { beside, show, close } = props;
  const { me } = useServices();
  const onClose = () => {
    close();
    requestAnimationFrame(keepFocus);
  };
  switch (beside?.kind) {
    case 'share':
      return (
        <LazyDialog
          code={SHARE}
          expectsTyping={me.name === ''}
          props={{
            relay: props.relay,
            onRelay: props.onRelay,
            onName: props.onName,
            onErase: () => show({ kind: 'erase', from: 'share' }),
            onClose,
          }}
        />
      );
    case 'erase':
      return (
        <LazyView
          code={ERASE}
          onMovedOn={onClose}
          props={{ onClose: beside.from ? () => close({ kind: 'share' }) : onClose }}
          waiting={null}
        />
      );
    case 'comments':
      return <LazyDialog code={COMMENTS} props={{ onClose }} />;
    case 'connection':
      return (
        <LazyView
          code={CONNECTION}
          props={{
            onClose,
            onShare: () => show({ kind: 'share' }),
            onShowMerge: (id: string) => show({ kind: 'merge', id }),
          }}
          waiting={null}
        />
      );
    case 'merge':
      return (
        <LazyView
          code={MERGED}
          props={{ merge: beside.id, itemHref: props.itemHref, onClose }}
          waiting={null}
        />
      );
    default:
      return null;
  }
}

/** What was opened from the palette has nothing to give the focus back to: it goes to the chip, not to the page. */
function keepFocus(): void {
  if (document.activeElement !== document.body) return;
  document.querySelector<HTMLElement>('[data-connection-chip]')?.focus();
}
