import { expect, test } from 'vitest';
import { readSetting, type SettingKey } from '../../../shared/settings/settings.ts';

const key = (fill: number): Uint8Array => new Uint8Array(32).fill(fill);
const self = { key: 'ab'.repeat(32), user: 'ines', name: 'Ines', role: 'edit' };
const relays = ['ws://127.0.0.1:4718/signal'];
const invite = {
  secret: key(1),
  owner: key(2),
  meeting: 'm',
  title: 'Board',
  relays,
  series: { secret: key(3) },
};
const link = { calendar: 'c', start: 1, uid: 'u', date: '2026-03-02', repeats: false, settled: null };

/** A key, a value as releases stored it, and the default. */
const STORED: [SettingKey, unknown, unknown][] = [
  [
    'secret:personal',
    { secret: key(1), deviceSeed: key(2), self, relays, devices: [self], rotations: [] },
    null,
  ],
  ['secret:access-changes', [{ invite, self, seed: key(4), roles: { a: null, b: 'view' }, owner: self }], []],
  ['secret:successors', { a: 'b', c: null }, {}],
  ['calendar.links', { m: link }, {}],
  ['calendar.details', { m: { a1: 'link' } }, {}],
  [
    'calendar.sent.tasks',
    [{ uid: 'u', date: '2026-03-02', repeats: false, meeting: '', isCancelled: true }],
    [],
  ],
  ['publish.series.Team *', { paper: 'A4', minutes: { dialIn: true } }, null],
  ['fetch-tickets/m', '', null],
  ['run.counting', 'elapsed', 'remaining'],
];

test.each(STORED)(
  '%s is read as it was stored, also from the JSON of a safety copy',
  (name, value, absent) => {
    expect(readSetting(name, value)).toStrictEqual(value);
    expect(readSetting(name, JSON.parse(JSON.stringify(value)))).toStrictEqual(value);
    for (const invalid of [undefined, null, 7]) expect(readSetting(name, invalid)).toEqual(absent);
  },
);

test('an invalid part does not take the others along', () => {
  expect(readSetting('calendar.links', { m: link, other: {} })).toEqual({ m: link });
  expect(readSetting('series.members.s', [null, self, { key: 'short' }])).toEqual([self]);
  expect(readSetting('publish.single.m', { paper: 'A0', footer: 'Ours' })).toEqual({ footer: 'Ours' });
  const room = { invite, joinedAt: 5, offline: false };
  expect(readSetting('room:m', { room: { ...room, self: undefined, ended: 7 } }).room).toStrictEqual(room);
});
