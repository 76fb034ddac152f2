// Where the texts of a meeting stand in its document. What is inside them is the affair of shared/text.

import * as Y from 'yjs';
import type { ItemId, ProposalId } from '../domain/ids.ts';
import type { SharedText } from '../text/crdt/model.ts';
import { replaceText } from '../text/crdt/write/write-rich-text.ts';
import type { RichDoc } from '../text/rich-text.ts';
import { LOCAL } from './origins.ts';
import {
  ENTITY_ROOTS,
  type Entity,
  type EntityRoot,
  entityOf,
  metaOf,
  overviewOf,
  rootOf,
  TEXT_FIELDS,
  textFieldsOf,
} from './schema.ts';

export function itemText(doc: Y.Doc, item: ItemId, which: 'prep' | 'minutes'): SharedText | null {
  return fragment(entityOf(doc, 'items', item)?.get(which));
}

export function proposalNotes(doc: Y.Doc, proposal: ProposalId): SharedText | null {
  return fragment(entityOf(doc, 'proposals', proposal)?.get('notes'));
}

/** The value if it is a text. */
export function fragment(value: unknown): SharedText | null {
  return value instanceof Y.XmlFragment && !(value instanceof Y.XmlElement) ? value : null;
}

/** Makes the text say `content`, as one command. What it says already is left alone, history and all. */
export function writeRichText(text: SharedText, content: RichDoc): void {
  if (!text.doc) throw new Error('A text is written only as part of its document');
  text.doc.transact(() => replaceText(text, content), LOCAL);
}

export interface EntityText {
  readonly root: EntityRoot | 'meta';
  readonly id: string;
  readonly entity: Entity;
  readonly text: SharedText;
}

/** The overview's id among the texts. No entity can have it. */
export const OVERVIEW = '';

/** The texts of all entities, removed ones too, and then the overview. */
export function allTexts(doc: Y.Doc): EntityText[] {
  const texts = ENTITY_ROOTS.filter((root) => TEXT_FIELDS[root].length > 0).flatMap((root) =>
    [...rootOf(doc, root).keys()].flatMap((id) => {
      const entity = entityOf(doc, root, id);
      return (entity ? textFieldsOf(root, entity) : []).flatMap((field) => {
        const text = fragment(entity?.get(field));
        return entity && text ? { root, id, entity, text } : [];
      });
    }),
  );
  return [...texts, { root: 'meta', id: OVERVIEW, entity: metaOf(doc), text: overviewOf(doc) }];
}
