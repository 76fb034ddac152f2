// A meeting whose second item has 300 lines, with a comment on some of them.
import type { Page } from 'playwright-core';
import * as Y from 'yjs';
import { commentOnPassage } from '../../../shared/doc/commands/comments.ts';
import { selectWords } from '../../../shared/doc/comments/anchors.ts';
import { itemText, writeRichText } from '../../../shared/doc/texts.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { buildBigMeeting } from '../../bench/big-meeting.ts';
import { putMeeting } from '../../bench/put-meeting.ts';
import { newId, present } from '../../shared/doc/peers.ts';
import { fromOutline } from '../../shared/text/outline.ts';
import type { App } from './app.ts';

/** Line 7 begins with "Point 7:", which "Remark 7" is about. Returns the address of the item and the threads' ids. */
export async function putLongMinutes(app: App, page: Page, commented: readonly number[]) {
  const { snapshot, items } = buildBigMeeting(3, 400);
  const doc = new Y.Doc();
  Y.applyUpdateV2(doc, snapshot);
  const text = present(itemText(doc, present(items[1]), 'minutes'));
  const lines = Array.from(
    { length: 300 },
    (_, i) =>
      `${i % 5 ? '- ' : ''}Point ${i}: the catalogue answers in time and nobody asks where a box has gone`,
  );
  writeRichText(text, fromOutline(lines));
  const threads = commented.map((line) => {
    const words = present(selectWords(text, [[line, 0, `Point ${line}:`.length]]));
    return commentOnPassage(doc, newId, words, { by: 'Ana', at: line as Instant, text: `Remark ${line}` });
  });
  const meeting = `long-minutes-${commented.length}`.padEnd(23, '-');
  await page.locator('main h1').waitFor();
  await putMeeting(page, meeting, Y.encodeStateAsUpdateV2(doc));
  return { url: `${app.url}#/m/${meeting}/run/${items[1]}`, threads };
}
