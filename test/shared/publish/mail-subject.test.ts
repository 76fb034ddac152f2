import { expect, test } from 'vitest';
import { followVersion } from '../../../shared/publish/mail/follow-version.ts';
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

const DRAFT = { status: 'Draft minutes', version: '', isDraft: true };
const CHANGED = { status: 'Minutes, changed since version 1', version: '1', isDraft: true };
const version = (name: string) => ({ status: `Minutes, version ${name}`, version: name, isDraft: false });

test.each([
  [
    'Please read! Minutes, version 1: Plan v1',
    version('1'),
    version('2'),
    'Please read! Minutes, version 2: Plan v1',
  ],
  [
    'Board, Version 1, on API v1.2 and v12',
    version('1'),
    version('2'),
    'Board, Version 2, on API v1.2 and v12',
  ],
  ['Board v2, replaces v1', version('2'), version('3'), 'Board v3, replaces v1'],
  ['Board (v1)', version('1'), CHANGED, 'Board (draft)'],
  ['Our draft minutes', DRAFT, version('1'), 'Our Minutes, version 1'],
  ['The draft budget (Draft)', DRAFT, version('1'), 'The draft budget (v1)'],
  ['Minutes, changed since version 1!', CHANGED, version('2'), 'Minutes, version 2!'],
  ['Please read', version('1'), version('2'), 'Please read'],
])('the edited subject "%s" names what is attached now', (subject, before, now, followed) => {
  const record = emptyRecord();
  const copy = redact(
    { ...record, meta: { ...record.meta, title: 'Plan v1' } },
    defaultPublishOptions('minutes', NOW),
  );
  expect(followVersion(subject, before, now, copy)).toBe(followed);
});
