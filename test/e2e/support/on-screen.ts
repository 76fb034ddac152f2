import type { Locator, Page } from 'playwright-core';

/**
 * The elements that show `words`. `getByText` alone also finds the messages for screen readers, which count as visible
 * and stay for ten seconds, so that a wait can end before the words are drawn.
 */
export function onScreen(page: Page, words: string | RegExp): Locator {
  return page.getByText(words).and(page.locator(':not([data-live-announcer] *)')).filter({ visible: true });
}
