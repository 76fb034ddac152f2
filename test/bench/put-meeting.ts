import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import * as Y from 'yjs';
import { crc32 } from '../../renderer/storage/log/checksum.ts';
import { metaOf } from '../../shared/doc/schema.ts';

/** Gives a snapshot the schema number of a checkout, which would open a newer one read-only. It must use nothing newer. */
export async function inSchemaOf(checkout: string, snapshot: Uint8Array): Promise<Uint8Array> {
  const source = await readFile(join(checkout, 'shared/doc/schema.ts'), 'utf8');
  const doc = new Y.Doc();
  Y.applyUpdateV2(doc, snapshot);
  metaOf(doc).set('schema', Number(/SCHEMA_VERSION = (\d+)/.exec(source)?.[1]));
  return Y.encodeStateAsUpdateV2(doc);
}

/** Puts the document down as a verified snapshot, as the compactor leaves it after that many edits. */
export async function putMeeting(page: Page, meeting: string, snapshot: Uint8Array): Promise<void> {
  const bytes = Buffer.from(snapshot).toString('base64');
  const row = { bytes, crc: crc32(snapshot), id: meeting, at: Date.now() };
  await page.evaluate(async ({ bytes, crc, id, at }) => {
    const open = indexedDB.open('quorum');
    const db = await new Promise<IDBDatabase>((resolve, reject) => {
      open.onsuccess = () => resolve(open.result);
      open.onerror = () => reject(open.error);
    });
    const transaction = db.transaction(['meetings', 'updates', 'snapshots', 'snapshotBytes'], 'readwrite');
    const binary = Uint8Array.from(atob(bytes), (char) => char.charCodeAt(0));
    transaction.objectStore('meetings').put({ id, createdAt: at, deletedAt: null });
    // The snapshot stands for row 1 of the log, so the app must not get that number for a new row.
    const updates = transaction.objectStore('updates');
    const reserved = updates.add({});
    reserved.onsuccess = () => updates.delete(reserved.result);
    const head = { meeting: id, through: 1, kind: 'rolling', at, verified: 1, floor: 0, crc };
    const added = transaction.objectStore('snapshots').add(head);
    added.onsuccess = () => {
      transaction.objectStore('snapshotBytes').add({ id: added.result, bytes: binary });
    };
    await new Promise<void>((resolve, reject) => {
      transaction.oncomplete = () => resolve();
      transaction.onerror = () => reject(transaction.error);
    });
    db.close();
  }, row);
}
