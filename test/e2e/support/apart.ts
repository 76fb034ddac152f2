// Steps for two people who edit the same words apart.
import type { TiptapEditorHTMLElement } from '@tiptap/core';
import type { Page } from 'playwright-core';
import { minutesOf } from './meeting.ts';

export async function toggleOffline(page: Page) {
  await page.locator('[data-connection-chip]').click();
  const panel = page.getByRole('dialog', { name: 'Connection' });
  await panel.getByRole('switch', { name: 'Work offline' }).locator('xpath=ancestor::label').click();
  await page.keyboard.press('Escape');
  await panel.waitFor({ state: 'detached' });
}

/** Selects words, or puts the caret at their start or end. */
export const select = (page: Page, words: string, edge?: 'start' | 'end') =>
  minutesOf(page).evaluate(
    (field: TiptapEditorHTMLElement, [words = '', edge]) => {
      field.editor?.view.focus();
      field.editor?.state.doc.descendants(({ text }, pos) => {
        if (!text?.includes(words)) return;
        const from = pos + text.indexOf(words);
        const to = from + words.length;
        field.editor?.commands.setTextSelection({
          from: edge === 'end' ? to : from,
          to: edge === 'start' ? from : to,
        });
      });
    },
    [words, edge],
  );
