// What changed between two states of a meeting, with who wrote it: what history shows. Reads both, changes neither.

import * as Y from 'yjs';
import { compareParts, type PartChanges, type TextChanges } from '../domain/compare/compare-records.ts';
import { labelDisputes } from '../domain/disputes.ts';
import type { MeetingRecord } from '../domain/meeting.ts';
import { linesWithId } from '../text/crdt/lines.ts';
import { readRichText } from '../text/crdt/read/read-rich-text.ts';
import type { Wording } from '../text/wording.ts';
import { entityOf, metaOf, overviewOf, rootOf } from './schema.ts';
import { fragment } from './texts.ts';
import type { Writer } from './writers.ts';
import { attributeClients, type Clocks, clocksOf, fieldClients, lineClients } from './written-since.ts';

export interface State {
  readonly doc: Y.Doc;
  readonly record: MeetingRecord;
}

type Line = TextChanges['lines'][number];

export type AuthoredLine = Line & {
  /** Who wrote words of it since, or set who, when and how it stands; empty for what is gone, and where nobody knows. */
  readonly by: readonly string[];
};

export interface AuthoredChanges extends Omit<PartChanges, 'texts'> {
  /** Who changed something of it since, texts excepted. */
  readonly by: readonly string[];
  readonly texts: readonly (Omit<TextChanges, 'lines' | 'after'> & {
    readonly lines: readonly AuthoredLine[];
  })[];
}

export function changesBetween(
  from: State,
  to: State,
  writers: ReadonlyMap<number, Writer>,
  wording?: Wording,
): readonly AuthoredChanges[] {
  const since = clocksOf(from.doc);
  const names = (clients: Iterable<number>) => namesOf(clients, writers);
  const shown = labelDisputes(to.record);
  return compareParts(labelDisputes(from.record), shown, wording).map((part) => ({
    ...part,
    by: part.changes.length > 0 ? names(partClients(to.doc, part, since)) : [],
    texts: part.texts.map(({ field, place, heading, lines, after }) => {
      const text = textOf(to.doc, part, field);
      const written = text && shown !== to.record ? readRichText(text).doc : after;
      const words = text ? lineClients(text, after, since, written) : new Map<object, ReadonlySet<number>>();
      const marks = new Map((text ? linesWithId(text) : []).map((line) => [line.id, line]));
      const byOf = ({ after: line }: Line) => {
        const marked = marks.get(line?.id?.split(' ')[1] ?? '');
        return names([
          ...((line?.source && words.get(line.source)) ?? []),
          ...(marked ? attributeClients(marked, since) : []),
        ]);
      };
      return { field, place, heading, lines: lines.map((line) => ({ ...line, by: byOf(line) })) };
    }),
  }));
}

/** A state of which only the record is known, such as a published version. */
export const stateOf = (record: MeetingRecord): State => ({ doc: new Y.Doc(), record });

/** Each person once, by name ('' without one). A client whose note is missing is left out: nobody knows who that was. */
export function namesOf(clients: Iterable<number>, writers: ReadonlyMap<number, Writer>): readonly string[] {
  const people = new Map<string, string>();
  for (const client of clients) {
    const writer = writers.get(client);
    if (writer) people.set(writer.user, writer.name.trim());
  }
  return [...people.values()].sort((a, b) => a.localeCompare(b));
}

function partClients(doc: Y.Doc, { part, id }: PartChanges, since: Clocks): Iterable<number> {
  if (part === 'overview') return [];
  if (part === 'meta') return fieldClients(metaOf(doc), since);
  // Each press says itself who made it.
  if (part === 'run') return [];
  const entity = id === null ? rootOf(doc, part) : entityOf(doc, part, id);
  return entity ? fieldClients(entity, since) : [];
}

function textOf(doc: Y.Doc, { part, id }: PartChanges, field: string): Y.XmlFragment | null {
  if (part === 'overview') return overviewOf(doc);
  if (id === null || (part !== 'items' && part !== 'proposals')) return null;
  return fragment(entityOf(doc, part, id)?.get(field));
}
