// Three browsers retype the first day's minutes of a wiki page, all at the end of one text, under the running timer. A key
// takes 400 ms to reach the others. Links are cut, and one page is reloaded.
import { deepStrictEqual } from 'node:assert';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TiptapEditorHTMLElement } from '@tiptap/core';
import type { BrowserContext, Page } from 'playwright-core';
import { serveApp } from '../../../build/scripts/serve.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { EMPTY_RICH_DOC } from '../../../shared/text/rich-text.ts';
import { importText, WIKI_PAGE } from '../../shared/import/import-fixture.ts';
import { startApp } from './app.ts';
import { blockTransport } from './block-transport.ts';
import { importPage } from './import-page.ts';
import { exportAs, inviteLink, minutesOf, openView } from './meeting.ts';
import { pdfText } from './publish.ts';

export interface Job {
  /** Milliseconds a key. */
  readonly pace: number;
  readonly maxPhrases: number;
  /** Called in the first item's minutes, before and after the typing. It must leave their words as they are. */
  readonly measure?: (host: Page) => Promise<void>;
}

export const wordsIn = (text: string): string[] => text.normalize('NFKC').match(/[\p{L}\p{N}]+/gu) ?? [];

/** Throws unless every browser shows exactly the typed words. Gives those words, and the ones that the PDF lacks. */
export async function retypeDay({ pace, maxPhrases, measure }: Job) {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-retype-'));
  const served = await serveApp(0);
  const apps = await Promise.all([0, 1, 2].map(() => startApp({ served })));
  try {
    const items = prepare(join(folder, 'meeting.json'), maxPhrases);
    const cuts = await Promise.all(apps.map(({ context }) => slowLink(context)));
    const pages = await Promise.all(apps.map((app, i) => app.open(i ? '#/join' : '#/')));
    const host = pages[0] as Page;
    await gather(host, pages.slice(1), join(folder, 'meeting.json'));
    const run = host.url().replace(/\/run.*/, '/run');
    const open = async (page: Page, item = items[0]) => {
      await page.goto(`${run}/${item?.id}`);
      await page
        .getByRole('textbox', { name: item?.title ?? '' })
        .and(minutesOf(page))
        .focus();
    };
    await open(host);
    await measure?.(host);
    const turns = [0, 0, 0];
    for (const item of items) {
      const typing = pages.map(async (page, who) => {
        await open(page, item);
        for (const phrase of item.phrases.filter((_, i) => i % 3 === who)) {
          const turn = (turns[who] ?? 0) + 1;
          turns[who] = turn;
          const mend = turn % 6 === who + 1 ? cuts[who]?.() : undefined;
          await page.keyboard.press('ControlOrMeta+End');
          await page.keyboard.type(`${turn % 3 === who ? '\n' : ' '}${phrase}`, { delay: pace });
          await mend?.();
          if (who !== 1 || turn !== 3) continue;
          await page.getByRole('button', { name: /Synced/ }).waitFor();
          await page.reload();
          await open(page, item);
        }
      });
      await Promise.all(typing);
      for (const page of pages) await untilShown(page, wordsIn(item.phrases.join(' ')).sort());
    }
    await open(host);
    await measure?.(host);
    return compareWithPdf(items, await exportAs(host, 'PDF'));
  } finally {
    await Promise.all(apps.map((app) => app.close())).finally(() => served.close());
    rmSync(folder, { recursive: true, force: true });
  }
}

export function compareWithPdf(items: readonly { phrases: readonly string[] }[], pdf: Uint8Array) {
  const printed = wordsIn(pdfText(pdf));
  const typed = items.flatMap(({ phrases }) => wordsIn(phrases.join(' ')));
  const missing = typed.filter(
    (word) => !printed.includes(word) || !printed.splice(printed.indexOf(word), 1),
  );
  return { typed, missing };
}

/** Saves the meeting without its texts, and gives the first day's as phrases of six words, without punctuation. */
export function prepare(file: string, maxPhrases: number) {
  const { record } = importText('page.md', readFileSync(WIKI_PAGE, 'utf8'));
  const emptied = JSON.stringify(record, (_, value) => (value?.type === 'doc' ? EMPTY_RICH_DOC : value));
  writeFileSync(file, writeMeetingJson(JSON.parse(emptied)));
  const textIn = (node: { text?: string; content?: readonly object[] }): string =>
    node.text ?? node.content?.map(textIn).join(' ') ?? '';
  let left = maxPhrases;
  return (record.days[0]?.blocks ?? []).flatMap((block) =>
    block.items.flatMap(({ id, title, minutes, slots }) => {
      const words = wordsIn([minutes, ...slots.map((slot) => slot.minutes)].map(textIn).join(' '));
      const phrases = (words.join(' ').match(/\S+(?: \S+){0,5}/g) ?? []).slice(0, left);
      left -= phrases.length;
      return phrases.length > 0 ? { id: slots[0]?.id ?? id, title: slots[0]?.title ?? title, phrases } : [];
    }),
  );
}

async function gather(host: Page, guests: readonly Page[], file: string) {
  await importPage(host, file);
  await openView(host, 'Run');
  await host
    .getByRole('button', { name: /^Start/ })
    .first()
    .click();
  await host.getByRole('button', { name: 'Start today' }).click();
  const invite = await inviteLink(host);
  const joining = guests.map(async (guest, i) => {
    await guest.getByRole('textbox', { name: 'Invite' }).fill(invite);
    await guest.getByRole('textbox', { name: 'Your name' }).fill(`Guest ${i + 1}`);
    await guest.getByRole('button', { name: 'Join' }).click();
    await guest.getByRole('button', { name: /^3 online/ }).waitFor();
    await minutesOf(guest).waitFor();
  });
  await Promise.all(joining);
}

/** Leaves only the relay, 200 ms away. The result cuts the link, which then loses everything, and gives the way to mend it. */
async function slowLink(context: BrowserContext) {
  let isCut = false;
  const sockets: { close(): Promise<void> }[] = [];
  await context.addInitScript(blockTransport, 'webrtc' as const);
  await context.routeWebSocket(/./, (page) => {
    const server = page.connectToServer();
    sockets.push(page, server);
    page.onMessage(
      (message) => isCut || setTimeout(() => sockets.includes(server) && server.send(message), 200),
    );
    server.onMessage(
      (message) => isCut || setTimeout(() => sockets.includes(page) && page.send(message), 200),
    );
  });
  return () => {
    isCut = true;
    return () => {
      isCut = false;
      return Promise.all(sockets.splice(0).map((socket) => socket.close()));
    };
  };
}

export async function untilShown(page: Page, words: readonly string[]) {
  const field = await minutesOf(page).elementHandle();
  const read = await field?.evaluateHandle(
    ({ editor }: TiptapEditorHTMLElement) =>
      () =>
        editor?.getText() ?? '',
  );
  await page
    .waitForFunction(({ read, count }) => (read?.().match(/[\p{L}\p{N}]/gu)?.length ?? 0) >= count, {
      read,
      count: words.join('').length,
    })
    .finally(async () =>
      deepStrictEqual(wordsIn((await read?.evaluate((text) => text())) ?? '').sort(), words),
    );
  deepStrictEqual(await page.locator('[data-disputed]').allTextContents(), []);
}
