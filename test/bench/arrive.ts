// A new guest's way from an invite link into the minutes. The page drives itself, because Playwright looks for an element only
// every 100 ms or more.

import type { Page } from 'playwright-core';

/** Milliseconds since the link was opened. */
export interface Arrival {
  readonly fieldMs: number;
  readonly textMs: number;
  /** Until the guest's own word is in the minutes, or without one, until they take it. */
  readonly typingMs: number;
}

interface Guest {
  /** What the minutes say. */
  readonly words: string;
  /** How long the name takes to type. */
  readonly nameMs: number;
  readonly ownWord?: string;
}

export async function arrive(page: Page, link: string, guest: Guest): Promise<Arrival & { doneAt: number }> {
  await page.goto(link, { waitUntil: 'commit' });
  return page.evaluate(async ({ words, nameMs, ownWord }) => {
    const until = async (selector: string, text = ''): Promise<HTMLElement> => {
      while (performance.now() < 120_000) {
        await new Promise(requestAnimationFrame);
        const found = [...document.querySelectorAll<HTMLElement>(selector)].find((each) =>
          each.textContent.includes(text),
        );
        if (found) return found;
      }
      throw new Error(`No ${selector} with "${text}"`);
    };
    (await until('form input')).focus();
    const fieldMs = performance.now();
    document.execCommand('insertText', false, 'Guest');
    await new Promise((resolve) => setTimeout(resolve, nameMs));
    (await until('form button:enabled', 'Join')).click();
    await until('[data-current-minutes]', words);
    const textMs = performance.now();
    const editor = await until('[contenteditable="true"]', words);
    if (ownWord) {
      editor.focus();
      document.execCommand('insertText', false, ` ${ownWord} `);
      await until('[contenteditable="true"]', ownWord);
    }
    return { fieldMs, textMs, typingMs: performance.now(), doneAt: Date.now() };
  }, guest);
}
