import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type { Plugin } from 'vite';
import { FONT_PACKAGES, facePath, LARGE_PACKAGES, subsetsPath } from '../shared/publish/pdf/font-packages.ts';

const { resolve } = createRequire(import.meta.url);
const source = (path: string): string => resolve(`@fontsource/${path}`);

function fontFiles(): readonly string[] {
  return Object.entries(FONT_PACKAGES).flatMap(([name, faces]) => {
    const subsets = Object.keys(JSON.parse(readFileSync(source(subsetsPath(name)), 'utf8')));
    return [
      `${name}/LICENSE`,
      subsetsPath(name),
      ...subsets.flatMap((subset) => faces.map((face) => facePath(name, subset, face))),
    ];
  });
}

/** Its name changes with the fonts' versions. */
function fontFolder(): string {
  const hash = createHash('sha256');
  for (const name of Object.keys(FONT_PACKAGES)) hash.update(readFileSync(source(`${name}/package.json`)));
  return `assets/typst-fonts-${hash.digest('hex').slice(0, 8)}/`;
}

/** What a browser keeps for saving PDFs offline: the small packages, and the index of every package. */
export function commonFontPaths(): readonly string[] {
  const folder = fontFolder();
  const isLarge = (path: string): boolean => LARGE_PACKAGES.some((name) => path.startsWith(`${name}/`));
  return fontFiles()
    .filter((path) => path.endsWith('.json') || (path.endsWith('.woff') && !isLarge(path)))
    .map((path) => folder + path);
}

/** Puts the fonts of exported PDFs beside the page. */
export function pdfFonts(): Plugin {
  const folder = fontFolder();
  return {
    name: 'pdf-fonts',
    config: () => ({ define: { 'import.meta.env.QUORUM_PDF_FONTS': JSON.stringify(folder) } }),
    writeBundle: ({ dir }, bundle) => {
      if (!dir || !Object.keys(bundle).some((name) => name.includes('export-worker'))) return;
      for (const path of fontFiles()) {
        const target = join(dir, folder, path);
        mkdirSync(dirname(target), { recursive: true });
        copyFileSync(source(path), target);
      }
    },
    configureServer: (server) => {
      const known = new Set(fontFiles());
      server.middlewares.use(`/${folder}`, ({ url = '' }, response, next) =>
        known.has(url.slice(1)) ? response.end(readFileSync(source(url.slice(1)))) : next(),
      );
    },
  };
}
