import { expect, test } from 'vitest';
import {
  type DragPreview,
  previewMove,
  previewProposal,
} from '../../../../../renderer/features/plan/logic/drag-preview.ts';
import type { BlockPlace } from '../../../../../shared/doc/commands/item-places.ts';
import type { PersonId } from '../../../../../shared/domain/ids.ts';
import { agendaItems } from '../../../../../shared/domain/plan/find-item.ts';
import { formatClock, type PlannedSlot } from '../../../../../shared/domain/plan/plan-times.ts';
import type { TimeOfDay } from '../../../../../shared/domain/time.ts';
import { proposal } from '../../../../shared/domain/a-proposal.ts';
import { day, item } from '../builders.ts';

const [a, b, c] = [
  item('a', { at: '9:00', duration: '30' }),
  item('b', { duration: '30' }),
  item('c', { duration: '15' }),
];
const lunch = item('lunch', { kind: 'break', at: '12:00', duration: '30' });
const subject = day('1', [a, b, c, lunch]);

function place(index: number): BlockPlace {
  return { block: '1.0' as BlockPlace['block'], index };
}

/** As the day would be, with the starts; in brackets when one begins now, where that is another time. */
function shown({ day, plan, was }: DragPreview): string {
  const start = (slot?: PlannedSlot) => (slot?.start ? formatClock(slot.start) : '');
  return agendaItems([day])
    .map(({ id }) => `${id} ${start(plan.slots.get(id))}${was.has(id) ? ` (${start(was.get(id))})` : ''}`)
    .join(', ');
}

test('a dragged item is where it would go, and each start that would change says what it is now', () => {
  expect(shown(previewMove(subject, null, [c], place(1)))).toBe(
    'a 09:00, c 09:30 (10:00), b 09:45 (09:30), lunch 12:00',
  );
});

test('items that stay as they are stay the same, so that their rows are not drawn again', () => {
  const [first, ...others] = previewMove(subject, null, [c], place(1)).day.blocks[0]?.items ?? [];
  expect([first, ...others.slice(1)]).toEqual([a, b, lunch]);
  expect(first).toBe(a);
  expect(others[1]).toBe(b);
});

test('dragged to the front it takes over the beginning of the day', () => {
  expect(shown(previewMove(subject, null, [c], place(0)))).toBe(
    'c 09:00 (10:00), a 09:15 (09:00), b 09:45 (09:30), lunch 12:00',
  );
});

test('where it was, nothing changes', () => {
  expect(shown(previewMove(subject, null, [b], place(1)))).toBe('a 09:00, b 09:30, c 10:00, lunch 12:00');
});

test('an item of another day is reckoned with where it would come to', () => {
  const guest = item('guest', { duration: '20' });
  expect(shown(previewMove(subject, null, [guest], place(1)))).toBe(
    'a 09:00, guest 09:30, b 09:50 (09:30), c 10:20 (10:00), lunch 12:00',
  );
});

test('a proposal is shown as the item that it would become', () => {
  const people = ['ruya' as PersonId];
  const rota = proposal('p', {
    title: 'Rota',
    estimate: '20 min?',
    presenters: people,
    requestNote: 'or Ben',
  });
  const preview = previewProposal(subject, null, rota, place(1), null);
  expect(shown(preview)).toBe('a 09:00, p 09:30, b 09:50 (09:30), c 10:20 (10:00), lunch 12:00');
  expect(preview.day.blocks[0]?.items[1]).toMatchObject({
    ...{ title: 'Rota', duration: '20 min?', presenters: people, presenterNote: 'or Ben' },
  });
  expect(shown(previewProposal(subject, null, rota, place(0), null))).toMatch(/^p 09:00, a 09:20/);
});

test('in an empty day a proposal starts when the other days do', () => {
  const preview = previewProposal(day('1', []), null, proposal('p', {}), place(0), 540 as TimeOfDay);
  expect(shown(preview)).toBe('p 09:00');
});
