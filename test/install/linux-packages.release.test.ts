import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { makeDeb, makeTarball } from '../../build/scripts/linux-packages.ts';
import { optionalTool } from '../../build/scripts/tools.ts';

test.runIf(optionalTool(['dpkg-deb'], ['dpkg']))(
  'the deb and the tar.gz hold the app and its desktop files, readable by all',
  () => {
    const output = mkdtempSync(join(tmpdir(), 'quorum packages '));
    onTestFinished(() => rmSync(output, { recursive: true }));
    const app = join(output, 'app');
    mkdirSync(join(app, 'resources'), { recursive: true });
    for (const name of ['quorum', 'chrome-sandbox']) writeFileSync(join(app, name), '', { mode: 0o700 });

    const deb = execFileSync('dpkg-deb', ['--contents', makeDeb(app, output)], { encoding: 'utf8' });
    const tar = execFileSync('tar', ['-tvf', makeTarball(app, output)], { encoding: 'utf8' });
    expect(deb).toMatch(/^-rwsr-xr-x root\/root .*\/chrome-sandbox$/m);
    expect(deb).toContain('/usr/bin/quorum -> /opt/Quorum/quorum');
    expect([deb, tar].map((listing) => listing.includes('resources/package-type'))).toEqual([true, false]);
    for (const listing of [deb, tar]) {
      expect(listing).toMatch(/^-rwxr-xr-x root\/root .*Quorum\/quorum$/m);
      for (const file of ['applications/app.quorum.Quorum.desktop', 'packages/quorum.xml', 'apps/quorum.svg'])
        expect(listing).toContain(file);
    }
  },
);
