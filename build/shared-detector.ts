// The encoding detector is 1 MB, and both the page and several workers use it. Vite bundles those apart, which would give each
// a copy. So all import the library's own module, which is emitted once, beside their chunks.
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';

/** `folder` is that of the jschardet package. */
export function sharedDetector(folder: string): Plugin {
  const originalFileName = `${folder}/dist/jschardet.esm.min.js`;
  const source = readFileSync(originalFileName, 'utf8').replace(/\/\/# sourceMappingURL=.*\s*$/, '');
  const name = `jschardet-${hash('sha256', source).slice(0, 8)}.js`;
  return {
    name: 'quorum:shared-detector',
    apply: 'build',
    enforce: 'pre',
    resolveId: { filter: { id: /^jschardet$/ }, handler: (id) => ({ id, external: true }) },
    outputOptions: (options) => ({ ...options, paths: { jschardet: `./${name}` } }),
    generateBundle(_, bundle) {
      if (Object.values(bundle).some((file) => file.type === 'chunk' && file.code.includes(name)))
        this.emitFile({ type: 'asset', fileName: `assets/${name}`, originalFileName, source });
    },
  };
}
