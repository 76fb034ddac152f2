// The licence texts of all that a build ships: the packages in its bundles, and the fonts and data beside the page.
import { existsSync, globSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import type { Plugin } from 'vite';
import { ROOT } from './project.ts';

interface Section {
  readonly title: string;
  readonly text: string;
}

/** Beside the page, so that every way of shipping the app has it. Settings shows it. */
export const LICENSES_FILE = 'THIRD-PARTY-LICENSES.txt';

/** `PACKAGE.txt` covers the foreign code and data inside a package; `spdx/` has texts for packages that ship none. */
const NOTICES = join(ROOT, 'build', 'notices');
const LICENSE_FILE = /^(?:third-party-)?(?:licen[cs]e|copying|notice|ofl)/i;
/** The bundlers add helper functions of their own. */
const BUNDLERS = ['vite', 'rolldown'];
/** Packages that are already compiled into another's files, where the bundler cannot see them. */
const EMBEDDED: Readonly<Record<string, readonly string[]>> = {
  docx: ['fflate', 'nanoid'],
  jszip: ['immediate', 'lie', 'pako', 'setimmediate'],
};

/** Adds to `folders` each package that a bundle takes code or an asset from. */
export function collectPackages(folders: Set<string>): Plugin {
  return {
    name: 'quorum:collect-packages',
    generateBundle(_, bundle) {
      for (const file of Object.values(bundle)) {
        for (const id of file.type === 'chunk' ? file.moduleIds : file.originalFileNames) {
          const folder = /node_modules\/(?:.*node_modules\/)?(?:@[^/]+\/)?[^/]+/.exec(pathFromRoot(id))?.[0];
          if (folder) folders.add(join(ROOT, folder));
        }
      }
    },
  };
}

function pathFromRoot(id: string): string {
  return id.replaceAll('\\', '/').replace(ROOT.replaceAll('\\', '/'), '');
}

/** Throws if a package has no licence text. `page` is the folder of the built page. */
export function licenseTexts(packages: Iterable<string>, page: string): string {
  const all = [...packages, ...BUNDLERS.map((name) => installed(name, ROOT))].flatMap((folder) => [
    folder,
    ...(EMBEDDED[basename(folder)] ?? []).map((name) => installed(name, folder)),
  ]);
  const copied = globSync('*/**/*', { cwd: page })
    .filter((path) => LICENSE_FILE.test(basename(path)))
    .map((path) => ({ title: path.replaceAll('\\', '/'), text: read(page, path) }));
  const sections = [...all.map(packageSection), ...copied].sort((a, b) =>
    a.title.localeCompare(b.title, 'en'),
  );
  const titlesByText = new Map<string, Set<string>>();
  for (const { title, text } of sections) titlesByText.set(text, new Set(titlesByText.get(text)).add(title));
  const blocks = [...titlesByText].map(([text, titles]) => `${[...titles].join('\n')}\n\n${text}`);
  const intro =
    'Quorum includes the following. The source of a package is at https://www.npmjs.com/package/NAME.';
  return `${[`Quorum\n\n${read(ROOT, 'LICENSE')}\n\n${intro}`, ...blocks].join(`\n\n${'-'.repeat(80)}\n\n`)}\n`;
}

function packageSection(folder: string): Section {
  const { name, version, license = 'see below', author } = JSON.parse(read(folder, 'package.json'));
  const texts = readdirSync(folder, { withFileTypes: true })
    .filter((file) => file.isFile() && LICENSE_FILE.test(file.name))
    .map((file) => read(folder, file.name));
  if (texts.length === 0) texts.push(fallbackText(folder, license, author?.name ?? author));
  if (existsSync(join(NOTICES, `${name}.txt`))) texts.push(read(NOTICES, `${name}.txt`));
  const text = texts.join('\n\n');
  return {
    title: `${name} ${version} (${license})`,
    // None of the libraries that Vite itself is built from end up in a bundle.
    text: name === 'vite' ? text.replace(/\s*# Licenses of bundled dependencies.*/s, '') : text,
  };
}

/** For a package without a licence file: the text in its README, or else the standard text of the licence it names. */
function fallbackText(folder: string, license: string, author?: string): string {
  const readme = existsSync(join(folder, 'README.md')) ? read(folder, 'README.md') : '';
  const section = readme.split(/^#+ *licen[cs]e.*/im)[1] ?? '';
  if (section.includes('Permission is hereby granted')) return section.trim();
  const standard = join(NOTICES, 'spdx', `${license}.txt`);
  if (!existsSync(standard))
    throw new Error(`${folder} has no licence text, and neither is there ${standard}.`);
  return author ? `By ${author}\n\n${read(standard)}` : read(standard);
}

function installed(name: string, parent: string): string {
  const nested = join(parent, 'node_modules', name);
  return existsSync(nested) ? nested : join(ROOT, 'node_modules', name);
}

function read(...path: string[]): string {
  return readFileSync(resolve(...path), 'utf8')
    .replaceAll('\r', '')
    .replace(/^\n+/, '')
    .trimEnd();
}
