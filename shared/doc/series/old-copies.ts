// The copies of tasks that releases before 0.3 wrote into the next meeting (domain/registers/tasks.ts).

import type * as Y from 'yjs';
import type { ActionLine } from '../../domain/registers/register-lines.ts';
import { linesWithId, notesOf, removeLine, type TextLineRef } from '../../text/crdt/lines.ts';
import { isDerivedClient, writeDerived } from '../derived-writes.ts';
import { entityOf } from '../schema.ts';
import { itemText } from '../texts.ts';

type Copy = Pick<ActionLine, 'id' | 'item' | 'carriedFrom'>;

function linesOf(doc: Y.Doc, copies: readonly Copy[]): readonly (TextLineRef & { readonly id: string })[] {
  const ids = new Set<string>(copies.map(({ id }) => id));
  return [...new Set(copies.map(({ item }) => item))]
    .flatMap((item) => itemText(doc, item, 'minutes') ?? [])
    .flatMap(linesWithId)
    .filter(({ id }) => ids.has(id));
}

/** The ids of those copies that only derived writes have made. */
export function uneditedCopies(doc: Y.Doc, actions: readonly Copy[]): ReadonlySet<string> {
  const lines = linesOf(
    doc,
    // A slot's notes may be a derived write of what people wrote (commands/make-round.ts).
    actions.filter(
      ({ carriedFrom, item }) => carriedFrom !== null && !entityOf(doc, 'items', item)?.get('parent'),
    ),
  );
  return new Set(lines.filter(isUnedited).map(({ id }) => id));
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
