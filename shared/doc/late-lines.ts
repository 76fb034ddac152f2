// When each line and sentence of the minutes was begun. A line is late if the meeting had moved on by then and its writer had not
// learned of it, as when they were offline, or could not follow it into a closed session.
// One that is late for a confidential item is withheld as a stray (moved-lines.ts).

import type * as Y from 'yjs';
import { writerOf } from '../crdt/internals.ts';
import type { ItemId } from '../domain/ids.ts';
import { deriveRun } from '../domain/run/run-state.ts';
import type { Instant } from '../domain/time.ts';
import { type Char, charsOf, isVisible, type Line, offsetOf, type SharedText } from '../text/crdt/model.ts';
import { indexOf, layoutOf } from '../text/crdt/read/text-index.ts';
import { isLeaf } from '../text/flatten.ts';
import { textOf } from '../text/runs.ts';
import { isFull } from './limits.ts';
import { WRITER } from './origins.ts';
import { readRun } from './read-run.ts';
import { movedLinesOf, runOf } from './schema.ts';

export interface LateLine {
  readonly line: number;
  readonly item: ItemId;
  /** Names the line in `movedLines`, where it says that the line was kept. */
  readonly key: string;
  /** The first character of a late sentence in an older line. Absent if the line itself is late. */
  readonly first?: Char;
  /** Who began it, and when. `null` if their device knew that they do not read the closed session that was running. */
  readonly writer: { readonly client: number; readonly at: number } | null;
}

type Missed = Pick<LateLine, 'item' | 'writer'>;

/** Stands for a turn that the writer knew of, but whose closed session they could not read. */
const unread = (press: string): string => `unread ${press}`;

/**
 * By segment id: the time, then the presses that began the last two turns that the writer knew. By strand id and client: a list
 * of the sentences that were added to a line, each the clock of its first character and then the same values.
 */
export function lineStartsOf(doc: Y.Doc): Y.Map<unknown> {
  return doc.getMap('lineStarts');
}

/** The segments that begin a line in which this client wrote everything from clock `since` on. */
export function linesBegun(text: SharedText, since: number): readonly string[] {
  const index = indexOf(text);
  const isNew = ({ client, clock }: { client: number; clock: number }): boolean =>
    client === index.doc.clientID && clock >= since;
  return index.layout().lines.flatMap(({ fields, spans, segments: [first] }) => {
    if (!first) return [];
    if (isLeaf(fields)) return isNew(index.strand(first.strand).child.id) ? first.id : [];
    return spans.length > 0 && spans.every(isNew) ? first.id : [];
  });
}

/** The turn before the last counts too, because an undo may make it live again. */
export function knownTurns(doc: Y.Doc, isUnread: (item: ItemId) => boolean = () => false): readonly string[] {
  return deriveRun(readRun(runOf(doc)))
    .stays.slice(-2)
    .map(({ item, begunBy }) => (isUnread(item) ? unread(begunBy) : begunBy));
}

/** Somebody's edits in one line, with none elsewhere in between. */
export interface TypingRun {
  /** The writer's clock at its start. */
  readonly since: number;
  /** Whoever goes on writing in a line has not followed a move that arrived meanwhile. */
  readonly known: readonly string[];
  /** By a character's clock, when its sentence was begun. That outlasts a correction of the first letter. */
  readonly times: Map<number, Instant>;
}

const SENTENCE_GAP = /(?<=[.!?…]["'”“’»)]?\s|[。！？])/u;

function sentencesOf(doc: Y.Doc, strand: string, client: number): readonly (readonly unknown[])[] {
  const stored = lineStartsOf(doc).get(`${strand} ${client}`);
  return Array.isArray(stored) ? stored.filter(Array.isArray) : [];
}

/** Records the sentences of a line that were written wholly in this typing run, unless they have a record. A correction begins none. */
export function noteSentencesBegun(
  doc: Y.Doc,
  { spans }: Line,
  { since, known, times }: TypingRun,
  now: Instant,
): void {
  const isNew = ({ client, clock }: Char): boolean => client === doc.clientID && clock >= since;
  const chars = charsOf(spans);
  for (const sentence of textOf(spans).split(SENTENCE_GAP)) {
    const own = chars.splice(0, sentence.length).filter(({ text }) => text.trim() !== '');
    const [first] = own;
    if (!first || !own.every(isNew) || !/[\p{L}\p{N}]/u.test(sentence)) continue;
    const at = own.map(({ clock }) => times.get(clock)).find(Boolean) ?? now;
    for (const { clock } of own) times.set(clock, at);
    const noted = sentencesOf(doc, first.strand, first.client);
    if (noted.some(([clock]) => own.some((char) => char.clock === clock)) || isFull(lineStartsOf(doc)))
      continue;
    const all = [...noted, [first.clock, at, ...known]];
    doc.transact(() => lineStartsOf(doc).set(`${first.strand} ${first.client}`, all), WRITER);
  }
}

/** The characters of the line's sentences that contain one of `firsts`. */
export function sentencesWith({ spans }: Line, firsts: readonly Char[]): readonly Char[] {
  const chars = charsOf(spans);
  return textOf(spans)
    .split(SENTENCE_GAP)
    .map(({ length }) => chars.splice(0, length))
    .filter((sentence) => firsts.some((first) => offsetOf(sentence, first) >= 0))
    .flat();
}

/** Not undoable. A late line stays one however it is reworded. */
export function noteLinesBegun(
  text: SharedText,
  segments: readonly string[],
  at: Instant,
  known = knownTurns(indexOf(text).doc),
): void {
  const { doc } = indexOf(text);
  const starts = lineStartsOf(doc);
  if (isFull(starts)) return;
  const late = new Set(lateLines(text).map(({ line }) => line));
  const { lineOf } = layoutOf(text);
  doc.transact(() => {
    for (const id of segments) if (!late.has(lineOf.get(id) ?? -1)) starts.set(id, [at, ...known]);
  }, WRITER);
}

/** The late lines that are withheld, or with `wereKept` those that somebody chose to print. */
export function lateLines(text: SharedText, wereKept = false): readonly LateLine[] {
  const { doc } = text;
  if (!doc || lineStartsOf(doc).size === 0) return [];
  const run = readRun(runOf(doc));
  const { stays } = deriveRun(run);
  // A start that was corrected afterwards makes no line late.
  const pressedAt = new Map(run.map(({ id, at }) => [id, at]));
  const missed = ([at, ...known]: readonly unknown[], client: number): Missed | undefined => {
    if (typeof at !== 'number') return undefined;
    const stay = stays.find(
      ({ start, end, begunBy }) =>
        at > Math.max(start, pressedAt.get(begunBy) ?? start) &&
        (end === null || at < end) &&
        !known.includes(begunBy),
    );
    return stay && { item: stay.item, writer: known.includes(unread(stay.begunBy)) ? null : { client, at } };
  };
  const { lineOf } = layoutOf(text);
  return indexOf(text)
    .strands()
    .flatMap(({ id: strand, clocks, segments, spans: stored }) => {
      const sentences = [...clocks.keys()].flatMap((client) =>
        sentencesOf(doc, strand, client).flatMap(([clock, ...start], _, all) => {
          const stay = missed(start, client);
          const from = stay && typeof clock === 'number' ? offsetOf(stored, { client, clock }) : -1;
          const isItsOwn = (char: Char): boolean =>
            char.client === client &&
            Math.max(...all.map(([each]) => Number(each)).filter((each) => each <= char.clock)) === clock;
          // The first character may have been corrected since, or the sentence may have moved while its writer went on.
          const first =
            from >= 0 &&
            charsOf(stored, from).find((char) => isItsOwn(char) && isVisible(char) && char.text.trim());
          return stay && first ? { first, stay, key: `late ${client} ${clock}` } : [];
        }),
      );
      let inherited: readonly Missed[] = [];
      // What is split off a line was begun with it.
      return segments.flatMap(({ id, isEmpty, fields, spans }) => {
        const start = lineStartsOf(doc).get(id);
        if (Array.isArray(start))
          inherited = [missed(start, Number(writerOf(lineStartsOf(doc), id))) ?? []].flat();
        const own = sentences.filter(({ first }) => offsetOf(spans, first) >= 0);
        const late = [...inherited.map((stay) => ({ stay, key: `late ${id}` })), ...own];
        inherited = late.map(({ stay }) => stay);
        const line = lineOf.get(id);
        const isShown = line !== undefined && (!isEmpty || isLeaf(fields));
        return late.flatMap(({ stay, ...rest }) =>
          isShown && movedLinesOf(doc).has(rest.key) === wereKept ? { line, ...stay, ...rest } : [],
        );
      });
    });
}
