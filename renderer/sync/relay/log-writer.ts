// Uploads what a relay's log lacks, one record at a time, and compacts the log with snapshots.
//
// A record takes along all earlier changes that the log lacks, including other people's that came over a direct link. So
// no record depends on a later one, and a peer that cannot reach the relay is stored through those that can.

import * as Y from 'yjs';
import { debounce } from '../../../shared/base/debounce.ts';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { finishErasure } from '../../../shared/doc/erase.ts';
import { readErasures } from '../../../shared/doc/erasures.ts';
import type { Cursor, Refusal } from '../../../shared/relay/protocol.ts';
import { PeerChange } from '../validation/peer-change.ts';
import { readUpdate } from '../validation/read-update.ts';
import { MAX_DOCUMENT, MAX_UPDATE } from '../validation/update-validator.ts';
import type { LogReader } from './log-reader.ts';
import { writeRecord } from './records.ts';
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

const BATCH_MS = 300;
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
  let [ownChanges, ownSent, sentSeq] = [1, 0, 0];
  let sending = false;
  /** A newcomer's first upload holds nothing that was written apart, so the others need not treat it as a merge. */
  let isNewcomer = doc.store.clients.size === 0;
  let erasuresFinished = 0;
  let refusal: LogWriter['refusal'] = null;
  let due = Number.POSITIVE_INFINITY;
  const flushLater = debounce(flush);
  const compactInPause = debounce(() => {
    // One that held anything new would go to everybody. Where typing never pauses, it is sent all the same.
    if (reader.sinceSnapshot < SNAPSHOT_AFTER) return;
    if (isInLog() || reader.sinceSnapshot >= 4 * SNAPSHOT_AFTER) void snapshot();
  }, SNAPSHOT_PAUSE_MS);

  function schedule(delay: number): void {
    const at = performance.now() + delay;
    if (at >= due || !log.live) return;
    due = at;
    flushLater.cancel();
    if (delay === 0) queueMicrotask(flush);
    else flushLater.after(delay);
  }

  function scheduleNext(): void {
    if (refusal) schedule(RETRY_MS);
    else if (ownSent < ownChanges) schedule(isUrgent() ? 0 : BATCH_MS);
    else if (outbox?.length) schedule(FORWARD_MS * (1 + Math.random()));
  }

  function isMissing(update: Uint8Array): boolean {
    const facts = readUpdate(update);
    return !facts || !reader.coverage.has(facts);
  }

  /** A snapshot would bring nobody a change, or word of an erasure. */
  function isInLog(): boolean {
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
    const reply = await log.append(writeRecord(log.keys, { ...kind, update }, covers, covers && isInLog()));
    return reply.ok ? null : reply.error;
  }

  async function snapshot(): Promise<boolean> {
    if (!log.live || !reader.cursor || reader.overflowed) return false;
    return (await append(Y.encodeStateAsUpdate(doc), true, reader.cursor)) === null;
  }

  async function flush(): Promise<void> {
    due = Number.POSITIVE_INFINITY;
    if (sending || !log.live) return;
    if (outbox === null || readErasures(doc).length > erasuresFinished) finishErasure(doc);
    erasuresFinished = readErasures(doc).length;
    const through = ownChanges;
    const batch = outbox?.filter(isMissing);
    const update = batch ? batch.length > 0 && Y.mergeUpdates(batch) : reader.coverage.missing(doc);
    outbox = [];
    sending = true;
    // The records before an erasure hold the erased text, and so may the batch. A snapshot replaces them all.
    const covers = erasuresFinished > reader.erasures && !reader.overflowed && reader.cursor;
    const outcome = covers
      ? await append(Y.encodeStateAsUpdate(doc), true, covers)
      : update && (await append(update, !batch && !isNewcomer));
    isNewcomer = false;
    // A snapshot frees the space of the records that it replaces.
    refusal = outcome === 'room-quota' && refusal === null && (await snapshot()) ? null : outcome || null;
    sending = false;
    if (refusal) outbox = null;
    else if (ownSent < through) [ownSent, sentSeq] = [through, reader.cursor?.seq ?? 0];
    if (update && !refusal) compactInPause();
    scheduleNext();
  }

  function onUpdate(update: Uint8Array, origin: unknown): void {
    if (!(origin instanceof PeerChange)) ownChanges += 1;
    if (log.live) outbox?.push(update);
    scheduleNext();
  }

  doc.on('update', onUpdate);
  log.listen({
    onLive: () => {
      outbox = null;
      ownChanges += 1;
      schedule(0);
    },
  });

  return {
    get sent() {
      return log.live && ownSent === ownChanges;
    },
    get complete() {
      return log.live && !sending && outbox !== null && !outbox.some(isMissing);
    },
    get sentSeq() {
      return sentSeq;
    },
    get refusal() {
      return refusal;
    },
    dispose: () => {
      doc.off('update', onUpdate);
      if (ownSent < ownChanges && !refusal) void flush();
      flushLater.cancel();
      compactInPause.cancel();
    },
  };
}
