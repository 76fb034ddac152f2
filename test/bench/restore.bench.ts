// How long Restore all missing takes in the built app, for a small library and one of ten times the size.

import 'fake-indexeddb/auto';
import * as Y from 'yjs';
import { type Bench, figure } from '../../build/scripts/bench-figure.ts';
import { writeExportFile } from '../../renderer/storage/backups/export-file.ts';
import { LibraryDb } from '../../renderer/storage/library-db.ts';
import { refreshIndex } from '../../renderer/storage/lists/meeting-index.ts';
import { crc32 } from '../../renderer/storage/log/checksum.ts';
import { writeRecord } from '../../shared/doc/record.ts';
import type { CalendarDate, Instant } from '../../shared/domain/time.ts';
import { startApp } from '../e2e/support/app.ts';
import { buildBigLibrary } from './big-library.ts';

const [FEW, MANY] = [15, 150];

async function exportOf(count: number): Promise<Buffer> {
  const db = new LibraryDb({ name: `restore-${count}`, indexedDB, IDBKeyRange });
  const at = Date.now() as Instant;
  for (const { id, record } of buildBigLibrary(count, 10_000, '2026-03-10' as CalendarDate).records) {
    const doc = new Y.Doc();
    // Without a series name, so that no series is made of them meanwhile.
    writeRecord(doc, { ...record, meta: { ...record.meta, series: '' } });
    const bytes = Y.encodeStateAsUpdate(doc);
    await db.meetings.add({ id, createdAt: at, deletedAt: null });
    await db.updates.add({ meeting: id, at, bytes, crc: crc32(bytes) });
  }
  await refreshIndex(db);
  const { file } = await writeExportFile(db, at);
  db.close();
  return Buffer.from(await file.arrayBuffer());
}

/** In milliseconds, from the click to the result. */
async function timeRestore(count: number): Promise<number> {
  const [buffer, app] = [await exportOf(count), await startApp()];
  try {
    const page = await app.open('#/settings');
    page.setDefaultTimeout(300_000);
    const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
    await press('Restore…');
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press('Restore from a file…')]);
    await chooser.setFiles({ name: 'all.quorumbackup', mimeType: 'application/octet-stream', buffer });
    await press(`Restore all missing (${count})`);
    const start = performance.now();
    await page.locator('[role=dialog] p', { hasText: `Restored ${count} of ${count}.` }).waitFor();
    return performance.now() - start;
  } finally {
    await app.close();
  }
}

export const bench: Bench = async () => {
  const [few, many] = [await timeRestore(FEW), await timeRestore(MANY)];
  return [
    figure(`restore ${FEW} meetings`, few, 'ms'),
    figure(`restore ${MANY} meetings`, many, 'ms'),
    figure(`restore: each of ${MANY}, to each of ${FEW}`, many / MANY / (few / FEW), 'times', 1.5),
  ];
};
