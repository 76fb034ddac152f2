// Action items, decisions and remarks are known by their ids. Moving a line deletes it here and makes it there, so two people who do
// so at once, or an undone cut, leave two lines of one id: here they are told apart again.

import * as Y from 'yjs';
import { NODES_WITH_ID } from '../text/nodes-with-id.ts';
import { REPAIR } from './origins.ts';
import { isRemoved } from './removal.ts';
import { type Entity, rootOf, TEXT_FIELDS } from './schema.ts';
import { elementsOf, fragment } from './texts.ts';
import { checkVersion } from './upgrade.ts';

/** The lines of all texts by their ids, those of what is removed too; by '' those that lost theirs, as undo may leave them. */
function linesById(doc: Y.Doc): ReadonlyMap<string, readonly Y.XmlElement[]> {
  const lines = new Map<string, Y.XmlElement[]>();
  for (const root of ['items', 'proposals'] as const) {
    for (const entity of rootOf(doc, root).values()) {
      if (!(entity instanceof Y.Map)) continue;
      for (const field of TEXT_FIELDS[root]) {
        const text = fragment(entity.get(field));
        for (const line of text ? elementsOf(text, NODES_WITH_ID) : []) {
          const id = line.getAttribute('id') ?? '';
          lines.set(id, [...(lines.get(id) ?? []), line]);
        }
      }
    }
  }
  return lines;
}

/** Whether a line of this id stands anywhere in the texts. */
export function hasLine(doc: Y.Doc, id: string): boolean {
  return linesById(doc).has(id);
}

/**
 * Gives every line that is shown an id of its own. Of those that share one the first by Yjs keeps it; what the others get
 * follows from who made them, so that all peers write the same. How many got a new one.
 */
export function partLines(doc: Y.Doc): number {
  const version = checkVersion(doc);
  if (version === 'newer' || version === 'empty') return 0;
  const others = [...linesById(doc)].flatMap(([id, lines]) => {
    if (id !== '' && lines.length === 1) return [];
    const shown = lines.filter((line) => !isRemoved(entityOfLine(line))).sort(byOrigin);
    const unnamed = id === '' ? shown : shown.slice(1);
    return unnamed.map((line) => ({ line, id: `${id.slice(0, 80) || 'line'}-${originOf(line).join('-')}` }));
  });
  if (others.length === 0) return 0;
  doc.transact(() => {
    for (const { line, id } of others) line.setAttribute('id', id);
  }, REPAIR);
  return others.length;
}

function entityOfLine(line: Y.XmlElement): Entity {
  let part: unknown = line;
  while (part instanceof Y.XmlFragment) part = part.parent;
  return part as Entity;
}

function originOf({ _item: item }: Y.XmlElement): readonly [client: number, clock: number] {
  return item ? [item.id.client, item.id.clock] : [0, 0];
}

function byOrigin(a: Y.XmlElement, b: Y.XmlElement): number {
  const [[client, clock], [otherClient, otherClock]] = [originOf(a), originOf(b)];
  return client - otherClient || clock - otherClock;
}
