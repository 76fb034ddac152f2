import { expect, test } from 'vitest';
import { pass, startCrowd } from './crowd-world.ts';

const SECONDS = 30;

/** Counts the callbacks of the timers that sessions set, leaving out those of the relay and the simulated network. */
function countWakeUps() {
  const counter = {
    count: 0,
    // The fake clock puts the real functions back at the end.
    install: (): void => {
      for (const name of ['setTimeout', 'setInterval'] as const) {
        const set: (callback: () => void, ms: number) => unknown = globalThis[name];
        const counting = (callback: (...values: unknown[]) => void, ms: number, ...values: unknown[]) => {
          const caller = new Error().stack?.split('\n').find((line, at) => at > 1 && !/debounce/.test(line));
          const isOwn = !/[\\/](doubles|electron)[\\/]/.test(caller ?? '');
          return set(() => {
            counter.count += Number(isOwn);
            callback(...values);
          }, ms);
        };
        Object.assign(globalThis, { [name]: Object.assign(counting, set) });
      }
    },
  };
  return counter;
}

// The sessions of one process share the tick that each page has for itself.
test.each([
  { size: 2, wakeUps: 1.6, messages: 3.3 },
  { size: 10, wakeUps: 1.6, messages: 1.5 },
])(
  'among $size, an idle page wakes at most $wakeUps times a second, and gets $messages messages on average',
  async ({ size, wakeUps, messages }) => {
    const counter = countWakeUps();
    const { all, traffic } = await startCrowd(size, {}, counter.install);
    counter.count = 0;
    const received = await traffic(() => pass(SECONDS * 1_000));
    expect(1 + (counter.count / SECONDS - 1) / size).toBeLessThanOrEqual(wakeUps);
    // Random ids decide how many links a page has, so one page may get a quarter more than the others.
    const total = received.reduce((sum, each) => sum + each.messages, 0);
    expect(total / size / SECONDS).toBeLessThanOrEqual(messages);
    for (const { sync } of all)
      expect(sync.status.getState()).toMatchObject({ state: 'live', peers: size - 1, unsent: 0 });
  },
);

test.each([0, 300, 600, 900])(
  'somebody who falls silent %i ms into a second is doubted within five seconds, and away within fifteen',
  async (ms) => {
    const { at, net, relay } = await startCrowd(2);
    const liveness = () => at(0).sync.people.getState().people[0]?.liveness;
    await pass(ms);
    net.crash('p1');
    relay.silent.add('p1');
    await pass(3_000);
    expect(liveness()).toBe('live');
    await pass(2_000);
    expect(liveness()).toBe('doubtful');
    await pass(10_000);
    expect(liveness()).toBe('away');
  },
);
