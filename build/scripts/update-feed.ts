import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { ROOT } from './project.ts';

/** electron-builder's `publish` option. With `null` the app never looks for updates. */
export function updateFeed(
  url = process.env.QUORUM_UPDATE_FEED,
): { provider: 'generic'; url: string } | null {
  if (!url) return null;
  const { protocol, hostname } = URL.parse(url) ?? {};
  if (protocol !== 'https:' && !(protocol === 'http:' && hostname === '127.0.0.1'))
    throw new Error('QUORUM_UPDATE_FEED must be an https address.');
  return { provider: 'generic', url };
}

/** electron-builder's own index would lack the deb, which it does not build. Returns the file's path. */
export function writeLinuxFeed(installers: readonly string[], output: string): string {
  const { version } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
  const files = installers
    .filter((path) => /\.(deb|AppImage)$/.test(path))
    .map((path) => {
      const bytes = readFileSync(path);
      return {
        url: basename(path),
        size: bytes.length,
        sha512: createHash('sha512').update(bytes).digest('base64'),
      };
    });
  const index = join(output, `latest-linux${process.arch === 'x64' ? '' : `-${process.arch}`}.yml`);
  // JSON is valid YAML.
  writeFileSync(index, JSON.stringify({ version, files }, null, 2));
  return index;
}
