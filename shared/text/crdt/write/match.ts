// Finds existing characters again in new lines by what they say. Some edits remove text and put it back without saying that
// it is the same: converting a line, pasting what was cut, restoring a version.

import { alignLines } from '../../../domain/compare/compare-lines.ts';
import { changedParts } from '../../../domain/compare/compare-words.ts';
import { attrsOf } from '../../build-tree.ts';
import { type Fields, isLeaf, lineId, typeOf } from '../../flatten.ts';
import { textOf } from '../../runs.ts';
import { keyOf } from '../char-ids.ts';
import { type Char, charsOf, type Line } from '../model.ts';
import { type Draft, rangesWhere } from './draft.ts';

/** Characters of one line that no draft has; none for an empty line that no draft is. */
export interface Removed {
  readonly line: Line;
  readonly chars: readonly Char[];
}

interface Piece {
  readonly words: string;
  readonly id: string | null;
}

type Old = Piece & Removed;
type Added = Piece & { readonly draft: Draft; readonly at: number };

export function findRemoved(lines: readonly Line[], drafts: readonly Draft[]): Removed[] {
  const origins = new Map(drafts.map((draft) => [draft.origin, draft]));
  const kept = new Set(
    drafts.flatMap((draft) => draft.kept?.flatMap((char) => (char ? keyOf(char) : [])) ?? []),
  );
  return lines.flatMap((line): Removed[] => {
    if (origins.get(line)?.kept === null) return [];
    const chars = charsOf(line.spans);
    if (chars.length === 0) return origins.has(line) ? [] : [{ line, chars }];
    const gone = rangesWhere(chars.length, (at) => !kept.has(keyOf(chars[at] as Char)));
    return gone.map(([from, to]) => ({ line, chars: chars.slice(from, to) }));
  });
}

/** Fills in `kept` and `origin` of the drafts. With `similar`, text that was changed on the way is matched word by word. */
export function matchRemoved(removed: readonly Removed[], drafts: readonly Draft[], similar: boolean): void {
  if (removed.length === 0) return;
  const old = new Set<Old>(
    removed.map((piece) => ({ ...piece, ...describe(textOf(piece.chars), piece.line.fields) })),
  );
  const added = new Set<Added>(drafts.flatMap(addedPieces));
  const pair = (from: Old, to: Added): void => {
    keepCommon(from, to);
    to.draft.origin ??= from.line;
    old.delete(from);
    added.delete(to);
  };
  const pairBy = (key: (piece: Piece) => string | null): void => {
    const waiting = new Map<string | null, Old[]>();
    for (const piece of [...old].reverse())
      if (!waiting.get(key(piece))?.push(piece)) waiting.set(key(piece), [piece]);
    waiting.delete(null);
    for (const to of added) {
      const from = waiting.get(key(to))?.pop();
      if (from) pair(from, to);
    }
  };
  pairBy(({ id, words }) => `${id} ${words}`);
  pairBy(({ words }) => words);
  if (!similar) return;
  pairBy(({ id }) => id);
  const withText = <P extends Piece>(pieces: Set<P>): { words: string; id: null; piece: Piece }[] =>
    [...pieces]
      .filter(({ words }) => !words.startsWith(EMPTY))
      .map((piece) => ({ words: piece.words, id: null, piece }));
  for (const { before, after } of alignLines(withText(old), withText(added)))
    if (before && after) pair(before.piece as Old, after.piece as Added);
}

/** Begins the stand-in for the words of a line that has none. */
const EMPTY = '\uFFFF';

function describe(text: string, fields: Fields): Piece {
  const type = typeOf(fields);
  const kind = isLeaf(fields) ? type + JSON.stringify(attrsOf(type, fields)) : type;
  return { words: text || EMPTY + kind, id: lineId(fields) };
}

function addedPieces(draft: Draft): Added[] {
  const { kept, fields, origin } = draft;
  if (!kept) return [];
  const text = textOf(draft.runs);
  if (text === '') return origin ? [] : [{ draft, at: 0, ...describe('', fields) }];
  return rangesWhere(text.length, (at) => !kept[at]).map(([at, to]) => ({
    draft,
    at,
    ...describe(text.slice(at, to), fields),
  }));
}

function keepCommon({ chars }: Old, { draft: { kept }, at, words }: Added): void {
  if (!kept || words.startsWith(EMPTY)) return;
  const before = textOf(chars);
  // A typed prefix such as "d:" goes when the line is converted, and may have had no space after it.
  const parts = before.endsWith(words)
    ? [
        { kind: 'removed', text: before.slice(0, before.length - words.length) },
        { kind: 'same', text: words },
      ]
    : changedParts(before, words);
  let [from, to] = [0, at];
  for (const { kind, text } of parts) {
    if (kind === 'same') for (let i = 0; i < text.length; i += 1) kept[to + i] = chars[from + i];
    if (kind !== 'added') from += text.length;
    if (kind !== 'removed') to += text.length;
  }
}
