import { type ReactNode, useLayoutEffect } from 'react';
import { useLocation } from 'wouter';
import { useStore } from 'zustand';
import { t } from '../../shared/i18n/translate.ts';
import { closeHelp, helpStore, showHelp } from '../features/help/help-store.ts';
import { readHelpPath } from '../features/help/manual-page.ts';
import { useListen } from '../stores/listen.ts';
import { LazyView, lazyCode } from '../ui/lazy-view.tsx';
import { Dialog } from '../ui/overlays/dialog.tsx';
import { Busy } from './routes/busy.tsx';
import { HOME } from './routes/paths.ts';

const MANUAL = lazyCode(async () => (await import('../features/help/manual.tsx')).Manual);

/** The manual, over whatever is on screen: the address, the view and the caret stay as they are. */
export function Help(): ReactNode {
  const isOpen = useStore(helpStore, (state) => state.isOpen);
  const [path, go] = useLocation();
  // A link of the manual that was opened in a new tab.
  useLayoutEffect(() => {
    const place = readHelpPath(path);
    if (!place) return;
    showHelp(place);
    go(HOME, { replace: true });
  }, [path, go]);
  // A feature's link to the manual leaves the view as it is.
  useListen(window, {
    click: (event) => {
      const link = event.target instanceof Element && event.target.closest<HTMLAnchorElement>('a[data-help]');
      const place = link && readHelpPath(link.hash.slice(1));
      if (!place) return;
      event.preventDefault();
      showHelp(place);
    },
  });
  return (
    isOpen && (
      <Dialog title={t('app.help')} onClose={closeHelp} size="full">
        <LazyView code={MANUAL} props={{}} waiting={<Busy />} />
      </Dialog>
    )
  );
}
