// The host in an ordinary browser: the desktop host's twin on web APIs.

import { createDisposer } from '../../shared/base/disposer.ts';
import { t } from '../../shared/i18n/translate.ts';
import { timerAddress } from '../../shared/ipc/timer-window.ts';
import { safeHref } from '../../shared/text/safe-href.ts';
import { openThroughBrowser, saveThroughBrowser } from './browser-files.ts';
import { createScreenLock } from './browser-screen-lock.ts';
import { type Host, HostError } from './host.ts';
import { windowAddress } from './offline/keep-app.ts';
import { probeOwnRelay } from './probe-relay.ts';

const TIMER_FEATURES = 'popup,width=960,height=600';

export function createBrowserHost(): Host {
  let unsaved = false;
  let unsent = false;
  const lock = createScreenLock();
  window.addEventListener('beforeunload', (event) => {
    if (unsaved || unsent) event.preventDefault();
  });
  return {
    kind: 'browser',
    openFile: openThroughBrowser,
    saveFile: saveThroughBrowser,
    showFile: null,
    openExternal: (url) => {
      const href = safeHref(url);
      if (href !== null) window.open(href, '_blank', 'noopener,noreferrer');
    },
    readTitle: null,
    onCommand: () => () => {},
    onFileArrived: () => () => {},
    setUnsaved: (value) => {
      unsaved = value;
    },
    setUnsent: (value) => {
      unsent = value;
    },
    // A browser gives no time for it: storing begins, and the question of `beforeunload` holds the page meanwhile.
    onClosing: (store) =>
      listen(window, 'beforeunload', () => {
        if (unsaved) void store();
      }),
    keepAwake: (awake) => lock.hold(awake),
    showProgress: () => {},
    openTimer: async (timer) => {
      // Named, so that a second press finds the window again.
      const name = `quorum-${timer.kind}-${timer.meeting}`;
      const opened = window.open(windowAddress(timerAddress(timer)), name, TIMER_FEATURES);
      if (!opened) throw new HostError({ code: 'refused', message: t('app.timerBlocked') });
      opened.focus();
    },
    onResumed: (listener) => {
      const offs = createDisposer();
      offs.add(listen(window, 'online', listener));
      offs.add(
        listen(document, 'visibilitychange', () => {
          if (document.visibilityState === 'visible') listener();
        }),
      );
      return offs.dispose;
    },
    // The content policy that the page came with lets it reach any relay.
    allowRelays: async () => {},
    probeRelay: probeOwnRelay,
    lan: null,
  };
}

function listen(target: EventTarget, type: string, listener: () => void): () => void {
  target.addEventListener(type, listener);
  return () => target.removeEventListener(type, listener);
}
