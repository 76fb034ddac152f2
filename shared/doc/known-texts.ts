// Rich texts as they were last read. A record of a meeting is read again and again while it changes in one place; of all
// the rest nothing has to be read anew.

import type * as Y from 'yjs';
import type { RichDoc } from '../text/rich-text.ts';
import { readRichText } from './read-rich-text.ts';

type Known = WeakMap<object, RichDoc>;

const knownOf = new WeakMap<Y.Doc, Known>();

/** The same object for as long as nothing in the text changes. */
export function readKnownText(text: Y.XmlFragment): RichDoc {
  const { doc } = text;
  // While a transaction runs, or is being told of, a text may have changed without our knowing.
  if (!doc || doc._transactionCleanups.length > 0) return readRichText(text).doc;
  const known = knownOf.get(doc) ?? watchTexts(doc);
  const read = known.get(text) ?? readRichText(text).doc;
  known.set(text, read);
  return read;
}

/** For as long as the document lives: what is known goes with it. */
function watchTexts(doc: Y.Doc): Known {
  const known: Known = new WeakMap();
  knownOf.set(doc, known);
  // The last word of a transaction, also where somebody who was told of it failed.
  doc.on('afterTransactionCleanup', ({ changed }: Y.Transaction) => {
    for (const part of changed.keys())
      for (let at: typeof part | null = part; at; at = at.parent) known.delete(at);
  });
  return known;
}
