// What a closed session remembers of the lines that a move has copied into it.
//
// A *source* is a line of the open meeting, as a move reads it. The session notes which of its characters is the copy of which
// character there, by id. So when somebody has typed on in a source, the next move adds just the new characters, in their
// places, and the line arrives once and whole. A line that stood under another item also keeps a note of that item.

import type * as Y from 'yjs';
import { isDerivedClient } from '../../crdt/ranks.ts';
import type { ItemId } from '../../domain/ids.ts';
import { plainText } from '../../domain/registers/registers.ts';
import { type CharId, keyOf } from '../../text/crdt/char-ids.ts';
import { type Char, charsOf, type Line, offsetOf, type SharedText } from '../../text/crdt/model.ts';
import { indexOf, layoutOf } from '../../text/crdt/read/text-index.ts';
import { spansOf } from '../../text/crdt/units.ts';
import { insertRuns } from '../../text/crdt/write/chars.ts';
import { hideChars } from '../../text/crdt/write/deletions.ts';
import { editLines } from '../../text/crdt/write/edit-lines.ts';
import { writing } from '../../text/crdt/write/writing.ts';
import { containersOf, type Fields, lineId, typeOf } from '../../text/flatten.ts';
import type { RichBlock, RichInline } from '../../text/rich-text.ts';
import { textOf, toRuns } from '../../text/runs.ts';
import { placeOfText } from '../comments/anchors.ts';
import { lateSentences, movingLines, textsListedUnder } from '../moved-lines.ts';
import { copiesIn, noteCopies } from './char-copies.ts';
import { closedNotesOf, NOTE } from './closed-items.ts';

export interface Source {
  readonly item: ItemId;
  readonly field: 'prep' | 'minutes';
  /** The item that the line stands under, if that is another one. */
  readonly from: ItemId | null;
  readonly fields: Fields;
  /** The characters that move. A ghost among them only repeats a word that an earlier move has erased. */
  readonly shown: readonly Char[];
  /** All that the line ever had, in order. */
  readonly stored: readonly Char[];
}

export function readSources(doc: Y.Doc, covered: readonly ItemId[]): readonly Source[] {
  return covered.flatMap((item) =>
    [...textsListedUnder(doc, item)].flatMap((text) => {
      const place = text.length > 0 && placeOfText(text);
      if (!place) return [];
      const from = place.item === item ? null : place.item;
      const [moving, parts] = [movingLines(text), lateSentences(text)];
      return layoutOf(text).lines.flatMap((line, at): Source | [] => {
        if (from && moving.get(at) !== item) return [];
        const [shown, fields] = parts.has(at) ? [parts.get(at), {}] : [charsOf(line.spans), line.fields];
        return { item, field: place.field, from, fields, shown: shown ?? [], stored: storedIn(text, line) };
      });
    }),
  );
}

/** A segment lacks the erased characters, which only its strand still places. */
function storedIn(text: SharedText, { segments }: Line): readonly Char[] {
  return segments.flatMap(({ strand, marker }) => {
    const { spans } = indexOf(text).strand(strand);
    const rest = spans.slice(marker ? spans.findIndex((span) => span.marker === marker.marker) + 1 : 0);
    const end = rest.findIndex((span) => span.marker);
    return charsOf(end < 0 ? rest : rest.slice(0, end));
  });
}

const linesOf = (text: SharedText): readonly Line[] => (text.length > 0 ? layoutOf(text).lines : []);

/** To be called after the sources were written into `text` as new lines. */
export function noteCopiedLines(text: SharedText, sources: readonly Source[]): void {
  const { doc } = indexOf(text);
  const isMoved = ({ client }: CharId): boolean => client === doc.clientID || isDerivedClient(client);
  const free = linesOf(text).filter(({ spans, segments }) => segments.length > 0 && spans.every(isMoved));
  const pairs = sources.toReversed().flatMap(({ shown, from, fields }) => {
    const isCopy = (line: Line): boolean =>
      textOf(line.spans) === textOf(shown) && (shown.length > 0 || line.fields.file === (fields.file ?? 0));
    const at = free.findLastIndex(isCopy);
    const [line] = at < 0 ? [] : free.splice(at, 1);
    if (from && line?.segments[0]) closedNotesOf(doc).set(NOTE.from(line.segments[0].id), from);
    const chars = charsOf(line?.spans ?? []);
    return shown.map((char, i) => [char, chars[i]] as const);
  });
  noteCopies(doc, pairs);
}

/**
 * Brings the earlier copies of the sources up to date. Returns the sources that have none, and `blocks` without the lines of the
 * others.
 */
export function updateCopies(
  text: SharedText,
  blocks: readonly RichBlock[],
  sources: readonly Source[],
): readonly [blocks: readonly RichBlock[], sources: readonly Source[]] {
  const copiesOf = copiesIn(indexOf(text).doc);
  let rest = blocks;
  const fresh = sources.filter((source) => {
    const others = source.stored.some((char) => copiesOf(char).length > 0) && withoutLine(rest, source);
    if (!others || !updateCopy(text, source, copiesOf)) return true;
    rest = others;
    return false;
  });
  return [rest, fresh];
}

/** False if there are new characters, and the readers have deleted the line that they belong in. */
function updateCopy(text: SharedText, source: Source, copiesOf: ReturnType<typeof copiesIn>): boolean {
  const index = indexOf(text);
  const read = (): readonly Char[] => linesOf(text).flatMap(({ spans }) => charsOf(spans));
  const present = new Map(read().map((char) => [keyOf(char), char]));
  const copyOf = (char: Char): Char | undefined =>
    copiesOf(char).flatMap((id) => present.get(keyOf(id)) ?? [])[0];
  const added = source.shown.filter((char) => !char.ghost && copiesOf(char).length === 0);
  const first = source.stored.map(copyOf).find(Boolean);
  const head = first && linesOf(text).find(({ spans }) => offsetOf(spans, first) >= 0)?.segments[0];
  if (!head) return added.length === 0;
  // The move's own blanking hides every character too, so only a deletion by one of the typists counts.
  const typists = new Set(added.map(({ client }) => client));
  const deleted = source.stored.flatMap((char) =>
    char.hiddenBy.some(({ client }) => typists.has(client)) ? (copyOf(char) ?? []) : [],
  );
  const isAdded = new Map(added.map((char) => [keyOf(char), char]));
  const runs: { after: Char | undefined; chars: Char[] }[] = [{ after: undefined, chars: [] }];
  for (const char of source.stored) {
    const [after, own] = [copyOf(char), isAdded.get(keyOf(char))];
    if (after) runs.push({ after, chars: [] });
    else if (own) runs.at(-1)?.chars.push(own);
  }
  for (const { after, chars } of runs.filter((run) => run.chars.length > 0)) {
    const before = new Set(read().map(keyOf));
    writing(index, index.strands(), () => insertRuns(index, after ?? head, spansOf(chars)));
    const written = read().filter((char) => !before.has(keyOf(char)));
    noteCopies(
      index.doc,
      chars.map((char, i) => [char, written[i]]),
    );
  }
  if (deleted.length > 0) writing(index, index.strands(), () => hideChars(index, deleted));
  if (source.shown.some((char) => !char.ghost && copyOf(char))) updateKind(text, head.id, source.fields);
  return true;
}

/** Typing may have made the line a decision, or given an action item its date. */
function updateKind(text: SharedText, segment: string, fields: Fields): void {
  if (lineId(fields) === null || containersOf(fields).length > 0) return;
  editLines(text, (lines) =>
    lines.map((line) =>
      line.origin?.segments[0]?.id === segment && containersOf(line.fields).length === 0
        ? { ...line, fields: { ...fields, type: typeOf(fields), apart: line.fields.apart ?? null } }
        : line,
    ),
  );
}

interface Node {
  readonly type: string;
  readonly content?: readonly Node[];
}

/** Empties the first line that reads as the source does, and drops what is blank without it. `null` if there is none. */
function withoutLine(blocks: readonly RichBlock[], { shown }: Source): readonly RichBlock[] | null {
  let isFound = false;
  const prune = (nodes: readonly Node[], isTop = false): readonly Node[] =>
    nodes.flatMap((node) => {
      const { content = [], type } = node;
      if (isFound || content.length === 0) return node;
      const isLine = content.some((child) => child.type === 'text');
      const rest = { ...node, content: isLine ? [] : prune(content) };
      isFound ||= isLine && textOf(toRuns(content as readonly RichInline[], false)) === textOf(shown);
      if (!isFound) return node;
      const isBlank = plainText(rest as RichBlock).trim() === '' && !JSON.stringify(rest).includes('"image"');
      return isBlank && (isTop || type === 'listItem' || type.endsWith('List')) ? [] : rest;
    });
  const rest = prune(blocks, true);
  return isFound ? (rest as readonly RichBlock[]) : null;
}
