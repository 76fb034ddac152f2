// What a letter within a word and an idle second set off is counted from the browser's trace. No time is read.
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { type Call, startCall } from './crowd/call.ts';
import { blockTransport } from './support/block-transport.ts';
import { minutesOf } from './support/meeting.ts';
import { write } from './support/team.ts';

interface TraceEvent {
  readonly name: string;
  readonly pid: number;
  readonly ts: number;
  readonly dur?: number;
  readonly args: { readonly elementCount?: number; readonly data?: { readonly type?: string } };
}

let call: Call;
let chair: Page;

beforeAll(async () => {
  call = await startCall(ROOT, `(${blockTransport})('webrtc')`);
  chair = call.chair;
  await call.join();
  await write(chair, 'The roo');
  await minutesOf(call.pages[1] as Page)
    .getByText('The roo')
    .waitFor();
}, 240_000);
afterAll(() => call?.close());

async function trace(act: () => Promise<unknown>): Promise<TraceEvent[]> {
  const browser = chair.context().browser();
  await browser?.startTracing(chair, { categories: ['devtools.timeline', 'blink.user_timing'] });
  await chair.evaluate(() => void performance.mark('traced page'));
  await act();
  const events: TraceEvent[] = JSON.parse(String(await browser?.stopTracing())).traceEvents;
  const { pid } = events.find(({ name }) => name === 'traced page') ?? {};
  return events.filter((event) => event.pid === pid);
}

const median = (counts: number[]) => counts.sort((a, b) => a - b)[counts.length >> 1];

const restyled = (events: TraceEvent[]) =>
  events.reduce(
    (sum, { name, args }) => sum + (name === 'UpdateLayoutTree' ? (args.elementCount ?? 0) : 0),
    0,
  );

test('a letter within a word calls few listeners, and measures the page once', async () => {
  const LETTERS = 'fingsarenew';
  const reads = await chair.evaluateHandle(() => {
    const counts: number[] = [];
    for (const { prototype } of [Element, Range])
      for (const name of ['getBoundingClientRect', 'getClientRects'] as const) {
        const read = prototype[name];
        Reflect.set(prototype, name, function (this: Element) {
          if (window.event) counts.push((counts.pop() ?? 0) + 1);
          return Reflect.apply(read, this, []);
        });
      }
    addEventListener('keydown', () => counts.push(0), true);
    return counts;
  });
  const events = await trace(async () => {
    for (const letter of LETTERS) {
      await chair.keyboard.press(letter);
      await chair.evaluate(
        () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))),
      );
    }
  });
  await minutesOf(call.pages[1] as Page)
    .getByText(`The roo${LETTERS}`)
    .waitFor();

  // Each of the key's later events is dispatched within its keypress, or after it.
  const ofKeys = events.filter(({ args }) =>
    /^(key|beforeinput|textInput|input)/.test(args.data?.type ?? ''),
  );
  const listeners = events.filter(
    ({ name, ts }) =>
      name === 'FunctionCall' && ofKeys.some((key) => key.ts <= ts && ts < key.ts + (key.dur ?? 0)),
  );
  expect(listeners.length / LETTERS.length).toBeGreaterThan(5);
  expect(listeners.length / LETTERS.length).toBeLessThanOrEqual(45);
  expect(median(await reads.jsonValue())).toBeLessThanOrEqual(2);
});

test('a second of the clock keeps its text node, and restyles next to nothing', async () => {
  const ticks = (count: number) =>
    chair
      .getByRole('timer')
      .first()
      .evaluate(
        (timer, count) =>
          new Promise<string[]>((resolve) => {
            const kinds: string[] = [];
            new MutationObserver((changes, observer) => {
              performance.mark('tick');
              if (kinds.push(changes.map(({ type }) => type).join()) < count) return;
              observer.disconnect();
              resolve(kinds);
            }).observe(timer, { subtree: true, childList: true, characterData: true });
          }),
        count,
      );
  await chair.locator('[data-saving=saved]').waitFor();
  await ticks(2);
  let kinds: string[] = [];
  const events = await trace(async () => {
    kinds = await ticks(8);
  });
  expect(kinds).toEqual(Array(8).fill('characterData'));
  expect(events.filter(({ name }) => name === 'Layout').length).toBeGreaterThan(2);
  const starts = events.flatMap(({ name, ts }) => (name === 'tick' ? ts : []));
  const seconds = starts
    .slice(1)
    .map((end, at) => restyled(events.filter(({ ts }) => ts >= (starts[at] ?? 0) && ts < end)));
  expect(seconds).toHaveLength(7);
  // In some seconds, a toast or a colleague's name goes as well.
  expect(median(seconds)).toBeLessThanOrEqual(10);
});
