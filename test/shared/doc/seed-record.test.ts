import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { entityOf } from '../../../shared/doc/schema.ts';
import { seedRecord } from '../../../shared/doc/seed-record.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { nextMeetingId } from '../../../shared/domain/series/next-id.ts';
import { day, emptyRecord, item } from '../publish/sample-record.ts';

// If these change, two releases that plan the same meeting fork the series or replace each other's items.
test('derived ids are the same in every release', () => {
  const doc = new Y.Doc();
  seedRecord(doc, emptyRecord({ days: [day('d', '2026-10-27', [item('news')])] }));
  expect(nextMeetingId('weekly' as MeetingId)).toMatchInlineSnapshot(`"ab7741f625466fcf35e445374c22d176"`);
  expect(entityOf(doc, 'items', 'news')?._item?.id.client).toMatchInlineSnapshot(`127428666405626`);
});
