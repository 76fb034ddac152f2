// One open meeting: its document, the mirror that screens read, what is saved, undo, and whether it may be changed.
// Made once when the address enters a meeting, disposed when it leaves it. Knows no screens.

import type * as Y from 'yjs';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { createDisposer } from '../../../shared/base/disposer.ts';
import { ok, type Result } from '../../../shared/base/result.ts';
import { purgeDeletedText } from '../../../shared/doc/purge.ts';
import { watchMeeting } from '../../../shared/doc/read-meeting.ts';
import { repairDocument } from '../../../shared/doc/repair-document.ts';
import { readMeta } from '../../../shared/doc/rows.ts';
import { keepVersionsSettled } from '../../../shared/doc/versions/later-changes.ts';
import type { EventId, MeetingId } from '../../../shared/domain/ids.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';
import type { OpenMode } from '../../storage/library.ts';
import type { OpenError } from '../../storage/log/open-error.ts';
import type { StoredMeeting } from '../../storage/log/stored-meeting.ts';
import type { ClosedSessions } from '../closed/closed-types.ts';
import { isUnread } from '../closed/closed-types.ts';
import { openClosed, readKnown } from '../closed/open-closed.ts';
import type { MeetingFiles } from '../library/files/files.ts';
import { type Health, watchHealth } from '../library/health.ts';
import { amendingOf } from '../library/lock.ts';
import { noteOwnWriting } from '../library/note-writer.ts';
import { isReadOnly, NO_ROOM } from '../library/rooms/room-memory.ts';
import { createSummaryKeeper } from '../library/summary-keeper.ts';
import { followSeries } from '../series/follow-series.ts';
import { prepareOccurrence } from '../series/occurrences.ts';
import { changesSettled, type RepeatChanges, watchRepeatChanges } from '../series/repeat-changes.ts';
import type { Services } from '../services.tsx';
import type { MeetingSync } from '../sync-types.ts';
import { type Access, keepBeforeNewer, type Spoilt, watchAccess } from './access.ts';
import { type Noting, noteOwnPresence } from './people/note-presence.ts';
import { wasGuestIn } from './people/was-guest.ts';
import { keepDocument, takeDocument } from './recent-documents.ts';
import { isWhole } from './room/first-copy.ts';
import { openSync, type SyncServices } from './room/meeting-sync.ts';
import { takeBackPresses } from './run/press.ts';
import { preventFreezing } from './run/prevent-freezing.ts';
import { hurryWhenHidden } from './saving/hurry-when-hidden.ts';
import { type SaveState, watchSaveState } from './saving/save-state.ts';
import { guardUnsaved } from './saving/unsaved-guard.ts';
import { purgeExpired } from './text/deleted-text.ts';
import { noteLineStarts } from './text/note-line-starts.ts';
import { keepLinesApart } from './text/part-lines.ts';
import { openUndo, type Undo } from './undo.ts';
import { type OwnVersions, openVersions, type Versions } from './versions.ts';

export interface OpenMeeting {
  readonly id: MeetingId;
  /** Where a view shows a closed session: the meeting that it is part of. */
  readonly around?: OpenMeeting;
  readonly doc: Y.Doc;
  /** The meeting without its texts. A mirror: commands change it, nobody sets it. */
  readonly meeting: StoreApi<Meeting>;
  readonly saving: StoreApi<SaveState>;
  readonly undo: Omit<Undo, 'dispose'>;
  readonly access: StoreApi<Access>;
  /** False while the meeting is read-only, and after `dispose`. */
  mayEdit(): boolean;
  readonly versions: Versions;
  /** Working together; `alone` for a meeting that was never shared. */
  readonly sync: MeetingSync;
  /** The bytes of its attachments. */
  readonly files: MeetingFiles;
  /** How many of its parts have just become confidential, because they are so in an earlier meeting of its series. */
  readonly marked: StoreApi<{ readonly count: number }>;
  readonly repeats: Omit<RepeatChanges, 'dispose'>;
  readonly closed: ClosedSessions<OpenMeeting>;
  /** The user has unlocked approved minutes, until the meeting is closed. */
  readonly amending: StoreApi<boolean>;
  /**
   * Puts a spoilt document right from its last good state. Both are kept (`versions`). False: something of it stays spoilt. Rejects with the storage's error when they cannot be kept; then nothing is changed.
   */
  repair(): Promise<boolean>;
  /** Resolves when the disk has answered. What it refused is kept in memory and found by the next `openMeeting`. */
  dispose(): Promise<void>;
}

export async function openMeeting(
  services: SyncServices & Partial<Pick<Services, 'ownZone'>>,
  id: MeetingId,
  how: OpenMode = 'normal',
): Promise<Result<OpenMeeting, OpenError>> {
  const { library, host, now } = services;
  const wholeCopy = how === 'whole-copy';
  const zoned = { ownZone: 'UTC' as TimeZone, ...services };
  await changesSettled(services);
  await prepareOccurrence(zoned, id).catch(console.warn);
  const kept = await takeDocument(library, id);
  const [opened, memory, wasDeleted] = await Promise.all([
    library.open(id, how, kept),
    wholeCopy ? NO_ROOM : library.settings.get(`room:${id}`),
    library.isDeleted(id).catch(() => false),
  ]);
  if (!opened.ok) return opened;
  const stored = opened.value;
  const { doc } = stored;
  let joined = memory.room;
  const release = services.relays?.claim(id);
  const known = await readKnown(zoned, id, readMeta(doc).seriesId).catch(() => ({ own: [], series: [] }));
  let spoilt: Spoilt | null = null;
  let isDeleted = wasDeleted;
  const access = watchAccess(doc, {
    wholeCopy,
    isDeleted: () => isDeleted,
    room: () => joined,
    spoilt: () => spoilt,
  });
  const offDeleted = library.watchDeleted(id, (deleted) => {
    isDeleted = deleted;
    access.check();
  });
  let isDisposed = false;
  const mayEdit = (): boolean => !isDisposed && access.store.getState().kind === 'edit';
  const guard = guardUnsaved(host, stored);
  const session = startSession(stored, services, (presses) => {
    const open = { doc, meeting: session.parts.meeting, sync };
    return (
      access.store.getState().kind === 'edit' && takeBackPresses(open, { ...services, me: me() }, presses)
    );
  });
  const { sync, files, me, pause, close } = openSync(services, {
    stored,
    memory,
    wholeCopy,
    meeting: session.parts.meeting,
    beforeMerge: () => versions.keepBeforeMerge(),
    waiting: () => access.store.getState().kind === 'waiting',
  });
  const offRoom = sync.room.subscribe(({ room }) => {
    // What was deleted before anyone was invited is none of their business.
    if (room && !joined && mayEdit()) purgeDeletedText(doc);
    joined = room;
    access.check();
  });
  const health = watchHealth(
    doc,
    () => access.store.getState().kind !== 'waiting' && !wholeCopy,
    (found) => {
      if (found === '' || !joined) judged(found, true);
      else whetherKnown(stored).then((isKnown) => health.problem === found && judged(found, isKnown));
    },
  );
  /** One that came spoilt stays connected: what repairs it comes from those who had it whole. */
  function judged(words: string, known: boolean): void {
    spoilt = words === '' ? null : { words, known };
    pause(spoilt !== null && known && !isReadOnly(joined));
    access.check();
  }
  const versions = openVersions({
    ...{ library, stored, newId: services.newId, now: sync.clock.now, myName: () => me().name },
    ...{ meeting: session.parts.meeting, undo: session.parts.undo, merges: sync.merges },
  });
  const offNewer = keepBeforeNewer(access.store, versions);
  const offWriting = noteOwnWriting(doc, me);
  const noting: Noting = {
    doc,
    meeting: session.parts.meeting,
    newId: services.newId,
    me,
    now: sync.clock.now,
    wasGuest: (person) => wasGuestIn(library, { id, meeting: session.parts.meeting }, person),
  };
  const offPresence = createDisposer();
  offPresence.add(noteOwnPresence(noting));
  const offLines = keepLinesApart(doc, mayEdit);
  const offSettling = keepVersionsSettled(doc, mayEdit);
  const marked = createStore(() => ({ count: 0 }));
  const onMarked = (count: number): void => marked.setState({ count });
  const offSeries = followSeries(zoned, {
    id,
    doc,
    meeting: session.parts.meeting,
    mayEdit,
    isWhole: () => isWhole(sync),
    onMarked,
  });
  const repeats = watchRepeatChanges(
    zoned,
    { id, doc, meeting: session.parts.meeting },
    async (place, edits) =>
      (await import('../closed/following.ts')).changeFollowingSessions(zoned, place, edits),
  );
  const sessions = openClosed<OpenMeeting>(
    zoned,
    {
      stored,
      meeting: session.parts.meeting,
      mayEdit: () => mayEdit() && (isWhole(sync) || joined?.logRelay !== undefined),
      open: async (closed) => {
        const result = await openMeeting({ ...services, me: me() }, closed);
        if (!result.ok) return null;
        repeats.watchSession(result.value);
        offPresence.add(noteOwnPresence(noting, result.value.doc));
        return result.value;
      },
    },
    known,
  );
  const offStarts = noteLineStarts(doc, session.parts.meeting.getState, sync.clock.now, (item) =>
    isUnread(sessions.closed.store.getState().items.get(item)),
  );
  const purging = purgeExpired(library.settings, { id, doc, mayEdit }, now()).catch((error: unknown) =>
    console.warn('Deleted text was not purged', error),
  );
  let closing: Promise<void> | undefined;
  async function end(): Promise<void> {
    isDisposed = true;
    amendingOf(doc).setState(false, true);
    health.dispose();
    offNewer();
    versions.dispose();
    offWriting();
    offPresence.dispose();
    offStarts();
    offLines();
    offSettling();
    offSeries();
    offRoom();
    offDeleted();
    await Promise.all([repeats.dispose(), close(), sessions.dispose()]);
    await purging;
    access.dispose();
    await session.finish();
    await stored.close();
    guard.release();
    release?.();
  }
  return ok({
    id,
    doc,
    ...session.parts,
    access: access.store,
    mayEdit,
    versions,
    sync,
    files,
    marked,
    repeats,
    closed: sessions.closed,
    amending: amendingOf(doc),
    repair: () => repair(doc, versions, health),
    dispose: () => {
      if (closing) return closing;
      closing = end();
      if (!wholeCopy && session.parts.undo.isUsed()) keepDocument(library, id, { doc, closing });
      return closing;
    },
  });
}

function whetherKnown(stored: StoredMeeting): Promise<boolean> {
  return stored.hasGood().catch((error: unknown) => {
    console.warn('Whether there is a good state is not known', error);
    return true;
  });
}

async function repair(doc: Y.Doc, versions: OwnVersions, health: Health): Promise<boolean> {
  const good = await versions.keepForRepair(health.problem);
  const left = repairDocument(doc, good);
  good?.destroy();
  health.check();
  return left.length === 0;
}

function startSession(
  stored: StoredMeeting,
  { host, now }: SyncServices,
  takeBack: (presses: readonly EventId[]) => boolean,
): { parts: Pick<OpenMeeting, 'meeting' | 'saving' | 'undo'>; finish: () => Promise<void> } {
  const { doc } = stored;
  const off = createDisposer();
  const keeper = createSummaryKeeper(stored, doc, now);
  // The backup at quit takes its title and date from the summary.
  off.add(host.onClosing(() => keeper.finish().then(() => true)));

  const mirror = watchMeeting(doc, (next) => {
    const { meta, run } = meeting.getState();
    meeting.setState(next, true);
    // Items that are moved one after the other would have all of the meeting read between any two.
    if (next.meta !== meta || next.run !== run) keeper.changed('soon');
  });
  const meeting = createStore<Meeting>(() => mirror.current);
  off.add(mirror.dispose);
  off.add(preventFreezing(meeting));

  const onUpdate = () => keeper.changed('later');
  doc.on('update', onUpdate);
  off.add(() => doc.off('update', onUpdate));

  const { saving, dispose } = watchSaveState(stored);
  off.add(dispose);

  const undo = openUndo(doc, takeBack, now);
  off.add(undo.dispose);
  off.add(hurryWhenHidden(stored));

  return {
    parts: { meeting, saving, undo },
    finish: async () => {
      off.dispose();
      await keeper.finish();
    },
  };
}
