// Where the files of a meeting stand when they leave together: a folder for each item in the order of the agenda, those of
// the whole meeting beside them, and no two by one name, also on systems for which "A.pdf" and "a.pdf" are one.

import type { AttachmentId, ItemId } from '../ids.ts';
import type { AgendaItem, Attachment, Day } from '../meeting.ts';
import { agendaItems, titleOf } from '../plan/find-item.ts';
import { fileName, uniqueName } from './file-name.ts';

export function archivePaths(
  files: readonly Attachment[],
  days: readonly Day[],
  nameOf: (item: AgendaItem) => string = titleOf,
): ReadonlyMap<AttachmentId, string> {
  const folders = foldersOf(days, nameOf);
  const taken = new Set<string>();
  return new Map(
    files.map(({ id, name, item }) => {
      const folder = item === null ? undefined : folders.get(item);
      const path = `${folder === undefined ? '' : `${folder}/`}${fileName(name, 'Untitled file')}`;
      return [id, uniqueName(path, taken)];
    }),
  );
}

/** "04 Search index trial", counted over all days. */
function foldersOf(days: readonly Day[], nameOf: (item: AgendaItem) => string): ReadonlyMap<ItemId, string> {
  const items = agendaItems(days);
  const digits = Math.max(2, String(items.length).length);
  return new Map(
    items.map((item, index) => [
      item.id,
      `${String(index + 1).padStart(digits, '0')} ${fileName(nameOf(item), 'Untitled item')}`,
    ]),
  );
}
