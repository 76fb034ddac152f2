import { expect, test } from 'vitest';
import { summarize } from '../../../shared/publish/mail/summary.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { redact } from '../../../shared/publish/redact.ts';
import { exportedText } from './export-samples.ts';
import { at, day, emptyRecord, item, NOW } from './sample-record.ts';

const record = emptyRecord({
  days: [
    day('d', '2026-03-10', [
      item('Secret one', { start: at(9), confidential: true }),
      item('News'),
      item('Dropped', { cancelled: '' }),
      item('Secret two', { duration: '60', confidential: true }),
      item('Budget'),
    ]),
  ],
});
const listed = (placeholders: boolean) =>
  summarize(redact(record, { ...defaultPublishOptions('agenda', NOW), placeholders }))
    .text.split('\n')
    .filter((line) => line.startsWith('- '));

test("an agenda's email has a placeholder for each confidential item, unless they are switched off", () => {
  const open = ['- 09:30–10:00 News', '- 11:00–11:30 Budget'];
  expect(listed(true)).toEqual(['- Confidential item', open[0], '- Confidential item', open[1]]);
  expect(listed(false)).toEqual(open);
});

test("a calendar event's agenda has the same placeholders", async () => {
  const text = async (placeholders: boolean) =>
    (await exportedText('ics', record, { placeholders })).replaceAll('\r\n ', '');
  expect(await text(true)).toContain('News\\nConfidential item\\n11:00');
  expect(await text(true)).not.toContain('Secret');
  expect(await text(false)).not.toContain('Confidential');
});
