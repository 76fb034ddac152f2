// Erases text that was only hidden by a deletion (docs/text-model.md).

import * as Y from 'yjs';
import type { CharId } from '../text/crdt/char-ids.ts';
import { purgeText } from '../text/crdt/purge.ts';
import { PURGE } from './origins.ts';
import { isRemoved } from './removal.ts';
import { allTexts } from './texts.ts';
import { checkVersion } from './upgrade.ts';

/** `isDue` is given the id of each deletion. The meeting reads the same afterwards. */
export function purgeDeletedText(doc: Y.Doc, isDue: (deletion: CharId) => boolean = () => true): void {
  if (checkVersion(doc) !== 'current') return;
  doc.transact(() => {
    for (const { entity, text } of allTexts(doc)) purgeText(text, isDue, isRemoved(entity));
  }, PURGE);
}

/** A step whose deletion was purged would take back its new words without bringing back the old: undo ends there. */
export function endUndoAtPurge(manager: Y.UndoManager): void {
  manager.doc.on('afterTransaction', (transaction: Y.Transaction) => {
    if (transaction.origin !== PURGE) return;
    Y.iterateDeletedStructs(transaction, transaction.deleteSet, ({ id }) => {
      for (const stack of [manager.undoStack, manager.redoStack])
        stack.splice(0, stack.findLastIndex(({ insertions }) => Y.isDeleted(insertions, id)) + 1);
    });
  });
}
