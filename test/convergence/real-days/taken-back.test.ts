// A mistake that was put right prints the same minutes as a careful meeting.

import { expect, test } from 'vitest';
import { watchDisclosures } from '../../../renderer/session/meeting/agenda/disclosure.ts';
import { correctTime } from '../../../renderer/session/meeting/run/press.ts';
import { recordAttendance } from '../../../shared/doc/commands/attendance.ts';
import { editItem } from '../../../shared/doc/commands/items.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { type Presence, readAttendance } from '../../../shared/domain/attendance/attendance.ts';
import { arrive, leave, retime, stayOn } from '../../../shared/domain/attendance/attendance-ticks.ts';
import type { PersonId } from '../../../shared/domain/ids.ts';
import { fork, meet } from '../../shared/doc/peers.ts';
import { ITEMS, minute, noteTaker } from '../forgotten-next/note-taker.ts';

const [A] = ITEMS;
type NoteTaker = ReturnType<typeof noteTaker>;

function record(
  who: NoteTaker,
  name: string,
  change: (own: readonly Presence[]) => readonly Presence[],
): void {
  const own = readAttendance(readMeeting(who.doc), who.run().stays).presences.get(name as PersonId) ?? [];
  recordAttendance(who.doc, who.services.newId, name as PersonId, own, change(own));
}

/** Ana is there throughout, Ben's times were typed as 13:20 to the end, and Cy leaves at 13:15. */
function held(from: number, to: number) {
  const ana = noteTaker();
  const start = { press: ana.press({ type: 'start', item: A }, from), at: minute(from) };
  const end = { press: ana.press({ type: 'end', from: A }, to), at: minute(to) };
  for (const name of ['Ana', 'Cy'])
    record(ana, name, (own) => own.map((one) => ({ ...one, from: start.at })));
  record(ana, 'Ben', (own) => retime(own, { times: [{ from: minute(20), to: end.at }], note: '' }));
  ana.clock.minutes = 90;
  return { ana, start, end };
}

test.each([
  ['start', -10],
  ['start', 5],
  ['end', 70],
  ['end', 50],
] as const)('attendance follows when the %s is corrected to minute %i, in one undo', (edge, to) => {
  const { ana, ...turns } = held(0, 60);
  const before = ana.print();
  const page = (who: NoteTaker): string => who.print().replace(/^.*?<html/s, '');
  correctTime(ana.open, ana.services, turns[edge], minute(to));
  expect(page(ana)).toBe(page((edge === 'start' ? held(to, 60) : held(0, to)).ana));
  ana.undo.undo();
  expect(ana.print()).toBe(before);
});

test.each([false, true])('a departure is taken back without a trace (ticked again: %s)', (isBack) => {
  const ana = noteTaker();
  ana.press({ type: 'start', item: A });
  const { attendance } = readMeeting(ana.doc);
  record(ana, 'Ana', (own) => leave(own, minute(10)));
  if (isBack) record(ana, 'Ana', (own) => arrive(own, minute(15)));
  ana.press({ type: 'end', from: A }, 60);
  record(ana, 'Ana', (own) => stayOn(own, 0));
  expect(readMeeting(ana.doc).attendance).toEqual(attendance);
});

test('the others are told when a confidential mark is removed', () => {
  const ana = noteTaker();
  editItem(ana.doc, A, { confidential: true });
  const ben = noteTaker(fork(ana.doc));
  const told: string[] = [];
  for (const [name, { open }] of Object.entries({ ana, ben }))
    watchDisclosures(open, ({ id }) => told.push(`${name}: ${id}`));
  editItem(ben.doc, A, { confidential: false });
  meet(ana.doc, ben.doc);
  expect(told).toEqual(['ana: a']);
});
