// How long the app takes over one press, by key or pointer: from the browser's event to the end of the paint.
import type { Page } from 'playwright-core';

/** Milliseconds of one real press through the browser's input pipeline. */
export interface PressTimes {
  /** From the press to the end of all that its event set off. */
  readonly handled: number;
  /** From the moment the next frame was due (or, when that was later, from the end of handling) to the end of its paint. */
  readonly painting: number;
  /** From the press to the end of the paint. */
  readonly shown: number;
}

/** What the app itself costs: a display of 60 Hz adds a wait of up to 16.7 ms to any page, by when the press comes. */
export const workOf = ({ handled, painting }: PressTimes): number => handled + painting;

/** Presses one after the other and measures each; `type` is the last event that a press gives. */
export async function measurePresses(
  page: Page,
  type: 'input' | 'keydown' | 'dragenter' | 'drop',
  presses: Iterable<() => Promise<unknown>>,
): Promise<readonly PressTimes[]> {
  await page.evaluate(watchPresses, type);
  const times: PressTimes[] = [];
  for (const press of presses) {
    // On a busy machine the press can overtake the question below.
    await page.evaluate(() => void Reflect.set(window, 'pressed', Reflect.get(window, 'nextPress')()));
    // Asked for before the press: a question that comes while the page works on it would be measured too.
    const next = page.evaluate(() => Reflect.get(window, 'pressed'));
    await press();
    // The next one waits for the frame of this one: what is measured is a press, not a queue of them.
    times.push(await next);
  }
  return times;
}

/** In the page. */
function watchPresses(type: string): void {
  Reflect.get(window, 'stopWatching')?.abort();
  const stopWatching = new AbortController();
  const { signal } = stopWatching;
  let tell = (_: PressTimes) => {};
  const nextPress = () => new Promise<PressTimes>((resolve) => (tell = resolve));
  Object.assign(window, { nextPress, stopWatching });
  let pressed = 0;
  for (const start of ['keydown', 'dragenter', 'drop'])
    addEventListener(start, (event) => (pressed = event.timeStamp), { capture: true, signal });
  const measure = async () => {
    const press = pressed;
    const frame = new Promise<number>((resolve) => requestAnimationFrame(resolve));
    // The editor and React finish in microtasks after the event; each turn lets those queued before it run.
    for (let turn = 0; turn < 10; turn += 1) await null;
    const handled = performance.now();
    const begin = await frame;
    const { port1, port2 } = new MessageChannel();
    // A task posted from a frame runs after that frame's paint.
    port1.onmessage = () => {
      const end = performance.now();
      tell({ handled: handled - press, painting: end - Math.max(begin, handled), shown: end - press });
    };
    port2.postMessage(null);
  };
  // Where React listens: it is done with the event when this hears of it, also where the app stops it there.
  document.querySelector('#root')?.addEventListener(type, measure, { signal });
  // The editor stops a word's letters at the document. A listener that is added now comes after its own.
  const ifStopped = (event: Event) => event.cancelBubble && measure();
  const last = () => document.addEventListener(type, ifStopped, { capture: true, once: true, signal });
  addEventListener(type, last, { capture: true, signal });
}
