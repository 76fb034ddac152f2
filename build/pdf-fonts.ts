import { createHash } from 'node:crypto';
import { copyFileSync, mkdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import type { Plugin } from 'vite';
import { ALL_FONTS, type FontFamily } from '../shared/publish/pdf/font-packages.ts';

const { resolve: source } = createRequire(import.meta.url);

function faceFiles({ index, faces, path }: FontFamily): readonly string[] {
  const subsets = index ? Object.keys(JSON.parse(readFileSync(source(index), 'utf8'))) : [''];
  return subsets.flatMap((subset) => faces.map((face) => path(face, subset)));
}

const indexOf = ({ index }: FontFamily): readonly string[] => (index ? [index] : []);

const fontFiles = (): readonly string[] =>
  ALL_FONTS.flatMap((family) => [family.licence, ...indexOf(family), ...faceFiles(family)]);

/** Its name changes with the fonts' versions. */
function fontFolder(): string {
  const hash = createHash('sha256');
  for (const family of ALL_FONTS) hash.update(readFileSync(source(`${family.package}/package.json`)));
  return `assets/typst-fonts-${hash.digest('hex').slice(0, 8)}/`;
}

/** What a browser keeps for saving PDFs offline: the small families, and the index of every family. */
export function commonFonts(): ReadonlyMap<string, Uint8Array> {
  const folder = fontFolder();
  const files = ALL_FONTS.flatMap((family) => [
    ...indexOf(family),
    ...(family.isLarge ? [] : faceFiles(family)),
  ]);
  return new Map(files.map((path) => [folder + path, readFileSync(source(path))]));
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
