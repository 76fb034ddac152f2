import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { runOrder } from '../../../../shared/domain/run/run-order.ts';
import type { OpenMeeting } from '../open-meeting.ts';
import { keepEntry, keptEntry } from '../saving/use-kept-entry.ts';
import { addEntry, type EntryField, type Writer } from './add-entry.ts';

/** The kept entry of the line that opens between a list's items. It holds the text, then the id of the item above. */
export const insertField = (list: string): string => `${list}-insert`;

/**
 * Before `item` is started, submits what waits in this device's entry fields for its day, as Enter would. A refused line
 * stays in its field. Returns the item to start, which is another if a line went before the day's first.
 */
export function submitEntries<Item extends ItemId | null>(
  { id, doc }: Pick<OpenMeeting, 'id' | 'doc'>,
  writer: Writer,
  item: Item,
  onRefused: (problem: string) => void,
): ItemId | Item {
  const { days } = readMeeting(doc);
  const day = item ? findItem(days, item)?.day : days[0];
  if (!day) return item;
  const submit = (name: string, field: EntryField, isInserted = false): void => {
    const [text = '', ...rest] = keptEntry(id, name);
    if (text.trim() === '') return;
    const added = addEntry(doc, writer, isInserted ? { ...field, after: rest[0] } : field, text);
    if (added.ok) keepEntry(id, name, isInserted ? [] : rest);
    else onRefused(added.error);
  };
  for (const { id: block, items } of day.blocks)
    for (const round of [...items.filter(({ kind }) => kind === 'round').map((each) => each.id), null]) {
      submit(insertField(round ?? block), { day: day.id, block, round }, true);
      submit(round ?? block, { day: day.id, block, round });
    }
  submit(day.id, { day: day.id });
  const [first] = runOrder(readMeeting(doc).days.filter((each) => each.id === day.id));
  return first && item === (runOrder([day])[0]?.item.id ?? null) ? first.item.id : item;
}
