import { describe, expect, test } from 'vitest';
import { createClockCore } from '../../../../../renderer/session/meeting/room/clock-core.ts';
import { clockRoom, type Member, type Path } from './clock-room.ts';

const LAN: Path = { delay: 0.2, jitter: 0.5, loss: 0 };
const DSL: Path = { delay: 20, jitter: 5, loss: 0 };
const FAR: Path = { delay: 40, jitter: 10, loss: 0.05 };
const MOBILE: Path = { delay: 60, jitter: 60, loss: 0.1 };
const SEEDS = Array.from({ length: 20 }, (_, i) => i + 1);

/** Fails on a step backwards or a jump; gives the largest move beside the passing of time. */
function watchSteady(members: readonly Member[]): () => void {
  let last = members.map(({ off }) => off());
  return () => {
    const next = members.map(({ off }) => off());
    for (const [i, off] of next.entries()) {
      // 20 ms pass between two looks: 5 ms/s and the drift of the quartz.
      expect(Math.abs(off - (last[i] ?? off))).toBeLessThanOrEqual(0.11);
    }
    last = next;
  };
}

describe('the clock of a room', () => {
  test('is exactly that of this computer while nobody else is there, however the time passes between two looks (C6)', () => {
    let at = 0;
    const turning = () => at++;
    const clock = createClockCore({ name: 'anna', mono: turning, wall: turning, send: () => {} });
    expect(clock.offset()).toBe(0);
  });

  test('gives whole milliseconds after it has measured another clock', () => {
    const room = clockRoom(1, DSL);
    const members = [room.add('anna', { skew: 7_000 }), room.add('bela', { drift: 20e-6 })];
    room.run(3_000);
    for (const { clock, off } of members) expect(clock.now()).toBe(Math.round(room.trueTime() + off()));
  });

  test.each([
    ['in a local network', LAN, 1, 1],
    ['over 20 ms', DSL, 3, 5],
    ['over 40 ms with loss', FAR, 5, 10],
    ['over a bad mobile line', MOBILE, 25, 50],
  ])('%s is shared within the bounds after one burst', (_, path, typical, worst) => {
    const spreads = SEEDS.map((seed) => {
      const room = clockRoom(seed, path);
      room.add('anna', { skew: 7_000, drift: 20e-6 });
      room.run(2_000);
      room.add('bela', { skew: -90_000, drift: -30e-6 });
      room.add('carl', { skew: 400 });
      room.run(3_000);
      return room.spread();
    }).sort((a, b) => a - b);
    expect(spreads[Math.floor(spreads.length / 2)]).toBeLessThanOrEqual(typical);
    expect(spreads.at(-1)).toBeLessThanOrEqual(worst);
  });

  test('is right within seconds for who measured first while the page was busy with its opening (C3)', () => {
    for (const seed of SEEDS) {
      const line = { ...FAR, jitter: 400 };
      const room = clockRoom(seed, line);
      room.add('anna', { skew: 7_000 });
      room.run(2_000);
      const bela = room.add('bela', { skew: -90_000 });
      room.run(1_500);
      line.jitter = FAR.jitter;
      let last = bela.clock.now();
      room.run(5_000, () => {
        expect(bela.clock.now()).toBeGreaterThanOrEqual(last);
        last = bela.clock.now();
      });
      expect(room.spread()).toBeLessThanOrEqual(10);
    }
  });

  test('is never further off than it says (C4)', () => {
    for (const path of [LAN, DSL, FAR, MOBILE]) {
      for (const seed of SEEDS.slice(0, 5)) {
        const room = clockRoom(seed, path);
        const anna = room.add('anna', { skew: 7_000, drift: 40e-6 });
        room.run(1_000);
        const bela = room.add('bela', { skew: -90_000, drift: -40e-6 });
        room.run(120_000, () => {
          const bound = bela.clock.uncertainty();
          if (bound !== null) expect(Math.abs(bela.off() - anna.off())).toBeLessThanOrEqual(bound + 0.5);
        });
      }
    }
  });

  test('is that of who is there, whatever the name of who comes (C1)', () => {
    const room = clockRoom(1, DSL);
    const mara = room.add('mara');
    room.run(10_000);
    const watch = watchSteady([mara]);
    const anna = room.add('anna', { skew: 7_000 });
    expect(anna.clock.settled).toBe(false);
    room.run(60_000, watch);
    expect(Math.abs(mara.off())).toBeLessThan(5);
    expect(Math.abs(anna.off())).toBeLessThan(5);
  });

  test('is at once that of the first by name where all start together (C2)', () => {
    const room = clockRoom(2, DSL);
    room.move(1);
    const bela = room.add('bela', { skew: 4_000 });
    const anna = room.add('anna', { skew: -90_000 });
    room.run(3_000);
    expect([anna.clock.settled, bela.clock.settled]).toEqual([true, true]);
    expect(room.spread()).toBeLessThan(5);
  });

  test('goes on without a jump when the reference leaves, and when a new one comes (C3)', () => {
    const room = clockRoom(3, FAR);
    room.add('anna', { skew: 7_000, drift: 50e-6 });
    room.run(1_000);
    const bela = room.add('bela', { drift: -50e-6 });
    const carl = room.add('carl', { skew: -3_000 });
    room.run(30_000);
    const watch = watchSteady([bela, carl]);
    room.remove('anna');
    room.run(60_000, watch);
    room.add('aaron', { skew: 90_000 });
    room.run(60_000, watch);
    expect(room.spread()).toBeLessThan(10);
    expect(Math.abs(bela.off() - 7_000)).toBeLessThan(50);
  });

  test('is one again after two halves met, small differences without a jump (C3)', () => {
    const room = clockRoom(4, DSL);
    const all = ['anna', 'bela', 'carl', 'dora'].map((name) => room.add(name));
    room.run(20_000);
    room.move(1, 'carl', 'dora');
    room.run(600_000);
    room.move(0, 'carl', 'dora');
    const watch = watchSteady(all);
    room.run(90_000, watch);
    expect(room.spread()).toBeLessThan(5);
  });

  test('is one again after two rooms with clocks of their own met: the ones that are far off jump', () => {
    const room = clockRoom(5, DSL);
    const anna = room.add('anna', { skew: 7_000 });
    room.run(5_000);
    room.add('bela', { skew: -90_000 });
    room.move(1, 'bela');
    room.add('carl', { skew: -80_000 });
    room.move(1, 'carl');
    room.run(20_000);
    room.move(0, 'bela', 'carl');
    room.run(30_000);
    expect(room.spread()).toBeLessThan(10);
    expect(Math.abs(anna.off() - 7_000)).toBeLessThan(1);
  });

  test('reaches who sees the reference only through others', () => {
    const room = clockRoom(6, DSL);
    room.add('anna');
    room.run(1_000);
    room.add('bela', { skew: 5_000 });
    room.add('carl', { skew: -5_000 });
    room.block('anna', 'bela');
    room.run(60_000);
    expect(room.spread()).toBeLessThan(10);
  });

  test('is right again soon after a sleep in which the computer stopped counting (C5)', () => {
    const room = clockRoom(7, DSL);
    const anna = room.add('anna');
    const bela = room.add('bela', { skew: 7_000 });
    room.run(20_000);
    anna.sleep(3_600_000);
    bela.sleep(1_800_000);
    room.run(3_600_000);
    room.run(1_000);
    expect(room.spread()).toBeLessThan(10);
    expect(Math.abs(anna.off())).toBeLessThan(200);
  });

  test('is that of the running timer, also for who was settled elsewhere and sorts first (C7)', () => {
    const room = clockRoom(10, DSL);
    const anna = room.add('anna', { skew: -300_000 });
    room.run(5_000);
    room.move(1, 'anna');
    const mara = room.add('mara');
    room.move(1, 'anna');
    const started = mara.clock.now();
    mara.clock.setTimer(started, true);
    room.run(600_000);
    anna.clock.setTimer(started, false);
    room.move(0, 'anna');
    room.run(30_000, () => expect(Math.abs(mara.off())).toBeLessThan(10));
    expect(Math.abs(anna.off())).toBeLessThan(10);
  });

  test('stays what it was when the last other one leaves', () => {
    const room = clockRoom(8, LAN);
    const anna = room.add('anna');
    room.run(1_000);
    const bela = room.add('bela', { skew: 7_000 });
    room.run(5_000);
    const watch = watchSteady([bela]);
    room.remove(anna.name);
    room.run(60_000, watch);
    expect(Math.abs(bela.off())).toBeLessThan(10);
  });

  test('is the own one for who was never with others (C6)', () => {
    const room = clockRoom(9, LAN);
    const anna = room.add('anna', { skew: 7_000 });
    room.run(60_000);
    expect(anna.off()).toBeCloseTo(7_000, 3);
    expect(anna.clock.uncertainty()).toBeNull();
  });

  test('holds in a room where anybody comes, goes, sleeps or is cut off at any time', () => {
    for (const seed of SEEDS) {
      const room = clockRoom(seed, FAR);
      const names = ['anna', 'bela', 'carl', 'dora', 'emil'];
      const present = new Set<string>();
      for (let round = 0; round < 30; round += 1) {
        const name = names[Math.floor(room.random() * names.length)] ?? 'anna';
        if (!present.has(name)) {
          room.add(name, { skew: (room.random() - 0.5) * 100_000, drift: (room.random() - 0.5) * 80e-6 });
          present.add(name);
        } else if (room.random() < 0.4) {
          room.remove(name);
          present.delete(name);
        } else room.move(room.random() < 0.5 ? 0 : 1, name);
        room.run(room.random() * 8_000);
      }
      room.move(0, ...present);
      room.run(90_000);
      expect(room.spread()).toBeLessThan(15);
    }
  });

  test.each([1, 2, 3, 4, 5, 6])(
    'is that of the running timer when a crowd arrives, and when its starter returns (C8), seed %i',
    (seed) => {
      const room = clockRoom(seed, FAR);
      const first = room.add('m', { skew: 40_000 });
      const zoe = room.add('zoe');
      room.move(1, 'zoe');
      room.run(1_000);
      const crowd = [first];
      for (let count = 0; count < 30; count += 1) {
        crowd.push(room.add(`${room.random()}`, { skew: room.random() * 20_000 }));
        room.run(room.random() * 100);
      }
      room.run(20_000);
      for (const { off } of crowd) expect(Math.abs(off() - 40_000)).toBeLessThan(50);

      const started = zoe.clock.now();
      zoe.clock.setTimer(started, true);
      for (const { clock } of crowd) clock.setTimer(started, false);
      room.move(0, 'zoe');
      room.run(30_000);
      for (const { off } of [zoe, ...crowd]) expect(Math.abs(off())).toBeLessThan(50);
    },
  );

  test('becomes exact within a minute when a crowd has arrived over a congested line (C8)', () => {
    const path = { delay: 300, jitter: 3_000, loss: 0 };
    const room = clockRoom(1, path);
    for (let count = 10; count < 50; count += 1) room.add(`p${count}`, { skew: count * 1_000 });
    room.run(40_000);
    Object.assign(path, LAN);
    room.run(60_000);
    expect(room.spread()).toBeLessThan(50);
  });
});
