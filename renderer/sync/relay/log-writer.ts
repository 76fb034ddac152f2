// Uploads what a relay's log lacks, and compacts the log with snapshots.
//
// A record takes along all earlier changes that the log lacks, including other people's that came over a direct link. So
// no record depends on a later one, and a peer that cannot reach the relay is stored through those that can.
//
// A page that is busy with keys runs no timer and reads no reply for seconds, so a keystroke itself sends what is overdue. The relay
// may refuse one record and store the next, which therefore repeats all unacknowledged changes. Snapshots, catch-ups and
// retries wait until nothing is in flight: a snapshot cannot replace a record that it has not read.

import * as Y from 'yjs';
import { debounce } from '../../../shared/base/debounce.ts';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { isEmptyDocument } from '../../../shared/crdt/internals.ts';
import { finishErasure } from '../../../shared/doc/erase.ts';
import { lastErasure, readErasures } from '../../../shared/doc/erasures.ts';
import type { Cursor, Refusal } from '../../../shared/relay/protocol.ts';
import { atBeat, isBetweenBeats, isStrained } from '../../stores/beat.ts';
import { PeerChange } from '../validation/peer-change.ts';
import { readUpdate } from '../validation/read-update.ts';
import { MAX_DOCUMENT, MAX_UPDATE } from '../validation/update-validator.ts';
import { eraseBlobs } from './erase-blobs.ts';
import type { LogReader } from './log-reader.ts';
import { createRecordSender } from './record-sender.ts';
import { draftRecord } from './records.ts';
import { RelayError } from './room-admin.ts';
import type { RoomLog } from './room-log.ts';

export interface LogWriter {
  /** The log holds every change made on this device. */
  readonly sent: boolean;
  /** It also holds every change that came from elsewhere. */
  readonly complete: boolean;
  /** While `sent`: whoever has read the log this far has this device's changes. */
  readonly sentSeq: number;
  readonly refusal: Refusal | 'offline' | null;
  /** Starts a last upload without waiting for it. */
  readonly dispose: Dispose;
}

export interface WriterOptions {
  readonly doc: Y.Doc;
  readonly sender: () => { readonly user: string; readonly name: string };
  /** Someone sees our typing only through the relay, so updates are not batched. */
  readonly isUrgent: () => boolean;
}

/** A record that awaits its acknowledgement. */
interface Flight {
  /** The changes that no earlier record has. `null` for a record that is too large to repeat, which nothing may follow. */
  readonly changes: Uint8Array | null;
}

const BATCH_MS = 300;
/** A change that has waited this long no longer waits for the acknowledgement of earlier records. */
export const OVERDUE_MS = 400;
/** Enough for 40 seconds of typing. A strained page may use them up sooner, as it sends a record at each beat. */
export const MAX_IN_FLIGHT = 100;
/** Repeating a large paste would congest a slow line and use up the room's quota. */
const MAX_REPEATED_BYTES = 16 * 1024;
/** Other people's changes wait one to two times this long for their authors to upload them. */
const FORWARD_MS = 2_000;
const RETRY_MS = 15_000;
export const SNAPSHOT_AFTER = 500;
/** Encoding a large document is noticeable, so a snapshot waits for a pause in typing. */
const SNAPSHOT_PAUSE_MS = 1_500;

export function writeLog(
  log: RoomLog,
  reader: LogReader,
  { doc, sender, isUrgent }: WriterOptions,
): LogWriter {
  /** `null`: not tracked; the next upload compares the whole document. */
  let outbox: Uint8Array[] | null = null;
  /** Counts of own changes: made, passed to the relay, and acknowledged. */
  let [ownChanges, ownFlushed, ownSent] = [1, 0, 0];
  let sentSeq = 0;
  /** When the oldest own change in the outbox was made. */
  let waitingSince = Number.POSITIVE_INFINITY;
  /** In the order of sending. */
  const flights = new Set<Flight>();
  let [lastSent, lastAnswered] = [0, 0];
  let isCompacting = false;
  /** The room's quota is used up, and a snapshot may free the space of the records that it replaces. */
  let needsSpace = false;
  /** A newcomer's first upload holds no edit that is concurrent with the log's, so the others need not treat it as a merge. */
  let isNewcomer = isEmptyDocument(doc);
  let erasuresFinished = 0;
  let refusal: LogWriter['refusal'] = null;
  /** When the next upload is due. Infinity if none is, and minus infinity if the next reply or keystroke is to try again. */
  let due = Number.POSITIVE_INFINITY;
  const records = createRecordSender(log);
  const flushLater = debounce(flush);
  const compactInPause = debounce(compact, SNAPSHOT_PAUSE_MS);

  const isIdle = (): boolean => flights.size === 0 && !isCompacting;
  /** What a snapshot would cover. `null` when the document lacks part of the log. */
  const coverable = (): Cursor | null => (reader.overflowed ? null : reader.cursor);
  /** Whether erased text is left in records of the log, and a snapshot of ours could replace them. */
  const hasLeftovers = (): boolean => reader.hasLeftovers && coverable() !== null;
  const forwardMs = (): number => FORWARD_MS * (1 + Math.random());

  function schedule(delay: number): void {
    const now = performance.now();
    if (!log.live || (now < due && due <= now + delay)) return;
    due = Math.min(due, now + delay);
    flushLater.cancel();
    if (due <= now) queueMicrotask(flush);
    else flushLater.after(delay);
  }

  function scheduleNext(): void {
    if (refusal) schedule(RETRY_MS);
    else if (needsSpace) schedule(0);
    // A page that cannot keep up with its typist sends a few times a second, on its beat.
    else if (ownFlushed < ownChanges && isBetweenBeats()) atBeat(scheduleNext);
    else if (ownFlushed < ownChanges) schedule(isUrgent() ? 0 : BATCH_MS);
    else if (outbox?.length !== 0) schedule(forwardMs());
  }

  function isMissing(update: Uint8Array): boolean {
    const facts = readUpdate(update);
    return !facts || !reader.coverage.has(facts);
  }

  /** A snapshot would bring nobody a change, or word of an erasure. */
  function isInLog(): boolean {
    if (reader.hasLeftovers) return false;
    return readErasures(doc).length <= reader.erasures && reader.coverage.missing(doc) === null;
  }

  async function append(
    update: Uint8Array,
    isState: boolean,
    covers?: Cursor,
  ): Promise<LogWriter['refusal']> {
    if (update.length > MAX_DOCUMENT) return 'too-large';
    const kind =
      isState || update.length > MAX_UPDATE
        ? { ...sender(), type: 'state' as const }
        : { type: 'update' as const };
    const reply = await records.send(draftRecord(log.keys, { ...kind, update }, covers, covers && isInLog()));
    return reply.ok ? null : reply.error;
  }

  /** The snapshot marks an erasure as done, so it follows the deletion of files. The next connection repeats both. */
  async function erase(covers: Cursor): Promise<LogWriter['refusal']> {
    const state = Y.encodeStateAsUpdate(doc);
    try {
      // A move into a closed session names its files, and the blob store deletes those.
      if (lastErasure(doc)) await eraseBlobs(log, doc);
    } catch (error) {
      if (error instanceof RelayError && error.code === 'offline') return 'offline';
      // A relay that refuses to delete files must still lose the text.
      console.warn(error);
    }
    return append(state, true, covers);
  }

  async function compact(): Promise<void> {
    const covers = coverable();
    if (!log.live || !covers) return;
    const isLong = reader.sinceSnapshot >= SNAPSHOT_AFTER;
    if (!isLong && !reader.hasLeftovers) return;
    if (!isIdle()) return compactInPause();
    // One that held anything new would go to everybody. Where typing never pauses, it is sent all the same.
    if (!reader.hasLeftovers && reader.sinceSnapshot < 4 * SNAPSHOT_AFTER && !isInLog()) return;
    isCompacting = true;
    await append(Y.encodeStateAsUpdate(doc), true, covers);
    isCompacting = false;
    if (log.live && hasLeftovers()) compactInPause.after(RETRY_MS);
    scheduleNext();
  }

  /** Every editor finds the same leftovers. They wait for a random time, so that usually only one replaces them. */
  function replaceLeftovers(): void {
    if (hasLeftovers() && !compactInPause.isPending()) compactInPause.after(forwardMs());
  }

  /** Whether an update may follow the records in flight. */
  function mayFollow(): boolean {
    if (outbox === null || readErasures(doc).length > Math.min(erasuresFinished, reader.erasures))
      return false;
    if (flights.size === 0) return true;
    let bytes = 0;
    for (const { changes } of flights) bytes += changes?.length ?? Number.POSITIVE_INFINITY;
    // On a strained page, the letters have waited for the beat before they became a change.
    const isOverdue = isStrained() || performance.now() - waitingSince >= OVERDUE_MS;
    return isOverdue && flights.size < MAX_IN_FLIGHT && bytes <= MAX_REPEATED_BYTES;
  }

  function flush(): void {
    records.hurry();
    const mustWait = !isIdle() && !(mayFollow() && outbox?.some(isMissing));
    // The next reply or key tries again.
    due = log.live && mustWait ? Number.NEGATIVE_INFINITY : Number.POSITIVE_INFINITY;
    if (!log.live || mustWait) return;
    if (outbox === null || readErasures(doc).length > erasuresFinished) finishErasure(doc);
    erasuresFinished = readErasures(doc).length;
    const batch = outbox?.filter(isMissing);
    [outbox, ownFlushed, waitingSince] = [[], ownChanges, Number.POSITIVE_INFINITY];
    // The records before an erasure hold the erased text, and so may the batch. A snapshot replaces them all.
    const isErasing = erasuresFinished > reader.erasures;
    const covers = (isErasing || needsSpace) && coverable();
    if (covers && isErasing) void upload(null, erase(covers), true);
    else if (covers) void upload(null, append(Y.encodeStateAsUpdate(doc), true, covers), true);
    else if (!batch) {
      const update = reader.coverage.missing(doc);
      void upload(null, update && append(update, !isNewcomer));
    } else if (batch.length === 0) void upload(null, null);
    else {
      const changes = Y.mergeUpdates(batch);
      const repeated = [...flights].flatMap((flight) => flight.changes ?? []).filter(isMissing);
      void upload(changes, append(Y.mergeUpdates([...repeated, changes]), false));
      // The browser's signature would not be read before the next beat.
      if (isStrained()) records.hurry();
    }
  }

  /** Tracks a record until its reply. Without a `request`, the log had everything already. */
  async function upload(
    changes: Flight['changes'],
    request: Promise<LogWriter['refusal']> | null,
    isSnapshot = false,
  ): Promise<void> {
    const [flight, number, through] = [{ changes }, ++lastSent, ownChanges];
    flights.add(flight);
    const outcome = request && (await request);
    flights.delete(flight);
    isNewcomer = false;
    // A refusal can overtake the acknowledgement of an earlier record. The later record has all changes, so its reply counts.
    if (number > lastAnswered) {
      lastAnswered = number;
      needsSpace = outcome === 'room-quota' && refusal === null && !isSnapshot && coverable() !== null;
      refusal = needsSpace ? null : outcome;
    }
    if (outcome) {
      [outbox, ownFlushed, due] = [null, ownSent, Number.POSITIVE_INFINITY];
      flushLater.cancel();
    } else if (ownSent < through) [ownSent, sentSeq] = [through, reader.cursor?.seq ?? 0];
    if (request && !outcome) compactInPause();
    scheduleNext();
  }

  function onUpdate(update: Uint8Array, origin: unknown): void {
    if (!(origin instanceof PeerChange)) {
      ownChanges += 1;
      waitingSince = Math.min(waitingSince, performance.now());
    }
    if (log.live) outbox?.push(update);
    scheduleNext();
  }

  doc.on('update', onUpdate);
  log.listen({
    onEntries: replaceLeftovers,
    onLive: () => {
      outbox = null;
      ownChanges += 1;
      schedule(0);
      replaceLeftovers();
    },
  });

  return {
    get sent() {
      return log.live && ownSent === ownChanges;
    },
    get complete() {
      return log.live && flights.size === 0 && outbox !== null && !outbox.some(isMissing) && !hasLeftovers();
    },
    get sentSeq() {
      return sentSeq;
    },
    get refusal() {
      return refusal;
    },
    dispose: () => {
      doc.off('update', onUpdate);
      waitingSince = Number.NEGATIVE_INFINITY;
      if (ownFlushed < ownChanges && !refusal) flush();
      records.hurry();
      flushLater.cancel();
      compactInPause.cancel();
    },
  };
}
