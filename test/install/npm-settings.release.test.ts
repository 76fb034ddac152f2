// Real npm 10, 11 and 12 run the first scripts of a tiny Quorum under a user's own settings. Only npm itself is downloaded.
import { execFile } from 'node:child_process';
import {
  cpSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { create, extract } from 'tar';
import { beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import { exec, lastLine } from './installs.ts';

const timeout = 180_000;
const SETTINGS = [
  'allow-scripts=other',
  'omit[]=dev',
  'omit[]=optional',
  'omit[]=peer',
  'ignore-scripts=true',
  'engine-strict=true',
  'package-lock=false',
  'legacy-peer-deps=true',
  'min-release-age=7',
];
const RARE_SETTINGS = [
  'strict-allow-scripts=true',
  'package-lock-only=true',
  'install-strategy=linked',
  'bin-links=false',
  'os=aix',
  'cpu=ppc64',
];
const PACKAGES = {
  vite: {
    engines: { node: '>=999' },
    optionalDependencies: { addon: '1.0.0' },
    peerDependencies: { peer: '1.0.0' },
  },
  addon: { os: [process.platform], cpu: [process.arch] },
  peer: {},
};
const BUILD = `
  import 'vite'; import 'addon'; import 'peer';
  import { mkdirSync, writeFileSync } from 'node:fs';
  process.chdir(process.env.QUORUM_ROOT);
  mkdirSync('dist/cli', { recursive: true });
  writeFileSync('dist/cli/main.js', 'console.log("converted")');
  console.log('built');`;

function write(path: string, content: string | object): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, typeof content === 'string' ? content : JSON.stringify(content));
}

/** Writes a project with Quorum's scripts and .npmrc, whose build needs a development, an optional and a peer dependency. */
function writeProject(folder: string): void {
  const { name, version, type, bin, scripts, allowScripts } = JSON.parse(
    readFileSync(join(ROOT, 'package.json'), 'utf8'),
  );
  const root = { name, version, devDependencies: { vite: '1.0.0' } };
  const packages: Record<string, object> = { '': root };
  for (const [name, fields] of Object.entries(PACKAGES)) {
    const manifest = { name, version: '1.0.0', ...fields };
    write(join(folder, 'package/package.json'), manifest);
    write(join(folder, 'package/index.js'), '');
    create({ cwd: folder, file: join(folder, `${name}.tgz`), gzip: true, sync: true }, ['package']);
    packages[`node_modules/${name}`] = {
      ...manifest,
      resolved: `file:${name}.tgz`,
      dev: true,
      optional: name === 'addon',
      peer: name === 'peer',
    };
  }
  write(join(folder, 'package.json'), {
    ...root,
    type,
    bin,
    scripts,
    allowScripts,
    files: ['build', 'dist'],
  });
  write(join(folder, 'package-lock.json'), { name, version, lockfileVersion: 3, packages });
  for (const file of ['.npmrc', ...globSync('build/scripts/*.mjs', { cwd: ROOT })])
    cpSync(join(ROOT, file), join(folder, file));
  for (const script of ['start', 'prepare']) write(join(folder, `build/scripts/${script}.ts`), BUILD);
}

// Needs a POSIX shell and npm's POSIX layout.
describe.skipIf(process.platform === 'win32').each(['10.9.11', '11.19.1', '12.2.3'])(
  'npm %s',
  { timeout },
  (version) => {
    let tools: string;
    let home: string;

    /** Runs a command line in a folder of a user who has these settings; resolves with the last line of output. */
    async function shell(folder: string, settings: readonly string[], command: string): Promise<string> {
      write(
        join(home, '.npmrc'),
        [...settings, `prefix=${home}`, 'offline=true', 'audit=false', 'update-notifier=false'].join('\n'),
      );
      const PATH = [tools, join(home, 'bin'), dirname(process.execPath), process.env.PATH].join(delimiter);
      const options = { cwd: join(home, folder), env: { HOME: home, PATH } };
      return lastLine((await promisify(execFile)('sh', ['-ec', command], options)).stdout);
    }

    async function gitUrl(): Promise<string> {
      await shell(
        'clone',
        [],
        'git init; git add .; git -c user.name=A -c user.email=a@example.org commit -m A',
      );
      return `git+${pathToFileURL(join(home, 'clone'))}`;
    }

    beforeAll(async () => {
      tools = mkdtempSync(join(tmpdir(), 'quorum-npm-'));
      const file = join(tools, await exec(tools, ['npm', 'pack', '--loglevel=error', `npm@${version}`]));
      await extract({ cwd: tools, file });
      symlinkSync(join(tools, 'package/bin/npm-cli.js'), join(tools, 'npm'));
      return () => rmSync(tools, { recursive: true });
    }, timeout);

    beforeEach(() => {
      home = mkdtempSync(join(tmpdir(), 'quorum-user-'));
      writeProject(join(home, 'clone'));
      write(join(home, 'project/package.json'), {});
      return () => rmSync(home, { recursive: true });
    });

    test('starts a fresh clone despite the settings', async () => {
      expect(await shell('clone', [...SETTINGS, ...RARE_SETTINGS], 'npm start')).toBe('built');
    });

    test("starts a clone after the user's own install", async () => {
      const settings = SETTINGS.filter((setting) => !/ignore-scripts|=dev/.test(setting));
      expect(await shell('clone', settings, 'npm install; npm start')).toBe('built');
    });

    test("installs with the README's commands", async () => {
      const commands =
        readFileSync(join(ROOT, 'README.md'), 'utf8').match(/^ {4}npm (pack|install).*/gm) ?? [];
      expect(await shell('clone', SETTINGS, [...commands, 'quorum convert'].join('\n'))).toBe('converted');
    });

    test('installs a git URL into a project', async () => {
      const command = `npm install --allow-git=all ${await gitUrl()}; node_modules/.bin/quorum convert`;
      expect(await shell('project', [], command)).toBe('converted');
    });

    test("packs a git URL despite the settings, with the manual's flags", async () => {
      const pack = `npm pack --allow-git=all --ignore-scripts=false --allow-scripts= ${await gitUrl()}`;
      expect(await shell('project', SETTINGS, `${pack}; npm install --global ./*.tgz; quorum convert`)).toBe(
        'converted',
      );
    });

    // npm 10 runs `prepare` regardless.
    test.skipIf(version.startsWith('10.'))('a package that was not built says why', async () => {
      await expect(
        shell('clone', SETTINGS, 'npm pack; npm install --global ./quorum-*.tgz; quorum convert'),
      ).rejects.toThrow('npm skipped its "prepare" script');
    });
  },
);
