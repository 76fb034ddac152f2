// Export everything, from one library through its file into another. Neither has a backup folder, as in a browser.
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { createBackups } from '../../../renderer/session/library/backups.ts';
import { whileRestoring } from '../../../renderer/session/library/restoring.ts';
import { joinByInvite } from '../../../renderer/session/meeting/room/join-meeting.ts';
import { addTopic } from '../../../renderer/session/series/edit-series.ts';
import { setRepeat } from '../../../renderer/session/series/repeat.ts';
import { PART_BYTES } from '../../../renderer/storage/backups/archive.ts';
import { openExportFile } from '../../../renderer/storage/backups/export-file.ts';
import { getBlob, putBlob } from '../../../renderer/storage/files/blobs.ts';
import { compact } from '../../../renderer/storage/log/compaction.ts';
import { listVersions } from '../../../renderer/storage/versions/versions.ts';
import { writeRecord } from '../../../shared/doc/record.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { UserError } from '../../../shared/i18n/message.ts';
import { startDesk, weekly } from '../session/series/desk.ts';
import { testPage } from '../session/test-session.ts';
import { MEETING, openTestDb, storedText, testClock, writeRows } from './test-db.ts';
import { exportOf } from './test-disk.ts';

const { now } = testClock();

async function setUp() {
  const [db, fresh] = [await openTestDb(), await openTestDb()];
  await db.meetings.add({ id: MEETING, createdAt: now(), deletedAt: null });
  const doc = await writeRows(db, ['a', 'b'], now);
  const backups = createBackups(db, undefined, now, () => 'copy');
  return { db, fresh, doc, backups, restorer: createBackups(fresh, undefined, now, () => 'copy') };
}

test('an export brings text, named versions and attachments into another library', async () => {
  const { db, fresh, doc, backups, restorer } = await setUp();
  await compact(db, MEETING, { minRows: 1, keep: { why: 'named', name: 'Första', by: 'Ines' } });
  await writeRows(db, ['c'], now, doc);
  const { sha256 } = await putBlob(db, MEETING, new Uint8Array(PART_BYTES + 3).fill(7), 'image/png');
  const [entry] = await restorer.list(await restorer.open(await exportOf(backups)));
  expect(entry).toMatchObject({ meeting: MEETING, place: 'missing' });
  expect(await restorer.restore(MEETING, now(), entry?.source)).toEqual({ id: MEETING, lostFiles: 0 });
  expect(await storedText(fresh)).toBe('abc');
  expect((await listVersions(fresh, MEETING)).map(({ name }) => name)).toContain('Första');
  expect(await getBlob(fresh, sha256)).toMatchObject({ size: PART_BYTES + 3 });
});

test('a link that is opened during a restore waits, so that the meeting comes back as itself', async () => {
  testPage();
  const { backups } = await setUp();
  const { db, services } = await startDesk('2026-11-02');
  const restorer = createBackups(db, undefined, now, () => 'copy');
  const file = await restorer.open(await exportOf(backups));
  const invite = { secret: new Uint8Array(32), meeting: MEETING, title: '', relays: [] };
  const [restored] = await Promise.all([
    whileRestoring(() => restorer.restore(MEETING, now(), file)),
    joinByInvite(services, invite),
  ]);
  expect(restored.id).toBe(MEETING);
});

test('an export brings a series’ inbox into another library', async () => {
  testPage();
  const [old, fresh] = [await startDesk('2026-11-02'), await startDesk('2026-11-02')];
  const first = await old.open(await old.library.create((doc) => writeRecord(doc, weekly('2026-11-03'))));
  const series = await setRepeat(old.services, first, null, new Set());
  await addTopic(old.services, series, { title: 'Hiring' });
  const restorer = createBackups(fresh.db, undefined, now, () => 'copy');
  const file = await exportOf(createBackups(old.db, undefined, now, () => 'copy'));
  for (const { meeting, source } of await restorer.list(await restorer.open(file)))
    await restorer.restore(meeting, now(), source);
  expect((await fresh.inbox(series, '2026-11-02')).map(({ title }) => title)).toContain('Hiring');
});

test('a damaged meeting is reported, and the others are exported', async () => {
  const { db, backups } = await setUp();
  const meeting = 'damaged' as MeetingId;
  await db.meetings.add({ id: meeting, createdAt: now(), deletedAt: null });
  await db.updates.add({ meeting, at: now(), bytes: new Uint8Array([0, 0]), crc: 1 });
  let file = new Blob();
  const exporting = backups.exportAll({
    saveFile: async ({ bytes }) => {
      file = bytes as Blob;
      return 'saved';
    },
  });
  await expect(exporting).rejects.toThrow('Its data is damaged');
  expect((await backups.open(file)).meetings).toMatchObject([{ meeting: MEETING }]);
});

test.each([
  ['PK\x03\x04', 'desktop.restore.notAnExport'],
  ['QUORUM-BACKUP 2 2\n[]', 'desktop.backup.tooNew'],
  ['QUORUM-BACKUP 1 4\n[{}]', 'desktop.backup.damaged'],
])('the file %j is refused as %s', async (text, key) => {
  await expect(openExportFile(new Blob([text]))).rejects.toEqual(new UserError({ key } as never));
});

test('an export that is cut short or has a changed byte gives the true backup or a clear error', async () => {
  const { backups } = await setUp();
  const bytes = new Uint8Array(await (await exportOf(backups)).arrayBuffer());
  const read = async (file: Uint8Array) =>
    (await openExportFile(new Blob([file as BlobPart]))).read(MEETING, `${now()}.backup`);
  const whole = await read(bytes);
  await fc.assert(
    fc.asyncProperty(fc.nat(bytes.length - 1), fc.integer({ min: 0, max: 255 }), async (at, mask) => {
      const spoilt = mask === 0 ? bytes.slice(0, at) : bytes.with(at, (bytes[at] ?? 0) ^ mask);
      const result = await read(spoilt).catch((error: unknown) => error);
      if (!(result instanceof UserError)) expect(result).toEqual(whole);
    }),
  );
});
