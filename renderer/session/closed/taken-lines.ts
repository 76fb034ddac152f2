// Lists a user's own lines in a closed session. Somebody who is removed from its readers is still shown those, because what they
// typed last may have reached nobody.

import type * as Y from 'yjs';
import { itemText } from '../../../shared/doc/texts.ts';
import { readWriters } from '../../../shared/doc/writers.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import { layoutOf } from '../../../shared/text/crdt/read/text-index.ts';
import { textOf } from '../../../shared/text/runs.ts';

/** The lines of a session's `items` in which the user has written. */
export function ownLines(doc: Y.Doc, items: readonly ItemId[], user: string): readonly string[] {
  const writers = readWriters(doc);
  const texts = items.flatMap((item) => [itemText(doc, item, 'prep'), itemText(doc, item, 'minutes')]);
  return texts
    .flatMap((text) => (text ? layoutOf(text).lines : []))
    .filter(({ spans }) => spans.some(({ client }) => writers.get(client)?.user === user))
    .flatMap(({ spans }) => textOf(spans).trim() || []);
}
