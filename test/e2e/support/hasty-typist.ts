import type { Page } from 'playwright-core';

export async function slowDown(page: Page, rate = 6): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Emulation.setCPUThrottlingRate', { rate });
}

/** Runs in the page. Every key seems to have waited, so the page has its longest beat. */
export function forceBeat(): void {
  Object.defineProperty(KeyboardEvent.prototype, 'timeStamp', { get: () => performance.now() - 1_000 });
}

/**
 * Runs in the page. Presses a key in the first task after each click, Enter and shortcut, which is sooner than Playwright can.
 * Logs an error if the app then focuses a field that the key never reaches. The key is cancelled there, and leaves no text.
 */
export function typeAfterEveryAct(): void {
  const KEY = '§';
  const FIELD = 'input:not([type=checkbox], [type=radio], [readonly]), textarea, [contenteditable=true]';
  const nameOf = (element: Element): string =>
    (
      element.ariaLabel ??
      (element as HTMLInputElement).labels?.[0]?.textContent ??
      element.textContent
    ).slice(0, 50);
  let act: { name: string; reached?: Element | null } | undefined;
  const { scheduler } = window as unknown as {
    scheduler: { postTask(task: () => void, options: object): void };
  };
  const soon = (task: () => void): void => scheduler.postTask(task, { priority: 'user-blocking' });

  const begin = ({ target, isTrusted }: Event, how: string): void => {
    if (!isTrusted) return;
    const begun: typeof act = { name: `${how} on "${nameOf(target as Element)}"` };
    act = begun;
    soon(() => {
      if (act !== begun) return;
      const init = { key: KEY, bubbles: true, cancelable: true };
      if (document.activeElement?.dispatchEvent(new KeyboardEvent('keydown', init)))
        begun.reached = document.activeElement;
      else begun.reached ??= null;
    });
  };
  addEventListener(
    'pointerdown',
    () => {
      act = undefined;
    },
    true,
  );
  addEventListener('click', (event) => begin(event, 'A click'), true);
  addEventListener(
    'keydown',
    (event) => {
      const { key, ctrlKey, altKey, metaKey, isTrusted } = event;
      if (isTrusted) act = undefined;
      if (key === 'Enter' || (key.length === 1 && (ctrlKey || altKey || metaKey))) begin(event, key);
    },
    true,
  );
  addEventListener(
    'beforeinput',
    (event) => {
      if (event.data !== KEY) return;
      event.preventDefault();
      event.stopImmediatePropagation();
      if (act) act.reached = document.activeElement;
    },
    true,
  );

  // Playwright focuses from a script world of its own, so this sees only what the app does.
  const { focus } = HTMLElement.prototype;
  HTMLElement.prototype.focus = function (options): void {
    const before = document.activeElement;
    focus.call(this, options);
    const cause = act;
    // The type-ahead buffer's invisible field is not the key's destination: the check waits for the real one.
    if (!cause || before === this || !this.matches(FIELD) || this.style.opacity === '0') return;
    soon(() => {
      if (act !== cause || document.activeElement !== this) return;
      if (cause.reached !== this) console.error(`${cause.name}: the next key missed "${nameOf(this)}"`);
      act = undefined;
    });
  };
}
