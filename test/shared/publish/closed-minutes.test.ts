import { expect, test } from 'vitest';
import type { AttendanceId, ItemId } from '../../../shared/domain/ids.ts';
import type { AttendanceSpan } from '../../../shared/domain/meeting.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { closedMinutes } from '../../../shared/publish/closed-minutes.ts';
import { next, plain, start } from '../domain/presses.ts';
import { exportedText, withMeta } from './export-samples.ts';
import { at, day, doc, emptyRecord, ids, instant, item, para, person } from './sample-record.ts';

const [ROOF, PAY, FAIR] = ['Roof', 'pay', 'Fair'] as ItemId[] as [ItemId, ItemId, ItemId];
const time = (clock: string) => instant(`2026-03-10T${clock}:00Z`);
const people = [
  person('n', 'Nora'),
  person('s', 'Sam'),
  person('z', 'Zeno', { kind: 'guest' }),
  person('l', 'Lena', { kind: 'guest' }),
];
const attendance = people.map(
  ({ id }): AttendanceSpan => ({
    ...{ id: id as string as AttendanceId, person: id, note: '' },
    ...{ from: time('09:00'), to: id === 's' ? time('09:20') : null },
  }),
);
const open = withMeta(
  emptyRecord({
    people,
    attendance,
    days: [
      day('d', '2026-03-10', [
        item(ROOF, { start: at(9), minutes: doc(para('It leaks')) }),
        item(PAY, { title: 'Closed session', confidential: true, duration: '15' }),
        item(FAIR),
      ]),
    ],
    run: [
      start('1', time('09:00'), ROOF),
      next('2', time('09:40'), ROOF, PAY),
      next('3', time('09:52'), PAY, FAIR),
      plain('4', time('10:30'), 'end', FAIR),
    ],
  }),
  { timeZone: 'UTC' as TimeZone },
);
const closed = emptyRecord({
  people,
  days: [
    day('c', '2026-03-10', [
      item(PAY, { title: 'Salaries', confidential: true, minutes: doc(para('A rise')) }),
    ]),
  ],
});
const printed = (): Promise<string> =>
  exportedText('readable', closedMinutes(closed, open, ids('n', 's', 'l')), { confidential: true });

test('the minutes of a closed session have its words and its own times, and nothing of the other items', async () => {
  const text = await printed();
  expect(text).toMatch(/Small meeting – Closed session.*09:40–09:52.*Salaries.*A rise/s);
  expect(text).not.toMatch(/Roof|It leaks|Fair|10:30/);
});

test('the minutes of a closed session list whoever was there then, and only those guests who read it', async () => {
  const text = await printed();
  expect(text).toMatch(/Present.*Nora/);
  expect(text).toMatch(/Absent.*Sam/);
  expect(text).toContain('Lena');
  expect(text).not.toContain('Zeno');
});
