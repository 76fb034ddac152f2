import type * as Y from 'yjs';
import { readOwnLines } from '../../../../shared/doc/read-minutes.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import { isEmptyText } from '../../../../shared/publish/cut-record.ts';

export function hasMinutes(doc: Y.Doc, item: ItemId): boolean {
  const minutes = itemText(doc, item, 'minutes');
  return minutes !== null && !isEmptyText(readOwnLines(minutes));
}
