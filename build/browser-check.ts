import { readFileSync } from 'node:fs';
import type { Plugin } from 'vite';

const FILE = 'browser-check.js';

/** The oldest browsers that the page is compiled for. renderer/browser-check.js tests for the APIs it needs. */
export const BROWSER_TARGETS = ['chrome123', 'firefox140', 'safari17.4'];

/** Adds the check as a classic script, which runs before the app's modules. The CSP forbids an inline one. */
export function browserCheck(): Plugin {
  return {
    name: 'quorum:browser-check',
    apply: 'build',
    transformIndexHtml: (html) =>
      html.includes('id="root"') ? [{ tag: 'script', attrs: { src: `./${FILE}` }, injectTo: 'body' }] : [],
    generateBundle() {
      const source = readFileSync(new URL(`../renderer/${FILE}`, import.meta.url));
      this.emitFile({ type: 'asset', fileName: FILE, source });
    },
  };
}
