import { describe, expect, test } from 'vitest';
import { instantOf, wallTime } from '../../../../shared/domain/calendar/zones.ts';
import { BLANK_ITEM } from '../../../../shared/domain/fields/tables.ts';
import type { BlockId, DayId, EventId, ItemId } from '../../../../shared/domain/ids.ts';
import type { AgendaItem, Day } from '../../../../shared/domain/meeting.ts';
import { parseClock, planDay } from '../../../../shared/domain/plan/plan-times.ts';
import { heldOn } from '../../../../shared/domain/run/held-times.ts';
import { projectDay } from '../../../../shared/domain/run/project-day.ts';
import type { RunEvent } from '../../../../shared/domain/run/run-event.ts';
import { runOrder } from '../../../../shared/domain/run/run-order.ts';
import { deriveRun, type RunState } from '../../../../shared/domain/run/run-state.ts';
import { type CalendarDate, type Instant, minutes, type TimeZone } from '../../../../shared/domain/time.ts';
import { A, B, back, C, extend, next, pressed, skip, start } from '../presses.ts';

const DATE = '2026-03-11' as CalendarDate;
const ZONE = 'America/Phoenix' as TimeZone;
const at = (text: string) => instantOf(DATE, parseClock(text) ?? Number.NaN, ZONE);
const clock = (instant: Instant) => {
  const { minutes: m } = wallTime(instant, ZONE);
  return `${String(Math.floor(m / 60)).padStart(2, '0')}:${String(m % 60).padStart(2, '0')}`;
};

interface Fields extends Omit<Partial<AgendaItem>, 'start'> {
  readonly start?: string;
}
function item(id: string, duration: string, { start, ...rest }: Fields = {}): AgendaItem {
  return {
    id: id as ItemId,
    ...BLANK_ITEM,
    title: id,
    start: start === undefined ? null : parseClock(start),
    duration,
    ...rest,
  };
}
function day(...items: readonly AgendaItem[]): Day {
  return {
    id: 'd' as DayId,
    date: DATE,
    title: '',
    blocks: [{ id: 'b' as BlockId, title: '', moderators: [], items }],
  };
}
function started(id: string, when: string) {
  return deriveRun([{ id: 'e' as EventId, at: at(when), by: '', type: 'start', item: id as ItemId }]);
}
function project(subject: Day, live: string, since: string, now: string) {
  const shown = projectDay(subject, planDay(subject, ZONE), started(live, since), ZONE, at(now));
  const starts = [...shown.items].map(([id, { start }]) => `${id} ${clock(start.at)}`);
  return { ...shown, starts };
}

const three = day(item('a', '30', { start: '11:00' }), item('b', '30'), item('c', '30'));

describe('the projected schedule of a day', () => {
  test('an item that began late ends late, and so does all that follows', () => {
    const { starts, behind } = project(three, 'a', '11:04', '11:10');
    expect(starts).toEqual(['b 11:34', 'c 12:04']);
    expect(behind).toBe(minutes(4));
  });

  test('two quick items do not shorten the items that follow', () => {
    const lengths = [item('b', '10'), item('c', '10'), item('d', '60'), item('e', '90')];
    const subject = day(item('a', '10', { start: '15:00' }), ...lengths);
    const presses = [start('1', at('15:00'), A), next('2', at('15:08'), A, B), next('3', at('15:17'), B, C)];
    const shown = projectDay(subject, planDay(subject, ZONE), deriveRun(presses), ZONE, at('15:20'));
    expect([...shown.items.values()].map(({ start }) => clock(start.at))).toEqual(['15:27', '16:27']);
    expect([shown.end?.at, shown.behind]).toEqual([at('17:57'), -minutes(3)]);
  });

  test('a round takes its own duration if its slots have none', () => {
    const round = item('r', '30', { kind: 'round', slots: [item('x', ''), item('y', '')] });
    const subject = day(item('a', '30', { start: '11:00' }), round, item('b', '30'));
    expect(project(subject, 'a', '11:00', '11:10')).toMatchObject({
      starts: ['x 11:30', 'y 11:30', 'b 12:00'],
      behind: 0,
    });
  });

  test('an item that overruns delays the next one minute by minute', () => {
    expect(project(three, 'a', '11:00', '11:42').behind).toBe(minutes(12));
    expect(project(three, 'a', '11:00', '11:42').starts[0]).toBe('b 11:42');
  });

  test('an item that starts early puts the day ahead of schedule', () => {
    const run = deriveRun([start('1', at('11:00'), A), next('2', at('11:20'), A, B)]);
    expect(projectDay(three, planDay(three, ZONE), run, ZONE, at('11:25')).behind).toBe(-minutes(10));
  });

  test('an estimate that is a range counts with its low end, as in Plan', () => {
    const range = day(item('a', '30-60', { start: '11:00' }), item('b', '30'));
    expect(project(range, 'a', '11:00', '11:10').starts).toEqual(['b 11:30']);
  });

  test('a pinned start is kept and absorbs what is late before it', () => {
    const pinned = day(
      item('a', '30', { start: '11:00' }),
      item('b', '30'),
      item('break', '15', { kind: 'break', start: '12:00' }),
      item('c', '30'),
    );
    const { items, starts } = project(pinned, 'a', '11:20', '11:25');
    expect(starts).toEqual(['b 11:50', 'break 12:00', 'c 12:15']);
    expect(items.get('break' as ItemId)).toMatchObject({ kept: true, short: 20 });
  });

  test('what would start only after the pin is not reached', () => {
    const pinned = day(
      item('a', '30', { start: '11:00' }),
      item('b', '30'),
      item('break', '15', { kind: 'break', start: '12:00' }),
    );
    const { items } = project(pinned, 'a', '11:00', '12:00');
    expect(items.get('b' as ItemId)?.reached).toBe(false);
  });

  test('a pinned start that has passed is not kept, and is overdue', () => {
    const pinned = day(
      item('a', '30', { start: '11:00' }),
      item('break', '15', { kind: 'break', start: '11:30' }),
    );
    const { items, starts } = project(pinned, 'a', '11:00', '11:40');
    expect(starts).toEqual(['break 11:40']);
    expect(items.get('break' as ItemId)).toMatchObject({ kept: false, pin: at('11:30') });
  });

  test('the next pinned break says when to stop for it, also when its time has passed', () => {
    const pinned = day(
      item('a', '30', { start: '11:00' }),
      item('b', '30'),
      item('break', '15', { kind: 'break', start: '12:00' }),
    );
    expect(project(pinned, 'a', '11:10', '11:20').stop).toEqual({ at: at('12:00'), short: 10 });
    expect(project(pinned, 'a', '11:10', '12:05').stop).toEqual({ at: at('12:00'), short: 0 });
    expect(project(three, 'a', '11:10', '11:20').stop).toBeNull();
  });

  test('the day ends late by the delay that no pinned start absorbs', () => {
    const blocks = (start?: string): Day => {
      const [first, second] = [
        day(item('a', '30', { start: '11:00' })),
        day(item('b', '30', start ? { start } : {})),
      ];
      const [one, two] = [...first.blocks, ...second.blocks];
      return { ...first, blocks: one && two ? [one, { ...two, id: 'b2' as BlockId }] : [] };
    };
    expect(project(blocks(), 'a', '11:10', '11:20')).toMatchObject({
      dayOver: minutes(10),
    });
    expect(project(blocks('12:00'), 'a', '11:10', '11:20')).toMatchObject({
      dayOver: 0,
    });
  });

  test('an item that was left by going back takes the rest of its time', () => {
    const presses = [
      start('1', at('11:00'), 'a' as ItemId),
      next('2', at('11:30'), 'a' as ItemId, 'b' as ItemId),
      back('3', at('11:40'), 'b' as ItemId, 'a' as ItemId),
      extend('4', at('11:40'), 'a' as ItemId, 10),
    ];
    const shown = (run: RunState) => projectDay(three, planDay(three, ZONE), run, ZONE, at('11:40'));
    const again = shown(deriveRun(presses));
    expect(again.behind).toBe(minutes(10));
    expect(clock(again.items.get('c' as ItemId)?.start.at ?? at('00:00'))).toBe('12:10');
  });

  test('a skipped item is expected after the others, so skipping it wins no time', () => {
    const shown = (...presses: readonly RunEvent[]) =>
      projectDay(three, planDay(three, ZONE), deriveRun(presses), ZONE, at('11:10'));
    const begun = start('1', at('11:00'), A);
    const ahead = shown(begun, skip('2', at('11:05'), B));
    expect([...ahead.items.keys()]).toEqual([C, B]);
    expect(ahead.end?.at).toBe(shown(begun).end?.at);
    const waited = shown(
      begun,
      pressed('2', at('11:05'), { type: 'skip-to', from: A, to: B, turn: begun.id }),
    );
    expect([...waited.items.keys()]).toEqual([C, A]);
    expect(waited).toMatchObject({ behind: minutes(5), dayOver: minutes(5) });
  });

  test('what was jumped over comes after the rest of the day, and is neither won nor lost', () => {
    const jump = [start('1', at('11:00'), A), next('2', at('11:30'), A, C)];
    const shown = (when: string, ...presses: readonly RunEvent[]) =>
      projectDay(three, planDay(three, ZONE), deriveRun([...jump, ...presses]), ZONE, at(when));
    const ahead = shown('11:40');
    expect([...ahead.items].map(([id, { start }]) => `${id} ${clock(start.at)}`)).toEqual(['b 12:00']);
    expect(ahead).toMatchObject({ behind: 0, dayOver: 0 });
    expect(shown('12:10', next('3', at('12:00'), C, B))).toMatchObject({ behind: 0, dayOver: 0 });
  });

  test('a day that starts at a later item counts only the items from there on', () => {
    const { starts, behind, dayOver } = project(three, 'b', '11:34', '11:40');
    expect(starts).toEqual(['c 12:04']);
    expect([behind, dayOver]).toEqual([minutes(4), minutes(4)]);
  });

  test('the pinned start of an item that was jumped over no longer applies', () => {
    const guest = item('b', '30', { start: '12:00' });
    const subject = day(item('a', '30', { start: '11:00' }), guest, item('c', '60'));
    const run = deriveRun([start('1', at('11:00'), A), next('2', at('11:30'), A, C)]);
    const shown = projectDay(subject, planDay(subject, ZONE), run, ZONE, at('11:40'));
    expect(shown.stop).toBeNull();
    expect(clock(shown.items.get(B)?.start.at ?? at('00:00'))).toBe('12:30');
  });

  test('a live round that gets its first sub-slots stays live, and they follow', () => {
    const round = item('a', '30', {
      kind: 'round',
      start: '11:00',
      slots: [item('x', '10'), item('y', '10')],
    });
    const { starts, behind } = project(day(round, item('b', '30')), 'a', '11:00', '11:05');
    expect(starts).toEqual(['x 11:10', 'y 11:20', 'b 11:30']);
    expect(behind).toBe(0);
  });

  test('without planned times nothing is behind', () => {
    expect(project(day(item('a', '30'), item('b', '')), 'a', '11:00', '11:10').behind).toBeNull();
  });

  test('nothing is projected while nothing of the day runs', () => {
    const idle = projectDay(three, planDay(three, ZONE), deriveRun([]), ZONE, at('10:00'));
    expect(idle).toMatchObject({ items: new Map(), behind: null, end: null });
  });

  test('a day held on another date than planned is compared by its times', () => {
    const moved = { ...three, date: '2026-02-02' as CalendarDate };
    expect(project(moved, 'a', '11:04', '11:10')).toMatchObject({ behind: minutes(4) });
    expect(heldOn(moved, started('a', '11:04'), ZONE)).toBe(DATE);
    expect(heldOn(moved, deriveRun([]), ZONE)).toBe('2026-02-02');
    const eve = { ...three, date: '2026-03-10' as CalendarDate };
    expect(heldOn(eve, started('a', '00:20'), ZONE)).toBe('2026-03-10');
    expect(heldOn(eve, started('a', '10:50'), ZONE), 'one day late').toBe(DATE);
    expect(project(eve, 'a', '11:04', '11:10').behind).toBe(minutes(4));
  });

  test('the day ends after its last item', () => {
    const run = deriveRun([
      start('1', at('11:00'), A),
      next('2', at('11:30'), A, B),
      next('3', at('12:00'), B, C),
    ]);
    const { end } = projectDay(three, planDay(three, ZONE), run, ZONE, at('12:10'));
    expect(end && clock(end.at)).toBe('12:30');
  });
});

describe('the order of the run', () => {
  const round = item('round', '20', {
    kind: 'round',
    slots: [item('x', '10'), item('y', '10', { cancelled: '' })],
  });
  const order = runOrder([
    day(item('a', '5'), item('gone', '5', { cancelled: 'ill' }), round, item('z', '5')),
  ]);

  test('leaves out what is cancelled and runs a round slot by slot', () => {
    expect(order.map((entry) => entry.item.id)).toEqual(['a', 'x', 'z']);
  });
});
