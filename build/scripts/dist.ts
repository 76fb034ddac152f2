// `npm run dist`: builds the app and packs it, unpacked, for this machine.
// `npm run dist -- installers [TARGET ...]` also makes this system's installers, and exits with 1 if any is missing.
import { join, relative } from 'node:path';
import { ensureBuild } from './build-app.ts';
import { fetchedElectron } from './electron-binary.ts';
import { makeDeb, makeTarball } from './linux-packages.ts';
import { buildInstaller, packApp } from './pack-app.ts';
import { ROOT } from './project.ts';
import { updateFeed, writeLinuxFeed } from './update-feed.ts';

const TARGETS: Partial<Record<NodeJS.Platform, readonly string[]>> = {
  linux: ['deb', 'tar.gz', 'AppImage'],
  darwin: ['dmg', 'zip'],
  win32: ['nsis'],
};

const known = TARGETS[process.platform] ?? [];
const installers = process.argv.includes('installers');
const named = installers ? process.argv.slice(process.argv.indexOf('installers') + 1) : [];
if (named.some((target) => !known.includes(target))) {
  console.error(`The installers of this system are: ${known.join(', ')}.`);
  process.exit(2);
}
const feed = updateFeed();
await ensureBuild();
const binary = await fetchedElectron();
if (installers && 'missing' in binary) {
  console.error(`No installers: they need Electron's binary, and ${binary.reason}.`);
  process.exit(1);
}
const output = join(ROOT, 'dist', 'package');
const packed = await packApp({ output, binary });
const folder = relative(ROOT, packed.folder);
console.error(
  'missing' in binary
    ? `Packed into ${folder}, with a made-up directory in Electron's place (${binary.reason}): it cannot be started.`
    : `Packed into ${folder}: it can be started.`,
);

const built: string[] = [];
for (const target of installers && named.length === 0 ? known : named) {
  try {
    for (const file of await make(target)) {
      built.push(file);
      console.error(`Built ${relative(ROOT, file)}`);
    }
  } catch (error) {
    console.error(`Could not build ${target}: ${String(error).split('\n')[0]}`);
    process.exitCode = 1;
  }
}

if (feed && built.length > 0 && process.platform === 'linux')
  console.error(`Built ${relative(ROOT, writeLinuxFeed(built, output))}`);

async function make(target: string): Promise<readonly string[]> {
  if (target === 'deb') return [makeDeb(packed.folder, output)];
  if (target === 'tar.gz') return [makeTarball(packed.folder, output)];
  return buildInstaller(target, packed, output);
}
