// The computer around a page of the walk: a system clock that can skip, a network that can drop, and no other programs.

declare global {
  var walkComputer: {
    /** Sets what the system clock is ahead of real time. The app takes a jump for a sleep. */
    setClock(offset: number): void;
    setOnline(isOnline: boolean): void;
    /** Resolves once the page has stopped changing, loading code and using its database, or has had long enough. */
    settle(): Promise<void>;
  };
}

/** An init script. Playwright's clock is not used: it would round the fractions of `performance.now()` away. */
export function installComputer(firstOffset: number): void {
  if (location.protocol !== 'http:') return;
  let offset = Number(localStorage.getItem('walk:offset') ?? firstOffset);
  const realNow = Date.now;
  Date.now = () => realNow() + offset;
  window.Date = new Proxy(Date, {
    construct: (real, given, target) =>
      Reflect.construct(real, given.length > 0 ? given : [Date.now()], target),
  });

  const isOnline = (): boolean => localStorage.getItem('walk:online') !== 'false';
  const sockets: WebSocket[] = [];
  Object.defineProperty(navigator, 'onLine', { get: isOnline });
  window.WebSocket = class extends WebSocket {
    constructor(url: string | URL, protocols?: string | string[]) {
      super(isOnline() ? url : `ws://${location.host}/no-such-route`, protocols);
      sockets.push(this);
    }
  };

  // A link could leave the app, or start a mail program. Without a file picker, the app downloads.
  const isOwn = (url: string | URL = ''): boolean =>
    URL.parse(url, location.href)?.origin === location.origin;
  const open = window.open;
  window.open = (url, ...rest) => (isOwn(url) ? open(url, ...rest) : null);
  navigation.addEventListener('navigate', (event) => isOwn(event.destination.url) || event.preventDefault());
  const stayInApp = (event: Event): void => {
    if (event.target instanceof Element && !isOwn(event.target.closest('a')?.href)) event.preventDefault();
  };
  addEventListener('click', stayInApp, true);
  Reflect.deleteProperty(window, 'showSaveFilePicker');

  let [pending, changes] = [0, 0];
  const track = (work: EventTarget, ...ends: string[]): void => {
    const done = (): void => {
      pending -= 1;
      changes += 1;
    };
    pending += 1;
    for (const end of ends) work.addEventListener(end, done);
  };
  const { transaction } = IDBDatabase.prototype;
  IDBDatabase.prototype.transaction = function (this: IDBDatabase, ...given: Parameters<typeof transaction>) {
    const started = transaction.apply(this, given);
    track(started, 'complete', 'abort');
    return started;
  };
  new MutationObserver((records) => {
    changes += 1;
    if (document.readyState === 'loading') return;
    for (const node of records.flatMap(({ addedNodes }) => [...addedNodes]))
      if (node instanceof HTMLLinkElement && node.rel !== 'icon') track(node, 'load', 'error');
  }).observe(document, { subtree: true, childList: true });

  globalThis.walkComputer = {
    setClock: (next) => {
      offset = next;
      localStorage.setItem('walk:offset', String(next));
    },
    setOnline: (next) => {
      localStorage.setItem('walk:online', String(next));
      if (!next) for (const socket of sockets.splice(0)) socket.close();
      dispatchEvent(new Event(next ? 'online' : 'offline'));
    },
    settle: async () => {
      for (let [seen, turns] = [-1, 0]; (seen !== changes || pending > 0) && turns < 200; turns++) {
        seen = changes;
        await new Promise((resolve) => setTimeout(resolve, 8));
      }
    },
  };
}
