// Makes the deb and the tar.gz with the system's dpkg-deb and tar. electron-builder would download its own tools first.
import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from './project.ts';

const { version, description, desktopName } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));

/** Path under `share/` -> source. dpkg's triggers refresh the desktop, MIME and icon caches. */
const SHARED_FILES = {
  [`applications/${desktopName}`]: `build/linux/${desktopName}`,
  'mime/packages/quorum.xml': 'build/linux/quorum.xml',
  'icons/hicolor/scalable/apps/quorum.svg': 'build/icons/icon.svg',
  'doc/quorum/copyright': 'LICENSE',
};

/** `app` is the unpacked app; returns the path of the file made in `output`. */
export function makeDeb(app: string, output: string): string {
  const arch = process.arch === 'x64' ? 'amd64' : process.arch;
  const file = join(output, `quorum_${version}_${arch}.deb`);
  withStage(app, 'opt/Quorum', 'usr/share', (stage) => {
    // Chromium's sandbox needs this helper where unprivileged user namespaces are off, as on Ubuntu 24.04.
    chmodSync(join(stage, 'opt/Quorum/chrome-sandbox'), 0o4755);
    // Tells electron-updater to update through dpkg.
    const packageType = join(stage, 'opt/Quorum/resources/package-type');
    writeFileSync(packageType, 'deb');
    chmodSync(packageType, 0o644);
    const control = {
      Package: 'quorum',
      Version: version,
      Architecture: arch,
      Maintainer: process.env.QUORUM_MAINTAINER || 'The Quorum authors <maintainers@quorum.invalid>',
      ...(process.env.QUORUM_HOMEPAGE ? { Homepage: process.env.QUORUM_HOMEPAGE } : {}),
      'Installed-Size': Number.parseInt(execFileSync('du', ['-sk', stage], { encoding: 'utf8' }), 10),
      Depends: 'libgtk-3-0t64 | libgtk-3-0, libasound2t64 | libasound2, libnss3, libgbm1, xdg-utils',
      Recommends: 'hunspell-en-us | hunspell-dictionary, libnotify4, libsecret-1-0',
      Section: 'misc',
      Priority: 'optional',
      Description: description,
    };
    for (const folder of ['DEBIAN', 'usr/bin']) {
      mkdirSync(join(stage, folder));
      chmodSync(join(stage, folder), 0o755);
    }
    symlinkSync('/opt/Quorum/quorum', join(stage, 'usr/bin/quorum'));
    const fields = Object.entries(control).map(([name, value]) => `${name}: ${value}\n`);
    writeFileSync(join(stage, 'DEBIAN/control'), fields.join(''));
    execFileSync('dpkg-deb', ['--root-owner-group', '-Zgzip', '-z6', '--build', stage, file]);
  });
  return file;
}

export function makeTarball(app: string, output: string): string {
  const file = join(output, `quorum-${version}-${process.arch}.tar.gz`);
  withStage(app, 'Quorum', 'Quorum/share', (stage) => {
    execFileSync('tar', ['--owner=0', '--group=0', '-czf', file, '-C', stage, 'Quorum']);
  });
  return file;
}

function withStage(app: string, appPath: string, sharePath: string, pack: (stage: string) => void): void {
  const stage = mkdtempSync(join(tmpdir(), 'quorum-stage-'));
  try {
    cpSync(app, join(stage, appPath), { recursive: true, verbatimSymlinks: true });
    for (const [to, from] of Object.entries(SHARED_FILES))
      cpSync(join(ROOT, from), join(stage, sharePath, to));
    execFileSync('chmod', ['-R', 'u=rwX,go=rX', stage]);
    pack(stage);
  } finally {
    rmSync(stage, { recursive: true, force: true });
  }
}
