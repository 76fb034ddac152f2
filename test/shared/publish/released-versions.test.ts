// Versions in the files of earlier releases.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { readRecord, writeRecord } from '../../../shared/doc/record.ts';
import type { JoinWayId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { mapItems } from '../../../shared/domain/versions/said.ts';
import { readMeetingJson } from '../../../shared/import/meeting-json.ts';
import { exportName } from '../../../shared/publish/export-copy.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { latestPublished, statusWords } from '../../../shared/publish/published.ts';
import { redactWithAmendments } from '../../../shared/publish/versions/amendments.ts';
import { openVersion, standingVersion } from '../../../shared/publish/versions/open-version.ts';
import { present } from '../doc/peers.ts';
import { exportedText, reopen } from './export-samples.ts';
import { NOW } from './sample-record.ts';

const MINUTES = defaultPublishOptions('minutes', NOW);

function released(commit: string): MeetingRecord {
  const read = readMeetingJson(
    readFileSync(new URL(`../../fixtures/released-${commit}/meeting.json`, import.meta.url), 'utf8'),
  );
  if (!read.ok) throw new Error(read.error.code);
  return read.value;
}

function imported(record: MeetingRecord): MeetingRecord {
  const doc = new Y.Doc();
  writeRecord(doc, record);
  return readRecord(doc);
}

/** Replaces words in the JSON of every item's minutes. */
function edited(record: MeetingRecord, words: string, by: string): MeetingRecord {
  return mapItems(record, (item) => ({
    ...item,
    minutes: JSON.parse(JSON.stringify(item.minutes).replace(words, by)),
  }));
}

test('a version whose content was not stored is never vouched for: its seal does not cover the place', () => {
  const place = {
    id: 'place' as JoinWayId,
    kind: 'place',
    label: '',
    value: 'Elsewhere',
    details: '',
  } as const;
  const record = { ...released('c126677e'), logistics: [place] };
  expect(statusWords(record, 'minutes')).toBe('Minutes, version 1, changes not checkable');
  expect(exportName('pdf', record, MINUTES)).toMatch(/, v1 unchecked\.pdf$/);
});

test.for([undefined, 'de'] as const)(
  'importing approved minutes with an open conflict amends nothing (%s)',
  (language) => {
    const saved = released('881e2861');
    const record = imported({ ...saved, meta: { ...saved.meta, ...(language && { language }) } });
    expect(latestPublished(record)?.approved?.isAmended).toBe(false);
    expect(latestPublished(edited(record, 'blue', 'green'))?.approved?.isAmended).toBe(true);
  },
);

test('words that are struck out of approved minutes are listed as an amendment', () => {
  const line = '"We sold forty crates."';
  const record = edited(released('881e2861'), line, `${line},"marks":[{"type":"strike"}]`);
  expect(redactWithAmendments(record, MINUTES).amendments).toMatchObject([
    { before: 'We sold forty crates.', after: '[struck out: We sold forty crates.]' },
  ]);
});

test.for(['meeting.json', 'meeting.quorum'])('the version in %s of 0.8.0 keeps its words', async (name) => {
  const frozen = (file: string) =>
    readFileSync(new URL(`../../fixtures/released-e2220fb7/${file}`, import.meta.url));
  const today = imported(reopen(name, frozen(name)).record);
  const opened = openVersion(today, present(standingVersion(today)));
  if (!opened.ok) throw new Error('The version does not open.');
  const { record, options } = opened.value;
  expect(await exportedText('readable', record, options)).toBe(String(frozen('version-1.md')));
});
