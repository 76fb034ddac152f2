// Keeps one crash from costing every meeting. Chromium keeps IndexedDB in a log (LevelDB). A crash in the middle of a write
// leaves half a record at its end; the next start goes on behind that, and the one after it finds a log that makes no sense
// and deletes the whole database. Once enough was written Chromium begins a new log, and what was in the old one is safe in
// tables: so each start writes that much, and takes it away again.

import { Dexie } from 'dexie';

/** Bytes. More than Chromium keeps in one log (4 MiB), in rows small enough (64 KiB) not to become files of their own. */
const ROW = 60_000;
const ROWS = 72;
/** Written together: the page stays quick between them. */
const AT_ONCE = 8;

/** To be called at each start and after a disk error: until this is done, whatever was written since stands behind that half record. */
export async function leaveOldLog(): Promise<void> {
  if (!/Chrom/.test(navigator.userAgent)) return;
  const db = new Dexie('quorum-log', { chromeTransactionDurability: 'relaxed' });
  db.version(1).stores({ filling: '' });
  const filling = db.table('filling');
  const rows = Array(AT_ONCE).fill(new Uint8Array(ROW));
  for (let written = 0; written < ROWS; written += AT_ONCE)
    await filling.bulkPut(rows, Array(AT_ONCE).fill(0));
  await filling.clear();
  db.close();
}
