import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { renderOutput } from '../../../electron/cli/render-output.ts';
import { keepApprovedWording } from '../../../renderer/session/meeting/closed/keep-approved.ts';
import { appendBlocks } from '../../../shared/doc/commands/append-action.ts';
import { recordAttendance } from '../../../shared/doc/commands/attendance.ts';
import { noteVote, updateVotes } from '../../../shared/doc/commands/voting.ts';
import { readFloor, readVotes } from '../../../shared/doc/read-floor.ts';
import { readRecord, writeRecord } from '../../../shared/doc/record.ts';
import { itemText } from '../../../shared/doc/texts.ts';
import { type Around, leftRoomFor } from '../../../shared/domain/closed/outside.ts';
import type { AttendanceId, ItemId, PersonId } from '../../../shared/domain/ids.ts';
import type { AttendanceSpan, MeetingRecord } from '../../../shared/domain/meeting.ts';
import { registerLines } from '../../../shared/domain/registers/register-lines.ts';
import type { Instant, TimeZone } from '../../../shared/domain/time.ts';
import { freeze, thaw } from '../../../shared/domain/versions/frozen.ts';
import { whatIsSaid } from '../../../shared/domain/versions/said.ts';
import { changeResult } from '../../../shared/domain/voting/record-vote.ts';
import { USUAL_RULES } from '../../../shared/domain/voting/rules.ts';
import { closedMinutes, placeIn } from '../../../shared/publish/closed-minutes.ts';
import { exportName } from '../../../shared/publish/export-copy.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { freezeVersion } from '../../../shared/publish/versions/freeze-version.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { newId, present } from '../doc/peers.ts';
import { next, plain, start } from '../domain/presses.ts';
import { exportedText, reopen, withMeta } from './export-samples.ts';
import {
  action,
  at,
  day,
  doc,
  emptyRecord,
  ids,
  instant,
  item,
  motion,
  NOW,
  para,
  person,
} from './sample-record.ts';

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
      item(PAY, {
        title: 'Salaries',
        presenters: ids('n'),
        confidential: true,
        minutes: doc(para('A rise')),
      }),
    ]),
  ],
});
const printed = (around = open, own = closed): Promise<string> =>
  exportedText('readable', closedMinutes(own, around, ids('n', 's', 'l')), {
    confidential: true,
    partOf: placeIn(around, own),
  });
const approval = { at: NOW, by: '', date: '2026-03-17', meeting: null } as never;
const withSpan = (who: string, span: Partial<AttendanceSpan>): readonly AttendanceSpan[] =>
  attendance.map((each) => (each.person === who ? { ...each, ...span } : each));

test('the minutes of a closed session have its words and its own times, and nothing of the other items', async () => {
  const text = await printed();
  expect(text).toMatch(/Small meeting – Closed session.*09:40–09:52.*Salaries.*Nora.*A rise/s);
  expect(text).not.toMatch(/Roof|It leaks|Fair|10:30/);
});

test('the minutes of a closed session list whoever was there then, and only those guests who read it', async () => {
  const text = await printed();
  expect(text).toMatch(/Present.*Nora/);
  expect(text).toMatch(/Absent.*Sam/);
  expect(text).toContain('Lena');
  expect(text).not.toContain('Zeno');
});

test('an attendee who may not read the closed session is neither invited to it nor present', async () => {
  const around = { ...open, people: people.map((each) => ({ ...each, kind: 'attendee' as const })) };
  const texts = [await printed(around), await printed({ ...around, attendance: [] })];
  expect(texts.map((text) => text.match(/Sam|Zeno/g))).toEqual([['Sam'], ['Sam']]);
});

test('without voting rules, a vote in a closed session neither lists others as present nor contradicts its attendance', async () => {
  const around = { ...open, people: people.map((each) => ({ ...each, kind: 'attendee' as const })) };
  const floor = new Y.Doc();
  writeRecord(floor, closed);
  const { conditions } = readFloor(floor, around, present(itemText(floor, PAY, 'minutes')));
  const result = changeResult(null, { count: { yes: 2, no: 0, abstain: 0 } }, conditions, 'A rise');
  appendBlocks(floor, PAY, [motion('m', 'A rise', { result })]);
  const text = await printed(around, readRecord(floor));
  expect(text).toMatch(/Present.*Nora.*2 for/s);
  expect(text).not.toMatch(/Zeno|does not show/);
});

test('lists give a closed session’s lines no item number, since only the open meeting knows it', () => {
  const session = new Y.Doc();
  writeRecord(session, withMeta(closed, { kind: 'closed' }));
  appendBlocks(session, PAY, [action('a', 'Tell Sam')]);
  expect(registerLines(readRecord(session)).actions).toMatchObject([
    { itemNumber: '', itemTitle: 'Salaries' },
  ]);
});

test('the file of a closed session is named by its item’s number, and never by its title', () => {
  const options = {
    ...defaultPublishOptions('minutes', NOW),
    confidential: true,
    partOf: placeIn(open, closed),
  };
  const name = exportName('pdf', closedMinutes(closed, open, []), options);
  expect(name).toContain(`, item ${options.partOf.itemNumbers[PAY]}, minutes`);
  expect(name).not.toContain('Salaries');
});

test('the closed minutes do not give the session’s end as that of the meeting', async () => {
  expect(await printed()).not.toContain('The meeting closed');
});

test('a guest who left with an earlier item is not present at the closed session, although she reads it', async () => {
  const guests = people.map((each) => (each.id === 'l' ? { ...each, guestOf: [ROOF] } : each));
  expect(await printed({ ...open, people: guests })).not.toContain('Lena');
});

test('a tick of the day before makes nobody present at the closed session', async () => {
  const eve = (clock: string) => instant(`2026-03-09T${clock}:00Z`);
  const run = [start('a', eve('09:00'), ROOF), plain('b', eve('10:00'), 'end', ROOF), ...open.run];
  const text = await printed({ ...open, run, attendance: withSpan('s', { from: eve('09:00'), to: null }) });
  expect(text).toMatch(/Absent.*Sam/);
});

test('somebody who is present because she took the minutes of an earlier item is present at the closed session', async () => {
  const spans = withSpan('s', { to: null, seenAt: time('09:05') });
  expect(await printed({ ...open, attendance: spans })).toMatch(/Present.*Sam/);
});

test('the quorum of the closed minutes uses the number present that was entered in the open meeting', async () => {
  const voting = { ...USUAL_RULES, members: 9 };
  expect(await printed(withMeta(open, { voting, membersPresent: 7 }))).toContain('7 of 9');
});

test('the closed minutes print no date for an undated meeting, and the present name of a merged person', () => {
  const days = open.days.map((each) => ({ ...each, undated: true }));
  const merged = people.map((each) => (each.id === 'n' ? { ...each, aliases: ids('old') } : each));
  const own = { ...closed, people: [...people, person('old', 'Nroa')] };
  const minutes = closedMinutes(own, { ...open, days, people: merged }, []);
  expect([minutes.days[0]?.undated, minutes.people.find(({ id }) => id === 'old')?.name]).toEqual([
    true,
    'Nora',
  ]);
});

test('the command line says that a Quorum file lacks the closed sessions', async () => {
  const warnings: string[] = [];
  const meeting = { record: open, attachments: new Map() };
  await renderOutput(meeting, { format: 'quorum' } as never, NOW, (each) => warnings.push(each));
  expect(warnings.join()).toContain('except its closed sessions');
});

test('the closed minutes have the number that the item has in the open meeting', async () => {
  expect(await printed()).toMatch(/\b2\W+Salaries/);
});

test('publishing and approving the open minutes leaves the closed ones and their file a draft', async () => {
  const options = defaultPublishOptions('minutes', NOW);
  const around = {
    ...open,
    publications: [{ id: 'v' as never, ...freezeVersion(open, { by: '', options }), approval }],
  };
  const session = new Y.Doc();
  writeRecord(session, withMeta(closed, { kind: 'closed' }));
  keepApprovedWording(session, around, []);
  expect(await printed(around, readRecord(session))).toContain('Draft minutes');
  expect(exportName('pdf', closedMinutes(readRecord(session), around, []), options)).toContain('draft');
});

test('somebody who leaves the meeting after the closed session changes nothing in its minutes', () => {
  const said = (around: MeetingRecord) => whatIsSaid(closedMinutes(closed, around, ids('n')), 'published');
  expect(said({ ...open, attendance: withSpan('n', { to: time('10:00') }) })).toBe(said(open));
});

test('a closed line that an earlier release sent as A1 stays A1, and the next one is A101', () => {
  const session = new Y.Doc();
  const numbers = [{ line: 'A-a', number: '1', at: NOW, day: null }];
  writeRecord(session, withMeta({ ...closed, numbers }, { kind: 'closed' }));
  appendBlocks(session, PAY, [action('b', 'Ring Lena'), action('a', 'Tell Sam')]);
  expect(registerLines(readRecord(session)).actions.map(({ number }) => number)).toEqual([101, 1]);
});

test.each(['in the session', 'before the item was closed'])(
  'a vote that was recorded %s is recounted when attendance is corrected in the open meeting',
  (when) => {
    const [around, session] = [new Y.Doc(), new Y.Doc()];
    const voting = USUAL_RULES;
    writeRecord(
      around,
      withMeta({ ...open, attendance: attendance.filter(({ person }) => person === 'n') }, { voting }),
    );
    writeRecord(session, withMeta(closed, { voting, kind: 'closed' }));
    const { conditions } = readFloor(session, readRecord(around), present(itemText(session, PAY, 'minutes')));
    const result = changeResult(null, { count: { yes: 1, no: 0, abstain: 0 } }, conditions, 'A rise');
    const vote = [motion('m', 'A rise', { result })];
    appendBlocks(session, PAY, vote);
    if (when === 'in the session') noteVote(session, 'm' as never, time('11:00'), around);
    else if (appendBlocks(around, PAY, vote)) noteVote(around, 'm' as never, time('11:00'));
    const counted = () => readVotes(session).map((each) => each.result.present);
    expect(counted()).toEqual([1]);
    recordAttendance(
      around,
      newId,
      's' as never,
      [],
      [{ from: time('09:00'), to: null, left: false, note: '', spans: [] }],
    );
    updateVotes(session, around);
    expect(counted()).toEqual([2]);
    updateVotes(session);
    expect(counted()).toEqual([2]);
  },
);

test('a session whose open minutes an earlier release published is approved with them, and a change is an amendment', async () => {
  const version = freezeVersion(open, { by: '', options: defaultPublishOptions('minutes', NOW) });
  const frozen = freeze({ ...present(thaw(version)), format: 5 });
  const around = { ...open, publications: [{ id: 'v' as never, ...version, frozen, approval }] };
  const session = new Y.Doc();
  writeRecord(session, withMeta(closed, { kind: 'closed' }));
  const keep = () => keepApprovedWording(session, around, ids('n', 's', 'l'));
  keep();
  expect(await printed(around, readRecord(session))).toMatch(
    /^(?!.*amended).*Version 1 was approved on 17 March/s,
  );
  appendBlocks(session, PAY, [para('Of four percent')]);
  keep();
  const amended = await printed(around, readRecord(session));
  expect(amended).toMatch(/amended.*Of four percent.*Amendments.*Of four percent/s);
  expect(amended).not.toMatch(/Roof|It leaks|Other/);
});

describe('a voter who leaves the room for a closed session', () => {
  const voters = people.map((each) => ({ ...each, kind: 'attendee' as const }));
  const meeting = withMeta(
    { ...open, people: voters, attendance: withSpan('s', { to: null }) },
    { voting: USUAL_RULES },
  );
  const leaving = (from: Instant, around = meeting) => ({
    ...around,
    outside: [{ person: 'z' as PersonId, from, to: null }],
  });
  const floorIn = (around: Around) => {
    const session = new Y.Doc();
    writeRecord(session, closed);
    return readFloor(session, around, present(itemText(session, PAY, 'minutes')));
  };

  test('is named so in its minutes, and counts neither for its quorum nor in its roll call', async () => {
    expect(await printed(meeting)).toContain('4 of 4');
    const text = await printed(leaving(0 as Instant));
    expect(text).toMatch(/Left the room.*Zeno \(09:40–09:52\)/);
    expect(text).not.toContain('Absent');
    expect(text).toContain('3 of 4');
    const { voters, conditions } = floorIn(leaving(0 as Instant));
    expect([voters.map(({ name }) => name), conditions.present]).toEqual([['Nora', 'Sam', 'Lena'], 3]);
  });

  test('has not left it if he did not come, or had gone home before', async () => {
    const without = attendance.filter(({ person }) => person !== 'z');
    for (const spans of [without, withSpan('z', { to: time('09:20') })]) {
      const text = await printed(leaving(0 as Instant, { ...meeting, attendance: spans }));
      expect([/Absent.*Zeno/.test(text), text.includes('Left the room')]).toEqual([true, false]);
    }
  });

  test('is named in the open minutes and their JSON, without times if the timer was not used, and in no agenda', async () => {
    const said = async (of: MeetingRecord, what: 'minutes' | 'agenda' = 'minutes') => {
      const json = writeMeetingJson({ ...of, leftRoom: leftRoomFor(of, PAY, leaving(0 as Instant).outside) });
      const { record } = reopen('board.json', new TextEncoder().encode(json));
      return /Left the room\W+(.*)/.exec(await exportedText('readable', record, { what }))?.[1]?.trim();
    };
    expect(await said(meeting)).toMatch(/^Zeno \(item 2, 09:40–09:52\)/);
    expect(await said({ ...meeting, run: [] })).toMatch(/^Zeno \(item 2\)/);
    expect(await said(meeting, 'agenda')).toBeUndefined();
  });

  test('is present until then, if the session had begun', async () => {
    expect(await printed(leaving(time('09:45')))).toMatch(/Zeno \(until 09:45\)/);
    expect(floorIn(leaving(time('09:45'))).conditions.present).toBe(3);
  });

  test('is taken off a number of members that was entered for the whole meeting', async () => {
    const counted = withMeta(meeting, { voting: { ...USUAL_RULES, members: 9 }, membersPresent: 7 });
    expect(await printed(leaving(0 as Instant, counted))).toContain('6 of 9');
    expect(floorIn(leaving(0 as Instant, counted)).conditions.present).toBe(6);
  });

  test('is taken out of a vote that was recorded on a device which had not heard of it', () => {
    const [around, session] = [new Y.Doc(), new Y.Doc()];
    writeRecord(around, meeting);
    writeRecord(session, withMeta(closed, { voting: USUAL_RULES, kind: 'closed' }));
    const count = { yes: 3, no: 0, abstain: 0 };
    const result = changeResult(null, { count }, floorIn(meeting).conditions, 'A rise');
    appendBlocks(session, PAY, [motion('m', 'A rise', { result })]);
    noteVote(session, 'm' as never, time('11:00'), around);
    updateVotes(session, around, leaving(0 as Instant).outside);
    expect([result?.present, readVotes(session)[0]?.result.present]).toEqual([4, 3]);
  });
});
