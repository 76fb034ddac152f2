// A guest in Brisbane at a weekly meeting in Phoenix, 17 hours away: its Tuesday 20:00 is their Wednesday 13:00.
import { join as joinPath } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, onTestFinished } from 'vitest';
import type { App } from './app.ts';
import { blockTransport } from './block-transport.ts';
import { showPlan } from './import-page.ts';
import { openView } from './meeting.ts';
import { button, join, serveOverHttps, startMember } from './team.ts';

const START = '2026-03-11T03:00:00Z';
const AGENDA = `# Night shift

Date: 10 March 2026

Time zone: America/Phoenix

## Agenda

- 20:00 Welcome (5 min)
- 20:05 Budget (10 min)
- 20:15 Break (10 min)
- 20:25 Hiring (10 min)
`;

export interface FarMeeting {
  readonly host: Page;
  readonly guest: Page;
}

/** Both are in Plan, at the planned start. `prepare` is what the host does before sharing. */
export async function meetFarApart(prepare?: (host: Page) => Promise<void>): Promise<FarMeeting> {
  const served = await serveOverHttps();
  const apps = await Promise.all(
    ['America/Phoenix', 'Australia/Brisbane'].map((timezoneId) => startMember(served, { timezoneId })),
  );
  onTestFinished(async () => {
    await Promise.all(apps.map((app) => app.close())).finally(served.close);
  });
  for (const { context } of apps) {
    await context.addInitScript(blockTransport, 'webrtc' as const);
    await context.clock.install({ time: START });
  }
  const [hostApp, guestApp] = apps as [App, App];
  const host = await hostApp.open();
  const chooser = host.waitForEvent('filechooser');
  await button(host, /^Import/)
    .first()
    .click();
  await (await chooser).setFiles({
    name: 'night.md',
    mimeType: 'text/markdown',
    buffer: Buffer.from(AGENDA),
  });
  await button(host, /^Import this meeting/).click();
  await showPlan(host);
  await prepare?.(host);
  await button(host, 'Share').click();
  await host.getByRole('textbox', { name: 'Your name' }).fill('Ana');
  await button(host, /^Copy (team )?link$/).click();
  const link = await host.getByRole('textbox', { name: 'Invite link' }).inputValue();
  await host.keyboard.press('Escape');
  const guest = await guestApp.open(new URL(link).hash);
  await join(guest, 'Ben');
  // The meeting is about to begin, so a guest arrives in Run.
  await guest.waitForURL(/\/run\//);
  await openView(guest, 'Plan');
  await showPlan(guest);
  return { host, guest };
}

/** Wait for the screen's content first. QUORUM_SHOTS=folder saves a picture of it. */
export async function checkZones(page: Page, screen: string): Promise<void> {
  const folder = process.env.QUORUM_SHOTS;
  if (folder) await page.screenshot({ path: joinPath(folder, `${screen}.png`), animations: 'disabled' });
  expect.soft(await page.evaluate(unlabelledTimes), screen).toEqual([]);
}

/** Phoenix's evening hours and Tuesdays, seen or read aloud, without "Phoenix" beside or above them. Runs in the page. */
export function unlabelledTimes(): string[] {
  // A task's reference, "10 Mar A1", is its name and the same for everybody.
  const foreign =
    /\b2[0-3]:\d\d\b|\bTue(sday)?s?\b|\b(3|10|17|24|31) Mar(?! A\d)|\b(7|14|21|28) Apr|2026-03-10/;
  const names = (text: string | null | undefined): boolean => text?.includes('Phoenix') ?? false;
  const blockOf = (element: Element): Element =>
    element.parentElement && getComputedStyle(element).display === 'inline'
      ? blockOf(element.parentElement)
      : element;
  const hasHeading = (element: Element): boolean => {
    const { left, right } = element.getBoundingClientRect();
    const table = element.closest('table');
    const isAbove = (head: Element): boolean => {
      const box = head.getBoundingClientRect();
      return box.left < right && box.right > left;
    };
    const heads = [...(table?.querySelectorAll('thead th') ?? [])].filter(isAbove);
    const chosen = element.closest('nav')?.querySelector('[aria-checked=true]');
    const labels = element instanceof HTMLInputElement ? [...(element.labels ?? [])] : [];
    const title = element.closest('aside section')?.querySelector('h2, h3');
    return [table?.caption, chosen, title, ...heads, ...labels].some((heading) =>
      names(heading?.textContent),
    );
  };
  const found = new Set<string>();
  for (const element of document.body.querySelectorAll('*')) {
    if (!element.checkVisibility() || hasHeading(element)) continue;
    const own = [...element.childNodes].map((node) => (node instanceof Text ? node.data : ' ')).join('');
    const block = blockOf(element).textContent;
    if (foreign.test(own) && !names(block)) found.add(block);
    const spoken = ['aria-label', 'title'].map((name) => element.getAttribute(name) ?? '');
    for (const text of spoken) if (foreign.test(text) && !names(text)) found.add(text);
    if (element instanceof HTMLInputElement && foreign.test(element.value) && !names(spoken[0]))
      found.add(element.value);
  }
  return [...found];
}
