// Guests on a local network get the page over plain HTTP, where browsers hide every API that needs a secure context.
// TypeScript declares those APIs as always present, and a test on localhost has them too.

import { globSync, readFileSync } from 'node:fs';
import { join, sep } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';

/** The members that every page has. Any other member of these two objects counts as needing a secure context. */
const EVERYWHERE = /^(?:crypto\.getRandomValues|navigator\.(?:languages?|onLine|platform|userAgent))$/;
const MEMBER = /(?<![\w/-])(?:crypto|navigator)\??\.\w+/g;
const OTHER =
  /\b(?:(?<!crypto\.)randomUUID|caches(?=\??\.\w)|Notification(?=[.(])|ClipboardItem|show\w+Picker|getScreenDetails|getCoalescedEvents|cookieStore|audioWorklet|setSinkId|(?:Audio|Image|Video)(?:De|En)coder|(?:Barcode|Idle)Detector|EyeDropper|PublicKeyCredential|WebTransport|SharedArrayBuffer|documentPictureInPicture|launchQueue|queryLocalFonts)\b/g;

/** By API, the files of renderer/ that check for it first, or that run only after such a check. */
const GUARDED: Readonly<Record<string, readonly string[]>> = {
  caches: [
    'platform/offline/keep-app.ts',
    'platform/offline/keep-pdf-tools.ts',
    'platform/offline/service-worker.ts',
  ],
  'crypto.subtle': [
    'platform/offline/build-check.ts',
    'storage/files/blobs.ts',
    'storage/files/file-pieces.ts',
    'sync/relay/record-sender.ts',
    'sync/relay/records.ts',
  ],
  'navigator.clipboard': ['platform/copy-text.ts'],
  'navigator.locks': [
    'platform/tone.ts',
    'session/meeting/run/prevent-freezing.ts',
    'storage/window-lock.ts',
  ],
  'navigator.serviceWorker': [
    'features/join/first-form.ts',
    'platform/offline/keep-app.ts',
    'platform/system-notice.ts',
  ],
  'navigator.storage': [
    'platform/storage-expiry.ts',
    'storage/library.ts',
    'storage/safety/bring-back.ts',
    'storage/safety/safety-worker.ts',
  ],
  'navigator.wakeLock': ['platform/browser-screen-lock.ts'],
  Notification: ['platform/system-notice.ts'],
  showSaveFilePicker: ['platform/browser-files.ts'],
};

function secureApisIn(source: string): readonly string[] {
  const names = [MEMBER, OTHER].flatMap((pattern) => source.match(pattern) ?? []);
  return [...new Set(names.map((name) => name.replace('?', '')))].filter((name) => !EVERYWHERE.test(name));
}

test('only the listed files use an API that a page on plain HTTP lacks', () => {
  const found = globSync('{renderer,shared}/**/*.{js,ts,tsx}', { cwd: ROOT }).flatMap((file) =>
    secureApisIn(readFileSync(join(ROOT, file), 'utf8')).map((api) => `${file.replaceAll(sep, '/')}: ${api}`),
  );
  const allowed = Object.entries(GUARDED).flatMap(([api, files]) =>
    files.map((file) => `renderer/${file}: ${api}`),
  );
  expect(found.toSorted()).toEqual(allowed.toSorted());
});

test.each([
  ['window.crypto.randomUUID()', ['crypto.randomUUID']],
  ['const { randomUUID } = crypto;', ['randomUUID']],
  ['navigator?.share(new ClipboardItem(data))', ['navigator.share', 'ClipboardItem']],
  ['crypto.getRandomValues(bytes) && navigator.onLine', []],
])('%s needs %j', (source, apis) => {
  expect(secureApisIn(source)).toEqual(apis);
});
