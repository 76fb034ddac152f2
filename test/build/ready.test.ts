// The first start of a clone on a Node that cannot run TypeScript, with an npm that installs without a registry.
import { type SpawnSyncReturns, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';

const FILES = {
  'package-lock.json': '{}',
  'start.mjs': "console.log('started')",
  'node-20.cjs':
    "Object.defineProperty(process, 'versions', { value: { ...process.versions, node: '20.19.0' } })",
  'npm.js': `
    const { mkdirSync, symlinkSync } = require('node:fs');
    const ignoresScripts = process.env.npm_config_ignore_scripts;
    if (process.argv[2] === 'config') return console.log(ignoresScripts);
    mkdirSync('node_modules/node/bin', { recursive: true });
    if (ignoresScripts === 'false') symlinkSync(process.execPath, 'node_modules/node/bin/node');`,
};

test.skipIf(process.platform === 'win32')(
  'a start with ignore-scripts names that cause, and the next one without it works',
  () => {
    const clone = mkdtempSync(join(tmpdir(), 'quorum-ready-'));
    onTestFinished(() => rmSync(clone, { recursive: true }));
    for (const [name, text] of Object.entries(FILES)) writeFileSync(join(clone, name), text);
    for (const name of ['ready.mjs', 'pinned-node.mjs'])
      cpSync(join(ROOT, 'build', 'scripts', name), join(clone, 'build', 'scripts', name));
    const start = (ignoresScripts: boolean): SpawnSyncReturns<string> =>
      spawnSync(process.execPath, ['-r', './node-20.cjs', 'build/scripts/ready.mjs', 'start.mjs'], {
        cwd: clone,
        encoding: 'utf8',
        env: { npm_execpath: join(clone, 'npm.js'), npm_config_ignore_scripts: String(ignoresScripts) },
      });

    expect(start(true)).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('because ignore-scripts is true'),
    });
    expect(start(false)).toMatchObject({ status: 0, stdout: 'started\n' });
    expect(start(true)).toMatchObject({ status: 0, stdout: 'started\n', stderr: '' });
  },
);
