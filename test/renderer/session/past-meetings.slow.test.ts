// A meeting that is over states the same on any later day, and after a trip through JSON or a Quorum file.
// QUORUM_PAST is the number of random series.

import { readFileSync } from 'node:fs';
import { strToU8, unzipSync, zipSync } from 'fflate';
import { beforeEach, expect, test } from 'vitest';
import type * as Y from 'yjs';
import { archiveEntries, importArchive } from '../../../renderer/features/import/archive/import-archive.ts';
import { type Outgoing, outgoingOf } from '../../../renderer/features/publish/outgoing.ts';
import { storeVersion } from '../../../renderer/features/publish/store-version.ts';
import { findSitting, isHere, presencesIn } from '../../../renderer/features/run/people/sitting.ts';
import { historyEntries } from '../../../renderer/session/library/file-sync/export-history.ts';
import { listMeetings, readRegisters } from '../../../renderer/session/library/read-library.ts';
import { adoptMeetings } from '../../../renderer/session/series/adopt-meetings.ts';
import { skipMeeting } from '../../../renderer/session/series/edit-series.ts';
import { prepareOccurrence } from '../../../renderer/session/series/occurrences.ts';
import type { Services } from '../../../renderer/session/services.tsx';
import { recordAttendance } from '../../../shared/doc/commands/attendance.ts';
import { editMeta } from '../../../shared/doc/commands/meeting.ts';
import { approveMinutes } from '../../../shared/doc/commands/publish.ts';
import { appendRunEvent } from '../../../shared/doc/commands/run.ts';
import { readRecord, writeRecord } from '../../../shared/doc/record.ts';
import { readAttendance } from '../../../shared/domain/attendance/attendance.ts';
import { arrive } from '../../../shared/domain/attendance/attendance-ticks.ts';
import { addDays, instantOf } from '../../../shared/domain/calendar/zones.ts';
import type { EventId, MeetingId, PublicationId } from '../../../shared/domain/ids.ts';
import { isMeetingOver } from '../../../shared/domain/run/meeting-over.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import { occurrenceId } from '../../../shared/domain/series/next-id.ts';
import { seriesOfMeeting } from '../../../shared/domain/series/series-registers.ts';
import { type CalendarDate, type Instant, MINUTE, type TimeZone } from '../../../shared/domain/time.ts';
import { openFile } from '../../../shared/import/open-file.ts';
import { exportName } from '../../../shared/publish/export-copy.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { writeBundle } from '../../../shared/publish/write-bundle.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { createRandom, type Random } from '../../shared/doc/hostile.ts';
import { fork, meet, present } from '../../shared/doc/peers.ts';
import { action, decision, ids, para, text } from '../../shared/publish/sample-record.ts';
import { date, NEWS, rewrite, startDesk, weekly } from './series/desk.ts';
import { newId, testPage } from './test-session.ts';

type Desk = Awaited<ReturnType<typeof startDesk>>;
type File = { readonly name: string; readonly bytes: Uint8Array };

const FIRST_SEED = Number(process.env.QUORUM_SEED ?? 1);
const SEEDS = Array.from({ length: Number(process.env.QUORUM_PAST ?? 3) }, (_, i) => FIRST_SEED + i);
const ZONES = ['America/Los_Angeles', 'Europe/Berlin', 'Pacific/Auckland'] as TimeZone[];

beforeEach(() => void testPage());

async function withOutgoing<T>(
  desk: Desk,
  id: MeetingId,
  use: (outgoing: Outgoing, doc: Y.Doc) => T,
): Promise<T> {
  const series = seriesOfMeeting(await readRegisters(desk.library), id, undefined);
  let result: T | undefined;
  await desk.edit(id, (doc, isTrial?: boolean) => {
    if (!isTrial) result = use(outgoingOf({ id, doc }, readRecord(doc), series, date(desk.clock.today)), doc);
    return true;
  });
  return result as T;
}

/** Holds it up to three days late, with notes, attendance and perhaps a conflict. Gives the day. */
async function hold(
  desk: Desk,
  id: MeetingId,
  planned: CalendarDate,
  zone: TimeZone,
  random: Random,
): Promise<CalendarDate> {
  const day = addDays(planned, random.below(4));
  const start = instantOf(day, 9 * 60 + random.below(12 * 60), zone);
  const press = (minutes: number) => ({
    id: newId() as EventId,
    at: (start + minutes * MINUTE) as Instant,
    by: '',
  });
  desk.clock.today = day;
  await desk.edit(id, (doc) => {
    appendRunEvent(doc, { ...press(0), type: 'start', item: NEWS });
    for (const person of ids('marco', 'dana').slice(random.below(3)))
      recordAttendance(doc, newId, person, [], arrive([], press(random.pick([0, 10])).at));
    const notes = (colour: string) => [
      para(`The lamp is ${colour}.`),
      para('We buy ', text('two desks', { type: 'strike' })),
      decision(`decision-${planned}`, 'Keep the lamp'),
      action(`action-${planned}`, 'Pay the rent', { assignees: ids('dana'), due: addDays(day, 2) }),
    ];
    rewrite(doc, NEWS, () => notes('new'));
    const rivals = ['blue', 'green'].slice(random.below(2)).map((colour) => {
      const peer = fork(doc);
      rewrite(peer, NEWS, () => notes(colour));
      return peer;
    });
    meet(doc, ...rivals);
    appendRunEvent(doc, { ...press(20 + random.below(60)), type: 'end', from: NEWS });
    return true;
  });
  return day;
}

/** Two meetings of a series. The second may approve the first, and the third may be skipped. */
async function playSeries(random: Random): Promise<Desk> {
  const [planned, zone] = [addDays(date('2026-01-01'), random.below(365)), random.pick(ZONES)];
  const desk = await startDesk(planned);
  const { library, services } = desk;
  const record = weekly(planned, { series: 'Weekly', timeZone: zone, repeat: `${planned}/weekly/1` });
  const first = await library.create((doc) => writeRecord(doc, record));
  await adoptMeetings(services);
  const series = present((await listMeetings(library)).find(({ plan }) => plan)).id;
  // As after Repeat; a meeting that was imported does not name its series.
  if (random.below(3) > 0)
    await desk.edit(first, (doc) => {
      editMeta(doc, { seriesId: series, occurrence: planned });
      return true;
    });
  const publish = (id: MeetingId): Promise<PublicationId> =>
    withOutgoing(desk, id, (outgoing, doc) =>
      storeVersion(doc, services, outgoing, defaultPublishOptions('minutes', services.now())),
    );
  await hold(desk, first, planned, zone, random);
  const version = random.below(4) > 0 && (await publish(first));
  const second = occurrenceId(series, addDays(planned, 7));
  await prepareOccurrence(services, second);
  const day = await hold(desk, second, addDays(planned, 7), zone, random);
  const approval = { at: services.now(), by: 'Dana', date: day, meeting: second };
  if (version) await desk.edit(first, (doc) => approveMinutes(doc, version, approval));
  if (random.below(2)) await skipMeeting(services, series, addDays(planned, 14), true);
  if (random.below(2)) await publish(second);
  return desk;
}

async function meetingsOn({ library }: Desk) {
  const held = (await listMeetings(library)).filter(({ isHeld }) => isHeld);
  return held.toSorted((a, b) => (a.firstDay ?? '').localeCompare(b.firstDay ?? ''));
}

/** What Home, Run, the minutes and the task list say. */
async function statements(desk: Desk): Promise<unknown> {
  const meetings: unknown[] = [];
  for (const { id, firstDay, lastDay, startMinutes, minutes: state } of await meetingsOn(desk)) {
    const record = await withOutgoing(desk, id, (outgoing) => outgoing.record);
    const { days, people, meta } = record;
    const run = deriveRun(record.run);
    const attendance = readAttendance(record, run.stays);
    const course = { days, isOver: isMeetingOver(days, run) };
    const sitting = findSitting(attendance, null, desk.services.now(), present(meta.timeZone), course);
    const here = people.map(({ id }) => isHere(presencesIn(attendance, id, sitting), sitting));
    const options = defaultPublishOptions('minutes', desk.services.now());
    // Only the stamp says when the copy was made.
    const minutes = renderMarkdown(record, options).replace(/^(\*.*), \d+ \w+ \d{4} [\d:]+\*$/m, '$1');
    expect(minutes).toContain(`- Date: ${firstDay}\n`);
    const name = exportName('pdf', record, options);
    meetings.push({
      firstDay,
      lastDay,
      startMinutes,
      state,
      sitting,
      here,
      minutes,
      name,
      repeat: meta.repeat,
    });
  }
  const tasks = (await desk.tasks()).map(({ text, status, due, day }) => [day, text, status, due].join());
  return { meetings, tasks: tasks.sort() };
}

async function save(desk: Desk, id: MeetingId, format: 'json' | 'quorum'): Promise<File> {
  const { record, history } = await withOutgoing(desk, id, ({ record, stored }, doc) => ({
    record,
    history: present(historyEntries({ id, doc, stored }, record)[0]),
  }));
  const name = `${id}.${format}`;
  if (format === 'json') return { name, bytes: strToU8(writeMeetingJson(record)) };
  const state = new Uint8Array(await new Blob([history.bytes]).arrayBuffer());
  return { name, bytes: zipSync({ ...unzipSync(writeBundle(record, new Map())), [history.path]: state }) };
}

/** On a device of its own. Each list of files is one import. */
async function imported(today: string, ...imports: readonly (readonly File[])[]): Promise<Desk> {
  const desk = await startDesk(today);
  for (const files of imports) {
    const read = files.map((source) => ({
      source,
      result: openFile(source.name, source.bytes, { newId, now: desk.services.now(), timeZone: null }),
    }));
    await importArchive(desk.services as Services, archiveEntries(read), { series: '', timeZone: null });
    await adoptMeetings(desk.services);
  }
  return desk;
}

test.for(SEEDS)('series %i', async (seed) => {
  const random = createRandom(seed);
  const desk = await playSeries(random);
  const stated = await statements(desk);
  for (const days of [7, 365]) {
    desk.clock.today = addDays(date(desk.clock.today), days);
    expect(await statements(desk), `${days} days later`).toEqual(stated);
  }
  for (const format of ['json', 'quorum'] as const) {
    const files: File[] = [];
    for (const { id } of await meetingsOn(desk)) files.push(await save(desk, id, format));
    const imports = random.below(2) ? [files] : files.map((file) => [file]);
    expect(await statements(await imported(desk.clock.today, ...imports)), format).toEqual(stated);
  }
});

test.for([['meeting.json'], ['meeting.quorum'], ['meeting.quorum', 'next-meeting.json']])(
  'release 881e2861 is imported as it was saved: %s %s',
  async (names) => {
    const files = names.map((name) => ({
      name,
      bytes: readFileSync(new URL(`../../fixtures/released-881e2861/${name}`, import.meta.url)),
    }));
    const desk = await imported('2026-12-29', files);
    const [first] = await meetingsOn(desk);
    expect(first?.minutes).toBe('approved');
    expect((await listMeetings(desk.library)).filter(({ plan }) => plan)).toMatchObject([
      { id: first?.seriesId, series: 'Orchard committee' },
    ]);
    expect((await desk.next(present(first?.seriesId), '2026-12-29'))?.date).toBe('2027-01-04');
  },
);
