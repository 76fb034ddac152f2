// Deleting a meeting that had taken over what another left open.
import { beforeEach, expect, test } from 'vitest';
import { roomKey } from '../../../../renderer/session/library/rooms/room-memory.ts';
import { deleteMeeting } from '../../../../renderer/session/series/delete-meeting.ts';
import { setLineStates } from '../../../../shared/doc/commands/carry-over.ts';
import { writeRecord } from '../../../../shared/doc/record.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { collectRegisters } from '../../../../shared/domain/registers/registers.ts';
import { carryOver, findLeftOver } from '../../../../shared/domain/series/carry-over.ts';
import { action, day, doc, emptyRecord, item, remark } from '../../../shared/publish/sample-record.ts';
import { ME, newId, startTestSession, testPage } from '../test-session.ts';

beforeEach(() => {
  testPage();
});

const SPRING = emptyRecord({
  days: [
    day('d', '2026-03-10', [
      item('news', { minutes: doc(action('book', 'Book the test'), remark('t', 'topic', 'The new office')) }),
    ]),
  ],
});

/** Spring, and summer, which has taken over what spring left open. */
async function plannedNext() {
  const session = await startTestSession();
  const { library } = session;
  const left = findLeftOver(SPRING);
  const spring = await library.create((to) => {
    writeRecord(to, SPRING);
    // As version 0.1 marked them.
    setLineStates(to, {
      actions: left.actions.map(({ item, action }) => ({
        item,
        id: action.attrs.id,
        state: { status: 'deferred', deferredTo: 'Summer' },
      })),
      remarks: left.remarks.map(({ item, remark }) => ({ item, id: remark.attrs.id, settled: true })),
    });
  });
  const empty = emptyRecord({ days: [day('e', '2026-06-10', [])] });
  const summer = await library.create((to) =>
    writeRecord(to, carryOver(empty, SPRING, left, 'Spring', newId)),
  );
  const states = async (id: MeetingId = spring) => {
    const { actions, remarks } = collectRegisters(await library.read(id));
    const [first] = actions;
    return [first?.action.attrs.status, first?.action.attrs.deferredTo, remarks[0]?.remark.attrs.settled];
  };
  return { ...session, spring, summer, states, services: { ...session, newId, me: ME } };
}

test('opens it again where it was left, and restoring the meeting defers it again', async () => {
  const { services, summer, states } = await plannedNext();
  expect(await states()).toEqual(['deferred', 'Summer', true]);
  const { problem, restore } = await deleteMeeting(services, summer);
  expect([problem, await states()]).toEqual(['', ['open', null, false]]);
  await restore();
  expect(await states()).toEqual(['deferred', 'Summer', true]);
});

test('changes nothing where the meeting goes on: with others, or in the one after it', async () => {
  const { services, library, summer, states } = await plannedNext();
  const record = await library.read(summer);
  const invite = { secret: new Uint8Array(32), meeting: summer, title: '', relays: [] };
  await library.settings.put(roomKey(summer), { room: { invite, joinedAt: 0, offline: true } });
  await deleteMeeting(services, summer);
  expect(await states()).toEqual(['deferred', 'Summer', true]);

  await library.create((to) => writeRecord(to, record));
  const again = await library.create((to) => writeRecord(to, record));
  await deleteMeeting(services, again);
  expect((await states()).slice(0, 2)).toEqual(['deferred', 'Summer']);
});
