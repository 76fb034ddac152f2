// A line that somebody began offline under a public item, while a closed one was live, moves into the closed session.
// If its writer does not read that session, their device keeps a copy, so that they can put it back where they meant it.
// A reader who is removed still sees what they wrote, because its last words may have reached nobody.

import type * as Y from 'yjs';
import { lateLines } from '../../../shared/doc/late-lines.ts';
import { closedLines, lateSentences } from '../../../shared/doc/moved-lines.ts';
import { allTexts, itemText } from '../../../shared/doc/texts.ts';
import { readWriters } from '../../../shared/doc/writers.ts';
import type { ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import { layoutOf } from '../../../shared/text/crdt/read/text-index.ts';
import { textOf } from '../../../shared/text/runs.ts';
import type { ClosedServices } from './holder.ts';

/** The words by `ITEM LINE`. */
type Lines = Readonly<Record<string, string>>;

/** The user's late lines that are about to move into the sessions of `items`. */
export function ownStrays(doc: Y.Doc, items: readonly ItemId[], user: string): Lines {
  const entries = (items.length > 0 ? allTexts(doc) : []).flatMap(({ text }) =>
    [...closedLines(text)].flatMap(([at, item]) => {
      const chars = lateSentences(text).get(at) ?? layoutOf(text).lines[at]?.spans ?? [];
      const late = lateLines(text).find(({ line }) => line === at);
      const isOwn = chars.some(({ client }) => readWriters(doc).get(client)?.user === user);
      return late && isOwn && items.includes(item) ? [[`${item} ${late.key}`, textOf(chars).trim()]] : [];
    }),
  );
  return Object.fromEntries(entries);
}

/** The lines of a session's `items` in which the user has written. */
export function ownLines(doc: Y.Doc, items: readonly ItemId[], user: string): readonly string[] {
  const writers = readWriters(doc);
  const texts = items.flatMap((item) => [itemText(doc, item, 'prep'), itemText(doc, item, 'minutes')]);
  return texts
    .flatMap((text) => (text ? layoutOf(text).lines : []))
    .filter(({ spans }) => spans.some(({ client }) => writers.get(client)?.user === user))
    .flatMap(({ spans }) => textOf(spans).trim() || []);
}

export async function keepTakenLines(
  { library }: ClosedServices,
  id: MeetingId,
  lines: Lines,
): Promise<void> {
  if (Object.keys(lines).length > 0)
    await library.settings.update(`closed.taken.${id}`, (kept) => ({ ...kept, ...lines }));
}
