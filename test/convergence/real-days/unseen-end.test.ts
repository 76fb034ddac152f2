// Ana starts a meeting. One person ends it at 13:20, and another, who cannot see that, moves on.

import { expect, test } from 'vitest';
import { resetPresses } from '../../../renderer/session/meeting/run/press.ts';
import { appendRunEvents, noteActivity } from '../../../shared/doc/commands/run.ts';
import { watchMeeting } from '../../../shared/doc/read-meeting.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import type { EventId } from '../../../shared/domain/ids.ts';
import { pressesToReset } from '../../../shared/domain/run/corrections.ts';
import type { RunEvent } from '../../../shared/domain/run/run-event.ts';
import { readMeetingJson } from '../../../shared/import/meeting-json.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { setOffline } from '../../../shared/text/crdt/write/context.ts';
import { fork, meet, present } from '../../shared/doc/peers.ts';
import { ITEMS, minute, noteTaker, UTC } from '../forgotten-next/note-taker.ts';

const [A, B] = ITEMS;
type Name = 'ana' | 'ben';

function apart(ends: Name, offline: Name | null, nexts: readonly number[]) {
  const ana = noteTaker();
  ana.press({ type: 'start', item: A });
  const ben = noteTaker(fork(ana.doc));
  ben.services.me.user = 'ben';
  if (offline) setOffline({ ana, ben }[offline].doc, true);
  const [ender, mover] = ends === 'ana' ? [ana, ben] : [ben, ana];
  ender.press({ type: 'end', from: A }, 20);
  for (const [i, at] of nexts.entries())
    mover.press({ type: 'next', from: present(ITEMS[i]), to: present(ITEMS[i + 1]) }, at);
  return { ender, mover, merge: () => meet(ana.doc, ben.doc) };
}

test.each<[Name, Name | null, number[], 'mover' | 'ender']>([
  ['ben', 'ben', [25], 'mover'],
  ['ben', null, [25], 'mover'],
  ['ana', 'ana', [25], 'mover'],
  ['ana', 'ben', [35, 45], 'mover'],
  ['ben', 'ben', [100, 150, 200], 'mover'],
  ['ben', 'ben', [100, 110], 'mover'],
  ['ana', 'ben', [25], 'ender'],
  ['ana', null, [25], 'ender'],
  ['ben', 'ana', [25], 'ender'],
  ['ana', 'ben', [25, 25.1, 25.2], 'ender'],
  ['ben', null, [140], 'ender'],
  ['ana', 'ben', [140, 150], 'ender'],
  ['ana', 'ben', [25, 1500], 'ender'],
  ['ben', 'ben', [1500, 1510], 'ender'],
])(
  'if %s ends, %s is offline and Next is pressed at %j, both get the minutes of the %s',
  (ends, offline, nexts, right) => {
    const all = apart(ends, offline, nexts);
    const expected = [all[right].run(), all[right].print()];
    all.merge();
    for (const who of [all.ender, all.mover]) expect([who.run(), who.print()]).toEqual(expected);
  },
);

test('a meeting that went on reads back from JSON, and can be reset', () => {
  const { mover, merge } = apart('ben', 'ben', [25]);
  mover.press({ type: 'end', from: B }, 40);
  const printed = mover.print();
  merge();
  const json = writeMeetingJson(readRecord(mover.doc));
  const read = readMeetingJson(json);
  expect(read.ok && mover.print(read.value)).toEqual(printed);
  resetPresses(mover.open, mover.services, pressesToReset(readRecord(mover.doc), UTC));
  expect(mover.run().phase).toBe('before');
});

test('a repaired Next shows that the meeting went on, and undoing it restores the End', () => {
  const { ender, mover, merge } = apart('ben', 'ben', []);
  const ended = ender.run();
  mover.press({ type: 'split', from: A, to: B, since: minute(25) }, 30);
  merge();
  expect(mover.starts()).toEqual(['a 0', 'b 25']);
  mover.undo.undo();
  expect(mover.run()).toEqual(ended);
});

test('a Next that nobody ended does not swallow the start of the next day', () => {
  const { ender, merge } = apart('ben', null, [25]);
  ender.press({ type: 'start', item: B }, 1440);
  merge();
  expect(ender.starts()).toEqual(['a 0', 'b 1440']);
});

test('a log of release 0.5.0 reads as it was published', () => {
  const { doc, starts } = noteTaker();
  const stamp = (at: number) => ({ id: `press${at}` as EventId, at: minute(at), by: 'Ana' });
  const log: RunEvent[] = [
    { ...stamp(0), type: 'start', item: A },
    { ...stamp(20), type: 'end', from: A },
    { ...stamp(25), type: 'next', from: A, to: B },
    { ...stamp(45), type: 'end', from: B },
  ];
  appendRunEvents(doc, log);
  expect([readRecord(doc).run, starts()]).toEqual([log, ['a 0']]);
});

test('a connected End outweighs an earlier offline one, and stays when that is undone', () => {
  const { ender, mover, merge } = apart('ben', 'ben', []);
  mover.press({ type: 'end', from: A }, 28);
  const printed = mover.print();
  merge();
  expect(ender.print()).toBe(printed);
  ender.undo.undo();
  expect(ender.print()).toBe(printed);
});

type Mover = ReturnType<typeof noteTaker>;
const SIGNS: [string, (who: Mover) => unknown][] = [
  ['an arrival', ({ doc, clock }) => noteActivity(doc, clock.now())],
  ['a vote', ({ vote }) => vote(A, 'roof')],
  ['more time', ({ press }) => press({ type: 'extend', item: A, minutes: 5 })],
];

test.each(SIGNS)('%s within the hour overrules an offline End', (_, act) => {
  const phases = [19, 24, 200].map((minutes) => {
    const { ender, mover, merge } = apart('ben', 'ben', []);
    const watched = watchMeeting(ender.doc, () => {});
    mover.clock.minutes = minutes;
    act(mover);
    merge();
    expect(watched.current.run).toEqual(readRecord(mover.doc).run);
    return mover.run().phase;
  });
  expect(phases).toEqual(['ended', 'running', 'ended']);
});

test('a vote that is written up after an offline End has arrived reopens nothing', () => {
  const { mover, merge } = apart('ben', 'ben', []);
  merge();
  mover.clock.minutes = 24;
  mover.vote(A, 'roof');
  expect(mover.run().phase).toBe('ended');
});
