// In the service worker: a click on a notification that it showed for a page (system-notice.ts) leads back to that page.

interface WindowClient {
  focus(): Promise<WindowClient>;
  navigate(address: string): Promise<unknown>;
}
declare const clients: {
  matchAll(options: { type: 'window' }): Promise<readonly WindowClient[]>;
  openWindow(address: string): Promise<unknown>;
};

interface NoticeClick extends Event {
  readonly notification: Notification;
  waitUntil(work: Promise<unknown>): void;
}

export function onNoticeClick(event: Event): void {
  const click = event as NoticeClick;
  click.notification.close();
  click.waitUntil(open(String(click.notification.data.address)));
}

async function open(address: string): Promise<unknown> {
  // The window that was in front last comes first.
  const [page] = await clients.matchAll({ type: 'window' });
  return page ? (await page.focus()).navigate(address) : clients.openWindow(address);
}
