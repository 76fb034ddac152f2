import { expect, test } from 'vitest';
import { freePlace, type Newcomer } from '../../../../shared/domain/plan/free-time.ts';
import { day, item } from '../../../renderer/features/plan/builders.ts';
import { emptyRecord } from '../../publish/sample-record.ts';

const pause = (at: string) => item(`break at ${at}`, { kind: 'break', at, duration: '30' });
const DAY = day(
  'd',
  [item('welcome', { at: '09:00', duration: '60' }), pause('10:30')],
  [pause('12:30')],
  [item('guest', { at: '14:00', duration: '30' })],
);
const placeOf = (newcomer: Newcomer, section?: string) =>
  freePlace({ ...emptyRecord(), days: [DAY] }, DAY, newcomer, {
    isAllowed: ({ id }) => id === (section ?? id),
  });

test('a new item goes into the first free time before a pinned break in which it fits', () => {
  expect(placeOf({ duration: '30' })).toEqual({ block: 'd.0', index: 1, from: 10 * 60 });
  expect(placeOf({ duration: '45' })).toEqual({ block: 'd.1', index: 0, from: 11 * 60 });
  expect(placeOf({ duration: '2 h' })).toBeNull();
});

test('a new item stays in the section that it was added to', () => {
  expect(placeOf({ duration: '30' }, 'd.1')).toMatchObject({ block: 'd.1', index: 0 });
  expect(placeOf({ duration: '45' }, 'd.0')).toBeNull();
});

test('the time before a pinned topic is not filled, and a new break takes no free time', () => {
  expect(placeOf({ duration: '10' }, 'd.2')).toBeNull();
  expect(placeOf({ duration: '10', kind: 'break' })).toBeNull();
});
