import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { readAttendance, type Stretch } from '../../../../shared/domain/attendance/attendance.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { AttendanceSpan } from '../../../../shared/domain/meeting.ts';
import { type Instant, MINUTE } from '../../../../shared/domain/time.ts';
import { at, someone, span, stay, timesOf } from '../attendance-builders.ts';

const jonas = someone('jonas');
const MORNING = [stay('a', 0, 60), stay('b', 60, null)];

const read = (attendance: readonly AttendanceSpan[], stays = MORNING, people = [jonas]) =>
  readAttendance({ people, attendance }, stays);

describe('who is in the room', () => {
  test('A1: overlapping spans are one presence; a gap makes two', () => {
    const spans = [span('jonas', 0, 30), span('jonas', 20, 50), span('jonas', 70)];
    expect(timesOf(read(spans), 'jonas')).toEqual([
      [0, 50],
      [70, null],
    ]);
  });

  test('A2: two note-takers tick one person, one of them says that he left: he left', () => {
    expect(timesOf(read([span('jonas', 10), span('jonas', 10.5, 40)]), 'jonas')).toEqual([[10, 40]]);
    expect(timesOf(read([span('jonas', 10, 40), span('jonas', 10.5), span('jonas', 45)]), 'jonas')).toEqual([
      [10, 40],
      [45, null],
    ]);
  });

  test('A3: the end of the day closes what is open, and the next day begins with nobody', () => {
    const days = [stay('a', 0, 60), stay('b', 1500, null)];
    expect(timesOf(read([span('jonas', -5)], days), 'jonas')).toEqual([[-5, 60]]);
    expect(timesOf(read([span('jonas', -5), span('jonas', 1490)], days), 'jonas')).toEqual([
      [-5, 60],
      [1490, null],
    ]);
  });

  test('A3: a day that was ended by mistake and taken up again goes on with everybody', () => {
    const stays = [stay('a', 0, 60), stay('b', 65, null)];
    expect(timesOf(read([span('jonas', 0)], stays), 'jonas')).toEqual([[0, null]]);
  });

  test('A3: a guest for one item leaves with it, unless somebody says that they stay', () => {
    const petra = someone('petra', { kind: 'guest', guestOf: ['a' as ItemId] });
    const times = (...spans: AttendanceSpan[]) => timesOf(read(spans, MORNING, [petra]), 'petra');
    expect(times(span('petra', 5))).toEqual([[5, 60]]);
    expect(times(span('petra', 5), span('petra', 61))).toEqual([
      [5, 60],
      [61, null],
    ]);
  });

  test('a span that ends before it begins says nothing', () => {
    expect(timesOf(read([span('jonas', 30, 20)]), 'jonas')).toEqual([]);
  });
});

describe('for any spans', () => {
  const minute = fc.integer({ min: -30, max: 200 });
  const anySpan = fc
    .record({ from: minute, length: fc.option(fc.integer({ min: -5, max: 90 })) })
    .map(({ from, length }) => span('jonas', from, length === null ? null : from + length));
  const spans = fc.array(anySpan, { maxLength: 8 });

  /** Ticks that nobody could take for one made twice. */
  const apart = spans.map((list) =>
    list.filter((one, i) => list.slice(0, i).every((other) => Math.abs(one.from - other.from) > 2 * MINUTE)),
  );

  test('A1: their order does not matter', () => {
    const shuffled = spans.chain((list) =>
      fc.tuple(fc.constant(list), fc.shuffledSubarray(list, { minLength: list.length })),
    );
    fc.assert(
      fc.property(shuffled, ([list, other]) => {
        expect(read(other)).toEqual(read(list));
      }),
    );
  });

  test('presences are apart and in order, and hold every span once at most', () => {
    fc.assert(
      fc.property(spans, (list) => {
        const presences = read(list).presences.get(jonas.id) ?? [];
        for (const [index, { from, to }] of presences.entries()) {
          const next = presences[index + 1];
          expect(to === null ? next === undefined : to > from && (!next || next.from > to)).toBe(true);
        }
        const used = presences.flatMap((presence) => presence.spans);
        expect(new Set(used).size).toBe(used.length);
      }),
    );
  });

  test('A2: what a second note-taker ticks within the minute and never ends changes nothing', () => {
    fc.assert(
      fc.property(apart, fc.integer({ min: 0, max: 59 }), (list, seconds) => {
        const twins = list
          .filter(({ from, to }) => to === null || to - from > MINUTE)
          .map(({ from }) => ({ ...span('jonas', 0), from: (from + seconds * 1000) as Instant }));
        expect(timesOf(read([...list, ...twins]), 'jonas')).toEqual(timesOf(read(list), 'jonas'));
      }),
    );
  });

  test('A1: somebody is there at a moment exactly when one of the spans covers it', () => {
    fc.assert(
      fc.property(apart, minute, (list, min) => {
        const covers = ({ from, to }: Stretch) => from <= at(min) && (to === null || to >= at(min));
        const recorded = list.filter(({ from, to }) => to === null || to > from).some(covers);
        const presences = read(list, [stay('a', 0, null)]).presences.get(jonas.id) ?? [];
        expect(presences.some(covers)).toBe(recorded);
      }),
    );
  });
});
