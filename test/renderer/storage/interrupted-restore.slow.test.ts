// Restore all missing, on real libraries: whatever happened to an earlier attempt, the library then contains the backup.

import { bool, create, int32 } from 'lib0/prng';
import { beforeEach, expect, test, vi } from 'vitest';
import * as Y from 'yjs';
import {
  type Backups,
  createBackups,
  isMissing,
  type RestoreSource,
} from '../../../renderer/session/library/backups.ts';
import { listMeetings } from '../../../renderer/session/library/read-library.ts';
import { whileRestoring } from '../../../renderer/session/library/restoring.ts';
import type { OpenMeeting } from '../../../renderer/session/meeting/open-meeting.ts';
import { prepareOccurrence } from '../../../renderer/session/series/occurrences.ts';
import { setRepeat } from '../../../renderer/session/series/repeat.ts';
import { addTask } from '../../../renderer/session/series/task-list.ts';
import { LibraryDb } from '../../../renderer/storage/library-db.ts';
import { refreshIndex } from '../../../renderer/storage/lists/meeting-index.ts';
import { eraseDeletedText } from '../../../shared/doc/erase.ts';
import { writeRecord } from '../../../shared/doc/record.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { occurrenceId } from '../../../shared/domain/series/next-id.ts';
import { parseRecurrence } from '../../../shared/domain/series/recurrence.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import type { BackupFolder } from '../../../shared/ipc/backups.ts';
import { present } from '../../shared/doc/peers.ts';
import { type Device, startDevice } from '../session/access/team.ts';
import {
  boardRecord,
  closeFor,
  note,
  onDisk,
  PAY,
  readOn,
  sessionOf,
  shownIn,
  storedIn,
} from '../session/closed/board.ts';
import { date, NEWS, rewrite, weekly } from '../session/series/desk.ts';
import { newId, testPage } from '../session/test-session.ts';
import { openTestDb } from './test-db.ts';
import { exportOf, testDisk } from './test-disk.ts';

vi.setConfig({ testTimeout: 120_000 });
beforeEach(() => void testPage());

let time = Date.UTC(2030, 0, 1);
const now = (): Instant => ++time as Instant;

async function backupsOf({ place }: Device, folder?: BackupFolder): Promise<Backups> {
  return createBackups(await openTestDb(place), folder, now, newId);
}

async function restoreAll(backups: Backups, source?: RestoreSource): Promise<boolean> {
  const missing = (await backups.list(source)).filter(isMissing);
  return (await whileRestoring(() => backups.restoreMissing(missing))).every(({ ok }) => ok);
}

/** Restores with a disk that takes only so many commits. Resolves with whether it refused one. */
async function restoreUntil({ place }: Device, source: RestoreSource, commits: number): Promise<boolean> {
  const db = new LibraryDb(place);
  let left = commits;
  db.use({
    stack: 'dbcore',
    create: (core) => ({
      transaction: (stores, mode, options) => {
        if (mode === 'readwrite' && --left < 0) throw new Error('The app has ended');
        return core.transaction(stores, mode, options);
      },
    }),
  });
  const warnings = vi.spyOn(console, 'warn').mockImplementation(() => {});
  await restoreAll(createBackups(db, undefined, now, newId), source);
  warnings.mockRestore();
  db.close();
  return left < 0;
}

/** Starts the app again, and waits for the lists. */
async function restart(device: Device): Promise<Device> {
  await device.quit();
  await refreshIndex(await openTestDb(device.place));
  return startDevice('Ana', now, device.place);
}

function deleteWord({ doc }: OpenMeeting, word: string): void {
  rewrite(doc, PAY, (blocks) => JSON.parse(JSON.stringify(blocks).replace(word, '-')));
}

/** A board meeting whose closed session has minutes, a file, and a deleted word that a saved version still shows. */
async function boardOn(device: Device) {
  const board = await device.library.create((doc) => writeRecord(doc, boardRecord()));
  const session = await closeFor(await device.open(board), []);
  note(session, 'zqMinutes zqDeleted');
  const file = await device.attach(session, new File(['zqFileBytes'], 'pay.txt'));
  await session.versions.keep('named', 'Draft');
  deleteWord(session, 'zqDeleted');
  return { board, session: session.id, file };
}

/** Two exports of one library. In the later one, the closed session has more words and another version. */
async function exportTwice() {
  let old = await startDevice('Ana', now);
  const first = await old.open(await old.library.create((doc) => writeRecord(doc, weekly('2030-01-01'))));
  const series = await setRepeat(
    old.services,
    first,
    parseRecurrence('2030-01-01/weekly/1'),
    new Set([NEWS]),
  );
  await addTask(old.services, series, { text: 'zqTask', assignees: [], due: null });
  const next = occurrenceId(series, date('2030-01-08'));
  await prepareOccurrence(old.services, next);
  note(await old.open(next), 'zqPrep', NEWS);
  const made = await boardOn(old);
  old = await restart(old);
  const backups = await backupsOf(old);
  const earlier = await backups.open(await exportOf(backups));
  const session = await sessionOf(await old.open(made.board));
  note(session, ' zqLate');
  await session.versions.keep('named', 'Final');
  await old.quit();
  return { old, series, next, ...made, earlier, later: await backups.open(await exportOf(backups)) };
}

const stateOf = ({ library }: Device, id: MeetingId) =>
  library.readWith(id, (doc) => Y.encodeStateAsUpdate(doc));

const namedVersions = async ({ library }: Device, id: MeetingId) =>
  (await library.versions(id)).flatMap(({ why, name }) => (why === 'named' ? name : []));

test('after a restore is interrupted at any step and meetings are opened, the next one gives all back but erased words', async () => {
  const { old, series, next, board, session, file, earlier, later } = await exportTwice();
  const ids = (await listMeetings(old.library)).map(({ id }) => id).sort();
  const seen = new Set<string>();
  for (let [step, wasCut] = [0, true]; wasCut; step += 1) {
    const [random, about] = [create(step), `step and seed ${step}`];
    // The dialog restores meetings first. Every second step begins with the series, and takes the rest in a random order.
    const ranks = new Map(
      earlier.meetings.map((each) => [each, each.meeting === series ? 0 : int32(random, 1, 99)]),
    );
    const meetings = earlier.meetings
      .toSorted((a, b) => present(ranks.get(a)) - present(ranks.get(b)))
      .map((each) => ({ ...each, label: each.label && { ...each.label, kind: undefined } }));
    let device = await startDevice('Ana', now);
    wasCut = await restoreUntil(device, step % 2 === 0 ? earlier : { ...earlier, meetings }, step);
    device = await restart(device);

    const here = new Set((await listMeetings(device.library)).map(({ id }) => id));
    const [typed, erased] = [['zqLate', 'zqMinutes', 'zqTitle'], [] as string[]];
    if (here.has(series)) {
      await prepareOccurrence(device.services, next);
      await addTask(device.services, series, { text: 'zqSecond', assignees: [], due: null });
      if (!here.has(next)) seen.add('the series made its meeting again');
    }
    if (here.has(board)) {
      await (await device.open(board)).closed.candidates();
      await vi.waitUntil(() => device.library.logEnd(session), 30_000);
      device = await restart(device);
      const closed = await device.open(session);
      note(closed, ' zqAfter zqRemoved');
      typed.push('zqAfter');
      deleteWord(closed, 'zqRemoved');
      if (here.has(session) || bool(random)) {
        erased.push(...storedIn(closed, /zqDeleted|zqRemoved/g));
        eraseDeletedText(closed.doc, now());
        await closed.versions.erased();
      }
      seen.add(here.has(session) ? `erased ${erased}` : 'the meeting made its session again');
    }
    device = await restart(device);
    await restoreUntil(device, later, int32(random, 0, 5));
    device = await restart(device);
    const backups = await backupsOf(device);
    expect(await restoreAll(backups, later), about).toBe(true);
    await device.quit();

    expect((await backups.list(later)).filter(isMissing), about).toEqual([]);
    expect((await listMeetings(device.library)).map(({ id }) => id).sort(), about).toEqual(ids);
    for (const id of ids) {
      const backedUp = await stateOf(old, id);
      const contains = (doc: Y.Doc) => Y.snapshotContainsUpdate(Y.snapshot(doc), backedUp);
      expect(await device.library.readWith(id, contains), `${about}: ${id}`).toBe(true);
    }
    // Closing a meeting waits for an erasure that the interruption has left unfinished.
    const closed = await device.open(session);
    expect(shownIn(closed), about).toEqual(typed.sort());
    expect(shownIn(await device.open(next)), about).toEqual(['zqPrep']);
    await device.quit();
    expect(await namedVersions(device, session), about).toEqual(['Final', 'Draft']);
    expect(await (await device.library.shelf(session).get(file))?.text(), about).toBe('zqFileBytes');
    expect(
      (await onDisk(device)).filter((word) => erased.includes(word)),
      about,
    ).toEqual([]);
  }
  expect([...seen].sort()).toEqual([
    'erased zqDeleted,zqRemoved',
    'the meeting made its session again',
    'the series made its meeting again',
  ]);
});

/** A new profile with the old one's backup folder, and a way to restore one entry as the dialog does. */
async function newProfile() {
  const folder = testDisk(now).place.backups;
  const [old, fresh] = [await startDevice('Ana', now), await startDevice('Ana', now)];
  const made = await boardOn(old);
  await old.quit();
  for (const [device, { library }] of Object.entries({ old, fresh }))
    await library.settings.update('identity', (kept) => ({ ...kept, device }));
  const backupsIn = (device: Device) => backupsOf(device, { ...folder, move: async () => null });
  const [before, backups] = [await backupsIn(old), await backupsIn(fresh)];
  await before.run();
  const entry = async (id: MeetingId) =>
    present((await backups.list()).find(({ meeting }) => meeting === id));
  return { old, fresh, folder, before, backups, entry, ...made };
}

test('a closed session comes back although its empty replacement has been backed up since', async () => {
  const { fresh, backups, entry, board, session } = await newProfile();
  await backups.restoreMissing([await entry(board)]);
  const device = await restart(fresh);
  await device.open(board);
  await vi.waitUntil(() => device.library.logEnd(session), 30_000);
  await device.quit();
  await backups.run();
  expect(await entry(session)).toMatchObject({ place: 'incomplete', label: { device: 'fresh' } });
  await restoreAll(backups);
  expect(await readOn(device, board)).toEqual(['zqMinutes', 'zqTitle']);
  expect((await entry(session)).place).toBe('present');
});

test('a file that could not be read comes back with the next restore, also after an automatic backup', async () => {
  const { fresh, folder, backups, entry, session, file } = await newProfile();
  vi.spyOn(console, 'warn').mockImplementationOnce(() => {});
  const read: BackupFolder['read'] = (wanted) =>
    wanted.name.endsWith('.part') ? Promise.reject(new Error('Unplugged')) : folder.read(wanted);
  await restoreAll(await backupsOf(fresh, { ...folder, read }));
  await backups.run();
  expect((await entry(session)).place).toBe('incomplete');
  await restoreAll(backups);
  expect(await (await fresh.library.shelf(session).get(file))?.text()).toBe('zqFileBytes');
  expect((await entry(session)).place).toBe('present');
});

test('a deleted meeting comes back only when it is asked for, and then with its closed session', async () => {
  const { old, fresh, before, backups, entry, board } = await newProfile();
  await old.library.remove(board);
  await before.run();
  await restoreAll(backups);
  expect(await listMeetings(fresh.library)).toEqual([]);
  await whileRestoring(async () => backups.restoreWithSessions(await entry(board), await backups.list()));
  expect(await readOn(fresh, board)).toEqual(['zqMinutes', 'zqTitle']);
});

test('the closed session of a meeting under Deleted meetings is restored as deleted', async () => {
  const { fresh, backups, entry, board, session } = await newProfile();
  await fresh.quit();
  await backups.restoreMissing([await entry(board)]);
  await fresh.library.remove(board);
  await restoreAll(backups);
  expect([await fresh.library.isDeleted(board), await fresh.library.isDeleted(session)]).toEqual([
    true,
    true,
  ]);
});

test('a closed session is described by its meeting, date and item, and a template as one', async () => {
  const { old, before, backups, entry, board, session } = await newProfile();
  const template = await old.library.create((doc) =>
    writeRecord(doc, weekly('2030-01-01', { template: true })),
  );
  await before.run();
  const entries = await Promise.all([board, session, template].map(entry));
  const withOldLabels = entries.map((each) => ({
    ...each,
    label: { ...present(each.label), template: undefined },
  }));
  for (const all of [entries, withOldLabels])
    expect(await Promise.all(all.map(backups.describe))).toEqual([
      { date: '2030-01-01', isTemplate: false },
      { date: '2030-01-01', isTemplate: false, closed: { meeting: board, item: 'zqTitle' } },
      { date: null, isTemplate: true },
    ]);
});
