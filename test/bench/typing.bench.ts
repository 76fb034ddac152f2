// Typing while others write into the same paragraph, in the built app in a real Chromium: 36 items of 5,000 characters, 200
// action items, history on. What the others write comes in as from another window: through the log, as all that is stored.

import type { Page } from 'playwright-core';
import * as Y from 'yjs';
import { type BenchResult, figure } from '../../build/scripts/bench-figure.ts';
import { crc32 } from '../../renderer/storage/log/checksum.ts';
import { commentOnPassage } from '../../shared/doc/commands/comments.ts';
import { selectWords } from '../../shared/doc/comments/anchors.ts';
import { itemText } from '../../shared/doc/texts.ts';
import type { Instant } from '../../shared/domain/time.ts';
import { layoutOf } from '../../shared/text/crdt/read/text-index.ts';
import { textOf } from '../../shared/text/runs.ts';
import { type App, startApp } from '../e2e/support/app.ts';
import { quantile } from '../net/app/key-times.ts';
import { passTime } from '../net/app/until.ts';
import { newId } from '../shared/doc/peers.ts';
import { action } from '../shared/publish/sample-record.ts';
import { addBlocks } from '../shared/text/edit.ts';
import { buildBigMeeting } from './big-meeting.ts';
import { measurePresses, workOf } from './press-times.ts';
import { putMeeting } from './put-meeting.ts';

const MEETING = 'bench-typing-0000000000';
const ACTIONS = 200;
const COMMENTED = 'bench-comments-00000000';
const PLAIN = 'bench-no-comments-00000';
/** The meetings with and without comments take turns, because the machine's speed drifts. */
const TURNS = 5;
const COMMENTS = 200;
const KEYS = 400;
const WRITERS = 2;
/** Milliseconds between the letters of one writer: quick hands. */
const PACE = 100;
const LETTERS = 'abcdefgh ijklmno';

export async function bench(): Promise<readonly BenchResult[]> {
  const big = buildBigMeeting(36, 5_000);
  const doc = new Y.Doc();
  Y.applyUpdateV2(doc, big.snapshot);
  for (let action = 0; action < ACTIONS; action += 1) {
    const text = itemText(doc, big.items[action % big.items.length] ?? fail(), 'minutes') ?? fail();
    addAction(text, `action-${action}`);
  }
  const item = big.items[20] ?? fail();
  const app = await startApp();
  try {
    const page = await app.open();
    await page.locator('main h1').waitFor();
    await putMeeting(page, MEETING, Y.encodeStateAsUpdateV2(doc));
    await page.goto(`${app.url}#/m/${MEETING}/run/${item}`);
    await page.reload();
    const paragraph = page.locator('[data-current-minutes] [contenteditable="true"] p').first();
    await paragraph.click();
    const alone = await press(page);
    const stop = await writeMeanwhile(app, page, updatesOf(doc, item));
    const together = await press(page);
    await stop();
    const arrived = await paragraph.textContent();
    if (!arrived?.includes('*')) throw new Error('Nothing came from the others');
    await putMeeting(page, PLAIN, Y.encodeStateAsUpdateV2(doc));
    addComments(doc, itemText(doc, item, 'minutes') ?? fail());
    await putMeeting(page, COMMENTED, Y.encodeStateAsUpdateV2(doc));
    const times: Record<string, number[]> = { [PLAIN]: [], [COMMENTED]: [] };
    for (let turn = 0; turn < TURNS; turn += 1)
      for (const [meeting, list] of Object.entries(times)) {
        await page.goto(`${app.url}#/m/${meeting}/run/${item}`);
        await page
          .getByText('Comment 1', { exact: true })
          .waitFor({ state: meeting === PLAIN ? 'detached' : 'attached' });
        await passTime(2_000);
        await paragraph.click();
        list.push(...(await press(page, KEYS / TURNS)));
      }
    return [
      figure('key to paint without the wait for the frame, alone, p95', quantile(alone, 0.95), 'ms', 16),
      figure('the same with two others in the paragraph, p50', quantile(together, 0.5), 'ms'),
      figure('the same with two others in the paragraph, p95', quantile(together, 0.95), 'ms', 16),
      figure('the same with two others in the paragraph, worst', Math.max(...together), 'ms'),
      figure(
        `with ${COMMENTS} comments a keystroke against none, p50`,
        quantile(times[COMMENTED] ?? [], 0.5) / quantile(times[PLAIN] ?? [], 0.5),
        'x',
        1.2,
      ),
    ];
  } finally {
    await app.close();
  }
}

function addAction(text: Y.XmlFragment, id: string): void {
  addBlocks(text, action(id, `Ask where the box has gone, ${id}`));
}

/** All in the text that is typed into, spread over its lines. */
function addComments(doc: Y.Doc, text: Y.XmlFragment): void {
  const lines = layoutOf(text).lines.map(({ spans }) => textOf(spans).length);
  const places = lines.flatMap((length, line) =>
    Array.from({ length: Math.floor(length / 20) }, (_, i) => [line, i * 20, i * 20 + 10] as const),
  );
  for (let i = 0; i < COMMENTS; i += 1) {
    const selected = selectWords(text, [places[i % places.length] ?? fail()]) ?? fail();
    commentOnPassage(doc, newId, selected, { by: 'Ana', at: i as Instant, text: `Comment ${i + 1}` });
  }
}

async function press(page: Page, length = KEYS): Promise<readonly number[]> {
  const keys = Array.from({ length }, (_, key) => LETTERS[key % LETTERS.length] ?? 'a');
  const times = await measurePresses(
    page,
    'input',
    keys.map((key) => () => page.keyboard.press(key)),
  );
  return times.map(workOf);
}

/** One update for each letter, of all writers in turn; enough for as long as the keys take. */
function updatesOf(doc: Y.Doc, item: Parameters<typeof itemText>[1]): readonly Uint8Array[] {
  const updates: Uint8Array[] = [];
  const state = Y.encodeStateAsUpdate(doc);
  const writers = Array.from({ length: WRITERS }, () => {
    const writer = new Y.Doc();
    Y.applyUpdate(writer, state);
    writer.on('update', (update: Uint8Array) => updates.push(update));
    const line = itemText(writer, item, 'minutes')?.get(0);
    return line instanceof Y.Text ? line : fail();
  });
  for (let letter = 0; letter < 1_000; letter += 1) {
    const words = writers[letter % WRITERS] ?? fail();
    words.insert(10 + 40 * (letter % WRITERS) + Math.floor(letter / WRITERS), '*');
  }
  return updates;
}

/** Another window of the same storage puts the updates into the log, one after the other, until it is stopped. */
async function writeMeanwhile(app: App, page: Page, updates: readonly Uint8Array[]) {
  const other = await app.context.newPage();
  // Any page of the same origin; the app itself would take time of the processor.
  await other.route('**/other-window', (route) => route.fulfill({ contentType: 'text/html', body: '<p>' }));
  await other.goto(new URL('other-window', app.url).href);
  // A page behind another one gets no frames.
  await page.bringToFront();
  let stopped = false;
  const write = async () => {
    for (const update of updates) {
      if (stopped) return;
      const bytes = Buffer.from(update).toString('base64');
      await other.evaluate(writeRow, { bytes, crc: crc32(update), meeting: MEETING });
      await passTime(PACE / WRITERS);
    }
  };
  const written = write();
  return async () => {
    stopped = true;
    await written;
    await other.close();
  };
}

/** In the other window. */
async function writeRow(row: {
  readonly bytes: string;
  readonly crc: number;
  readonly meeting: string;
}): Promise<void> {
  const { meeting, crc } = row;
  const open = indexedDB.open('quorum');
  const db = await new Promise<IDBDatabase>((resolve, reject) => {
    open.onsuccess = () => resolve(open.result);
    open.onerror = () => reject(open.error);
  });
  const bytes = Uint8Array.from(atob(row.bytes), (char) => char.charCodeAt(0));
  const transaction = db.transaction('updates', 'readwrite');
  const added = transaction.objectStore('updates').add({ meeting, at: Date.now(), bytes, crc });
  await new Promise((resolve) => {
    transaction.oncomplete = resolve;
  });
  const channel = new BroadcastChannel(`quorum:log:quorum:${meeting}`);
  channel.postMessage(added.result);
  channel.close();
  db.close();
}

function fail(): never {
  throw new Error('The meeting of the benchmark is not as it should be');
}
