// Files of a meeting, as the one who attaches them and the ones who fetch them see them in the Run view.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Peer } from './peer.ts';

export interface TestFile {
  readonly name: string;
  readonly size: number;
  readonly path: string;
  readonly checksum: number;
  remove(): void;
}

/** Bytes of which no two parts are alike. */
export function makeFile(name: string, size: number): TestFile {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-file-'));
  const words = new Uint32Array(Math.ceil(size / 4));
  let state = 1;
  for (let i = 0; i < words.length; i += 1) {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    words[i] = state;
  }
  const bytes = new Uint8Array(words.buffer, 0, size);
  const path = join(folder, name);
  writeFileSync(path, bytes);
  return { name, size, path, checksum: sum(bytes), remove: () => rmSync(folder, { recursive: true }) };
}

const files = ({ page }: Pick<Peer, 'page'>) => page.getByRole('region', { name: 'Files', exact: true });

export async function attach(peer: Pick<Peer, 'page'>, { path, name }: TestFile): Promise<void> {
  const chosen = peer.page.waitForEvent('filechooser');
  await peer.page
    .getByRole('button', { name: /^Attach( files)?$/ })
    .and(peer.page.locator(':not([data-unselected] *)'))
    .click();
  await (await chosen).setFiles(path);
  await files(peer).getByRole('button', { name, exact: true }).waitFor();
}

export async function pressFetch(peer: Pick<Peer, 'page'>, { name }: TestFile): Promise<void> {
  await files(peer)
    .getByRole('button', { name: `Download ${name}` })
    .click();
}

/** Bytes that have come, as the screen says; `null` while it is not being fetched. */
export async function cameOf(peer: Pick<Peer, 'page'>, { name }: TestFile): Promise<number | null> {
  const meter = files(peer).getByRole('meter', { name: `Downloading ${name}` });
  const value = (await meter.count()) === 0 ? null : await meter.getAttribute('aria-valuenow');
  return value === null ? null : Number(value);
}

/** Of the bytes that are kept; `null`: there are none of that size. */
export function keptChecksum(peer: Pick<Peer, 'page'>, { size }: TestFile): Promise<number | null> {
  return peer.page.evaluate(readKept, size);
}

async function readKept(size: number): Promise<number | null> {
  const answer = <T>(request: IDBRequest<T>) =>
    new Promise<T>((resolve, reject) => {
      request.onsuccess = () => resolve(request.result);
      request.onerror = () => reject(request.error);
    });
  const db = await answer(indexedDB.open('quorum'));
  const rows = await answer(db.transaction('blobs').objectStore('blobs').getAll());
  db.close();
  const row = rows.find((kept: { readonly size: number }) => kept.size === size);
  if (!row) return null;
  const bytes = new Uint8Array(await new Blob([row.bytes]).arrayBuffer());
  let total = 7;
  for (const byte of bytes) total = (Math.imul(total, 31) + byte) >>> 0;
  return total;
}

function sum(bytes: Uint8Array): number {
  let total = 7;
  for (const byte of bytes) total = (Math.imul(total, 31) + byte) >>> 0;
  return total;
}
