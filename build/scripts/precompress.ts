// Writes a Brotli copy beside each of the page's scripts and styles, for the relay to serve. Workers are left to its gzip:
// no screen waits for them.
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants } from 'node:zlib';
import type { Manifest } from 'vite';

const compress = promisify(brotliCompress);
/** The highest, 11, takes nearly twice as long to save 2%. */
const QUALITY = 10;

export async function precompress(page: string): Promise<void> {
  const manifest: Manifest = JSON.parse(await readFile(join(page, '.vite', 'manifest.json'), 'utf8'));
  const files = Object.values(manifest)
    .map(({ file }) => join(page, file))
    .filter((file) => /\.(?:js|css)$/.test(file));
  const params = { [constants.BROTLI_PARAM_QUALITY]: QUALITY };
  await Promise.all(
    files.map(async (file) => writeFile(`${file}.br`, await compress(await readFile(file), { params }))),
  );
}
