// Applies a relay's log to the document, through the same validation as updates from a peer, and tracks what the log holds.

import * as Y from 'yjs';
import { readErasures } from '../../../shared/doc/erasures.ts';
import type { Cursor } from '../../../shared/relay/protocol.ts';
import { createCatchUps } from '../catch-up.ts';
import { SERVER, type Transport } from '../transport.ts';
import { RelayChange } from '../validation/peer-change.ts';
import { readUpdate } from '../validation/read-update.ts';
import { createUpdateValidator } from '../validation/update-validator.ts';
import { type Coverage, createCoverage } from './coverage.ts';
import { createLeftovers } from './leftovers.ts';
import type { LogEntry } from './records.ts';
import type { RoomLog } from './room-log.ts';

export interface LogReader {
  readonly coverage: Coverage;
  /** Everything valid up to here is in the document. */
  readonly cursor: Cursor | null;
  readonly sinceSnapshot: number;
  /** How many of the document's erasures a snapshot in the log has followed. */
  readonly erasures: number;
  /** A record that no snapshot has replaced still holds erased text. */
  readonly hasLeftovers: boolean;
  /** A valid update did not fit into the document. The cursor stays before it. */
  readonly overflowed: boolean;
  readonly onCatchUp: Transport['onCatchUp'];
}

export function readLog(
  doc: Y.Doc,
  log: RoomLog,
  start: Pick<LogReader, 'coverage' | 'cursor' | 'erasures'>,
): LogReader {
  const now = (): number => performance.now();
  const catchUps = createCatchUps(doc, now);
  let leftovers = createLeftovers();
  const reader = {
    ...start,
    sinceSnapshot: 0,
    overflowed: false,
    onCatchUp: catchUps.listen,
    get hasLeftovers() {
      return leftovers.exist;
    },
  };
  const origin = new RelayChange(SERVER);
  const validator = createUpdateValidator({
    doc,
    now,
    onChange: catchUps.changing,
    banList: {
      // Editors share one signing key, so there is nobody to ban. An invalid update is skipped.
      strike: () => {},
      refuse: (reason) => {
        reader.overflowed ||= reason === 'document full';
      },
    },
  });

  function apply(entry: Extract<LogEntry, { update: Uint8Array }>, seq: number): boolean {
    const { update } = entry;
    const isReturn = entry.type === 'state' && log.live;
    const change = isReturn ? new RelayChange({ ...SERVER, user: entry.user, name: entry.name }) : origin;
    let applied = false;
    const done = (): void => {
      applied = true;
      const facts = readUpdate(update);
      if (!facts) return;
      reader.coverage.add(facts);
      if (entry.kind !== 'snapshot') return void leftovers.check(seq, facts);
      const followed = readErasures(doc).filter(({ id }) =>
        facts.runs.some(({ client, to }) => client === id.client && id.clock < to),
      );
      if (followed.length > reader.erasures) leftovers.erase(facts);
      leftovers.check(seq, facts, followed.length >= reader.erasures);
      reader.erasures = Math.max(reader.erasures, followed.length);
    };
    if (isReturn) catchUps.opened(change);
    validator.take({ change, update, asked: entry.type === 'state', done });
    if (isReturn) catchUps.settled(change);
    return applied;
  }

  function take(entry: LogEntry, seq: number): void {
    const applied = 'update' in entry && apply(entry, seq);
    if (entry.covers) leftovers.replace(entry.covers.seq);
    if (entry.kind === 'update') reader.sinceSnapshot += 1;
    if (entry.kind !== 'snapshot') return;
    reader.sinceSnapshot = 0;
    if (!applied) log.readHistory();
  }

  /** Live edits that arrive together are stored and shown together. */
  function takeAll(entries: readonly LogEntry[], through: Cursor): void {
    // Where the relay has left out records, the earlier entries get too high a position.
    const takeEach = (): void => {
      for (const [at, entry] of entries.entries()) take(entry, through.seq - (entries.length - 1 - at));
    };
    const isBatch = log.live && entries.length > 1 && entries.every(({ type }) => type !== 'state');
    if (!isBatch) return void takeEach();
    let isTaken = false;
    const run = (): void => {
      takeEach();
      isTaken = true;
    };
    try {
      Y.transact(doc, run, origin, false);
    } catch (error) {
      if (!isTaken) throw error;
      // Whoever watches the document failed, which must not end the subscription.
      queueMicrotask(() => {
        throw error;
      });
    }
  }

  catchUps.opened(origin);
  log.listen({
    onReset: () => {
      reader.coverage = createCoverage();
      reader.cursor = null;
      reader.erasures = 0;
      leftovers = createLeftovers();
    },
    onEntries: (entries, cursor) => {
      // The relay has left out a snapshot that holds nothing new.
      if (cursor.seq > (reader.cursor?.seq ?? 0) + entries.length) reader.sinceSnapshot = 0;
      takeAll(entries, cursor);
      if (!reader.overflowed) reader.cursor = cursor;
    },
    onLive: (cursor, sinceSnapshot) => {
      if (!reader.overflowed) reader.cursor = cursor;
      reader.sinceSnapshot = sinceSnapshot;
      catchUps.settled(origin);
    },
    onInterrupted: () => {
      catchUps.settled(origin);
      catchUps.opened(origin);
    },
  });
  return reader;
}
