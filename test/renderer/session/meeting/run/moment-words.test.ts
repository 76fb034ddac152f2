import { describe, expect, test } from 'vitest';
import { endOfDay, startWord } from '../../../../../renderer/session/meeting/run/moment-words.ts';
import type { RunFacts } from '../../../../../renderer/session/meeting/run/use-run-facts.ts';
import { timeFormat } from '../../../../../shared/domain/calendar/time-format.ts';
import { instantOf } from '../../../../../shared/domain/calendar/zones.ts';
import type { AgendaItem, Day } from '../../../../../shared/domain/meeting.ts';
import { parseClock, planDay } from '../../../../../shared/domain/plan/plan-times.ts';
import { nextItem } from '../../../../../shared/domain/run/next-item.ts';
import type { RunEvent } from '../../../../../shared/domain/run/run-event.ts';
import { runOrder } from '../../../../../shared/domain/run/run-order.ts';
import { deriveRun } from '../../../../../shared/domain/run/run-state.ts';
import type { CalendarDate, Instant, TimeZone } from '../../../../../shared/domain/time.ts';
import { A, plain, start } from '../../../../shared/domain/presses.ts';
import { day, item } from '../../../features/plan/builders.ts';

const ZONE = 'America/Phoenix' as TimeZone;
const TODAY = day('d', [item('a', { at: '11:00', duration: '30' }), item('b', { duration: '15' })]);
const tomorrow = (only: AgendaItem): Day => ({ ...day('e', [only]), date: '2026-03-11' as CalendarDate });
const at = (clock: string, date = TODAY.date) => instantOf(date, parseClock(clock) ?? Number.NaN, ZONE);

function facts(presses: readonly RunEvent[], ...days: readonly Day[]): RunFacts {
  const state = deriveRun(presses);
  const plans = new Map(days.map((each) => [each.id, planDay(each, ZONE)]));
  const next = nextItem(runOrder(days), state);
  return {
    state,
    days,
    plans,
    live: null,
    limit: null,
    next,
    zone: ZONE,
    floating: false,
    times: timeFormat({ ownZone: ZONE, zoneChoice: 'own' }, ZONE),
  };
}

const ENDED = [start('1', at('11:00'), A), plain('2', at('11:40'), 'end')];

test('after a day the clock says when the next one starts, and after the last that it has ended', () => {
  const after = (...days: readonly Day[]) => startWord(facts(ENDED, TODAY, ...days), at('11:41'));
  expect(after(tomorrow(item('z', { at: '09:00' })))).toBe('Starts Wed 11 Mar 09:00');
  expect(after(tomorrow(item('z')))).toBe('Starts Wed 11 Mar');
  expect(after(), 'with items left').toBe('Ended');
});

test('a start that has passed is not announced, but said to have been due', () => {
  const waiting = facts([], TODAY);
  expect(startWord(waiting, at('10:50'))).toBe('Starts 11:00');
  expect(startWord(waiting, at('11:01'))).toBe('Starts 11:00');
  expect(startWord(waiting, at('11:20'))).toBe('Was due 11:00');
  expect(startWord(waiting, at('09:00', '2026-03-17' as CalendarDate))).toBe('Was due Tue 10 Mar 11:00');
  expect(startWord(waiting, at('09:00', '2027-03-17' as CalendarDate))).toMatch(/10 Mar 2026 11:00$/);
});

describe('the end of a day', () => {
  const end = (presses: readonly RunEvent[], expected: string | null) => {
    return endOfDay(facts(presses, TODAY), TODAY, expected === null ? null : { at: at(expected) });
  };

  test('is the planned one until the day is heading for another', () => {
    expect(end([], null)).toEqual({ verb: 'Ends', time: '11:45' });
    const running = ENDED.slice(0, 1);
    expect(end(running, '11:45')).toEqual({ verb: 'Ends', time: '11:45' });
    expect(end(running, '11:46')).toEqual({ verb: 'Ends about', time: '11:46' });
    expect(end(running, '11:52')).toEqual({ verb: 'Ends about', time: '11:52' });
  });

  test('is an estimate after an item without a duration, but not after the review that a series adds', () => {
    const endWith = (id: string) => {
      const today = day('d', [
        item('a', { at: '11:00', duration: '30' }),
        item(id),
        item('c', { duration: '15' }),
      ]);
      return endOfDay(facts([], today), today, null);
    };
    expect(endWith('b')).toEqual({ verb: 'Ends about', time: '11:45' });
    expect(endWith('review')).toEqual({ verb: 'Ends', time: '11:45' });
  });

  test('drops its seconds', () => {
    const expected = { at: (at('11:52') + 40_000) as Instant };
    expect(endOfDay(facts(ENDED.slice(0, 1), TODAY), TODAY, expected)?.time).toBe('11:52');
  });

  test('is not known without lengths', () => {
    const open = day('d', [item('a', { at: '11:00' })]);
    expect(endOfDay(facts([], open), open, null)).toBeNull();
  });

  test('is the real one once it has ended', () => {
    expect(end(ENDED, null)).toEqual({ verb: 'Ended', time: '11:40' });
  });
});
