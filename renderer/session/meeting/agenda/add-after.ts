import type * as Y from 'yjs';
import { ok, type Result } from '../../../../shared/base/result.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { command } from '../../../../shared/doc/entity.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { addEntry, type Writer } from './add-entry.ts';

/** Adds a typed line right after an item, or after a slot in its round. Nobody ever sees a confidential one without its mark. */
export function addAfter(
  doc: Y.Doc,
  writer: Writer,
  {
    after,
    now,
    isConfidential,
  }: { readonly after: ItemId; readonly now: Instant; readonly isConfidential: boolean },
  line: string,
): Result<ItemId | null, string> {
  const found = findItem(readMeeting(doc).days, after);
  if (!found) return ok(null);
  const { day, block, item } = found;
  const round = block.items.find(({ slots }) => slots.includes(item))?.id ?? null;
  return command(doc, () => {
    const added = addEntry(doc, writer, { day: day.id, block: block.id, round, after, now }, line);
    if (added.ok && added.value && isConfidential) editItem(doc, added.value, { confidential: true });
    return added;
  });
}
