import * as Y from 'yjs';
import { lineAttrs, linesWithId } from '../../text/crdt/lines.ts';
import { CONTEXT } from '../../text/crdt/model.ts';
import { WRITER } from '../origins.ts';
import { keepSeeded } from '../removal.ts';
import { entityOf } from '../schema.ts';
import { fragment } from '../texts.ts';

/** Keeps the seeded people to whom a person's edit has given an action item, in case a newer seed lacks them. Cheap for typing. */
export function keepAssignees({ doc, changed, changedParentTypes }: Y.Transaction): void {
  const changesLines = [...changed].some(
    ([type, keys]) =>
      fragment(type) || (type instanceof Y.Text && [...keys].some((key) => key && key[0] !== CONTEXT)),
  );
  const texts = changesLines ? [...changedParentTypes.keys()].flatMap((type) => fragment(type) ?? []) : [];
  const people = texts
    .flatMap((text) => linesWithId(text))
    .map(({ line }) => lineAttrs(line))
    .flatMap(({ assignees, helpers }) => [assignees, helpers].flat());
  for (const id of new Set(people))
    if (typeof id === 'string') doc.transact(() => keepSeeded(entityOf(doc, 'people', id)), WRITER);
}
