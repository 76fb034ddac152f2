// Adds strands. Like everything in this folder, to be called within a transaction.

import * as Y from 'yjs';
import type { Fields } from '../../flatten.ts';
import type { Run } from '../../runs.ts';
import { type CharId, keyOf } from '../char-ids.ts';
import { fillOverlay, overlayOf } from '../legacy/overlay.ts';
import type { Segment } from '../model.ts';
import type { TextIndex } from '../read/text-index.ts';

/** The id that this client's next write will get. */
export function nextId({ doc }: Pick<TextIndex, 'doc'>): CharId {
  return { client: doc.clientID, clock: Y.getState(doc.store, doc.clientID) };
}

/** Adds a line directly after a segment, or at the start. */
export function addStrand(
  index: TextIndex,
  previous: Segment | null,
  fields: Fields,
  runs: readonly Run[],
): Segment {
  const above = previous && index.strand(previous.strand);
  const isOld = above?.texts.every(overlayOf);
  const after = above && (isOld || previous.end !== `${above.id}/` ? previous.end : above.after);
  const text = insertText(index, above?.child ?? null);
  for (const [name, value] of Object.entries({ ...fields, after }))
    if (value !== null) text.setAttribute(name, value);
  text.applyDelta(runs.map((run) => ({ insert: run.text, attributes: { ...run.formats } })));
  const child = text._item as Y.Item;
  const id = keyOf(child.id);
  index.register({ id, child, legacy: null, texts: [text] });
  return index.strand(id).segments[0] as Segment;
}

export function addOverlay(index: TextIndex, strand: string): Y.Text {
  const source = index.source(strand);
  if (!source.legacy) throw new Error('Only a line of schema 1 gets an overlay');
  const text = insertText(index, source.texts.at(-1)?._item ?? source.child);
  fillOverlay(text, source.legacy);
  index.register({ ...source, texts: [...source.texts, text] });
  return text;
}

/** The Y.Text to write a strand's changes to. */
export function writableText(index: TextIndex, strand: string): Y.Text {
  index.invalidate(strand);
  return index.source(strand).texts.at(-1) ?? addOverlay(index, strand);
}

function insertText({ text: list }: TextIndex, after: Y.Item | null): Y.Text {
  const text = new Y.Text();
  // A fragment stores any shared type. An app on schema 1 would show a Y.XmlText with its hidden characters; a plain Y.Text
  // it takes for newer content, and leaves alone.
  list.insertAfter(after, [text as Y.XmlText]);
  return text;
}
