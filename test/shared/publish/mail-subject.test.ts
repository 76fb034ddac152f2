import { expect, test } from 'vitest';
import { summarize } from '../../../shared/publish/mail/summary.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { redact } from '../../../shared/publish/redact.ts';
import { day, emptyRecord, item, NOW } from './sample-record.ts';

test.each([
  ['Board', 'Draft minutes: Board, 11 March 2026'],
  ['Meeting on 11 March 2026', 'Draft minutes: Meeting on 11 March 2026'],
])('the subject for "%s" has the date once', (title, subject) => {
  const record = emptyRecord({ days: [day('d1', '2026-03-11', [item('Budget')])] });
  const copy = redact({ ...record, meta: { ...record.meta, title } }, defaultPublishOptions('minutes', NOW));
  expect(summarize(copy).subject).toBe(subject);
});
