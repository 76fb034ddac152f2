// What a key and an idle second cost is counted, not timed.
import type { Page } from 'playwright-core';
import { expect, onTestFinished, test } from 'vitest';
import { serveApp } from '../../build/scripts/serve.ts';
import { putMeeting } from '../bench/put-meeting.ts';
import { startApp } from './support/app.ts';
import { buildFullMinutes } from './support/full-minutes.ts';
import { inviteLink } from './support/meeting.ts';
import { go, join } from './support/team.ts';

const MEETING = 'key-work-00000000000000';

type Work = Record<'lookUps' | 'decorations' | 'layoutReads' | 'searchedElements', number>;
declare const counter: { start(): void; read(): Work; stop(): void };

/** Runs in the page. While it counts, timers that wait for a pause are held back: their work is not a key's. */
function installCounter(): void {
  const nothing = (): Work => ({ lookUps: 0, decorations: 0, layoutReads: 0, searchedElements: 0 });
  let work = nothing();
  let held: (() => void)[] | null = null;
  const count = (kind: keyof Work, owner: object, name: string, weigh = (_result: unknown) => 1): void => {
    const original = Reflect.get(owner, name);
    Reflect.set(owner, name, function (this: unknown, ...values: unknown[]) {
      const result = original.apply(this, values);
      work[kind] += weigh(result);
      return result;
    });
  };
  // Looking for a name, or a ticket, begins by cutting the line into words.
  count('lookUps', String.prototype, 'matchAll');
  count('decorations', Range.prototype, 'setStart');
  count('decorations', Highlight.prototype, 'add');
  count('decorations', Document.prototype, 'createElement');
  count('decorations', Element.prototype, 'setAttribute');
  const hidden = Object.getOwnPropertyDescriptor(HTMLElement.prototype, 'hidden') ?? {};
  count('decorations', hidden, 'set');
  Object.defineProperty(HTMLElement.prototype, 'hidden', hidden);
  for (const { prototype } of [Element, Range])
    for (const name of ['getBoundingClientRect', 'getClientRects']) count('layoutReads', prototype, name);
  count('searchedElements', Element.prototype, 'querySelectorAll', (found) => (found as NodeList).length);
  const { setTimeout: later } = window;
  Reflect.set(window, 'setTimeout', (run: () => void, ms = 0) =>
    later(() => (held && ms >= 100 ? held.push(run) : run()), ms),
  );
  const start = (): void => {
    [work, held] = [nothing(), held ?? []];
  };
  const stop = (): void => {
    for (const run of held ?? []) later(run);
    held = null;
  };
  Object.assign(window, { counter: { start, read: () => work, stop } });
  // Direct links would make it a matter of chance how a key arrives.
  Reflect.deleteProperty(window, 'RTCPeerConnection');
}

const lineOf = (page: Page, words: string) =>
  page.locator('[contenteditable=true] > p').filter({ hasText: new RegExp(`^${words}`) });
const twoFrames = (page: Page) =>
  page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));

async function clickEnd(page: Page, words: string): Promise<void> {
  await lineOf(page, words).click();
  await twoFrames(page);
}

/** The least that one of several keys costs `page`, since the first ones also move a caret and end earlier work. */
async function workOf(page: Page, typist: Page, words: string): Promise<Work> {
  const [typed, shown] = await Promise.all([typist, page].map((each) => lineOf(each, words).elementHandle()));
  const keys: Work[] = [];
  for (const key of 'wxyz') {
    const before = await typed?.textContent();
    await page.evaluate(() => counter.start());
    await typist.keyboard.press(key);
    await expect.poll(() => shown?.textContent()).toBe(before + key);
    await twoFrames(page);
    keys.push(await page.evaluate(() => counter.read()));
  }
  await page.evaluate(() => counter.stop());
  const least = (kind: string) => Math.min(...keys.map((work) => work[kind as keyof Work]));
  return Object.fromEntries(Object.keys(keys[0] ?? {}).map((kind) => [kind, least(kind)])) as Work;
}

test('a key, own or a colleague’s, does no more below 400 lines of each kind than below 40', async () => {
  const served = await serveApp(0);
  const apps = [await startApp({ served }), await startApp({ served })] as const;
  onTestFinished(() => Promise.all(apps.map((app) => app.close())).then(served.close));
  for (const { context } of apps) {
    context.setDefaultTimeout(120_000);
    await context.addInitScript(installCounter);
  }
  const [her, him] = [await apps[0].open(), await apps[1].open()];
  const { snapshot, items } = buildFullMinutes([40, 400]);
  const address = (at: number): string => `#/m/${MEETING}/run/${items[at]}`;
  await her.locator('main h1').waitFor();
  await putMeeting(her, MEETING, snapshot);
  await go(her, address(0));
  await her.reload();
  await him.goto(await inviteLink(her));
  await join(him, 'Ben Bell');

  /** Both have a caret below the lines, and only she types. */
  async function measure(at: number, count: number) {
    await Promise.all([her, him].map((page) => go(page, address(at))));
    await Promise.all([clickEnd(her, `Hers ${count}:`), clickEnd(him, `His ${count}:`)]);
    const own = await workOf(her, her, `Hers ${count}:`);
    const colleague = await workOf(him, her, `Hers ${count}:`);
    const marks = await her.evaluate(() => [...(CSS.highlights.get('speaker') ?? [])].map(String));
    return { own, colleague, marks };
  }

  const [short, long] = [await measure(0, 40), await measure(1, 400)];
  for (const whose of ['own', 'colleague'] as const) {
    expect(short[whose].layoutReads).toBeGreaterThan(0);
    for (const kind of Object.keys(long[whose]) as (keyof Work)[])
      expect.soft(long[whose][kind], `${whose}: ${kind}`).toBeLessThanOrEqual(short[whose][kind]);
  }
  // The browser goes through every painted range after each key.
  expect.soft(new Set(long.marks)).toEqual(new Set(['Mara Okafor']));
  expect.soft(long.marks.length).toBeLessThan(40);

  // A speaker is marked again when the line comes into view.
  const line = her.getByText('Mara Okafor: box 600 has gone missing.');
  const isMarked = () =>
    line.evaluate((shown) =>
      [...(CSS.highlights.get('speaker') ?? [])].some(({ startContainer }) => shown.contains(startContainer)),
    );
  expect(await isMarked()).toBe(false);
  await line.scrollIntoViewIfNeeded();
  await expect.poll(isMarked).toBe(true);
});
