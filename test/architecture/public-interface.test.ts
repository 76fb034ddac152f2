// The tables of docs/public-interface.md against the code. The counts keep a name from leaving both unnoticed.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { WebSocket } from 'ws';
import { ROOT } from '../../build/scripts/project.ts';
import { readArguments as readConvert } from '../../electron/cli/arguments.ts';
import { formatOf } from '../../electron/cli/formats.ts';
import { readArguments as readRelay } from '../../electron/relay/arguments.ts';
import { startRelay } from '../../electron/relay/server.ts';
import { importFormatOf } from '../../shared/import/import-formats.ts';
import { FIRST_HEADINGS } from '../../shared/publish/first-headings.ts';
import { defaultPublishOptions } from '../../shared/publish/publish-options.ts';
import { redact } from '../../shared/publish/redact.ts';
import { writeTable } from '../../shared/publish/write-table.ts';
import { importFixture, importText, NOW } from '../shared/import/import-fixture.ts';
import { attendedRecord } from '../shared/publish/sample-record.ts';

const read = (file: string): string => readFileSync(join(ROOT, file), 'utf8');
const ROWS = [...read('docs/public-interface.md').matchAll(/^\| (.+?) \| (`.+`) \|$/gm)].map(
  ([, label = '', cell = '']) => ({
    label,
    names: cell.slice(1, -1).split('` `'),
  }),
);
const { record } = importFixture('one-day.md');

function listed(label: string, count: number): readonly string[] {
  const names = ROWS.filter((row) => row.label.includes(label)).flatMap((row) => row.names);
  expect(names.length, label).toBeGreaterThanOrEqual(count);
  return names;
}

async function exitCode(...args: readonly string[]): Promise<unknown> {
  const child = spawn(process.execPath, ['build/scripts/quorum.mjs', ...args], {
    cwd: ROOT,
    stdio: 'ignore',
  });
  return (await once(child, 'exit'))[0];
}

async function relayForTest(): Promise<number> {
  const relay = await startRelay({ host: '127.0.0.1', port: 0, app: join(ROOT, 'test', 'electron', 'page') });
  onTestFinished(() => relay.close());
  return relay.port;
}

test.for([
  ['convert', 26, readConvert],
  ['relay', 21, readRelay],
] as const)('%s takes its flags, with or without a value as listed', ([command, count, parse]) => {
  const refused = [...listed(`Flags of ${command}`, count), '-h', '--gone', '--help X'].filter(
    (flag) => !parse(['--help', flag.replace(' ', '=')]).ok,
  );
  expect(refused).toEqual(['--gone', '--help X']);
});

test('convert knows its file types', () => {
  expect(listed('convert reads', 19).filter((ending) => !importFormatOf(`a.${ending}`))).toEqual([]);
  expect(listed('convert writes', 11).filter((ending) => !formatOf(`a.${ending}`))).toEqual([]);
});

test('the commands exit with their codes', async () => {
  const relay = ['relay', '--no-app', '--port', String(await relayForTest()), '--database'];
  const codes = await Promise.all([
    exitCode('start', '--help'),
    exitCode('convert', 'only-one.md'),
    exitCode('relay', '--gone'),
    exitCode(...relay, ':memory:'),
    exitCode(...relay, join(ROOT, 'package.json', 'relay.sqlite')),
  ]);
  expect(codes).toEqual([0, 2, 2, 3, 4]);
});

test('the package has its scripts and its command', () => {
  const { scripts, bin } = JSON.parse(read('package.json'));
  expect(Object.keys(scripts)).toEqual(expect.arrayContaining([...listed('npm scripts', 14)]));
  expect(bin.quorum).toBe('build/scripts/quorum.mjs');
});

test('the relay answers on its routes', async () => {
  const host = `127.0.0.1:${await relayForTest()}`;
  for (const route of listed('HTTP', 3))
    expect((await fetch(`http://${host}${route}`)).status, route).toBe(200);
  for (const route of listed('WebSocket', 2)) {
    const socket = new WebSocket(`ws://${host}${route}`);
    await once(socket, 'open');
    socket.terminate();
  }
});

test('CSV files have their headings', () => {
  const voted = importText('minutes.md', '# Minutes\n\n## Fleet\n\nMotion: Buy a van, carried 4-1').record;
  const headings = (['minutes', 'actions', 'decisions'] as const).flatMap((what) =>
    [record, voted, attendedRecord()].map(
      (one) => /^\uFEFF(.*)/.exec(writeTable(redact(one, defaultPublishOptions(what, NOW))))?.[1],
    ),
  );
  expect([...new Set(headings)]).toEqual(listed('from convert and Publish', 4));
  expect(Object.values(FIRST_HEADINGS)).toEqual(listed('for scripts', 3));
});

test('each documented function is exported from its documented module', async () => {
  listed('shared/', 4);
  listed('electron/', 1);
  for (const { label, names } of ROWS.filter((row) => row.label.endsWith('.ts'))) {
    const module = await import(join(ROOT, label));
    expect(
      names.filter((name) => typeof module[name] !== 'function'),
      label,
    ).toEqual([]);
  }
});

test('the example script converts a page to Markdown', () => {
  const script = /^ {4}import .*/ms.exec(read('docs/public-interface.md'))?.[0] ?? '';
  const page = join(ROOT, 'test', 'fixtures', 'pages', 'one-day.md');
  const output = execFileSync(process.execPath, ['--input-type=module', '-', page], {
    cwd: ROOT,
    input: script,
    encoding: 'utf8',
  });
  expect(output.split('\n', 2)).toEqual(['<!-- quorum.meeting 5 -->', `# ${record.meta.title}`]);
});
