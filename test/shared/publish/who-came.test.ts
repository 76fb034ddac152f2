// Every export says the same of who came, also once it is reopened without the log of attendance.

import { expect, test } from 'vitest';
import { importDocument } from '../import/documents.ts';
import { exportedText } from './export-samples.ts';
import { day, emptyRecord, instant, item, person } from './sample-record.ts';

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
