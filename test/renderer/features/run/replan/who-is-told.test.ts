import { describe, expect, test } from 'vitest';
import { whoIsTold } from '../../../../../renderer/features/run/replan/who-is-told.ts';
import { timeFormat } from '../../../../../shared/domain/calendar/time-format.ts';
import { instantOf } from '../../../../../shared/domain/calendar/zones.ts';
import type { ItemId, PersonId } from '../../../../../shared/domain/ids.ts';
import { parseClock, planDay } from '../../../../../shared/domain/plan/plan-times.ts';
import { replanDay } from '../../../../../shared/domain/run/replan.ts';
import { deriveRun } from '../../../../../shared/domain/run/run-state.ts';
import type { TimeZone } from '../../../../../shared/domain/time.ts';
import { start } from '../../../../shared/domain/presses.ts';
import { day, item, person } from '../../plan/builders.ts';

const ZONE = 'America/Phoenix' as TimeZone;
const by = (...names: readonly string[]) => ({ presenters: names as readonly PersonId[] });

describe('who is told of a new plan', () => {
  // Twenty minutes late, with a break that is kept.
  const items = [
    item('a', { at: '11:00', duration: '30' }),
    item('b', { duration: '30', ...by('wanda', 'teo') }),
    item('c', { duration: '30', ...by('wanda') }),
    item('d', { duration: '5', ...by('yael') }),
    item('break', { at: '12:35', duration: '15', kind: 'break' }),
    item('e', { duration: '30', ...by('jonas') }),
  ];
  const subject = day('d', items);
  const at = (clock: string) => instantOf(subject.date, parseClock(clock) ?? Number.NaN, ZONE);
  const run = deriveRun([start('s', at('11:20'), 'a' as ItemId)]);
  const running = {
    day: subject,
    plan: planDay(subject, ZONE),
    run,
    zone: ZONE,
    now: at('11:45'),
  };
  const people = [
    person('Wanda'),
    person('Teo'),
    person('Yael'),
    person('Jonas'),
    person('Mia', { guestOf: ['c' as ItemId] }),
  ];
  const connected = new Set(['wanda', 'yael', 'jonas'] as PersonId[]);
  const told = (without: ItemId | null) => {
    const replan = replanDay(running, { extend: 0, shorten: false, without });
    if (!replan) throw new Error('Nothing is live');
    const out = items.find(({ id }) => id === without);
    const leaving = out ? { item: out, words: 'to Thu 12 Mar' } : null;
    return whoIsTold({
      replan,
      leaving,
      people,
      connected,
      times: timeFormat({ ownZone: ZONE, zoneChoice: 'own' }),
    });
  };

  test('the app calls who has it open, the chair tells the others, and nobody whose start stays', () => {
    expect(told(null)).toEqual({
      called: ['Wanda (11:50 and 12:20)'],
      others: ['Teo (11:50)', 'Mia (12:20)', 'Yael (won’t fit)'],
    });
  });

  test('the chair tells whose item leaves the day', () => {
    expect(told('c' as ItemId).others).toContain('Wanda (to Thu 12 Mar)');
  });
});
