import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { MeetingRecord } from '../../shared/domain/meeting.ts';
import type { PublishOptions } from '../../shared/publish/publish-options.ts';
import { ended, tasks } from '../shared/publish/ended-meeting.ts';
import { exported } from '../shared/publish/export-samples.ts';
import { para } from '../shared/publish/sample-record.ts';
import { linesOf, pagesOf } from './pdf-reading.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorum-pdf-'));
const path = join(folder, 'printed.pdf');
afterAll(() => rmSync(folder, { recursive: true }));

async function print(record: MeetingRecord, options: Partial<PublishOptions> = {}) {
  writeFileSync(path, (await exported('pdf', record, options)).bytes);
  return pagesOf(path);
}

const noted = (count: number) => ended(...Array.from({ length: count }, (_, at) => para(`Note ${at}`)));

function linePitch(): number {
  const [first, second] = linesOf(path).filter(({ text }) => text.startsWith('Note'));
  return (second?.top ?? 0) - (first?.top ?? 0);
}

test.each([
  ['A4', 31],
  ['Letter', 29],
] as const)('on %s, the closing line and the next date get no page of their own', async (paper, count) => {
  await print(noted(2), { paper });
  const usual = linePitch();
  const pages = await print(noted(count), { paper });
  expect(pages).toHaveLength(1);
  expect(linePitch()).toBeLessThan(usual - 0.5);
  expect(pages[0]).toMatch(/The meeting closed.*18 Mar 2026.*Page.1.of.1/s);
});

test('the usual spacing stays where less of it saves no page', async () => {
  await print(noted(2));
  const usual = linePitch();
  expect(await print(noted(36))).toHaveLength(2);
  expect(linePitch()).toBeCloseTo(usual);
});

test('the first page gives the page of a long table, and the minutes begin on it', async () => {
  const pages = await print(ended(...tasks(45)));
  const page = pages.findIndex((text) => /^Action items$/m.test(text)) + 1;
  expect(page).toBeGreaterThan(1);
  expect(pages[0]).toMatch(
    new RegExp(`Action items \\(45\\): see the table after the minutes, page\\s${page}\\n`),
  );
  expect(pages[0]).toContain('1 Repairs');
});
