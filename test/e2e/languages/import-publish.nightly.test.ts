// The screens of Import and Publish.

import { readFileSync } from 'node:fs';
import { unzipSync, zipSync } from 'fflate';
import type { Page } from 'playwright-core';
import { test } from 'vitest';
import { occurrenceId, seriesIdFrom } from '../../../shared/domain/series/next-id.ts';
import { REVIEW_TITLES } from '../../../shared/domain/series/standing.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import type { MessageKey, MessageValues } from '../../../shared/i18n/message.ts';
import { threadOn } from '../support/comments.ts';
import { checkEveryWay, pressExactly, tourSuggestion } from '../support/comments-tour.ts';
import { minutesOf, startMinutes } from '../support/minutes-tour.ts';
import { chooseFormat, showOptions } from '../support/publish.ts';
import { byRole, checkScreen, own, startTour, t, tourSample, tourView } from '../support/tour.ts';

const MINUTES = `# ${own('Harbour board')}

Date: 3/9/2027

Present: ${own('Hanna Leeds, Bruno Ekberg')}

Absent: ${own('Carla Diaz')}

## Contents

- ${own('Moorings')}

## Agenda

| Time | Topic | Presenter | Duration | Notes |
|---|---|---|---|---|
| 11:30 | ${own('Moorings | Hanna Leeds')} | 45 min | ${own('Read the survey.')} |
| 12:00 | ${own('Cranes | Bruno Ekbreg | later')} | |
| ${own('soon | Fuel | Dora Finch')} | | |

## Action items

- [ ] ${own('Paint the pier')}
`;
const UNDATED = `# ${own('Crew meeting')}\n\n## ${own('Nets')}\n`;

/** Translated by Intl and React Aria, which have no pseudo-locale. */
const FROM_LIBRARIES = ['and', 'Show', 'suggestions'];

const press = (page: Page, key: MessageKey, values?: MessageValues) =>
  byRole(page, 'button', key, values).click();
const shown = (page: Page, key: MessageKey, values?: MessageValues) =>
  page.getByText(t(key, values)).first().waitFor();

async function choose(page: Page, files: Record<string, string | Uint8Array>): Promise<void> {
  await page.evaluate(() => location.assign('#/import'));
  await page.reload();
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(page, 'import.chooseFiles')]);
  await chooser.setFiles(
    Object.entries(files).map(([name, content]) => ({
      name,
      mimeType: 'application/octet-stream',
      buffer: Buffer.from(content),
    })),
  );
}

async function checkBothWidths(page: Page, screen: string, names?: readonly string[]): Promise<void> {
  await checkScreen(page, screen, names);
  await page.setViewportSize({ width: 390, height: 800 });
  await checkScreen(page, `${screen}-phone`, names);
  await page.setViewportSize({ width: 1280, height: 800 });
}

test('Import', async () => {
  const { app, page } = await startTour();
  await app.context.route('**/reading-worker*', () => {});
  await choose(page, { 'board.md': MINUTES, 'crew.md': UNDATED });
  await shown(page, 'common.partOf', { part: 0, total: 2 });
  await checkScreen(page, 'import-reading');
  await app.context.unroute('**/reading-worker*');

  await choose(page, { 'broken.docx': 'x' });
  await shown(page, 'import.error.damaged', { format: 'word' });
  await checkBothWidths(page, 'import-error', FROM_LIBRARIES);

  await choose(page, { 'board.md': MINUTES });
  await shown(page, 'import.askOrder');
  // The review shows the document's own words.
  const quoted = [...(MINUTES.match(/[a-z]+/gi) ?? []), ...FROM_LIBRARIES];
  await checkBothWidths(page, 'import-review', quoted);
  await press(page, 'import.dateOrder');
  await byRole(page, 'option', 'import.order.mdy').click();
  await page.getByText(t('import.dateUnconfirmed')).waitFor({ state: 'detached' });
  await press(page, 'import.decideLater');
  await press(page, 'import.mergePerson', { name: own('Bruno Ekberg') });
  await page.getByText(t('import.skipped', { count: 1 })).click();
  await checkScreen(page, 'import-answered', quoted);

  await choose(page, { 'crew.md': UNDATED });
  await shown(page, 'import.askDate');
  await checkScreen(page, 'import-undated', FROM_LIBRARIES);

  const dated = MINUTES.replace('3/9/2027', '2027-03-09');
  await choose(page, { 'board.md': dated, 'copy.md': dated, 'crew.md': UNDATED, 'empty.txt': ' ' });
  await shown(page, 'import.foundCount', { count: 3 });
  await checkBothWidths(page, 'import-archive', quoted);
});

test('Publish, and opening the saved file', async () => {
  const { app, page } = await startTour();
  const format = (id: 'pdf' | 'ics' | 'json' | 'quorum') => chooseFormat(page, t(`publish.format.${id}`));
  const language = ['English', 'Deutsch'];
  await tourSample(page);
  await app.context.route('**/*.wasm', () => {});
  await tourView(page, 'publish');
  await shown(page, 'publish.stage.engine');
  await checkBothWidths(page, 'publish-loading', language);
  await press(page, 'common.cancel');
  await app.context.route('**/*.wasm', (route) => route.abort());
  await press(page, 'publish.save.pdf');
  await shown(page, 'publish.error.notLoaded');
  await showOptions(page);
  await checkScreen(page, 'publish-failed', language);

  await press(page, 'publish.send.open');
  await checkBothWidths(page, 'publish-send', language);
  await byRole(page.getByRole('dialog'), 'button', 'common.close').click();

  await page.locator(`button[aria-label="${t('publish.option.document')}"]`).click();
  await checkScreen(page, 'publish-documents', language);
  await byRole(page, 'option', 'publish.document.actions').click();
  await app.context.unroute('**/*.wasm');
  await press(page, 'publish.preview.show');
  await byRole(page, 'main', 'publish.preview.title').getByText(own('spring review')).first().waitFor();
  await checkScreen(page, 'publish-actions', language);
  await format('json');
  await shown(page, 'publish.heading.minutes');
  await checkScreen(page, 'publish-json');
  await format('ics');
  await byRole(page, 'textbox', 'publish.preview.content').waitFor();
  await checkScreen(page, 'publish-calendar', language);

  await press(page, 'publish.publishVersion', { version: 1 });
  await checkScreen(page, 'publish-confirm', language);
  await byRole(page.getByRole('alertdialog'), 'button', 'publish.confirm.button').click();
  await page
    .locator('b')
    .getByText(t('publish.version', { version: 1 }), { exact: true })
    .waitFor();
  await checkScreen(page, 'publish-version', language);

  await format('quorum');
  await page.evaluate(() => Reflect.deleteProperty(window, 'showSaveFilePicker'));
  const [download] = await Promise.all([page.waitForEvent('download'), press(page, 'publish.save.quorum')]);
  const entries = unzipSync(readFileSync(await download.path()), {
    filter: ({ name }) => !name.startsWith('history/'),
  });
  await choose(page, { 'review.quorum': zipSync(entries) });
  await shown(page, 'import.merge.noHistory');
  await checkBothWidths(page, 'import-merge');
  await press(page, 'import.merge.separate');
  await shown(page, 'import.alreadyHave');
  // The sample's proposals show their durations as typed.
  await checkScreen(page, 'import-duplicate', ['hour', 'minutes', 'mins']);
});

test('versions and approval', async () => {
  const page = await startMinutes();
  const names = ['English', 'Deutsch', 'Approve', 'the', 'minutes', ...REVIEW_TITLES.en.split(' ')];
  const first = page.url();
  await page.keyboard.type(own('Slates cost 4000 in spring'));
  await tourSuggestion(minutesOf(page), '4000', '4500');
  await tourSuggestion(minutesOf(page), 'spring', 'summer');
  await tourView(page, 'plan');
  await press(page, 'plan.repeat.label');
  await byRole(page.getByRole('dialog'), 'button', 'common.save').click();
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await tourView(page, 'publish');
  await press(page, 'publish.publishVersion', { version: 1 });
  await byRole(page.getByRole('alertdialog'), 'button', 'publish.confirm.button').click();
  await press(page, 'publish.approval.open');
  await checkEveryWay(page, 'approval-record', names);
  await press(page, 'publish.approval.mark', { version: 1 });
  await press(page, 'publish.approval.withdraw');
  await byRole(page, 'button', 'publish.approval.open').waitFor();

  const nextWeek = await page.evaluate(() => new Date(Date.now() + 7 * 86_400_000).toLocaleDateString('sv'));
  const next = occurrenceId(seriesIdFrom(/#\/m\/([^/]+)/.exec(first)?.[1] ?? ''), nextWeek as CalendarDate);
  await page.goto(first.replace(/#.*/, `#/m/${next}/plan`));
  await page
    .getByLabel(t('plan.entry.addItem'))
    .last()
    .fill(`Approve the minutes ${own('as sent')}`);
  await page.keyboard.press('Enter');
  await tourView(page, 'run');
  await page.getByText('Approve the minutes').first().click();
  const suggestions = byRole(page, 'list', 'publish.approval.suggestions');
  await suggestions.waitFor();
  await checkEveryWay(page, 'approval-panel', names);
  await pressExactly(suggestions.getByRole('listitem').filter({ hasText: '4500' }), 'comments.action.accept');
  await shown(page, 'publish.changedSince', { version: 1 });
  await pressExactly(suggestions, 'comments.action.reject');
  await suggestions.waitFor({ state: 'detached' });
  await press(page, 'publish.approval.publishAndMark', { version: 2 });
  await byRole(page, 'button', 'publish.approval.withdraw').waitFor();
  await checkScreen(page, 'approval-done', names);

  await page.goto(first);
  await page.getByText(own('Slates cost 4500 in spring')).waitFor();
  await tourSuggestion(page.locator('[data-findable]', { hasText: own('Slates') }), 'Slates', 'Tiles');
  await pressExactly(threadOn(page, own('Slates')), 'comments.action.accept');
  await shown(page, 'app.edit.locked');
  await checkEveryWay(page, 'approval-locked', names);
  await pressExactly(page, 'publish.approval.amend');
  await pressExactly(threadOn(page, own('Slates')), 'comments.action.accept');
  await shown(page, 'publish.approval.amended');
  await tourView(page, 'publish');
  await byRole(page, 'main', 'publish.preview.title').getByText(own('Tiles')).first().waitFor();
  await checkEveryWay(page, 'approval-amended', names);
  await press(page, 'publish.whichVersion');
  await checkScreen(page, 'versions-picker', names);
  await page.keyboard.press('Escape');
  await byRole(page, 'link', 'publish.whatChanged').click();
  await page.locator('main ins').first().waitFor();
  await checkEveryWay(page, 'versions-history', names);
});
