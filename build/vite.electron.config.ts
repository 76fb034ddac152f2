import { readFileSync } from 'node:fs';
import { builtinModules } from 'node:module';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vite';

const root = fileURLToPath(new URL('..', import.meta.url));
const node = [...builtinModules, ...builtinModules.map((name) => `node:${name}`)];

/** The main process: ESM with every dependency bundled, so that the package needs no node_modules. */
export default defineConfig({
  root,
  publicDir: false,
  plugins: [
    {
      name: 'window-icon',
      generateBundle() {
        const source = readFileSync(`${root}build/icons/window.png`);
        this.emitFile({ type: 'asset', fileName: 'icon.png', source });
      },
    },
  ],
  ssr: { noExternal: true, target: 'node' },
  build: {
    ssr: 'electron/main.ts',
    ssrEmitAssets: true,
    outDir: 'dist/electron',
    emptyOutDir: true,
    target: 'node24',
    sourcemap: true,
    rolldownOptions: {
      external: ['electron', ...node],
      output: { format: 'es', entryFileNames: 'main.js', chunkFileNames: 'main-[name].js' },
    },
  },
});
