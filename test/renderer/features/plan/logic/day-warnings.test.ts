import { describe, expect, test } from 'vitest';
import { dayWarnings } from '../../../../../renderer/features/plan/logic/day-warnings.ts';
import type { DayWarning } from '../../../../../renderer/features/plan/logic/warning.ts';
import { minutesTooLong, warningKey } from '../../../../../renderer/features/plan/logic/warning.ts';
import { warningWords } from '../../../../../renderer/features/plan/logic/warning-words.ts';
import { plannedDay } from '../../../../../renderer/session/meeting/agenda/day-plan.ts';
import { timeFormat } from '../../../../../shared/domain/calendar/time-format.ts';
import type { AgendaItem, Person } from '../../../../../shared/domain/meeting.ts';
import { planDay } from '../../../../../shared/domain/plan/plan-times.ts';
import type { TimeZone } from '../../../../../shared/domain/time.ts';
import { day, item, person } from '../builders.ts';

const PHOENIX = 'America/Phoenix' as TimeZone;

function warnings(items: readonly AgendaItem[], people: readonly Person[] = []) {
  const subject = day('d', items);
  const byId = new Map(people.map((each) => [each.id, each]));
  return dayWarnings(subject, planDay(subject, PHOENIX), byId, PHOENIX);
}

const words = (warning: DayWarning): string =>
  warningWords(
    warning,
    plannedDay(timeFormat({ ownZone: PHOENIX, zoneChoice: 'own' }, PHOENIX), day('d', [])),
  );

const lunch = item('lunch', { kind: 'break', at: '12:30', duration: '30' });

describe('warnings of a day', () => {
  test('an item that runs past a pinned start, with the length at which it would fit', () => {
    const found = warnings([item('a', { at: '12:00', duration: '45' }), lunch]);
    expect(found).toEqual([
      {
        kind: 'overlap',
        item: 'a',
        next: lunch,
        nextStart: 750,
        by: 15,
        sure: true,
        fits: 30,
        together: null,
      },
    ]);
    expect(minutesTooLong(found)).toBe(15);
  });

  test('no length fits when the items before are already too long', () => {
    const found = warnings([
      item('a', { at: '11:00', duration: '2 h' }),
      item('b', { duration: '10' }),
      lunch,
    ]);
    expect(found).toMatchObject([{ item: 'b', by: 40, fits: null }]);
  });

  test('an estimate that may run past a pinned start is only a maybe', () => {
    const found = warnings([
      item('a', { at: '11:50', duration: '30+' }),
      item('b', { duration: '5' }),
      lunch,
    ]);
    expect(found).toMatchObject([{ item: 'b', by: 10, sure: false, fits: null }]);
    expect(minutesTooLong(found)).toBe(0);
    expect(warnings([item('a', { at: '11:40', duration: '30+' }), lunch])).toEqual([]);
  });

  test('a pinned start absorbs the drift before it', () => {
    const items = [
      item('a', { at: '9:00', duration: '30+' }),
      item('b', { at: '9:45', duration: '165' }),
      lunch,
    ];
    expect(warnings(items)).toEqual([]);
  });

  test('a length that cannot be read, and a presenter who is not coming', () => {
    const sten = person('Sten Krol', { kind: 'absent', apology: 'on leave' });
    const found = warnings([item('a', { duration: 'a while', presenters: [sten.id] })], [sten]);
    expect(found.map(({ kind }) => kind)).toEqual(['unread-length', 'absent']);
  });

  test('several items that are too long together say so, and can all be shortened', () => {
    const [found] = warnings([
      item('a', { at: '11:00', duration: '60' }),
      item('b', { duration: '45' }),
      lunch,
    ]);
    expect(found).toMatchObject({ item: 'b', by: 15, fits: 30, together: { planned: 105, available: 90 } });
    expect(found && words(found)).toBe(
      'Runs 15 min into “lunch”, pinned at 12:30. 105 min planned, 90 min available.',
    );
    const lengths = found?.kind === 'overlap' ? found.together?.lengths : null;
    expect([...(lengths ?? [])]).toEqual([
      ['a', 50],
      ['b', 40],
    ]);
  });

  test('slots that need more time than their round has', () => {
    const slots = [item('s', { duration: '20' }), item('t', { duration: '15' })];
    const found = warnings([item('a', { kind: 'round', duration: '30', slots })]);
    expect(found.map(words)).toEqual(['The slots add up to 35 min, but the round is only 30 min.']);
    expect(warnings([item('a', { kind: 'round', duration: '30+', slots })])).toEqual([]);
    expect(warnings([item('a', { kind: 'round', slots })])).toEqual([]);
  });

  test('an apology counts for the time it speaks of', () => {
    const wanda = person('Wanda', { apology: 'Tuesday from 13:00 on' });
    const found = warnings(
      [
        item('a', { at: '11:00', duration: '60', presenters: [wanda.id] }),
        item('b', { at: '13:00', duration: '60', presenters: [wanda.id] }),
      ],
      [wanda],
    );
    expect(found.map(({ item: id }) => id)).toEqual(['b']);
    expect(found.map(words)).toEqual(['Wanda sent apologies: Tuesday from 13:00 on.']);
  });

  test('a presenter of two things at once is told under the later one; a round and its slot are one thing', () => {
    const tomo = person('Tomo');
    const presenters = [tomo.id];
    const slot = item('slot', { duration: '30', presenters });
    const found = warnings(
      [
        item('round', {
          at: '9:00',
          kind: 'round',
          presenters,
          slots: [slot, item('rest', { duration: '30' })],
        }),
        item('late', { at: '9:15', duration: '30', presenters }),
      ],
      [tomo],
    ).filter(({ kind }) => kind === 'twice');
    expect(found.map((warning) => [warning.item, words(warning)])).toEqual([
      ['late', 'Tomo is also presenting “round” until 10:00.'],
    ]);
  });

  test('whose night it is can present in the place of an item for which they are awake', () => {
    const tomo = person('Tomo', { timeZone: 'Asia/Tokyo' as TimeZone });
    const found = warnings(
      [item('a', { at: '9:00', duration: '30', presenters: [tomo.id] }), item('b', { at: '16:00' })],
      [tomo],
    );
    // 09:00 in Phoenix is 01:00 in Tokyo, 16:00 is 08:00.
    expect(found).toMatchObject([{ kind: 'night', item: 'a', better: { item: 'b', start: 960 } }]);
  });

  test('cancelled items warn of nothing', () => {
    expect(warnings([item('a', { at: '12:00', duration: '2 h', cancelled: '' }), lunch])).toEqual([]);
  });

  test('leaving a warning holds until its facts change', () => {
    const of = (duration: string) =>
      warnings([item('a', { at: '12:00', duration }), lunch]).map((warning) => warningKey(warning));
    expect(of('45')).toEqual(of('45'));
    expect(of('45')).not.toEqual(of('60'));
  });
});
