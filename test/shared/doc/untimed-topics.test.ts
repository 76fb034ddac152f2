import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { writeRecord } from '../../../shared/doc/record.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { day, doc, emptyRecord, item, para } from '../publish/sample-record.ts';

test('a meeting that was never timed leaves over only the items after its last minutes', () => {
  const items = [item('Welcome'), item('Budget', { minutes: doc(para('Fine.')) }), item('Roof')];
  const written = new Y.Doc();
  writeRecord(written, emptyRecord({ days: [day('d', '2026-03-10', items)] }));
  const { topics = [] } = readRegister('m' as MeetingId, written);
  expect(topics.filter(({ isOpen }) => isOpen)).toMatchObject([{ title: 'Roof', isUntimed: true }]);
});

test('an item that is left on a later day has the date of that day', () => {
  const written = new Y.Doc();
  const days = [day('d', '2026-03-10', [item('News')]), day('e', '2026-03-11', [item('Roof')])];
  writeRecord(written, emptyRecord({ days }));
  const { topics = [] } = readRegister('m' as MeetingId, written);
  expect(topics.filter(({ isOpen }) => isOpen).map(({ day }) => day)).toEqual(['2026-03-10', '2026-03-11']);
});
