// A copy that includes confidential items: it says which they are, and they are confidential again when it is imported.
import { readFileSync } from 'node:fs';
import { strToU8 } from 'fflate';
import { expect, test } from 'vitest';
import { summarize } from '../../../shared/publish/mail/summary.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { redact } from '../../../shared/publish/redact.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { writeTable } from '../../../shared/publish/write-table.ts';
import { reopen } from './export-samples.ts';
import { action, day, doc, emptyRecord, item, NOW } from './sample-record.ts';
import { buildPrintable, renderWebPage } from './whole-meeting.ts';

const file = new URL('../../fixtures/export/closed-session.quorum', import.meta.url);
const { record } = reopen('closed-session.quorum', readFileSync(file));
const minutes = defaultPublishOptions('minutes', NOW);
const full = { ...minutes, confidential: true };
const WRITERS = { 'copy.md': renderMarkdown, 'copy.html': renderWebPage };

test.each(Object.entries(WRITERS))('%s keeps its marks when it is imported', (name, write) => {
  const laterDay = { ...record, days: [...record.days, day('later', '2027-02-04', [item('Roof')])] };
  for (const text of [write(record, full), write(laterDay, { ...full, days: ['later' as never] })]) {
    const imported = reopen(name, strToU8(text)).record;
    expect(renderMarkdown(imported, full)).toMatch(/ZZLAWYER.*ZZPROPOSAL/s);
    expect(renderMarkdown(imported, minutes)).toContain('Roof');
    expect(renderMarkdown(imported, minutes)).not.toContain('ZZ');
  }
});

test('a laid-out copy names its confidential items', () => {
  const headings = buildPrintable(record, full).blocks.filter(({ type }) => type === 'heading');
  const marked = headings.map((block) => JSON.stringify(block)).filter((text) => /Confidential/.test(text));
  expect(marked).toEqual([expect.stringContaining('ZZTITLE')]);
});

test('CSV marks confidential rows, under the same headings', () => {
  const items = ['Roof', 'Pay'].map((title) =>
    item(title, { title, confidential: title === 'Pay', minutes: doc(action(title, 'Write')) }),
  );
  const meeting = emptyRecord({ days: [day('d', '2027-02-03', items)] });
  expect(writeTable(redact(meeting, { ...full, what: 'actions' })).split('\r\n', 3)).toEqual([
    '\uFEFFNo.,Action,Assigned to,With,Due,State,Item',
    'A1,Write,,,,open,1 Roof',
    'A2,Write,,,,open,2 Pay [confidential]',
  ]);
  expect(writeTable(redact(record, full)).split('\r\n').slice(1, 3)).toEqual([
    '2027-02-03,Nora Vale,,,no,not recorded,,,,',
    '2027-02-03,ZZLAWYER,,,yes,not recorded,,,,[confidential]',
  ]);
});

test('an edited subject still says that the mail is confidential, once', () => {
  const subject = (options: typeof minutes, subject: string) =>
    summarize(redact(record, { ...options, mail: { subject } })).subject;
  expect(subject(full, 'Our minutes')).toBe('Confidential · Our minutes');
  expect(subject(full, 'CONFIDENTIAL: our minutes')).toBe('CONFIDENTIAL: our minutes');
  expect(subject(full, 'Non-confidential minutes')).toBe('Confidential · Non-confidential minutes');
  expect(subject(minutes, 'Our minutes')).toBe('Our minutes');
});
