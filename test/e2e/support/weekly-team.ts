// A weekly series whose members have browsers of their own, and clocks that a test moves from week to week.

import type { BrowserContext, Page } from 'playwright-core';
import { minutesOf, openView } from './meeting.ts';
import { button } from './team.ts';

/** Tuesdays at 10:00 in Berlin, across the end of summer time. */
export const WEEKS = ['2026-10-20T10:00+02:00', '2026-10-27T10:00+01:00', '2026-11-03T10:00+01:00'] as const;

export const meetingOf = (page: Page): string | undefined => /#\/m\/([\w-]+)/.exec(page.url())?.[1];

/** Starts a meeting, writes `words`, and makes it weekly. It ends in Plan. */
export async function startWeekly(page: Page, words: string): Promise<void> {
  await button(page, /^Start now/)
    .first()
    .click();
  await minutesOf(page).and(page.locator(':focus')).waitFor();
  await page.keyboard.type(words);
  await openView(page, 'Plan');
  await button(page, 'Repeat: Does not repeat').click();
  await button(page, 'Save').click();
  await button(page, /^Repeat: Weekly/).waitFor();
}

/** In the open Share dialog, which it closes. Returns the link's fragment. */
export async function copyLink(page: Page, name = 'Copy team link'): Promise<string> {
  await button(page, name).click();
  const link = await page.getByRole('textbox', { name: 'Invite link' }).inputValue();
  await page.keyboard.press('Escape');
  return new URL(link).hash;
}

/** Presses one of the timer's buttons after the second in which it would count as a double click. */
export async function pressTimer(page: Page, name: RegExp): Promise<void> {
  await button(page, name).first().waitFor();
  await page.context().clock.runFor(1_100);
  await button(page, name).first().click();
}

/** Everybody closes their tabs, and the clocks move on. */
export async function skipTo(time: string, contexts: readonly BrowserContext[]): Promise<void> {
  for (const context of contexts) {
    for (const page of context.pages()) await page.goto('about:blank');
    await context.clock.setSystemTime(time);
  }
}

/** A narrow window hides the word. */
export function untilSynced(page: Page): Promise<void> {
  return page
    .locator('[data-connection-chip]')
    .getByText(/\bSynced/)
    .waitFor({ state: 'attached' });
}
