import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { startRelay } from '../../electron/relay/server.ts';

test('the page may be cached only under the name of its own build', async () => {
  const app = mkdtempSync(join(tmpdir(), 'quorum-build-'));
  onTestFinished(() => rmSync(app, { recursive: true }));
  writeFileSync(join(app, 'index.html'), '<script type="module" src="./assets/index-new.js"></script>');
  const relay = await startRelay({ host: '127.0.0.1', port: 0, app });
  onTestFinished(() => relay.close());
  const caching = async (query: string) =>
    (await fetch(`http://127.0.0.1:${relay.port}/${query}`, { method: 'HEAD' })).headers.get('cache-control');
  expect(await caching('?build=assets/index-new.js')).toBe('private, max-age=86400, no-transform');
  expect(await caching('?build=assets/index-old.js')).toBe('no-cache, no-transform');
  expect(await caching('')).toBe('no-cache, no-transform');
});
