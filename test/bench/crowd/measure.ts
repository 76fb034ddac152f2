// Delays, processor time and messages of the pages in a call.
// QUORUM_BROWSERS sets the number of people.

import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import type { Call } from '../../e2e/crowd/call.ts';
import { minutesOf } from '../../e2e/support/meeting.ts';
import { write } from '../../e2e/support/team.ts';
import { threadSecondsOf } from '../../net/lab/processes.ts';
import { arrive } from '../arrive.ts';

declare const probe: { messages: number; pressed: number[]; shown: number[][] };

export const PEOPLE = Number(process.env.QUORUM_BROWSERS ?? 18);
/** A page that has joined goes on loading code for a while. */
export const SETTLE_MS = 15_000;
/** One for each typist. No page of the tests has them. */
export const MARKS = ['%', '^', '$'];
const KEY_MS = 200;

/** Runs in the page. */
export function installProbe(): void {
  Object.assign(window, { probe: { messages: 0, pressed: [], shown: [] } });
  const counted = <T extends EventTarget>(source: T): T => {
    source.addEventListener('message', () => probe.messages++);
    return source;
  };
  window.WebSocket = new Proxy(WebSocket, { construct: (Socket, [url]) => counted(new Socket(url)) });
  const { createDataChannel } = RTCPeerConnection.prototype;
  RTCPeerConnection.prototype.createDataChannel = function (...values) {
    return counted(createDataChannel.apply(this, values));
  };
  addEventListener(
    'keydown',
    ({ timeStamp }) => probe.pressed.push(performance.timeOrigin + timeStamp),
    true,
  );
}

/** Processor time of all of the browser's processes for each page, and the messages to the last page if it has the probe. */
export async function costOf({ mark, pages }: Call, work: () => Promise<unknown>) {
  const messages = async () =>
    (await pages.at(-1)?.evaluate(() => (typeof probe === 'object' ? probe.messages : 0))) ?? 0;
  const [received, start, before] = [await messages(), performance.now(), threadSecondsOf(mark)];
  await work();
  const used = [...threadSecondsOf(mark)].reduce(
    (sum, [id, seconds]) => sum + seconds - (before.get(id) ?? 0),
    0,
  );
  const seconds = (performance.now() - start) / 1_000;
  return { cpuMs: (used * 1_000) / pages.length, seconds, messages: (await messages()) - received };
}

export async function startLines(typists: readonly Page[]): Promise<void> {
  for (const [at, page] of typists.entries()) {
    await write(page, `\nTypist ${at} says `);
    await delay(2_000);
  }
}

/** A newcomer's milliseconds from the link to the typists' lines. The page stays in the call. */
export async function timeNewcomer(call: Call): Promise<number> {
  return (await arrive(await call.newPage(), call.link, { words: 'Typist 0 says', nameMs: 0 })).textMs;
}

/** Each typist presses five keys a second. The last page reads. */
export async function typeKeys(call: Call, typists: readonly Page[], keys: number) {
  const reader = call.pages.at(-1) as Page;
  for (const page of typists) await page.evaluate(() => probe.pressed.splice(0));
  const watching = await minutesOf(reader).evaluateHandle(
    (minutes, { marks, keys }) => {
      const count = (mark: string) => minutes.textContent.split(mark).length;
      const before = marks.map(count);
      probe.shown = marks.map(() => []);
      const done = new Promise<void>((resolve) =>
        new MutationObserver((_, observer) => {
          for (const [at, times] of probe.shown.entries())
            while (times.length < count(marks[at] ?? '') - (before[at] ?? 0))
              times.push(performance.timeOrigin + performance.now());
          if (probe.shown.some(({ length }) => length < keys)) return;
          observer.disconnect();
          resolve();
        }).observe(minutes, { subtree: true, childList: true, characterData: true }),
      );
      return { done };
    },
    { marks: MARKS.slice(0, typists.length), keys },
  );
  const type = async (page: Page, at: number) => {
    await delay((at * KEY_MS) / typists.length);
    for (let key = 0; key < keys; key += 1)
      await Promise.all([page.keyboard.press(MARKS[at] ?? ''), delay(KEY_MS)]);
  };
  const cost = await costOf(call, () =>
    Promise.all([...typists.map(type), watching.evaluate(({ done }) => done)]),
  );
  const shown = await reader.evaluate(() => probe.shown);
  const pressed = await Promise.all(typists.map((page) => page.evaluate(() => probe.pressed)));
  const delays = pressed.flatMap((times, at) =>
    times.map((time, key) => (shown[at]?.[key] ?? Number.NaN) - time),
  );
  return { delays, cpuMs: cost.cpuMs / delays.length, messages: cost.messages / delays.length };
}
