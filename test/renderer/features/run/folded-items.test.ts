import { expect, test } from 'vitest';
import { foldedItems } from '../../../../renderer/features/run/folded-items.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';

const item = (id: string, confidential: boolean, slots: readonly object[] = []) => ({
  id,
  confidential,
  slots,
});
const items = [
  item('news', false),
  item('pay', true),
  item('staff', true, [item('ana', false), item('bo', false)]),
  item('teams', false, [item('web', false), item('legal', true)]),
];
const days = [{ blocks: [{ items }] }] as unknown as readonly Day[];

test.each([
  ['every confidential item is folded while a public one is open', ['news', null], 'pay staff ana bo legal'],
  ['the running item and the one that the user opened are unfolded', ['pay', 'legal'], 'staff ana bo'],
  ['a slot unfolds its confidential round', ['ana'], 'pay legal'],
  ['a public round does not unfold its confidential slot', ['teams'], 'pay staff ana bo legal'],
])('%s', (_, open, folded) => {
  expect(foldedItems(days, open as readonly (ItemId | null)[]).join(' ')).toBe(folded);
});
