// Keeps spell checking on this computer. Left alone, Chromium downloads dictionaries from Google. macOS and Windows have
// spell checkers of their own; on Linux the installed Hunspell dictionaries are served on loopback, because Chromium
// takes them only over HTTP. It asks once per language and keeps the file in the profile.
import { once } from 'node:events';
import { readdir, readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { toBdic } from './bdic.ts';

const SYSTEM_FOLDER = '/usr/share/hunspell';
/** A scheme that the downloader cannot fetch. */
const NOWHERE = 'none://dictionaries/';

/** The address for `setSpellCheckerDictionaryDownloadURL`. Never rejects: the app works without spell checking. */
export async function dictionarySource(report: (where: string, error: unknown) => void): Promise<string> {
  if (process.platform !== 'linux') return NOWHERE;
  const prefix = `/${crypto.randomUUID()}/`;
  const server = createServer(async ({ url = '' }, response) => {
    try {
      const bdic = url.startsWith(prefix) ? await convertInstalled(url.slice(prefix.length)) : null;
      response.writeHead(bdic ? 200 : 404).end(bdic);
    } catch (error) {
      report('spelling', error);
      response.writeHead(500).end();
    }
  });
  try {
    await once(server.listen(0, '127.0.0.1').unref(), 'listening');
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}${prefix}`;
  } catch (error) {
    report('spelling', error);
    return NOWHERE;
  }
}

/** `en-gb-10-1.bdic` -> `en_GB`, or else another region of that language. */
export function pickDictionary(requested: string, files: readonly string[]): string | undefined {
  const [language, region = ''] = requested.toLowerCase().split('-');
  const names = files.filter((file) => file.endsWith('.dic')).map((file) => file.slice(0, -4));
  return (
    names.find((name) => name === `${language}_${region.toUpperCase()}`) ??
    names.find((name) => name.split('_')[0] === language)
  );
}

async function convertInstalled(requested: string): Promise<Buffer | null> {
  const name = pickDictionary(requested, await readdir(SYSTEM_FOLDER).catch(() => []));
  if (!name) return null;
  const path = join(SYSTEM_FOLDER, name);
  return toBdic(await readFile(`${path}.aff`), await readFile(`${path}.dic`));
}
