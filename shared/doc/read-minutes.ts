// The items' texts as a record has them: a withheld line (moved-lines.ts) counts as part of its confidential item.

import type * as Y from 'yjs';
import type { ItemId } from '../domain/ids.ts';
import type { Meeting } from '../domain/meeting.ts';
import { agendaItems } from '../domain/plan/find-item.ts';
import { buildTree } from '../text/build-tree.ts';
import type { Char, SharedText } from '../text/crdt/model.ts';
import { readRichText, toNode } from '../text/crdt/read/read-rich-text.ts';
import { layoutOf } from '../text/crdt/read/text-index.ts';
import { shownDrafts } from '../text/crdt/write/edit-lines.ts';
import { EMPTY_RICH_DOC, type RichBlock, type RichDoc } from '../text/rich-text.ts';
import { closedLines, lateSentences, movingLines, withheldLines } from './moved-lines.ts';
import { itemText } from './texts.ts';

/** A text without its withheld lines. */
export function readOwnLines(text: SharedText): RichDoc {
  const withheld = withheldLines(text);
  return withheld.size === 0 ? readRichText(text).doc : readLines(text, (line) => !withheld.has(line));
}

/** A text as it is shown: without the lines that belong in a closed session. */
export function readShownLines(text: SharedText): RichDoc {
  const closed = closedLines(text);
  return closed.size === 0 ? readRichText(text).doc : readLines(text, (line) => !closed.has(line));
}

/** The `moving` items get only what moves into their session, and the `closed` ones only the lines that stay where they are. */
export function readMinutes(
  doc: Y.Doc,
  { days, attachments }: Meeting,
  closed: readonly ItemId[],
  moving: readonly ItemId[],
): Pick<Meeting, 'attachments'> & Readonly<Record<'prepOf' | 'minutesOf', (item: ItemId) => RichDoc>> {
  const pictures = new Set<unknown>();
  const readerOf = (field: 'prep' | 'minutes'): ((item: ItemId) => RichDoc) => {
    const added = new Map<ItemId, readonly RichBlock[]>();
    for (const text of agendaItems(days).flatMap(({ id }) => itemText(doc, id, field) ?? [])) {
      const withheld = withheldLines(text);
      for (const line of withheld.keys()) pictures.add(layoutOf(text).lines[line]?.fields.file);
      for (const item of new Set(withheld.values())) {
        const isMoving = moving.includes(item);
        const moves = isMoving || closed.includes(item) ? movingLines(text) : null;
        const isWanted = (line: number): boolean =>
          withheld.get(line) === item && (!moves || moves.has(line) === isMoving);
        if (![...withheld.keys()].some(isWanted)) continue;
        const { content } = readLines(text, isWanted, isMoving ? lateSentences(text) : undefined);
        added.set(item, [...(added.get(item) ?? []), ...content]);
      }
    }
    return (item) => {
      const [text, more] = [itemText(doc, item, field), added.get(item)];
      const own = text?.length ? readOwnLines(text) : EMPTY_RICH_DOC;
      return more ? { ...own, content: [...own.content, ...more] } : own;
    };
  };
  const [prepOf, minutesOf] = [readerOf('prep'), readerOf('minutes')];
  return {
    attachments: attachments.map((file) => (pictures.has(file.id) ? { ...file, confidential: true } : file)),
    prepOf,
    minutesOf,
  };
}

/** A line in `parts` is read as a paragraph of those characters. */
export function readLines(
  text: SharedText,
  isWanted: (line: number) => boolean,
  parts: ReadonlyMap<number, readonly Char[]> = new Map(),
): RichDoc {
  const lines = shownDrafts(text).flatMap(({ fields }, index) =>
    isWanted(index) ? { fields: parts.has(index) ? { type: 'paragraph' } : fields, index } : [],
  );
  const tree = buildTree(lines, (fields) => ({ fields, index: -1 }));
  const layout = layoutOf(text);
  const shown = layout.lines.map((line, at) => ({ ...line, spans: parts.get(at) ?? line.spans }));
  return toNode(tree, { ...layout, lines: shown }) as RichDoc;
}
