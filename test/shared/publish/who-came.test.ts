// Every export says the same of who came, also once it is reopened without the log of attendance.

import { expect, test } from 'vitest';
import { importSource } from '../../../shared/domain/files/import-source.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { A, start } from '../domain/presses.ts';
import { importDocument } from '../import/documents.ts';
import { exportedText, withMeta } from './export-samples.ts';
import { day, emptyRecord, instant, item, person } from './sample-record.ts';
import { ofRevision } from './whole-meeting.ts';

const RECORD = emptyRecord({
  people: [
    ...['Mia', 'Ravi'].map((name) => person(name, name)),
    person('Tom', 'Tom', { kind: 'absent' }),
    person('Gia', 'Gia', { kind: 'guest' }),
  ],
  days: [day('d', '2026-03-10', [item('News')])],
  attendance: ['Mia', 'Tom'].map((id) => ({
    id,
    person: id,
    from: instant('2026-03-10T10:00Z'),
    to: null,
    note: '',
  })) as never,
});

test.each([
  ['md', 'a.md'],
  ['html', 'a.html'],
] as const)('reopened %s lists the same people as absent', async (format, name) => {
  const { record } = await importDocument(name, await exportedText(format, RECORD));
  expect(await exportedText('readable', record)).toContain(
    'Mia, Tom\n- **Guests:** Gia\n- **Absent:** Ravi\n',
  );
});

test('a guest who was not ticked is not absent in the table', async () => {
  expect(await exportedText('csv', RECORD)).toMatch(/Ravi,.*,absent,.*Gia,.*,not recorded,/s);
});

const PLANNED = withMeta({ ...RECORD, attendance: [] }, { createdAt: instant('2026-03-10T08:00Z') });
const run = [start('s', instant('2026-03-10T10:00Z'), A)];
const source = (name: string) => [
  importSource({ id: 'f' as never, name, date: null, size: 1, sha256: null }),
];
const lists = async (record: MeetingRecord, what: 'minutes' | 'agenda' = 'minutes') =>
  (await exportedText('readable', record, { what }))
    .replaceAll('**', '')
    .match(/(?:Present|Invited|Attendees):.*/g);

test.each([
  ['a meeting that was planned here', PLANNED, 'Invited'],
  [
    'a meeting that was written up on a later day',
    withMeta(PLANNED, { createdAt: instant('2026-03-12T08:00Z') }),
    'Attendees',
  ],
  ['an earlier release’s import of the same day', { ...PLANNED, attachments: source('a.docx') }, 'Attendees'],
  ['an earlier release’s import of an invitation', { ...PLANNED, attachments: source('a.ics') }, 'Invited'],
  ['an imported agenda that was run', { ...withMeta(PLANNED, { importedAs: 'agenda' }), run }, 'Invited'],
  [
    'imported minutes whose timer was started',
    { ...withMeta(PLANNED, { importedAs: 'minutes' }), run },
    'Attendees',
  ],
  ['a version that 0.9.0 published', ofRevision(PLANNED, 7), 'Attendees'],
])('without attendance, the people of %s are listed rightly', async (_, record, label) => {
  expect(await lists(record)).toEqual([`${label}: Mia, Ravi`]);
});

test('an agenda lists its attendees', async () => {
  expect(await lists(PLANNED, 'agenda')).toEqual(['Attendees: Mia, Ravi']);
});

test.each([
  ['Attendees: Mia Holt, Ravi Nair', ['Attendees: Mia Holt, Ravi Nair']],
  ['Eingeladen: Mia Holt, Ravi Nair', ['Invited: Mia Holt, Ravi Nair']],
  [
    'Invitees: Mia Holt, Ravi Nair, Tom Fox\n\nPresent: Mia Holt\n\nApologies: Tom Fox (surgery)',
    ['Attendees: Mia Holt', 'Invited: Ravi Nair'],
  ],
])('imported notes without a date keep what they say of people: %j', async (people, expected) => {
  const { record } = await importDocument('a.md', `# Notes\n\n${people}\n\n## Budget\n\nWe talked about it.`);
  expect(await lists(withMeta(record, { language: 'en' }))).toEqual(expected);
  expect(await exportedText('html', record)).not.toContain('surgery');
});

test.each([
  ['md', 'a.md'],
  ['readable', 'a.md'],
  ['html', 'a.html'],
] as const)('importing exported %s keeps invited people as invited', async (format, name) => {
  const { record } = await importDocument(name, await exportedText(format, PLANNED));
  expect(await lists(record)).toEqual(['Invited: Mia, Ravi']);
});

test('after a roll call, a guest who was not ticked is not printed as having come', async () => {
  expect(await exportedText('readable', RECORD)).toContain('Gia (attendance not recorded)');
});
