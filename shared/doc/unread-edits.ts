// What somebody wrote while a closed session ran that they cannot read, wherever they wrote it. A device that cannot read a
// session notes the time of its edits. A client's clock only grows, so one note covers all its edits up to the next.

import type * as Y from 'yjs';
import type { Range } from '../domain/doubts/lines.ts';
import type { ItemId } from '../domain/ids.ts';
import { deriveRun } from '../domain/run/run-state.ts';
import type { Instant } from '../domain/time.ts';
import type { CharId } from '../text/crdt/char-ids.ts';
import { charsOf, type Line } from '../text/crdt/model.ts';
import { textOf } from '../text/runs.ts';
import { findSecrets } from './confidential.ts';
import { knownTurns, lineStartsOf } from './late-lines.ts';
import { isFull } from './limits.ts';
import { WRITER } from './origins.ts';
import { readRun } from './read-run.ts';
import { readRows } from './rows.ts';
import { runOf } from './schema.ts';

/** In `lineStarts`, `edits CLIENT CLOCK` holds the time, and then the closed items that the device could not read. */
const EDITS = 'edits ';
/** An offline device does not learn when a session begins, so it renews its note this often. */
const RENEW_MS = 10_000;

/** The function is for each edit of the user. `since` is this client's clock before that edit. */
export function createEditTimer(doc: Y.Doc): (since: number, at: Instant, unread: readonly ItemId[]) => void {
  let last = { state: '', at: 0 };
  return (since, at, unread) => {
    const state = unread.length > 0 ? `${doc.clientID} ${unread} ${knownTurns(doc)}` : '';
    const isNoted = state === last.state && (state === '' || Math.abs(at - last.at) < RENEW_MS);
    if (isNoted || isFull(lineStartsOf(doc))) return;
    last = { state, at };
    doc.transact(() => lineStartsOf(doc).set(`${EDITS}${doc.clientID} ${since}`, [at, ...unread]), WRITER);
  };
}

export type EditTest = (edit: CharId) => boolean;

/** Tells whether a character or a value was written during a session that its writer could not read. `null` if none was. */
export function unreadEdits(doc: Y.Doc): EditTest | null {
  const stored = [...lineStartsOf(doc)].filter(([key]) => key.startsWith(EDITS));
  if (stored.length === 0) return null;
  const run = readRun(runOf(doc));
  const [{ stays }, secret] = [deriveRun(run), findSecrets(readRows(doc)).items];
  const pressedAt = new Map(run.map(({ id, at }) => [id, at]));
  const notes = stored.map(([key, value]) => {
    const [client = 0, since = 0] = key.slice(EDITS.length).split(' ').map(Number);
    const [at, ...unread] = Array.isArray(value) ? value : [];
    const isDuring = stays.some(
      ({ item, start, end, begunBy }) =>
        unread.includes(item) &&
        secret.has(item) &&
        at >= Math.max(start, pressedAt.get(begunBy) ?? start) &&
        (end === null || at < end),
    );
    return { client, since, isDuring };
  });
  if (!notes.some(({ isDuring }) => isDuring)) return null;
  const latestFirst = notes.toSorted((a, b) => b.since - a.since);
  const byClient = Map.groupBy(latestFirst, ({ client }) => client);
  return ({ client, clock }) => byClient.get(client)?.find(({ since }) => since <= clock)?.isDuring ?? false;
}

/** The runs of words in a line that have a letter or digit of such an edit. */
export function unreadWords({ spans }: Line, isUnread: EditTest): readonly Range[] {
  const chars = charsOf(spans);
  const ranges: Range[] = [];
  let goesOn = false;
  for (const { 0: word, index } of textOf(spans).matchAll(/[\p{L}\p{N}\p{M}]+/gu)) {
    const end = index + word.length;
    const isFound = chars.slice(index, end).some(isUnread);
    if (isFound) ranges.push([(goesOn ? ranges.pop()?.[0] : undefined) ?? index, end]);
    goesOn = isFound;
  }
  return ranges;
}
