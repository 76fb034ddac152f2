// An item that was added during the meeting was never planned, also in the table of times and in a reopened export.

import { expect, test } from 'vitest';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { timedId } from '../../../shared/domain/run/line-time.ts';
import { importFile } from '../../../shared/import/import-file.ts';
import { embeddedRecord } from '../../../shared/publish/embedded-record.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { redact } from '../../../shared/publish/redact.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { withMeta } from './export-samples.ts';
import { at, day, emptyRecord, instant, item } from './sample-record.ts';

const MINUTES = { ...defaultPublishOptions('minutes', instant('2026-03-11T10:00Z')), timesTable: true };
const BEGIN = instant('2026-03-10T10:00Z');

/** Each of the first four items took five minutes. */
function held(confidential: boolean): MeetingRecord {
  const added = (title: string) => item(timedId(title, BEGIN), { title, duration: '20' });
  const items = [
    item('News', { start: at(10), duration: '5' }),
    added('Roof'),
    item('Staff', { duration: '5', confidential }),
    item('Budget', { duration: '5' }),
    added('Later'),
  ];
  const steps = [1, 2, 3].map((i) => ({ type: 'next', from: items[i - 1]?.id, to: items[i]?.id }));
  const run = [{ type: 'start', item: 'News' }, ...steps, { type: 'end' }].map((step, i) => ({
    ...{ id: `e${i}`, at: BEGIN + i * 300_000, by: '' },
    ...step,
  }));
  const record = emptyRecord({ days: [day('d', '2026-03-10', items)], run: run as never });
  return withMeta(record, { timeZone: 'UTC' as never });
}

const rowsOf = (record: MeetingRecord) => renderMarkdown(record, MINUTES).match(/^\|.*/gm)?.slice(3);

test('the table of times plans nothing for it', () => {
  expect(rowsOf(held(false))).toEqual([
    '| 10:00 | 1 News | 5 | 5 | 0 |',
    '| 10:05 | 2 Roof |  | 5 |  |',
    '| 10:10 | 3 Staff | 5 | 5 | 0 |',
    '| 10:15 | 4 Budget | 5 | 5 | 0 |',
    '|  | Total | 15 | 20 | +5 |',
  ]);
});

test('a table that lacks a confidential item has no pause in its place, and no total', () => {
  expect(rowsOf(held(true))?.map((row) => row.split(' | ')[1])).toEqual(['1 News', '2 Roof', '4 Budget']);
});

test.each([
  ['a.md', false],
  ['a.md', true],
  ['a.json', false],
  ['a.json', true],
])('%s is reopened with the same planned times (confidential item: %s)', async (name, confidential) => {
  const first = renderMarkdown(held(confidential), MINUTES);
  const file =
    name === 'a.md' ? first : writeMeetingJson(embeddedRecord(redact(held(confidential), MINUTES)));
  let count = 0;
  const options = { newId: () => `id${++count}`, now: BEGIN, timeZone: null };
  const result = await importFile(name, new TextEncoder().encode(file), options);
  if (!result.ok) throw new Error(result.error.message);
  const planned = (text: string) => text.match(/\w+\n\n- Planned: .*/g);
  expect(planned(first)).toContain('Budget\n\n- Planned: 10:10–10:15');
  expect(planned(renderMarkdown(result.value.record, MINUTES))).toEqual(planned(first));
});
