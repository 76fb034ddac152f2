import { hash } from 'node:crypto';
import type { Plugin, Rolldown } from 'vite';
import { type OfflineFiles, offlineFilesPath } from '../renderer/platform/offline/offline-files.ts';
import { commonFonts } from './pdf-fonts.ts';

/** Code that only the desktop app runs, so that no browser downloads it. */
export const DESKTOP_ASSET = /^assets\/markdown-folder-/;

/** Lists what a browser downloads ahead to work offline. */
export function offlineFiles(): Plugin {
  return {
    name: 'quorum:offline-files',
    enforce: 'post',
    generateBundle(_, bundle) {
      const outputs = Object.values(bundle)
        .map((file) => ({
          path: file.fileName,
          size: (file.type === 'chunk' ? file.code : file.source).length,
        }))
        .sort((a, b) => a.size - b.size)
        .map(({ path }) => path);
      const named = (pattern: RegExp): string =>
        outputs.find((path) => pattern.test(path)) ?? this.error(`The build has no file like ${pattern}`);
      const pdfEngine = named(/^assets\/typst.*\.wasm$/);
      const engine = bundle[pdfEngine] as Rolldown.OutputAsset;
      const fonts = commonFonts();
      const files: OfflineFiles = {
        code: outputs.filter(
          (path) => /^assets\/.*\.(?:m?js|woff2|png)$/.test(path) && !DESKTOP_ASSET.test(path),
        ),
        sample: named(/^assets\/pdf-worker-.*\.js$/),
        pdfEngine,
        pdfFonts: [...fonts.keys()],
        integrity: Object.fromEntries(
          [...fonts, [pdfEngine, engine.source] as const].map(([path, bytes]) => [
            path,
            `sha256-${hash('sha256', bytes, 'base64')}`,
          ]),
        ),
      };
      const entry = Object.values(bundle).find((file) => file.type === 'chunk' && file.isEntry);
      if (!entry) this.error('The build has no entry script');
      this.emitFile({
        type: 'asset',
        fileName: offlineFilesPath(entry.fileName),
        source: JSON.stringify(files),
      });
    },
  };
}
