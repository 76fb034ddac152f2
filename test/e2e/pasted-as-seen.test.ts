// Chromium renders a clipboard, and a paste has to give the words that it shows, struck as they are there.
// QUORUM_CLIPBOARDS sets the number of invented clipboards. QUORUM_CAPTURES names a folder of real ones, as HTML files.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import fc from 'fast-check';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, test } from 'vitest';
import * as Y from 'yjs';
import { readRichText } from '../../shared/text/crdt/read/read-rich-text.ts';
import { SEED } from '../shared/text/figures.ts';
import { type BundledPage, bundleProductionPage } from './support/bundled-page.ts';
import { anyClipboard } from './support/invented-clipboards.ts';
import {
  openJudge,
  runsOfPlan,
  runsOfText,
  seenWords,
  type TextNode,
  wordsOf,
} from './support/seen-words.ts';

let bundled: BundledPage;
let page: Page;
let judge: Page;
const requested: string[] = [];

beforeAll(async () => {
  bundled = await bundleProductionPage('test/renderer/editor/page');
  page = await bundled.browser.newPage();
  await page.goto(bundled.url);
  await page.getByRole('textbox', { name: 'Minutes' }).click();
  await page.route('**', (route) => {
    requested.push(route.request().url());
    return route.abort();
  });
  judge = await openJudge(bundled.browser);
});
afterAll(async () => {
  await bundled?.close();
});

/** The words that Chromium shows, and those of a paste into the minutes and into Plan. */
async function wordsIn(html: string, excepted: string) {
  const seen = await seenWords(judge, html, excepted);
  // biome-ignore lint/performance/useDomNodeTextContent: a clipboard's plain text has the lines that show
  const text = await judge.locator('body').innerText();
  const [update, plan] = await page.evaluate(
    async (copied) => {
      const { text, Y, doc, clipboardText } = window.peer;
      text.delete(0, text.length);
      text.insert(0, [new Y.XmlElement('paragraph')]);
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/html', copied.html);
      const options = { clipboardData, bubbles: true, cancelable: true };
      document.activeElement?.dispatchEvent(new ClipboardEvent('paste', options));
      // A paste with embedded pictures arrives when they are stored.
      if (copied.html.includes('data:image')) await new Promise((done) => requestIdleCallback(done));
      return [Array.from(Y.encodeStateAsUpdate(doc)), clipboardText(copied)] as const;
    },
    { html, text },
  );
  const doc = new Y.Doc();
  Y.applyUpdate(doc, new Uint8Array(update));
  const minutes = wordsOf(runsOfText(readRichText(doc.getXmlFragment('minutes')).doc as TextNode));
  return { seen, minutes, plan: wordsOf(runsOfPlan(plan ?? '')) };
}

test('a paste gives the words that Chromium shows, without comments and tracked deletions', async () => {
  await fc.assert(
    fc.asyncProperty(anyClipboard, async (html) => {
      const { seen, minutes, plan } = await wordsIn(html, '[data-excepted]');
      expect(minutes).toEqual(seen);
      expect(plan).toEqual(seen);
    }),
    { seed: SEED, numRuns: Number(process.env.QUORUM_CLIPBOARDS ?? 15) },
  );
  expect(requested).toEqual([]);
});

const CAPTURES = process.env.QUORUM_CAPTURES;

test.for(CAPTURES ? readdirSync(CAPTURES) : [])(
  'the capture %s arrives as Chromium shows it',
  async (name) => {
    // What a picture is called arrives in its place, which the tests of pictures check.
    const html = readFileSync(join(CAPTURES ?? '', name), 'utf8').replace(
      /\salt=(?:"[^"]*"|'[^']*'|\w+)/g,
      '',
    );
    const { seen, minutes, plan } = await wordsIn(html, 'del[cite], .msocomanchor, [style*="comment-list"]');
    expect.soft(minutes.join(' '), 'minutes').toBe(seen.join(' '));
    expect.soft(plan.join(' '), 'Plan').toBe(seen.join(' '));
  },
);
