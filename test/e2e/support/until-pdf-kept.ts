import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from 'playwright-core';

/** Waits until a browser that keeps the app has the typesetter too, which it downloads once a meeting is open. */
export async function untilPdfKept(page: Page): Promise<void> {
  const isKept = async (): Promise<boolean> => {
    const lists = await Promise.all(
      (await caches.keys()).map(async (name) => (await caches.open(name)).keys()),
    );
    return lists.flat().some(({ url }) => /typst.*\.wasm$/.test(url));
  };
  for (let second = 0; !(await page.evaluate(isKept)); second += 1) {
    if (second === 120) throw new Error('The typesetter was not downloaded');
    await delay(1_000);
  }
}
