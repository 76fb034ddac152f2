import { afterEach, expect, test, vi } from 'vitest';
import { onNoticeClick } from '../../../renderer/platform/offline/notice-click.ts';
import { showNotice } from '../../../renderer/platform/system-notice.ts';
import { asPublic } from '../../../shared/publish/gate/public.ts';

const NOTICE = asPublic({ title: 'Budget', text: 'Time is up', name: 'quorum:phase:m', route: '/m/m/run/a' });
const OPTIONS = { body: 'Time is up', tag: 'quorum:phase:m', renotify: true };

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

function browser(construct: (this: EventTarget, title: string, options: unknown) => void) {
  const showNotification = vi.fn();
  class Notification extends EventTarget {
    static permission = 'granted';
    constructor(title: string, options: unknown) {
      super();
      construct.call(this, title, options);
    }
  }
  vi.stubGlobal('Notification', Notification);
  vi.stubGlobal('document', { hasFocus: () => false });
  vi.stubGlobal('location', { href: 'https://quorum.example/app/#/' });
  vi.stubGlobal('navigator', { serviceWorker: { getRegistration: async () => ({ showNotification }) } });
  return showNotification;
}

test('a notice that replaces an earlier one is announced again', () => {
  const construct = vi.fn();
  browser(construct);
  showNotice(NOTICE);
  expect(construct).toHaveBeenCalledWith('Budget', OPTIONS);
});

test.each([
  ['the desktop app', 'never shows', 1],
  ['the desktop app', 'shows', 0],
  ['a browser', 'never shows', 0],
])('in %s, a notice that the system %s appears %i times in the window', (host, system, times) => {
  vi.useFakeTimers();
  browser(function () {
    if (system === 'shows') setTimeout(() => this.dispatchEvent(new Event('show')), 100);
  });
  vi.stubGlobal('window', host === 'a browser' ? {} : { desktop: {} });
  const showInWindow = vi.fn();
  showNotice(NOTICE, showInWindow);
  vi.runAllTimers();
  expect(showInWindow).toHaveBeenCalledTimes(times);
});

test('where the constructor throws, as on Android, the service worker shows it', async () => {
  const showNotification = browser(() => {
    throw new TypeError('Illegal constructor');
  });
  showNotice(NOTICE);
  const data = { address: 'https://quorum.example/app/#/m/m/run/a' };
  await vi.waitFor(() => expect(showNotification).toHaveBeenCalledWith('Budget', { ...OPTIONS, data }));
});

test('a click on that one brings the page to the front, at the item', async () => {
  const page: Record<string, unknown> = { focus: vi.fn(async () => page), navigate: vi.fn() };
  vi.stubGlobal('clients', { matchAll: async () => [page] });
  const notification = { close: vi.fn(), data: { address: '#/m/m/run/a' } };
  await new Promise((waitUntil) => {
    onNoticeClick(Object.assign(new Event('notificationclick'), { notification, waitUntil }));
  });
  expect(page.focus).toHaveBeenCalled();
  expect(page.navigate).toHaveBeenCalledWith('#/m/m/run/a');
});
