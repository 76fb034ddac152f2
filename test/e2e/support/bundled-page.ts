// A page of test/ that shows one part of the app with another peer or a chosen clock beside it: bundled as the app is,
// served under the app's policy, in a real Chromium.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Browser, chromium } from 'playwright-core';
import { build, type InlineConfig } from 'vite';
import { ROOT } from '../../../build/scripts/project.ts';
import { serveApp } from '../../../build/scripts/serve.ts';
import { CHROMIUM_FLAGS, disableFeatures, findChromium } from '../../../build/scripts/tools.ts';
import { watchBrowser } from '../../support/page-evidence.ts';

export interface BundledPage {
  readonly url: string;
  readonly browser: Browser;
  close(): Promise<void>;
}

/** For pages whose peers meet over loopback: by default Chromium keeps both the interface and its address back. */
export const PEER_FLAGS: readonly string[] = [
  '--allow-loopback-in-peer-connection',
  disableFeatures('WebRtcHideLocalIpsWithMdns'),
];

/** `root` is the folder with the page's index.html, from the project's root. `config`: where it is not bundled as the app is. */
export async function bundlePage(
  root: string,
  flags: readonly string[] = [],
  config: InlineConfig = {},
): Promise<BundledPage> {
  const folder = mkdtempSync(join(tmpdir(), 'quorum-page-'));
  await build({
    configFile: join(ROOT, 'build/vite.config.ts'),
    ...config,
    root: join(ROOT, root),
    logLevel: 'error',
    build: { outDir: folder, emptyOutDir: true, sourcemap: false, reportCompressedSize: false },
  });
  const served = await serveApp(0, folder);
  const browser = await chromium.launch({
    executablePath: findChromium() ?? '',
    args: [...CHROMIUM_FLAGS, ...flags],
  });
  return {
    url: served.url,
    browser: watchBrowser(browser),
    close: async () => {
      await browser.close();
      await served.close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/** With React's production build, for long suites. Under Vitest `bundlePage` gives the slower one, which warns and mounts twice. */
export async function bundleProductionPage(root: string): Promise<BundledPage> {
  const mode = process.env.NODE_ENV ?? '';
  process.env.NODE_ENV = 'production';
  try {
    return await bundlePage(root);
  } finally {
    process.env.NODE_ENV = mode;
  }
}
