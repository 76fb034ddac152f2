// Fetches each pinned Node of Linux x64 for real. In an install, the second source would hide a failure of the first.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import builds from '../../build/scripts/node-builds.json' with { type: 'json' };
import { ROOT } from '../../build/scripts/project.ts';
import { exec } from './installs.ts';

const FETCH =
  "import('./build/scripts/fetch-node.mjs').then((m) => m.fetchNode(JSON.parse(process.argv[1]), process.argv[2]))";

test.runIf(process.platform === 'linux' && process.arch === 'x64').for(builds['linux-x64'])(
  'the Node from $from runs TypeScript and has SQLite',
  { timeout: 600_000 },
  async (source) => {
    const folder = mkdtempSync(join(tmpdir(), 'quorum node '));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const node = join(folder, 'bin', 'node');
    await exec(ROOT, ['node', '-e', FETCH, JSON.stringify(source), node]);
    const script = "new (require('node:sqlite').DatabaseSync)(':memory:').isOpen as boolean";
    expect(await exec(folder, [node, '-p', script])).toBe('true');
  },
);
