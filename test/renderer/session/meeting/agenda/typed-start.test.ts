import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { indexByTime } from '../../../../../renderer/session/meeting/agenda/index-by-time.ts';
import { nameItem } from '../../../../../renderer/session/meeting/agenda/name-item.ts';
import { dateForStarts, typedStart } from '../../../../../renderer/session/meeting/agenda/typed-start.ts';
import { addBlock } from '../../../../../shared/doc/commands/blocks.ts';
import { addDay } from '../../../../../shared/doc/commands/days.ts';
import { addItem } from '../../../../../shared/doc/commands/items.ts';
import { createMeeting } from '../../../../../shared/doc/commands/meeting.ts';
import { readMeeting } from '../../../../../shared/doc/read-meeting.ts';
import { createUndoManager } from '../../../../../shared/doc/undo.ts';
import { timeFormat } from '../../../../../shared/domain/calendar/time-format.ts';
import type { Meeting } from '../../../../../shared/domain/meeting.ts';
import { formatClock, parseClock } from '../../../../../shared/domain/plan/plan-times.ts';
import type { CalendarDate, Instant, TimeZone } from '../../../../../shared/domain/time.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
import { itemOf, newId, present } from '../../../../shared/doc/peers.ts';

const LA = 'America/Los_Angeles' as TimeZone;
const BERLIN = 'Europe/Berlin' as TimeZone;
const [SAT, SUN] = ['2027-03-13', '2027-03-14'] as [CalendarDate, CalendarDate];

/** A day with an item of an hour for each start; '' flows. */
function scene(
  date: CalendarDate,
  starts: readonly string[],
  zone: TimeZone = LA,
  ownZone: TimeZone = BERLIN,
) {
  const doc = new Y.Doc();
  createMeeting(doc, { title: 'Night', timeZone: zone, createdAt: 0 as Instant });
  const block = present(addBlock(doc, newId, addDay(doc, newId, { date })));
  const items = starts.map((at) =>
    present(addItem(doc, newId, block, { start: parseClock(at), duration: '60' })),
  );
  const times = timeFormat({ ownZone, zoneChoice: 'own' }, zone);
  /** The date and time that are stored, or the refusal. */
  const type = (row: number | 'new', text: string, meta: Partial<Meeting['meta']> = {}): string => {
    const read = readMeeting(doc);
    const [day, time] = [present(read.days[0]), present(parseClock(text))];
    const target =
      row === 'new'
        ? { block, index: indexByTime(day, times, block, time), duration: '30' }
        : present(items[row]);
    const typed = typedStart({ ...read, meta: { ...read.meta, ...meta } }, times, day, target, time);
    return typed.ok ? `${typed.value.date} ${formatClock(typed.value.start)}` : typed.error;
  };
  return { doc, items, times, type };
}

test.each([
  ['past the meeting’s midnight', SAT, ['23:30', ''], 0, '9:30', `${SUN} 00:30`],
  ['back before it', SUN, ['0:30', ''], 0, '8:30', `${SAT} 23:30`],
  ['over 12 hours later', SAT, ['23:30'], 0, '22:00', `${SUN} 14:00`],
  ['earlier on the same date', SAT, ['23:30'], 0, '7:00', `${SAT} 22:00`],
  ['with a later pin that holds', SAT, ['23:30', '4:00'], 0, '9:30', `${SUN} 00:30`],
  ['of a later item', SAT, ['23:30', ''], 1, '10:00', `${SAT} 01:00`],
  ['of a new first item', SUN, ['0:30'], 'new', '8:30', `${SAT} 23:30`],
  ['of a new last item', SAT, ['23:30'], 'new', '10:00', `${SAT} 01:00`],
  ['of a day that only showed the meeting’s date', SAT, [''], 0, '8:30', `${SAT} 23:30`],
] as const)(
  'a start typed in Berlin is on the date that was seen: %s',
  (_, date, starts, row, text, stored) => {
    expect(scene(date, starts).type(row, text)).toBe(stored);
  },
);

test('the same holds west of the meeting, and by its own clocks the date stays', () => {
  expect(scene(SAT, ['23:30'], BERLIN, LA).type(0, '15:30')).toBe(`${SUN} 00:30`);
  expect(scene(SUN, ['0:30'], BERLIN, LA).type(0, '14:30')).toBe(`${SAT} 23:30`);
  expect(scene(SAT, ['23:30'], LA, LA).type(0, '0:30')).toBe(`${SAT} 00:30`);
});

test('what would be stored as another moment is refused', () => {
  expect(scene(SAT, ['23:30', '23:45']).type(0, '9:30')).toBe(t('plan.time.movesPins'));
  expect(scene(SUN, ['0:30', '']).type(1, '8:00')).toBe(t('plan.time.outsideDay'));
  expect(scene(SUN, ['9:00'], BERLIN, LA).type(0, '2:30')).toBe(
    t('plan.time.skipped', { zone: 'Los Angeles' }),
  );
  // The second 01:30 of that night in Los Angeles.
  expect(scene('2027-11-07' as CalendarDate, ['0:30']).type(0, '10:30')).toBe(t('plan.time.outsideDay'));
});

test('a day does not move onto another', () => {
  const { doc, type } = scene(SAT, ['23:30']);
  addDay(doc, newId, { date: SUN });
  expect([type(0, '9:30'), type(0, '8:45')]).toEqual([t('plan.time.dateTaken'), `${SAT} 23:45`]);
});

test('one meeting of a series moves, but a standing agenda keeps its weekday', () => {
  const { type } = scene(SAT, ['23:30']);
  expect(type(0, '9:30', { occurrence: SAT })).toBe(`${SUN} 00:30`);
  expect(type(0, '9:30', { kind: 'series' })).toBe(t('plan.time.movesSeries'));
  expect(type(0, '9:30', { repeat: `${SAT}/weekly/1` })).toBe(t('plan.time.movesSeries'));
  expect(type(0, '8:00', { kind: 'series' })).toBe(`${SAT} 23:00`);
});

test('a shift past midnight takes the date along', () => {
  const { doc, items } = scene(SAT, ['23:30'], LA, LA);
  const meeting = readMeeting(doc);
  const wanted = new Map([[present(items[0]), 24 * 60 + 30]]);
  expect(dateForStarts(meeting, present(meeting.days[0]), wanted)).toEqual({ ok: true, value: SUN });
});

test('the start and the date change in one step', () => {
  const { doc, items, times } = scene(SAT, ['23:30']);
  const [id, undo] = [present(items[0]), createUndoManager(doc)];
  expect(nameItem(doc, newId, itemOf(doc, id), '9:30 Welcome', times)).toBeNull();
  expect([readMeeting(doc).days[0]?.date, itemOf(doc, id).start]).toEqual([SUN, 30]);
  expect(undo.undoStack).toHaveLength(1);
});
