// Where all items stand, for a command that puts one somewhere: read from the document itself, as little as it takes.

import type * as Y from 'yjs';
import { ITEM } from '../domain/fields/tables.ts';
import { aliasesOf } from './duplicates/copies.ts';
import type { Aliases } from './duplicates/group.ts';
import * as read from './read-fields.ts';
import { readField } from './read-table.ts';
import { isRemoved } from './removal.ts';
import { type ItemPlace, readOrder } from './rows.ts';
import { asEntity, type Entity, rootOf } from './schema.ts';
import { fieldOf } from './values.ts';

/** The places of all items, for as long as the document does not change. */
export function readItemPlaces(doc: Y.Doc): ReadonlyMap<string, ItemPlace> {
  const places = new Map<string, ItemPlace>();
  const blocks = aliasesOf(doc, 'blocks');
  rootOf(doc, 'items').forEach((value, id) => {
    const entity = asEntity(id, value);
    if (entity) places.set(id, new StandingItem(id, entity, blocks));
  });
  return places;
}

/** Reads what is asked for: of most items that is only what they stand in. */
class StandingItem implements ItemPlace {
  readonly id: string;
  readonly #entity: Entity;
  readonly #blocks: Aliases;

  constructor(id: string, entity: Entity, blocks: Aliases) {
    this.id = id;
    this.#entity = entity;
    this.#blocks = blocks;
  }

  get block(): string {
    const block = read.text(fieldOf(this.#entity, 'block'));
    return this.#blocks.get(block) ?? block;
  }

  get parent(): string {
    return read.text(fieldOf(this.#entity, 'parent'));
  }

  get removed(): boolean {
    return isRemoved(this.#entity);
  }

  get order(): string {
    return readOrder(this.#entity);
  }

  get value(): ItemPlace['value'] {
    return { kind: readField(this.#entity, 'kind', ITEM.kind) };
  }
}
