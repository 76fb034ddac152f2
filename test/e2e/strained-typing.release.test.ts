// A note-taker whose page cannot keep up, and who does not wait for it, beside a colleague who types in the same minutes.
import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { seeded } from '../renderer/sync/direct/mesh-world.ts';
import { startCall } from './crowd/call.ts';
import { blockTransport } from './support/block-transport.ts';
import { slowDown } from './support/hasty-typist.ts';
import { minutesOf } from './support/meeting.ts';
import { go, untilLinked, write } from './support/team.ts';

const KEY_MS = 125;
const CONTROL = 2;

/** Presses eight keys a second, and knows what they must leave: bold letters are capitals there. */
async function typistOn(page: Page, seed: number) {
  const [session, random] = [await page.context().newCDPSession(page), seeded(seed)];
  const presses: Promise<unknown>[] = [];
  const typist = { text: '', handled: () => Promise.all(presses), word, corrected, bold, composed, press };

  async function press(key: string, windowsVirtualKeyCode: number, modifiers = 0): Promise<void> {
    const text = key.length === 1 && modifiers === 0 ? key : '';
    for (const type of ['keyDown', 'keyUp'] as const)
      presses.push(
        session.send('Input.dispatchKeyEvent', { type, key, text, windowsVirtualKeyCode, modifiers }),
      );
    await delay(KEY_MS);
  }
  async function letters(count: number): Promise<string> {
    const keys = Array.from({ length: count }, () => 'bcdfghjklmnpqrstvwxz'.charAt(random() * 20));
    for (const key of keys) await press(key, key.toUpperCase().charCodeAt(0));
    return keys.join('');
  }
  async function end(typed: string): Promise<void> {
    await press(' ', 32);
    typist.text += `${typed} `;
  }
  async function word(): Promise<void> {
    await end(await letters(3 + Math.floor(random() * 3)));
  }
  async function corrected(): Promise<void> {
    const wrong = await letters(4);
    for (const _ of 'ab') await press('Backspace', 8);
    await end(wrong.slice(0, 2) + (await letters(2)));
  }
  async function bold(): Promise<void> {
    await press('b', 66, CONTROL);
    const typed = await letters(3);
    await press('b', 66, CONTROL);
    await end(typed.toUpperCase());
  }
  async function composed(): Promise<void> {
    // An input method does not share the queue of the keys.
    await typist.handled();
    for (const text of ['に', 'にほ', 'にほん'])
      await session.send('Input.imeSetComposition', {
        text,
        selectionStart: text.length,
        selectionEnd: text.length,
      });
    await session.send('Input.insertText', { text: '日本' });
    await end('日本');
  }
  return { typist, random };
}

/** The last two lines, with capitals for what is bold. */
const endOf = (page: Page): Promise<string[]> =>
  minutesOf(page).evaluate((field) =>
    [...field.querySelectorAll('p')]
      .slice(-2)
      .map(({ childNodes }) =>
        [...childNodes]
          .map(({ nodeName, textContent }) =>
            nodeName === 'STRONG' ? textContent?.toUpperCase() : textContent,
          )
          .join(''),
      ),
  );

test.each(['a sync server', 'a direct link'])(
  'on a page that is eight times slower, every key is in place, once and in order, over %s',
  async (way) => {
    const seed = Number(process.env.QUORUM_SEED ?? 1) * 10 + way.indexOf('r');
    const call = await startCall(ROOT, way === 'a direct link' ? undefined : `(${blockTransport})('webrtc')`);
    onTestFinished(call.close);
    await call.join();
    const [her, him] = call.pages as [Page, Page];
    if (way === 'a direct link') await untilLinked(her, 1);
    const first = new URL(her.url()).hash;
    await write(her, '\nhers ');
    await minutesOf(him).getByText('hers').last().waitFor();
    await write(him, '\nhis ');
    await expect.poll(() => endOf(her)).toEqual(['hers ', 'his ']);
    await slowDown(her, 8);
    // The page is strained on a fast computer too.
    await her.evaluate(() =>
      addEventListener(
        'keydown',
        () => {
          for (const until = performance.now() + 110; performance.now() < until; );
        },
        true,
      ),
    );

    const [{ typist: she, random }, { typist: he }] = [
      await typistOn(her, seed),
      await typistOn(him, seed + 1),
    ];
    const acts = [she.word, she.word, she.corrected, she.corrected, she.bold, she.bold, she.composed];
    const hisTyping = (async () => {
      for (const act of [he.word, he.corrected, he.word, he.bold, he.word, he.word]) await act();
      await he.handled();
    })();
    while (acts.length > 0) await acts.splice(Math.floor(random() * acts.length), 1)[0]?.();
    await hisTyping;
    const inFirst = [`hers ${she.text}`, `his ${he.text}`];
    she.text = '';
    await she.press('Enter', 13, CONTROL);
    for (const act of [she.word, she.corrected, she.word]) await act();
    await she.handled();
    await slowDown(her, 1);

    await expect.poll(() => new URL(her.url()).hash).not.toBe(first);
    const second = new URL(her.url()).hash;
    await her.locator('[data-saving=saved]').waitFor();
    for (const page of [her, him]) {
      await go(page, second);
      await expect.poll(async () => (await endOf(page)).at(-1)).toBe(she.text);
      await go(page, first);
      await expect.poll(() => endOf(page)).toEqual(inFirst);
    }
    expect(call.errors).toEqual([]);
  },
);
