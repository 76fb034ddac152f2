// Notices of the operating system, through the web's own way to them; the desktop app allows them for its page.

import type { Public } from '../../shared/publish/gate/public.ts';
import { findDesktop } from './desktop.ts';

export interface SystemNotice {
  readonly title: string;
  readonly text: string;
  /** A notice takes the place of an older one of the same name, also when two windows show it. */
  readonly name: string;
  /** Where a click on it leads. */
  readonly route: string;
}

/** Electron tells a page when a notification is shown, but not when one fails. */
const SHOW_TIMEOUT_MS = 2_000;

/** Asks the person, where that has not been settled. Only from a press: browsers refuse it otherwise. */
export async function allowNotices(): Promise<boolean> {
  if (!('Notification' in globalThis)) return false;
  return (await Notification.requestPermission()) === 'granted';
}

/**
 * Shows it when it is allowed and nobody looks at this window. A press on it comes back here. The desktop app calls
 * `showInWindow` if the system does not show it, as macOS does not for an unsigned app.
 */
export function showNotice(
  { title, text, name, route }: Public<SystemNotice>,
  showInWindow?: () => void,
): void {
  if (!('Notification' in globalThis) || Notification.permission !== 'granted' || document.hasFocus()) return;
  // Without `renotify`, a notice that replaces another comes without sound or banner.
  const options = { body: text, tag: name, renotify: true };
  try {
    const notice = new Notification(title, options);
    followClick(notice, route);
    if (showInWindow && findDesktop()) {
      const timer = setTimeout(showInWindow, SHOW_TIMEOUT_MS);
      notice.addEventListener('show', () => clearTimeout(timer));
    }
  } catch {
    // On Android only a service worker may show one; it handles the click too.
    const data = { address: new URL(`#${route}`, location.href).href };
    navigator.serviceWorker
      ?.getRegistration()
      .then((worker) => worker?.showNotification(title, { ...options, data }))
      .catch(console.warn);
  }
}

function followClick(notice: Notification, route: string): void {
  notice.addEventListener('click', () => {
    location.hash = route;
    window.focus();
    // A page cannot bring its own window back from the tray.
    void findDesktop()?.showWindow();
    notice.close();
  });
}
