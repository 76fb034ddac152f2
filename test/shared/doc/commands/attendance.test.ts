import { describe, expect, test } from 'vitest';
import type * as Y from 'yjs';
import { recordAttendance } from '../../../../shared/doc/commands/attendance.ts';
import { addPerson } from '../../../../shared/doc/commands/people.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { createUndoManager } from '../../../../shared/doc/undo.ts';
import { type Presence, readAttendance } from '../../../../shared/domain/attendance/attendance.ts';
import { arrive, isSlip, leave, retime } from '../../../../shared/domain/attendance/attendance-ticks.ts';
import type { PersonId } from '../../../../shared/domain/ids.ts';
import { at, stretch, timesOf } from '../../domain/attendance-builders.ts';
import { createScene, fork, meet, newId, present, updatesOf } from '../peers.ts';

/** Jonas is on the list; `record` does to his attendance what a press does. */
function scene() {
  const { doc } = createScene();
  const jonas = addPerson(doc, newId, { name: 'Jonas' });
  return { doc, jonas, record: (change: Change, on = doc) => record(on, jonas, change) };
}

type Change = (now: readonly Presence[]) => readonly Presence[];
const read = (doc: Y.Doc) => readAttendance(readMeeting(doc), []);
function record(doc: Y.Doc, person: PersonId, change: Change) {
  const now = read(doc).presences.get(person) ?? [];
  recordAttendance(doc, newId, person, now, change(now));
}

describe('taking attendance', () => {
  test('somebody comes, leaves and comes back', () => {
    const { doc, jonas, record } = scene();
    record((now) => arrive(now, at(0)));
    record((now) => leave(now, at(50)));
    record((now) => arrive(now, at(70)));
    expect(timesOf(read(doc), jonas)).toEqual([
      [0, 50],
      [70, null],
    ]);
  });

  test('a tick taken off by mistake and set again leaves no gap', () => {
    const { doc, jonas, record } = scene();
    record((now) => arrive(now, at(0)));
    record((now) => leave(now, at(50)));
    record((now) => arrive(now, at(51)));
    expect(timesOf(read(doc), jonas)).toEqual([[0, null]]);
  });

  test('a tick set by mistake on somebody who had just left, and taken off at once, leaves the hours before it', () => {
    const { doc, jonas, record } = scene();
    record((now) => arrive(now, at(0)));
    record((now) => leave(now, at(150)));
    const tick = { at: at(151), before: present(read(doc).presences.get(jonas)) };
    record((now) => arrive(now, tick.at));
    expect(isSlip(tick, at(151.5))).toBe(true);
    record(() => tick.before);
    expect(timesOf(read(doc), jonas)).toEqual([[0, 150]]);
    expect(isSlip(tick, at(160))).toBe(false);
    expect(isSlip(undefined, at(1))).toBe(false);
  });

  test('while the roll says "here since the start", who comes back comes back now', () => {
    const { doc, jonas, record } = scene();
    record((now) => arrive(now, at(5), at(0)));
    record((now) => leave(now, at(50)));
    record((now) => arrive(now, at(70), at(0)));
    expect(timesOf(read(doc), jonas)).toEqual([
      [0, 50],
      [70, null],
    ]);
  });

  test('typed times take the place of the recorded ones, and the remark stays', () => {
    const { doc, jonas, record } = scene();
    record((now) => arrive(now, at(0)).map((one) => ({ ...one, note: 'by phone' })));
    record((now) => retime(now, { times: [stretch(10, 20), stretch(30, null)], note: '' }));
    expect(timesOf(read(doc), jonas)).toEqual([
      [10, 20],
      [30, null],
    ]);
    expect(readMeeting(doc).attendance.map(({ note }) => note)).toEqual(['by phone', '']);
    record((now) => retime(now, { times: [], note: 'off and on' }));
    expect(timesOf(read(doc), jonas)).toHaveLength(2);
    record((now) => retime(now, { times: [], note: '' }));
    expect(readMeeting(doc).attendance).toEqual([]);
  });

  test('two note-takers who are apart tick the same person, and one sees him leave', () => {
    const { doc, jonas, record } = scene();
    const other = fork(doc);
    record((now) => arrive(now, at(5)));
    record((now) => arrive(now, at(5.5)), other);
    record((now) => leave(now, at(40)));
    meet(doc, other);
    expect(timesOf(read(doc), jonas)).toEqual([[5, 40]]);
    expect(read(other)).toEqual(read(doc));
    record((now) => retime(now, { times: [stretch(5, 45)], note: '' }), other);
    expect(readMeeting(other).attendance).toHaveLength(1);
  });

  test('is one step to undo, and nothing is written where nothing changes', () => {
    const { doc, jonas, record } = scene();
    const undo = createUndoManager(doc);
    record((now) => arrive(now, at(0)));
    expect(updatesOf(doc, () => record((now) => arrive(now, at(9))))).toBe(0);
    undo.undo();
    expect(timesOf(read(doc), jonas)).toEqual([]);
  });
});
