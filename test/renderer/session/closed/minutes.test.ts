// A board's clerk keeps the minutes of a standing closed item. Ben reads it, and Cy leaves the room for it.

import { beforeEach, expect, test, vi } from 'vitest';
import { taskReference } from '../../../../renderer/features/actions/model/action-entry.ts';
import { publishAndApprove } from '../../../../renderer/features/publish/approval/earlier-minutes.ts';
import { closedOutgoing, sessionsByMeeting } from '../../../../renderer/features/publish/closed-outgoing.ts';
import { type Outgoing, outgoingOf } from '../../../../renderer/features/publish/outgoing.ts';
import { storeVersion } from '../../../../renderer/features/publish/store-version.ts';
import { watchAssignees } from '../../../../renderer/session/closed/assignees.ts';
import { inTurn } from '../../../../renderer/session/closed/holder.ts';
import { fixNumbersIn } from '../../../../renderer/session/library/exports/fix-numbers.ts';
import { readRegisters } from '../../../../renderer/session/library/read-library.ts';
import type { OpenMeeting } from '../../../../renderer/session/meeting/open-meeting.ts';
import { setRepeat } from '../../../../renderer/session/series/repeat.ts';
import { appendAction } from '../../../../shared/doc/commands/append-action.ts';
import { recordAttendance } from '../../../../shared/doc/commands/attendance.ts';
import { approveMinutes } from '../../../../shared/doc/commands/publish.ts';
import { writeUpdates } from '../../../../shared/doc/follow-up/updates.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { runOf } from '../../../../shared/doc/schema.ts';
import { readRegister } from '../../../../shared/doc/series/read-register.ts';
import type { ItemId, MeetingId, PersonId } from '../../../../shared/domain/ids.ts';
import { tasksOf } from '../../../../shared/domain/registers/tasks.ts';
import { occurrenceId } from '../../../../shared/domain/series/next-id.ts';
import { parseRecurrence } from '../../../../shared/domain/series/recurrence.ts';
import { seriesIn } from '../../../../shared/domain/series/series-registers.ts';
import type { Instant, TimeZone } from '../../../../shared/domain/time.ts';
import { USUAL_RULES } from '../../../../shared/domain/voting/rules.ts';
import { placeIn } from '../../../../shared/publish/closed-minutes.ts';
import { exportName } from '../../../../shared/publish/export-copy.ts';
import { defaultPublishOptions, type PublishOptions } from '../../../../shared/publish/publish-options.ts';
import { openVersion, standingVersion } from '../../../../shared/publish/versions/open-version.ts';
import { newId, present } from '../../../shared/doc/peers.ts';
import { exportedText, withMeta } from '../../../shared/publish/export-samples.ts';
import { type Device, eventually, startDevice, startServer } from '../access/team.ts';
import { arrived, memberOf, SERIES } from '../access/weekly-team.ts';
import { date, NEWS } from '../series/desk.ts';
import { testPage } from '../test-session.ts';
import {
  boardRecord,
  closeFor,
  done,
  idsOf,
  note,
  onDisk,
  PAY,
  plantedIn,
  readOn,
  sessionOf,
  startBoard,
  stateOf,
  storedIn,
} from './board.ts';

beforeEach(() => void testPage());

const assign = ({ doc }: OpenMeeting, item: ItemId, text: string, to: string): unknown =>
  appendAction(doc, newId, item, { text, assignees: [to as PersonId], due: null });
const numbersIn = ({ id, doc }: OpenMeeting): readonly number[] =>
  readRegister(id, doc).actions.map(({ number }) => number);
const fix = ({ services }: Device, open: OpenMeeting, registers = [readRegister(open.id, open.doc)]) =>
  fixNumbersIn(services, registers, { ...open, readOnly: false });

/** One set of minutes, as Publish has it. */
interface Minutes {
  readonly open: OpenMeeting;
  readonly options: PublishOptions;
  readonly read: () => Outgoing;
}

async function minutesOf(device: Device, open: OpenMeeting, series: MeetingId): Promise<[Minutes, Minutes]> {
  const { library, ownZone, now } = device.services;
  const session = await sessionOf(open);
  const all = await readRegisters(library);
  const known = {
    all,
    ownZone,
    sessions: sessionsByMeeting(await library.settings.getAll('closed.entries.')),
  };
  const options = defaultPublishOptions('minutes', now());
  const today = date(new Date(now()).toISOString().slice(0, 10));
  const meeting = open.meeting.getState();
  return [
    { open, options, read: () => outgoingOf(open, readRecord(open.doc), seriesIn(all, series), today) },
    {
      open: session,
      options: { ...options, confidential: true, partOf: placeIn(meeting, session.meeting.getState()) },
      read: () => closedOutgoing(known, { doc: open.doc, meeting }, session, readRecord(session.doc)),
    },
  ];
}

/** The name and text of the file that Save gives: the version that still stands, or else the working copy. */
async function saved({ read, options: chosen }: Minutes): Promise<string> {
  const today = read().record;
  const version = standingVersion(today);
  const opened = version && openVersion(today, version);
  const { record, options } = opened?.ok
    ? { ...opened.value, options: { ...opened.value.options, confidential: chosen.confidential } }
    : { record: today, options: chosen };
  return `${exportName('pdf', record, options)}\n${await exportedText('readable', record, options)}`;
}

test('over three months, the open and the closed minutes are published, approved and saved again unchanged', async () => {
  let time = Date.parse('2030-01-01T08:00Z');
  const clock = (): Instant => ++time as Instant;
  const [server, ana, ben, cy] = [
    await startServer(),
    await startDevice('Ana', clock),
    await startDevice('Ben', clock),
    await startDevice('Cy', clock),
  ];
  const record = withMeta(boardRecord(), { voting: USUAL_RULES, timeZone: 'UTC' as TimeZone });
  const id = await ana.library.create((doc) => writeRecord(doc, record));
  const first = await ana.open(id);
  const series = await setRepeat(
    ana.services,
    first,
    parseRecurrence('2030-01-01/monthly/1'),
    new Set([NEWS, PAY]),
  );
  await first.sync.share([server.address]);
  const link = await first.sync.inviteFor(SERIES);
  for (const device of [ben, cy]) {
    await device.join(link);
    const { name } = device.services.me;
    await Promise.all([arrived(device, id, series), memberOf(ana, series, name), memberOf(ana, id, name)]);
  }
  await done(first.closed.close(PAY, await idsOf(first, 'Ben'), { left: await idsOf(first, 'Cy') }));
  await eventually(() => readOn(ana, series)).toEqual(['zqTitle']);

  const meetings: OpenMeeting[] = [];
  const [drafts, published, approved] = [[], [], []] as [string[], string[], string[]];
  const listed = async (open: OpenMeeting): Promise<[Minutes, Minutes]> => {
    // The lists follow an open meeting a moment later.
    for (const each of meetings.flatMap((one) => [one, present(stateOf(one)?.sessions[0]?.open)])) {
      const { actions, updates, approvals, isOver } = readRegister(each.id, each.doc);
      const cached = async () =>
        (await readRegisters(ana.library)).registers.find((of) => of.meeting === each.id);
      await eventually(cached).toMatchObject(
        JSON.parse(JSON.stringify({ actions, updates, approvals, isOver })),
      );
    }
    return minutesOf(ana, open, series);
  };
  for (const [month, day] of ['2030-01-01', '2030-02-05', '2030-03-05'].entries()) {
    const at = (hour: string): Instant => Date.parse(`${day}T${hour}Z`) as Instant;
    time = at('09:00');
    const open = month === 0 ? first : await ana.open(occurrenceId(series, date(day)));
    await done(open.closed.start(PAY));
    const session = await sessionOf(open);
    const press = (event: object): void => runOf(open.doc).push([{ id: newId(), by: 'Ana', ...event }]);
    press({ type: 'start', item: NEWS, at: at('09:00') });
    for (const person of ['ana', 'ben', 'cy'] as PersonId[])
      recordAttendance(
        open.doc,
        newId,
        person,
        [],
        [{ from: at('09:00'), to: null, left: false, note: '', spans: [] }],
      );
    assign(open, NEWS, `Mend roof ${month}`, 'cy');
    press({ type: 'next', from: NEWS, to: PAY, at: at('09:40') });
    note(session, `zqMinutes ${month}`);
    assign(session, PAY, `zqTask ${month}`, 'ben');
    time = at('09:45');
    const before = meetings.at(-1);
    if (before && month === 1) {
      const { id: meeting, doc } = await sessionOf(before);
      const task = present(readRegister(meeting, doc).actions[0]).id;
      const made = { id: newId(), task, meeting, by: 'Ana', date: date(day), at: clock(), replaces: [] };
      writeUpdates(doc, { add: [{ ...made, field: 'status', to: 'done' }] });
    }
    press({ type: 'end', from: PAY, at: at('09:52') });
    time = at('10:00');
    meetings.push(open);
    const approval = { at: clock(), by: 'Ana', date: date(day), meeting: open.id };
    if (before) {
      for (const { open, read } of await listed(before))
        approveMinutes(open.doc, present(standingVersion(read().record)).publication.id, approval);
      for (const each of await listed(before)) approved.push(await saved(each));
    }
    for (const each of await listed(open)) {
      drafts.push(await saved(each));
      await fix(ana, each.open, [...each.read().numbered]);
      storeVersion(each.open.doc, ana.services, each.read(), each.options);
      published.push(await saved(each));
    }
  }

  for (const text of drafts) expect(text).toContain('minutes, draft');
  expect(drafts[1]).toContain('Confidential · Draft minutes');
  for (const text of published) expect(text).toMatch(/minutes, v1.*version 1/s);
  for (const text of approved)
    expect(text).toMatch(/v1 approved.*Version 1 was approved .*(February|March) 2030/s);
  const [january, februaryOpen, february, marchOpen, march] = published.slice(1);
  expect([january, february, march].map((text) => plantedIn(text, /zqTask \d/g))).toEqual([
    ['zqTask 0'],
    ['zqTask 0', 'zqTask 1'],
    ['zqTask 1', 'zqTask 2'],
  ]);
  expect(february).toMatch(/\[x\].*zqTask 0.*1 Jan 2030 A101/);
  const sessions = (await readRegisters(ana.library)).registers.filter(({ kind }) => kind === 'closed');
  const references = tasksOf(sessions).map((task) => taskReference(task));
  expect(references.filter((each) => /^(1 Jan|Jan 1) A101$/.test(each))).toHaveLength(1);
  expect(new Set(references).size).toBe(3);
  expect(march).toMatch(/minutes of 5 February 2030.*approved/i);
  for (const text of [january, february, march]) {
    expect(text).toMatch(/Left the room.*Cy \(09:40–09:52\)/);
    expect(text).toMatch(/2 of 3.*\(A101\)/s);
    expect(text).not.toMatch(/Absent|Mend roof/);
  }
  for (const text of [published[0], februaryOpen, marchOpen]) {
    expect(text).toMatch(/Left the room.*Cy \(item \d, 09:40–09:52\)/);
    expect(text).toMatch(/Mend roof \d \(A1\)/);
    expect(text).not.toMatch(/zq|A101/);
  }

  time = Date.parse('2030-04-01T09:00Z');
  const again: string[] = [];
  for (const open of meetings) for (const each of await listed(open)) again.push(await saved(each));
  expect(again).toEqual([...approved, ...published.slice(-2)]);
  const last = present(meetings.at(-1));
  const his = await ben.open(last.id);
  await eventually(async () => saved((await minutesOf(ben, his, series))[1])).toBe(march);
  expect(
    meetings
      .map(({ doc }) => readRecord(doc))
      .map(({ publications, numbers }) => [publications.length, numbers?.length]),
  ).toEqual(meetings.map(() => [1, 1]));
  expect([
    ...meetings.slice(1).flatMap((each) => storedIn(each, /zqMinutes|zqTask/g)),
    ...(await onDisk(cy, /zqMinutes|zqTask/g)),
  ]).toEqual([]);

  // Cy gets March alone, whose version then neither prints nor holds the words of February.
  const session = await sessionOf(last);
  await done(last.closed.add(session.id, await idsOf(last, 'Cy')));
  const [, closed] = await listed(last);
  expect(closed.read()).toMatchObject({ passedOver: 2 });
  expect(await saved(closed)).not.toContain('zqTask 1');
  expect(plantedIn(readRecord(session.doc), /zqTask \d/g)).toEqual(['zqTask 2']);
});

test('closed minutes that were never published are published and approved in one step, and the open ones stay a draft', async () => {
  const { ana, id, open } = await startBoard([]);
  const session = await closeFor(open, []);
  assign(session, PAY, 'zqTask', 'ana');
  const [own, closed] = await minutesOf(ana, open, id);
  const approval = { at: ana.services.now(), by: 'Ana', date: date('2030-02-05'), meeting: null };
  const series = seriesIn(await readRegisters(ana.library), id);
  publishAndApprove(ana.services, session, { series, options: closed.options, approval }, () =>
    closed.read(),
  );
  expect(await saved(closed)).toMatch(/item 2, minutes, v1 approved.*zqTask \(A101\)/s);
  expect(await saved(own)).toContain('minutes, draft');
  await eventually(() => ana.library.read(session.id).then(({ publications }) => publications.length)).toBe(
    1,
  );
  expect(await open.closed.reopen(PAY)).toEqual({ ok: false, error: 'locked' });
});

test('each closed session has numbers of its own, and a line that was sent before it was closed keeps its number', async () => {
  const { ana, open } = await startBoard([]);
  assign(open, NEWS, 'Mend the roof', 'ana');
  assign(open, PAY, 'zqTask', 'ana');
  await fix(ana, open);
  const pay = await closeFor(open, []);
  assign(pay, PAY, 'zqAfter', 'ana');
  const news = await closeFor(open, [], NEWS);
  assign(news, NEWS, 'zqSecond', 'ana');
  await eventually(() => [numbersIn(pay), numbersIn(news)]).toEqual([
    [2, 101],
    [1, 201],
  ]);
});

test('giving a closed action item to somebody who was not selected warns its writer, and names only that person', async () => {
  const { ana, open } = await startBoard(['Ben', 'Cy']);
  const session = await closeFor(open, ['Ben']);
  const warn = vi.fn();
  const stop = watchAssignees(ana.library, session, warn);
  for (const person of ['ana', 'ben', 'cy']) assign(session, PAY, 'zqTask', person);
  await eventually(() => warn.mock.calls).toMatchObject([
    [{ text: expect.stringMatching(/^Cy can’t read/) }],
  ]);
  assign(session, PAY, 'zqSecond', 'gus');
  await eventually(() => warn.mock.calls[1]).toMatchObject([
    { text: expect.stringMatching(/^Gus can’t read/) },
  ]);
  stop();
});

test('the question about readers gets its people while other meetings are being reconciled', async () => {
  const { ana, open } = await startBoard([]);
  let resolve = (): void => {};
  const promise = new Promise<void>((release) => (resolve = release));
  void inTurn(ana.library, () => promise);
  expect([(await open.closed.candidates()).length, (await open.closed.preview(PAY)).refusal]).toEqual([
    4,
    null,
  ]);
  resolve();
});
