import { expect, test } from 'vitest';
import { addAfter } from '../../../../../renderer/session/meeting/agenda/add-after.ts';
import { addEntry } from '../../../../../renderer/session/meeting/agenda/add-entry.ts';
import { withMove } from '../../../../../renderer/session/meeting/agenda/moved-days.ts';
import { pinsAfterMove } from '../../../../../renderer/session/meeting/agenda/pins-after-move.ts';
import { editItem, moveItem } from '../../../../../shared/doc/commands/items.ts';
import { appendRunEvent } from '../../../../../shared/doc/commands/run.ts';
import { readMeeting } from '../../../../../shared/doc/read-meeting.ts';
import { createUndoManager } from '../../../../../shared/doc/undo.ts';
import { timeFormat } from '../../../../../shared/domain/calendar/time-format.ts';
import { agendaItems } from '../../../../../shared/domain/plan/find-item.ts';
import { formatClock, planDay } from '../../../../../shared/domain/plan/plan-times.ts';
import type { TimeZone } from '../../../../../shared/domain/time.ts';
import { createScene, newId, present } from '../../../../shared/doc/peers.ts';
import { at, next, start } from '../../../../shared/domain/presses.ts';

const times = timeFormat({ ownZone: 'UTC' as TimeZone, zoneChoice: 'own' }, null);

function typed(lines: string) {
  const { doc, day, block } = createScene();
  const undo = createUndoManager(doc);
  for (const line of lines.split('; '))
    addEntry(doc, { newId, me: { user: 'u', name: 'Ana' }, times }, { day, block }, line);
  /** A pinned start has an exclamation mark. */
  const shown = (): string => {
    const { days } = readMeeting(doc);
    const { slots } = planDay(present(days[0]), null);
    return agendaItems(days)
      .map(({ id, start, title, duration }) =>
        `${formatClock(slots.get(id)?.start ?? 0)}${start === null ? '' : '!'} ${title} ${duration}`.trim(),
      )
      .join('; ');
  };
  return { doc, block, undo, shown };
}

test.each([
  ['10:00 Budget; 10:15 Roof; 11:00 End', '10:00! Budget 15; 10:15 Roof 45; 11:00! End'],
  ['10:00 Budget; 10:15 End of year', '10:00! Budget 15; 10:15 End of year'],
  ['10:00 Budget; 10:15 Break; 10:30 Roof', '10:00! Budget 15; 10:15! Break 15; 10:30! Roof'],
  ['10:00 Opening; 10:00-10:20 Budget; 10:20 Roof', '10:00! Opening; 10:00! Budget 20; 10:20 Roof'],
  ['10:00 Budget 10m; 10:15 Roof', '10:00! Budget 10m; 10:15! Roof'],
  ['10:00 Budget 20m; 10:15 Roof', '10:00! Budget 20m; 10:15! Roof'],
  ['10:00 Budget; Rota; 10:30 Roof', '10:00! Budget; 10:00 Rota; 10:30! Roof'],
  ['10:00 Budget; 10:30 Roof; 10:15 Rota', '10:00! Budget 30; 10:15! Rota 15; 10:30 Roof'],
  [
    '11:00 Budget; 12:00 Rota; 1:00 Roof; 2:00 End',
    '11:00! Budget 60; 12:00 Rota 60; 13:00 Roof 60; 14:00! End',
  ],
  ['1:30 – 2:45pm Talks; 2:45 – 3:00 Break', '13:30! Talks 75; 14:45! Break 15'],
  ['6pm Budget; 7:00 Roof; 8PM: meeting ends', '18:00! Budget 60; 19:00 Roof 60; 20:00! Meeting ends'],
  ['9:00 Budget; 8:30 Doors', '08:30! Doors; 09:00! Budget'],
  ['12:00 Budget; 01:00 Night; 2:00 am Dawn', '01:00! Night 60; 02:00 Dawn; 12:00! Budget'],
])('typing "%s" plans "%s"', (lines, planned) => {
  expect(typed(lines).shown()).toBe(planned);
});

test.each([
  ['Budget', '10:00! Budget 15; 10:15 Rota 20; 10:35 Roof 25'],
  ['Break', '10:00! Break 15; 10:15! Rota 20; 10:35 Roof 25'],
])(
  'an agenda typed with times still ends at 11:00 after the two items behind "%s" are swapped',
  (first, planned) => {
    const { doc, block, shown } = typed(`10:00-10:15 ${first}; 10:15-10:40 Roof; 10:40-11:00 Rota`);
    const { days } = readMeeting(doc);
    const [{ id }, place] = [present(agendaItems(days)[2]), { block, index: 1 }];
    moveItem(doc, id, place);
    for (const { item, start } of pinsAfterMove(days, withMove(days, [id], place), [id]))
      editItem(doc, item, { start });
    expect(shown()).toBe(planned);
  },
);

test('undoing a line also takes back the duration that it gave to the item before it', () => {
  const { undo, shown } = typed('10:00 Budget; 10:15 Roof');
  undo.undo();
  expect(shown()).toBe('10:00! Budget');
});

test('an unplanned item follows a break that has already interrupted the running one', () => {
  const { doc } = typed('Budget 20m; Break 5m; Roof 10m');
  const items = () => agendaItems(readMeeting(doc).days);
  const [budget, pause] = [present(items()[0]).id, present(items()[1]).id];
  for (const press of [
    start('1', at(0), budget),
    next('2', at(5), budget, pause),
    next('3', at(10), pause, budget),
  ])
    appendRunEvent(doc, press);
  const writer = { newId, me: { user: 'u', name: 'Ana' }, times };
  addAfter(doc, writer, { after: budget, now: at(12), isConfidential: false }, 'Outage');
  expect(items().map(({ title }) => title)).toEqual(['Budget', 'Break', 'Outage', 'Roof']);
});
