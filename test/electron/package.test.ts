import { accessSync, constants, existsSync, readFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { isBuiltin } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { extractFile, listPackage } from '@electron/asar';
import { FuseV1Options, getCurrentFuseWire } from '@electron/fuses';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { installedElectron } from '../../build/scripts/electron-binary.ts';
import { type Packed, packApp } from '../../build/scripts/pack-app.ts';
import { ROOT } from '../../build/scripts/project.ts';

const BUILT = ['renderer/index.html', 'electron/main.js', 'electron/preload.cjs'].every((name) =>
  existsSync(join(ROOT, 'dist', name)),
);
if (!BUILT)
  console.log('SKIPPED, the app is not built: the package is not made and read back (`npm run build` first)');

/** Where electron-builder puts the program and its resources on each system. */
const LAYOUTS: Partial<Record<NodeJS.Platform, readonly [string, string]>> = {
  darwin: ['Quorum.app/Contents/MacOS/Quorum', 'Quorum.app/Contents/Resources'],
  win32: ['Quorum.exe', 'resources'],
};
const [PROGRAM, RESOURCES] = LAYOUTS[process.platform] ?? ['quorum', 'resources'];
// Only Linux can be packed with a placeholder for Electron's binary.
const CAN_PACK = process.platform === 'linux' || 'path' in installedElectron();

describe.skipIf(!BUILT || !CAN_PACK)('the package', () => {
  let output: string;
  let packed: Packed;
  let archive: string;
  let files: string[];

  beforeAll(async () => {
    output = await mkdtemp(join(tmpdir(), 'quorum-package-'));
    packed = await packApp({ output });
    archive = join(packed.folder, RESOURCES, 'app.asar');
    files = listPackage(archive, { isPack: false }).map((name) => name.replaceAll('\\', '/'));
  });
  afterAll(() => rm(output, { recursive: true }));

  test('has the main process, the preload, the page and the PDF engine with its fonts', () => {
    expect(files).toEqual(
      expect.arrayContaining([
        '/package.json',
        '/LICENSE',
        '/dist/electron/main.js',
        '/dist/electron/preload.cjs',
        '/dist/electron/relay.js',
        expect.stringMatching(
          /typst-fonts-\w+\/@expo-google-fonts\/inter\/400Regular\/Inter_400Regular\.ttf$/,
        ),
        expect.stringMatching(/assets\/typst.*\.wasm$/),
        '/dist/renderer/index.html',
        '/dist/renderer/THIRD-PARTY-LICENSES.txt',
      ]),
    );
    expect(files.some((name) => /^\/dist\/renderer\/assets\/.+\.js$/.test(name))).toBe(true);
  });

  test('has nothing else: no sources, no tests, no maps, no modules', () => {
    const odd = files.filter(
      (name) =>
        !/^\/(package\.json|LICENSE|dist|dist\/(electron|renderer)(\/.*)?)$/.test(name) ||
        /node_modules|\.map$|\.br$|\.tsx?$|\/\.|\/package\//.test(name),
    );
    expect(odd).toEqual([]);
  });

  test('carries the licences of what it bundles', () => {
    const text = readFileSync(join(packed.folder, RESOURCES, 'THIRD-PARTY-LICENSES.txt'), 'utf8');
    expect(text).toMatch(/^yjs [\d.]+ \(MIT\)\s+The MIT License/m);
    expect(text).toContain('SIL OPEN FONT LICENSE');
  });

  test('has the addons of this platform only', () => {
    const addons = ['sodium', 'udx'].map(
      (name) => `/dist/electron/native/${process.platform}-${process.arch}/${name}-native.node`,
    );
    expect(files.filter((name) => name.endsWith('.node')).sort()).toEqual(addons);
  });

  test.runIf(process.platform === 'linux')(
    "keeps every locale, but Chromium's texts only in Quorum's languages",
    () => {
      const isEnglish = (locale: string) => pak(locale).equals(pak('en-US'));
      const pak = (locale: string) => readFileSync(join(packed.folder, 'locales', `${locale}.pak`));
      expect(['pt-BR', 'en-GB', 'de'].filter(isEnglish)).toEqual(['pt-BR']);
    },
  );

  test('names no update feed unless the build was given one', () => {
    expect(existsSync(join(packed.folder, RESOURCES, 'app-update.yml'))).toBe(false);
  });

  test('has its icon where the system can read it', () => {
    expect(existsSync(`${archive}.unpacked/dist/electron/icon.png`)).toBe(true);
  });

  test('starts at the main process', () => {
    const { main, type, name, version, devDependencies, scripts } = JSON.parse(
      extractFile(archive, 'package.json').toString(),
    );
    expect(files).toContain(`/${main}`);
    expect({ type, name }).toEqual({ type: 'module', name: 'quorum' });
    expect(version).toMatch(/^\d+\.\d+\.\d+/);
    expect([devDependencies, scripts]).toEqual([undefined, undefined]);
  });

  test('needs no module but Electron and Node', () => {
    const chunks = files
      .filter((name) => name.startsWith('/dist/electron/main'))
      .map((name) => `./${name.split('/').at(-1)}`);
    const main = chunks.map((name) => extractFile(archive, join('dist', 'electron', name))).join('\n');
    const imported = [...main.matchAll(/^import\b[^'"]*['"]([^'"]+)['"]/gm)].map((match) => match[1]);
    expect(imported.length).toBeGreaterThan(3);
    expect(
      imported.filter((name = '') => name !== 'electron' && !isBuiltin(name) && !chunks.includes(name)),
    ).toEqual([]);
    const preload = extractFile(archive, join('dist', 'electron', 'preload.cjs')).toString();
    expect([...preload.matchAll(/require\("([^"]+)"\)/g)].map((match) => match[1])).toEqual(['electron']);
  });

  test.each([
    [FuseV1Options.RunAsNode, 'off'],
    [FuseV1Options.EnableCookieEncryption, 'on'],
    [FuseV1Options.EnableNodeOptionsEnvironmentVariable, 'off'],
    [FuseV1Options.EnableNodeCliInspectArguments, 'off'],
    [FuseV1Options.EnableEmbeddedAsarIntegrityValidation, 'on'],
    [FuseV1Options.OnlyLoadAppFromAsar, 'on'],
    [FuseV1Options.LoadBrowserProcessSpecificV8Snapshot, 'off'],
    [FuseV1Options.GrantFileProtocolExtraPrivileges, 'off'],
  ])('has fuse %i %s', async (fuse, state) => {
    const wire = await getCurrentFuseWire(join(packed.folder, PROGRAM));
    expect(String.fromCharCode(Number(wire[fuse]))).toBe(state === 'on' ? '1' : '0');
  });

  test('has a program of the right name, and says whether it is a real one', () => {
    expect(() => accessSync(join(packed.folder, PROGRAM), constants.X_OK)).not.toThrow();
    console.log(
      `packed with: ${packed.runs ? "Electron's binary" : "a made-up directory, Electron's binary is not here"}`,
    );
  });
});
