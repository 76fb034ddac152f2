import { expect, test } from 'vitest';
import { heldEarlierOn } from '../../../../shared/domain/run/held-dates.ts';
import { withMeta } from '../../publish/export-samples.ts';
import { day, emptyRecord, instant, item } from '../../publish/sample-record.ts';
import { A, B, plain, start } from '../presses.ts';

const days = [day('d1', '2026-03-10', [item('a')]), day('d2', '2026-03-11', [item('b')])];
const LATER = instant('2026-03-20T10:00Z');
const held = [
  start('1', instant('2026-03-12T10:00Z'), A),
  plain('2', instant('2026-03-12T11:00Z'), 'end', A),
];

test.each([
  ['without the timer', A, LATER, [], {}, '2026-03-10'],
  ['on its second day', B, LATER, [], {}, '2026-03-11'],
  ['held on another day', A, LATER, held, {}, '2026-03-12'],
  ['still to come', B, instant('2026-03-10T10:00Z'), [], {}, undefined],
  ['today in its own zone', A, instant('2026-03-11T03:00Z'), [], { timeZone: 'America/Denver' }, undefined],
  ['running past midnight', A, instant('2026-03-13T00:10Z'), held.slice(0, 1), {}, undefined],
  ['in a template', A, LATER, [], { template: true }, undefined],
])('an item %s', (_, id, now, run, meta, date) => {
  expect(
    heldEarlierOn(withMeta(emptyRecord({ days, run }), { timeZone: 'UTC', ...meta } as never), id, now),
  ).toBe(date);
});
