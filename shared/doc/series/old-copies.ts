// The copies of tasks that releases before 0.3 wrote into the next meeting (domain/registers/tasks.ts).

import type * as Y from 'yjs';
import { isDerivedClient } from '../../crdt/ranks.ts';
import { withoutAnyLabels } from '../../domain/disputes.ts';
import type { ItemId } from '../../domain/ids.ts';
import { type ActionLine, INHERITED, type Inherited } from '../../domain/registers/register-lines.ts';
import { type Conflict, conflictsIn, type Reading, resolveConflict } from '../../text/crdt/conflicts.ts';
import {
  fieldWriter,
  lineAttrs,
  linesWithId,
  notesOf,
  removeLine,
  setLineAttrs,
  type TextLineRef,
} from '../../text/crdt/lines.ts';
import { type Char, charsOf, type Segment } from '../../text/crdt/model.ts';
import { indexOf, type TextIndex } from '../../text/crdt/read/text-index.ts';
import { restoreChars } from '../../text/crdt/write/deletions.ts';
import { writeField } from '../../text/crdt/write/fields.ts';
import type { Fields } from '../../text/flatten.ts';
import { writeDerived } from '../derived-writes.ts';
import { entityOf } from '../schema.ts';
import { itemText } from '../texts.ts';
import { fieldOf } from '../values.ts';

type Copy = Pick<ActionLine, 'id' | 'item' | 'carriedFrom'>;

function linesOf(doc: Y.Doc, copies: readonly Copy[]): readonly (TextLineRef & { readonly id: string })[] {
  const ids = new Set<string>(copies.map(({ id }) => id));
  return [...new Set(copies.map(({ item }) => item))]
    .flatMap((item) => itemText(doc, item, 'minutes') ?? [])
    .flatMap(linesWithId)
    .filter(({ id }) => ids.has(id));
}

/** The actions, with what their document knows of those that are such copies. */
export function withCopyFacts(doc: Y.Doc, actions: readonly ActionLine[]): readonly ActionLine[] {
  const lines = linesOf(
    doc,
    // A slot's notes may be a derived write of what people wrote (commands/make-round.ts).
    actions.filter(
      ({ carriedFrom, item }) => carriedFrom !== null && !fieldOf(entityOf(doc, 'items', item), 'parent'),
    ),
  );
  const copies = new Map(lines.map((ref) => [ref.id, ref]));
  return actions.map((action) => {
    const ref = copies.get(action.id);
    if (!ref) return action;
    const inherits = inheritedBy(ref);
    return {
      ...action,
      ...(isUnedited(ref) && { isUnedited: true }),
      ...(inherits.length > 0 && { inherits }),
      ...(rivalOfRemoval(doc, ref) && { isContested: true, text: withoutAnyLabels(action.text) }),
    };
  });
}

function inheritedBy(ref: TextLineRef): readonly Inherited[] {
  const isDerived = (name: string): boolean | null => {
    const writer = fieldWriter(ref, name);
    return writer && isDerivedClient(writer.client);
  };
  return isDerived('carriedFrom') ? INHERITED.filter((name) => isDerived(name) ?? true) : [];
}

/** A conflict between one person's edit and `removeCopies`, with that person's version. */
function rivalOfRemoval(doc: Y.Doc, { line }: TextLineRef): readonly [Conflict, Reading] | null {
  for (const conflict of conflictsIn(doc, line)) {
    const [edit, ...others] = conflict.readings.filter(({ client }) => !isDerivedClient(client));
    if (edit && others.length === 0 && conflict.readings.length > 1) return [conflict, edit];
  }
  return null;
}

function isUnedited(ref: TextLineRef): boolean {
  return [ref.line, ...notesOf(ref)]
    .flatMap(({ segments }) => segments)
    .every(
      ({ spans, writers }) =>
        Object.values(writers).every(({ client }) => isDerivedClient(client)) &&
        spans.every(({ client, hiddenBy }) =>
          [client, ...hiddenBy.map((edit) => edit.client)].every(isDerivedClient),
        ),
    );
}

export function removeCopies(doc: Y.Doc, copies: readonly Copy[]): void {
  writeDerived(doc, (to) => {
    for (const ref of linesOf(to, copies))
      for (const line of [...notesOf(ref).reverse(), ref.line]) removeLine({ text: ref.text, line });
  });
}

/** Lets a person's edit outweigh `removeCopies`, and makes the line say the details of its task. */
export function mendCopy(
  doc: Y.Doc,
  copy: Copy,
  details: Partial<Pick<ActionLine, Inherited>>,
  settles: boolean,
): void {
  writeDerived(doc, (to) => {
    const [ref] = linesOf(to, [copy]);
    const rival = settles && ref && rivalOfRemoval(to, ref);
    if (ref && rival) resolveConflict(ref.text, ...rival);
    for (const line of linesOf(to, [copy])) setLineAttrs(line, details);
  });
}

/** Writes those of `details` that the copy inherits, even where it has that value: the task may have another. */
export function overrideInherited(ref: TextLineRef, details: Fields): void {
  const [head] = ref.line.segments;
  for (const name of inheritedBy(ref))
    if (head && details[name] !== undefined && details[name] === lineAttrs(ref.line)[name])
      writeField(indexOf(ref.text), head, name, head.fields[name] ?? null);
}

/** Brings back the copies that somebody only shortened while `removeCopies` took them out. That makes no conflict. */
export function restoreShortened(doc: Y.Doc, items: readonly ItemId[]): void {
  if (shortenedIn(doc, items).length === 0) return;
  writeDerived(doc, (to) => {
    for (const { index, head, kept } of shortenedIn(to, items)) {
      restoreChars(index, kept, ({ client }) => isDerivedClient(client));
      writeField(index, head, 'state', 'line');
    }
  });
}

function shortenedIn(
  doc: Y.Doc,
  items: readonly ItemId[],
): readonly { index: TextIndex; head: Segment; kept: readonly Char[] }[] {
  const indexes = items
    .flatMap((item) => itemText(doc, item, 'minutes') ?? [])
    .filter(({ length }) => length > 0)
    .map((text) => indexOf(text));
  return indexes.flatMap((index) =>
    index.strands().flatMap(({ segments: [head] }) => {
      const isRemoved =
        head?.isEmpty &&
        [head.writers.carriedFrom?.client, head.fields.state].every((client) =>
          isDerivedClient(Number(client)),
        );
      const chars = isRemoved ? charsOf(head.spans) : [];
      const kept = chars.filter(({ hiddenBy }) => hiddenBy.every(({ client }) => isDerivedClient(client)));
      return head && kept.length > 0 && kept.length < chars.length ? { index, head, kept } : [];
    }),
  );
}
