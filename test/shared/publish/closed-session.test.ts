import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { timesRows } from '../../../renderer/features/run/times/times-rows.ts';
import { editItem, removeItem } from '../../../shared/doc/commands/items.ts';
import { eraseDeletedText } from '../../../shared/doc/erase.ts';
import { readRecord, writeRecord } from '../../../shared/doc/record.ts';
import { deletedSecrets } from '../../../shared/doc/versions/withheld.ts';
import { reportRun } from '../../../shared/domain/run/run-report.ts';
import { deriveRun } from '../../../shared/domain/run/run-state.ts';
import { writeIcs } from '../../../shared/publish/calendar/write-ics.ts';
import { datedName } from '../../../shared/publish/dated-name.ts';
import { exportName } from '../../../shared/publish/export-copy.ts';
import { printedComparison, printedRecord } from '../../../shared/publish/gate/records.ts';
import { publicAgenda } from '../../../shared/publish/gate/titles.ts';
import { summarize } from '../../../shared/publish/mail/summary.ts';
import { defaultPublishOptions, PUBLISH_WHATS } from '../../../shared/publish/publish-options.ts';
import { publicationOf } from '../../../shared/publish/published.ts';
import { redact } from '../../../shared/publish/redact.ts';
import { withoutInvites } from '../../../shared/publish/without-invites.ts';
import { reopen } from './export-samples.ts';
import { emptyRecord, NOW } from './sample-record.ts';
import { buildPrintable, renderWebPage } from './whole-meeting.ts';

const file = new URL('../../fixtures/export/closed-session.quorum', import.meta.url);
const { record } = reopen('closed-session.quorum', readFileSync(file));
const minutes = defaultPublishOptions('minutes', NOW);

function edited(edit: (doc: Y.Doc) => unknown) {
  const doc = new Y.Doc();
  writeRecord(doc, record);
  edit(doc);
  return readRecord(doc);
}

test.each(PUBLISH_WHATS)('%s: no invite, and nothing of a deleted confidential item', (what) => {
  const deleted = edited((doc) => removeItem(doc, 'closed' as never));
  expect(renderWebPage(deleted, defaultPublishOptions(what, NOW))).not.toMatch(/ZZ|INVITEKEY/);
});

test('an invite is found in any form, and a version number is none', () => {
  const key = `v2.A${'b3x_'.repeat(15)}`;
  const forms = [
    key,
    `quorum:${key}`,
    `https://x.example/?u=%23%2Fjoin%2F${key}`,
    `${key}\n${'b3x_'.repeat(9)}`,
  ];
  const runs = [key.slice(0, 9), key.slice(9)].map((text) => ({ type: 'text', text }));
  expect(JSON.stringify(withoutInvites([forms, runs]))).not.toContain('b3x_');
  expect(withoutInvites('Ship v2.1 today')).toBe('Ship v2.1 today');
});

const INVITE = `https://quorum.example.org/#/join/v2.A${'b3x_'.repeat(15)}`;

test.each(['footer', 'status'])('an invite in the %s is left out, and the copy says so', (field) => {
  const page = renderWebPage(emptyRecord(), { ...minutes, [field]: `Live: ${INVITE}` });
  expect(page).toContain('Live: https://quorum.example.org/#/join/…');
  expect(page).toMatch(/Left out of this copy: [^<]*1 passage\./);
  expect(page).not.toContain('b3x_');
});

test('the times table and the names of files have no invite, and the names carry the date', () => {
  const { days } = edited((doc) =>
    editItem(doc, record.days[0]?.blocks[0]?.items[0]?.id as never, { title: INVITE }),
  );
  const zone = 'UTC' as never;
  const rows = JSON.stringify(timesRows(reportRun(days, deriveRun([]), zone), zone));
  expect(rows).toContain('#/join/…');
  expect(rows).not.toContain('b3x_');
  expect(datedName(`Q1: ${INVITE}`, days[0]?.date, '')).toBe(
    'Q1 https quorum.example.org # join …, 2027-02-03',
  );
  expect(datedName('', null, 'Meeting')).toBe('Meeting');
});

test.each(PUBLISH_WHATS)('%s with confidential items says so, and only then', (what) => {
  for (const confidential of [true, false]) {
    const options = { ...defaultPublishOptions(what, NOW), confidential };
    const copy = redact(record, options);
    const places = [
      buildPrintable(record, options).footer[0],
      summarize(copy).subject,
      exportName('pdf', record, options),
    ];
    expect(places.map((text) => /confidential/i.test(text))).toEqual(places.map(() => confidential));
    expect(writeIcs(copy).includes('CLASS:CONFIDENTIAL')).toBe(confidential);
  }
});

test('file names carry date and version', () => {
  const published = {
    ...record,
    publications: [{ id: 'v', at: NOW, by: '', ...publicationOf(record) }] as never,
  };
  const changed = { ...published, meta: { ...record.meta, title: 'Board' } };
  expect([record, published, changed].map((each) => exportName('pdf', each, minutes))).toEqual([
    'Trustees, 2027-02-03, minutes, draft.pdf',
    'Trustees, 2027-02-03, minutes, v1 unchecked.pdf',
    'Board, 2027-02-03, minutes, v1 changed.pdf',
  ]);
  expect(exportName('quorum', published, minutes)).toBe(
    'Trustees, 2027-02-03, minutes, v1, confidential.quorum',
  );
});

test('a version is printed without what was marked since', () => {
  const version = edited((doc) => editItem(doc, 'closed' as never, { confidential: false }));
  expect(JSON.stringify(printedRecord(version, [], null, []))).toContain('ZZTITLE');
  expect(JSON.stringify(printedRecord(version, [record], null, []))).not.toContain('ZZ');
});

test.each([false, true])(
  'a version is printed without what was marked and then deleted (erased: %s)',
  (isErased) => {
    const version = edited((doc) => editItem(doc, 'closed' as never, { confidential: false }));
    const doc = new Y.Doc();
    writeRecord(doc, record);
    removeItem(doc, 'closed' as never);
    if (isErased) eraseDeletedText(doc, NOW);
    const compared = { record: version, states: [version], changes: [{ before: 'ZZTITLE' }] };
    const printed = printedComparison(compared, readRecord(doc), new Map(), deletedSecrets(doc));
    expect(JSON.stringify(printed)).not.toContain('ZZ');
  },
);

test('a timer names no item that only the series marks, by itself or by its day', () => {
  const { days } = edited((doc) => editItem(doc, 'closed' as never, { confidential: false }));
  const marks = [[], ['closed'], days.map(({ id }) => id)];
  const shown = marks.map((late) => JSON.stringify(publicAgenda(days, '', late)).includes('ZZTITLE'));
  expect(shown).toEqual([true, false, false]);
});
