// Commenting as a person does it.

import type { Locator, Page } from 'playwright-core';

const press = (within: Page | Locator, name: string): Promise<void> =>
  within.getByRole('button', { name, exact: true }).click();

/** In an editor or a text that is only read. The words must not cross a change of format. */
export async function selectWords(text: Locator, words: string): Promise<void> {
  await text.getByText(words).first().waitFor();
  await text.evaluate((element: HTMLElement, wanted) => {
    element.focus();
    const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    for (let node = walker.nextNode(); node; node = walker.nextNode()) {
      const at = node.textContent?.indexOf(wanted) ?? -1;
      if (at >= 0) return getSelection()?.setBaseAndExtent(node, at, node, at + wanted.length);
    }
    throw new Error(`"${wanted}" is not in the text`);
  }, words);
}

export async function commentOn(text: Locator, words: string, comment: string): Promise<void> {
  const page = text.page();
  await selectWords(text, words);
  await press(page, 'Comment');
  await page.getByRole('textbox', { name: 'Comment', exact: true }).fill(comment);
  await page.keyboard.press('Enter');
}

export async function suggest(text: Locator, words: string, replacement: string): Promise<void> {
  const page = text.page();
  await selectWords(text, words);
  await press(page, 'Comment');
  await press(page, 'Suggest a change');
  await page.getByRole('textbox', { name: 'Replace with' }).fill(replacement);
  await press(page, 'Suggest');
}

/** The thread that quotes these words. */
export function threadOn(page: Page, words: string): Locator {
  return page
    .locator('[data-id]:has(> blockquote)')
    .filter({ has: page.locator('blockquote', { hasText: words }) });
}

export function answer(
  page: Page,
  words: string,
  button: 'Accept' | 'Reject' | 'Resolve' | 'Reopen',
): Promise<void> {
  return press(threadOn(page, words), button);
}

export async function reply(page: Page, words: string, text: string): Promise<void> {
  await press(threadOn(page, words), 'Reply');
  await page.getByRole('textbox', { name: 'Your reply' }).fill(text);
  await page.keyboard.press('Enter');
}

export function highlighted(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    ['comment', 'comment-active'].flatMap((name) => [...(CSS.highlights.get(name) ?? [])].map(String)).sort(),
  );
}
