// One open meeting on this computer: every change of its document goes to the log, changes that other windows wrote
// come back from it, and the log is compacted now and then. Knows nothing of commands, undo or screens.

import * as Y from 'yjs';
import { debounce } from '../../../shared/base/debounce.ts';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { marksConfidential } from '../../../shared/doc/marks-confidential.ts';
import { LOADED } from '../../../shared/doc/origins.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { message, UserError } from '../../../shared/i18n/message.ts';
import { isMarkedAsTyping } from '../../../shared/text/crdt/write/context.ts';
import { whileUnfrozen } from '../freezing.ts';
import type { LibraryDb } from '../library-db.ts';
import { type Derived, putDerived } from '../lists/derived.ts';
import { backUpBeforeUpgrade, keepBeforeMerge, keepVersions } from '../versions/kept-versions.ts';
import { loadLastGood } from '../versions/last-good.ts';
import type { VersionFacts } from '../versions/version-policy.ts';
import { crc32 } from './checksum.ts';
import { dayOf } from './compaction.ts';
import type { Compactor } from './compactor.ts';
import { followErasures } from './follow-erasures.ts';
import { type Damage, type LoadedMeeting, readNews } from './load-meeting.ts';
import { openJournal } from './unload-journal.ts';
import { createUpdateLog, type SaveStatus, type UpdateLog } from './update-log.ts';

export interface StoredMeeting extends Omit<UpdateLog, 'append' | 'pending'> {
  readonly id: MeetingId;
  readonly doc: Y.Doc;
  /** What was lost, when it was opened in spite of damage. */
  readonly damage: Damage | null;
  /** Every log row up to this one is in the document. */
  through(): number;
  /** The last log row that was read or written here. */
  lastRow(): number;
  /**
   * Keeps the document as it is and its last good state, before a repair; `reason` is for people. Resolves with the
   * good state, for the caller to destroy, or `null`, when both are on the disk.
   */
  keepVersions(reason: string): Promise<Y.Doc | null>;
  /**
   * Keeps the document as it is now as a version of its history; what has been kept so is not kept twice. Rejects, with a
   * reason for the user, when it is not on the disk.
   */
  keepVersion(facts: VersionFacts): Promise<void>;
  /** Saves the document as it is at the call, before edits made apart are applied. */
  keepBeforeMerge(): Promise<void>;
  /** Makes the versions that come by themselves, as far as they are due. */
  makeVersions(): Promise<void>;
  /** Waits until the disk is rid of erased text. False where that failed. */
  erased(): Promise<boolean>;
  /** Whether a repair would find a good state of it on this computer. */
  hasGood(): Promise<boolean>;
  /** Keeps what lists, registers and search show of the meeting. */
  putDerived(derived: Derived): Promise<void>;
  /** Writes an empty update, so that the status shows whether the disk still takes changes. */
  probe(): void;
  /** Reads what other windows wrote. Happens by itself when they say so. */
  catchUp(): Promise<void>;
  /** Waits for the disk. What it refused stays in memory and is tried again; opening the meeting finds it there. */
  close(): Promise<SaveStatus>;
}

export interface StoredMeetingOptions {
  readonly now: () => Instant;
  readonly compactor: Compactor;
  /** Takes erased text out of all that this device has stored. `isNew` is false when an attempt is repeated. */
  readonly erase: (doc: Y.Doc, isNew: boolean) => Promise<void>;
  /**
   * `follow`: nothing is written; what other windows of this computer write comes in. `still`: that neither, for looking at
   * a copy.
   */
  readonly part?: 'write' | 'follow' | 'still';
  readonly retryEvery?: number;
  /** Gets the meeting when it is closed with something unsaved. It goes on trying; close it again once saved. */
  readonly onUnsaved: (meeting: StoredMeeting) => void;
  /** Called once a change that makes something confidential is on the disk. */
  readonly onConfidential?: () => void;
  readonly onClosed?: (meeting: StoredMeeting) => void;
}

/** Rows over the last snapshot at which the log is compacted: in the next pause, as it takes a processor for seconds. */
export const COMPACT_AT = 500;
/** At so many it waits for no pause. */
export const COMPACT_LATEST = 3_000;
const PAUSE_MS = 5_000;
/** Sooner when a meeting has just been opened; its first screen is made in the same pause. */
const COMPACT_AT_OPENING = 100;

/** Any message on it makes the windows that have the meeting open read its new rows. */
export function openLogChannel(db: LibraryDb, id: MeetingId): BroadcastChannel {
  return new BroadcastChannel(`quorum:log:${db.name}:${id}`);
}

export function openStoredMeeting(
  db: LibraryDb,
  id: MeetingId,
  loaded: LoadedMeeting,
  {
    now,
    compactor,
    erase,
    part = 'write',
    retryEvery,
    onUnsaved,
    onClosed,
    onConfidential,
  }: StoredMeetingOptions,
): StoredMeeting {
  const { doc } = loaded;
  const log = createUpdateLog({ write, now, ...(retryEvery === undefined ? {} : { retryEvery }) });
  const journal = openJournal(log, db, id, doc.clientID);
  const channel = openLogChannel(db, id);
  const storeBackup = backUpBeforeUpgrade(db, id, doc, now);
  const own = new Set<number>();
  let seen = loaded.through;
  let sinceCompaction = loaded.rows.length;
  let compacting: Promise<void> | null = null;
  let catching: Promise<void> | null = null;
  let missed = false;
  let closed = false;
  const compactInPause = debounce(startCompaction, PAUSE_MS);

  const erasing =
    part === 'write'
      ? followErasures(db, id, doc, async (isNew) => {
          if ((await log.settled()).state === 'failed') throw new Error('The erasure was not saved');
          await erase(doc, isNew);
        })
      : null;

  async function write(bytes: Uint8Array): Promise<void> {
    if (!db.isOpen()) await db.open();
    await storeBackup();
    const at = now();
    const put = (update: Uint8Array) =>
      db.updates.add({ meeting: id, at, bytes: update, crc: crc32(update) });
    let cause: Promise<unknown> | undefined;
    const writing = db.transaction('rw', db.meetings, db.updates, async ({ idbtrans }) => {
      cause = new Promise((resolve) => idbtrans.addEventListener('abort', () => resolve(idbtrans.error)));
      // Side by side: the question costs no time of its own.
      const [known, key] = await Promise.all([db.meetings.get(id), put(bytes)]);
      if (known) return key;
      // Deleted in another window: the rows before this one are gone with it.
      await db.meetings.add({ id, createdAt: at, deletedAt: null });
      return put(Y.encodeStateAsUpdate(doc));
    });
    // A request only says that it was aborted. Its transaction says why.
    const seq = await writing.catch(async (error: Error) => {
      throw (error.name === 'AbortError' && (await cause)) || error;
    });
    own.add(seq);
    sinceCompaction += 1;
    if (closed) return;
    channel.postMessage(seq);
    if (sinceCompaction >= COMPACT_LATEST) startCompaction();
    else if (compactInPause.isPending() || sinceCompaction >= COMPACT_AT) compactInPause();
  }

  function startCompaction(): void {
    compactInPause.cancel();
    compacting ??= runCompaction().finally(() => {
      compacting = null;
    });
  }

  async function runCompaction(): Promise<void> {
    try {
      sinceCompaction = 0;
      await compactor(id, { minRows: COMPACT_AT_OPENING });
      // Moves `seen` on, so that the rows of this window need not be remembered.
      if (!closed) await catchUp();
    } catch (error) {
      // Nothing is at risk: the log holds everything, and the next round tries again.
      console.warn('The update log could not be compacted', error);
    }
  }

  async function readOthers(): Promise<void> {
    do {
      missed = false;
      const { snapshot, rows, last } = await readNews(db, id, seen, own);
      doc.transact(() => {
        if (snapshot) Y.applyUpdateV2(doc, snapshot, LOADED);
        for (const row of rows)
          if (row && crc32(row.bytes) === row.crc) Y.applyUpdate(doc, row.bytes, LOADED);
      }, LOADED);
      seen = last;
      for (const seq of own) if (seq <= seen) own.delete(seq);
    } while (missed && !closed);
  }

  function catchUp(): Promise<void> {
    missed = true;
    catching ??= readOthers().finally(() => {
      catching = null;
    });
    return catching;
  }

  function listen(): void {
    catchUp().catch((error: unknown) => {
      // The rows stay where they are; the next message or opening reads them.
      console.warn('What another window wrote could not be read', error);
    });
  }

  function onUpdate(update: Uint8Array, origin: unknown, _: Y.Doc, transaction: Y.Transaction): void {
    if (origin === LOADED) return;
    log.append(update, !transaction.local, isMarkedAsTyping(transaction));
    if (isMarkedAsTyping(transaction)) journal.typed();
    if (marksConfidential(transaction)) void log.whenDurable()?.then(onConfidential);
  }

  function follow(): Dispose {
    channel.onmessage = listen;
    // What was written since the loading, or while the page was frozen, has been announced to nobody here.
    listen();
    return () => {
      channel.onmessage = null;
    };
  }

  const stopFollowing = part === 'still' ? null : whileUnfrozen(follow);
  if (part === 'write') {
    doc.on('update', onUpdate);
    const ats = [...(loaded.base ? [loaded.base.at] : []), ...loaded.rows.map((row) => row.at)];
    if (ats.length >= COMPACT_AT_OPENING || new Set(ats.map(dayOf)).size > 1) compactInPause();
  }

  const meeting: StoredMeeting = {
    id,
    doc,
    damage: loaded.damage,
    get status() {
      return log.status;
    },
    onStatus: log.onStatus,
    retry: log.retry,
    hurry: journal.hurry,
    settled: log.settled,
    whenDurable: log.whenDurable,
    through: () => seen,
    lastRow: () => Math.max(seen, ...own),
    catchUp,
    probe: () => {
      log.append(Y.encodeStateAsUpdate(new Y.Doc()));
      log.retry();
    },
    erased: async () => (await erasing?.done()) ?? false,
    keepVersions: async (reason) => {
      await log.settled();
      return keepVersions(db, id, doc, { reason, now: now() });
    },
    keepVersion: async (keep) => {
      const { state, problem } = await log.settled();
      if (state === 'failed')
        throw new UserError(message(`app.save.problem.${problem?.code ?? 'storage-broken'}`));
      await compacting;
      const once = () => compactor(id, { minRows: Number.POSITIVE_INFINITY, keep });
      let outcome = await once();
      // Where there are no locks (compaction.ts), another window may have been at it.
      if (outcome === 'superseded') outcome = await once();
      if (outcome !== 'compacted' && outcome !== 'not-needed')
        throw new UserError(message('app.version.notSaved'));
    },
    keepBeforeMerge: () => keepBeforeMerge(db, id, doc, now()),
    makeVersions: async () => {
      await log.settled();
      await compacting;
      await compactor(id, { minRows: COMPACT_AT });
    },
    hasGood: async () => {
      await log.settled();
      const good = await loadLastGood(db, id);
      good?.doc.destroy();
      return good !== null;
    },
    putDerived: (derived) => putDerived(db, id, meeting.lastRow(), derived),
    close: async () => {
      const status = await log.settled();
      if (status.state === 'failed') {
        onUnsaved(meeting);
        return status;
      }
      doc.off('update', onUpdate);
      erasing?.stop();
      closed = true;
      onClosed?.(meeting);
      compactInPause.cancel();
      stopFollowing?.();
      channel.close();
      await Promise.allSettled([compacting, catching, erasing?.done()]);
      return status;
    },
  };
  return meeting;
}
