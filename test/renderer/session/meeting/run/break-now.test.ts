// Break now in a meeting from 13:00, with five items of ten minutes.

import { expect, test } from 'vitest';
import { prepareBreak } from '../../../../../renderer/session/meeting/run/break-now.ts';
import { makeMove } from '../../../../../renderer/session/meeting/run/press.ts';
import { addItem, addSlot, editItem, removeItem } from '../../../../../shared/doc/commands/items.ts';
import { readMeeting } from '../../../../../shared/doc/read-meeting.ts';
import type { ItemId } from '../../../../../shared/domain/ids.ts';
import { liveLength } from '../../../../../shared/domain/run/fixed-starts.ts';
import { nextItem, previousItem, turnsToCome } from '../../../../../shared/domain/run/next-item.ts';
import { placeOf, runOrder } from '../../../../../shared/domain/run/run-order.ts';
import { MINUTE } from '../../../../../shared/domain/time.ts';
import { ITEMS, noteTaker, UTC } from '../../../../convergence/forgotten-next/note-taker.ts';
import { newId, present } from '../../../../shared/doc/peers.ts';
import { at } from '../../../../shared/publish/sample-record.ts';

const [A, B, C, D, E] = ITEMS;

function chair() {
  const ana = noteTaker();
  const facts = () => {
    const [{ days }, state] = [readMeeting(ana.doc), ana.run()];
    const order = runOrder(days);
    const [live, next] = [placeOf(order, state.item), nextItem(order, state)];
    return { state, days, order, live, next, limit: liveLength(days, state, UTC) };
  };
  const live = (): ItemId => present(ana.run().item);
  return {
    ...{ ...ana, facts, live },
    agenda: () => facts().order.map(({ item }) => (item.kind === 'break' ? 'break' : item.id)),
    toCome: () => turnsToCome(facts().order, present(facts().live), ana.run()).map(({ item }) => item.id),
    go: (to: ItemId, minutes: number) =>
      ana.press(ana.run().item ? { type: 'next', from: live(), to } : { type: 'start', item: to }, minutes),
    breakNow: (minutes: number) => {
      ana.clock.minutes = minutes;
      const move = prepareBreak(ana.doc, newId, facts(), ana.clock.now());
      if (move) makeMove(ana.open, ana.services, live(), move);
    },
  };
}

test('an item with time left comes next after the break, and then the day goes on', () => {
  const ana = chair();
  ana.go(A, 0);
  ana.breakNow(4);
  expect(ana.agenda()).toEqual([A, 'break', B, C, D, E]);
  expect([ana.facts().live?.item.kind, ana.facts().limit]).toEqual(['break', 10 * MINUTE]);
  expect(ana.toCome()).toEqual([A, B, C, D, E]);
  expect(previousItem(ana.facts().order, ana.facts().live, ana.run())?.item.id).toBe(A);
  ana.go(A, 14);
  expect(ana.toCome()).toEqual([B, C, D, E]);
  expect(ana.run().done.get(A)?.spent).toBe(4 * MINUTE);
});

test('an item whose time is used up does not come again, unless it was given more', () => {
  for (const [minutes, next] of [
    [0, B],
    [5, A],
  ] as const) {
    const ana = chair();
    ana.go(A, 0);
    ana.press({ type: 'extend', item: A, minutes }, 1);
    ana.breakNow(11);
    expect(ana.facts().next?.item.id).toBe(next);
  }
});

test('an item without a duration comes next after the break', () => {
  const ana = chair();
  editItem(ana.doc, A, { duration: '' });
  ana.go(A, 0);
  ana.breakNow(40);
  expect(ana.facts().next?.item.id).toBe(A);
});

test('the interrupted item is done once the chair goes on without it, or ends the meeting', () => {
  const [ana, ben] = [chair(), chair()];
  for (const each of [ana, ben]) {
    each.go(A, 0);
    each.breakNow(4);
  }
  ana.go(B, 14);
  expect(ana.toCome()).toEqual([C, D, E]);
  ben.press({ type: 'end', from: ben.live() }, 14);
  expect(ben.run().waiting.size).toBe(0);
});

test('the day goes on after the break if the interrupted item is deleted', () => {
  const ana = chair();
  ana.go(A, 0);
  ana.breakNow(4);
  removeItem(ana.doc, A);
  expect(ana.toCome()).toEqual([B, C, D, E]);
});

test('a planned break that is due is taken, and none is added', () => {
  const ana = chair();
  const coffee = addItem(
    ana.doc,
    newId,
    present(ana.facts().next).block.id,
    { kind: 'break', duration: '15' },
    1,
  );
  ana.go(A, 0);
  ana.breakNow(10);
  expect([ana.live(), ana.agenda()]).toEqual([coffee, [A, 'break', B, C, D, E]]);
  ana.breakNow(11);
  expect(ana.live()).toBe(coffee);
});

test('a break that interrupts keeps its length before a distant pinned start', () => {
  const ana = chair();
  editItem(ana.doc, B, { start: at(15) });
  ana.go(A, 0);
  ana.breakNow(4);
  expect(ana.facts().limit).toBe(10 * MINUTE);
});

test('a break in a round is followed by the rest of the round', () => {
  const ana = chair();
  editItem(ana.doc, A, { kind: 'round' });
  const slot = (): ItemId => present(addSlot(ana.doc, newId, A, { duration: '5' }));
  const [first, second] = [slot(), slot()];
  ana.go(first, 0);
  ana.breakNow(7);
  expect(ana.toCome()).toEqual([first, second, B, C, D, E]);
});
