// The history of an open meeting on this computer: what is kept of it, and keeping more. Versions come by themselves
// while people write (storage/compaction.ts) and here when the meeting starts and ends, when its minutes are
// published, and when long work apart came together.

import type * as Y from 'yjs';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Dispose } from '../../../shared/base/disposer.ts';
import { checkDocument } from '../../../shared/doc/check-document.ts';
import { dropMovedLines } from '../../../shared/doc/closed/drop-moved-lines.ts';
import { restoreItemOf, restoreVersion } from '../../../shared/doc/restore-version.ts';
import { checkVersion, upgrade } from '../../../shared/doc/upgrade.ts';
import type { ItemId, NewId } from '../../../shared/domain/ids.ts';
import type { Meeting } from '../../../shared/domain/meeting.ts';
import type { RunEvent } from '../../../shared/domain/run/run-event.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { message, UserError } from '../../../shared/i18n/message.ts';
import type { Library } from '../../storage/library.ts';
import type { StoredMeeting } from '../../storage/log/stored-meeting.ts';
import type { VersionFacts } from '../../storage/versions/version-policy.ts';
import type { Version } from '../../storage/versions/versions.ts';
import type { MeetingSync } from '../sync-types.ts';
import { whenIdle } from '../when-idle.ts';
import type { Undo, UndoStep } from './undo.ts';

export type { Version, VersionFacts };

export interface Versions {
  /** Latest first; `null` until it was read for the first time. */
  readonly list: StoreApi<{ readonly versions: readonly Version[] | null }>;
  /** Makes the versions that are due and reads the list anew. Rejects when the storage does not answer. */
  refresh(): Promise<void>;
  /**
   * Keeps the meeting as it is now, with the reason. Resolves when it is on the disk; rejects, with a reason for the
   * user, when it is not. A state that is kept already is not kept twice.
   */
  keep(why: VersionFacts['why'], name?: string): Promise<void>;
  /** A document of its own, the caller's to destroy. Rejects, with a reason for the user, where it cannot be read. */
  read(version: string): Promise<Y.Doc>;
  /**
   * Makes the meeting, or one item of it, read as it did, as an edit that others get; what is there now is kept first.
   * Resolves with the step that takes it back, `null` where nothing differs. Rejects, with a reason for the user; then
   * nothing is changed.
   */
  restore(version: string, item?: ItemId): Promise<UndoStep | null>;
  /** Waits until the versions and the log are rid of erased text. Rejects, with a reason for the user, if they are not. */
  erased(): Promise<void>;
}

export interface OwnVersions extends Versions {
  /** Keeps the document and its last good state, which is the caller's to destroy. `reason` is for people. */
  keepForRepair(reason: string): Promise<Y.Doc | null>;
  keepBeforeMerge(): void;
  dispose: Dispose;
}

export interface VersionsOptions {
  readonly library: Pick<Library, 'versions' | 'readVersion'>;
  readonly stored: StoredMeeting;
  readonly meeting: StoreApi<Meeting>;
  readonly undo: Pick<Undo, 'last'>;
  readonly merges: MeetingSync['merges'];
  readonly newId: NewId;
  /** The clock that presses are made by. */
  readonly now: () => Instant;
  readonly myName: () => string;
}

/** Milliseconds after which a press is history: who hears of it then has not the meeting as it was. */
const JUST_NOW = 60_000;

export function openVersions(options: VersionsOptions): OwnVersions {
  const { library, stored, meeting, undo, merges, newId, now, myName } = options;
  const list = createStore<{ readonly versions: readonly Version[] | null }>(() => ({ versions: null }));
  let ended = false;

  async function read(): Promise<void> {
    const versions = await library.versions(stored.id);
    list.setState({ versions });
  }

  async function keep(why: VersionFacts['why'], name = '', by = myName()): Promise<void> {
    await stored.keepVersion({ why, name, by });
    await read();
  }

  async function readVersion(version: string): Promise<Y.Doc> {
    const doc = await library.readVersion(version);
    dropMovedLines(doc, stored.doc);
    return doc;
  }

  async function restore(version: string, item?: ItemId): Promise<UndoStep | null> {
    const source = await readVersion(version);
    try {
      if (checkVersion(source) === 'newer' || checkDocument(source).length > 0)
        throw new UserError(message('history.restore.unsupported'));
      upgrade(source);
      await keep('restore');
      const before = undo.last();
      if (item === undefined) restoreVersion(stored.doc, source, newId);
      else if (!restoreItemOf(stored.doc, source, item, newId))
        throw new UserError(message('history.restore.noItem'));
      const step = undo.last();
      return step === before ? null : step;
    } finally {
      source.destroy();
    }
  }

  /** Nobody waits for it, and the log holds everything: the next one that comes by itself is not far. */
  function keepSoon(why: VersionFacts['why'], by: string, name = ''): void {
    whenIdle(() => {
      if (!ended) keep(why, name, by).catch(console.warn);
    });
  }

  const offRun = watchRun(meeting, ({ type, at, by }) => {
    if (now() - at <= JUST_NOW) keepSoon(type, by);
  });
  const offPublished = meeting.subscribe(({ publications }, before) => {
    const latest = publications.at(-1);
    const isNew = publications.length > before.publications.length;
    if (latest && isNew && now() - latest.at <= JUST_NOW)
      keepSoon('published', latest.by, publishedName(latest.number ?? publications.length));
  });
  const offMerges = merges.subscribe(({ merges: all }) => {
    if (all.at(-1)?.worthAStrip) keepSoon('merged', '');
  });

  return {
    list,
    refresh: async () => {
      await read();
      await stored.makeVersions();
      await read();
    },
    keep,
    read: readVersion,
    restore,
    erased: async () => {
      if (!(await stored.erased())) throw new UserError(message('history.erase.notStored'));
      await read();
    },
    keepBeforeMerge: () => void stored.keepBeforeMerge().then(read).catch(console.warn),
    keepForRepair: async (reason) => {
      const good = await stored.keepVersions(reason);
      await read();
      return good;
    },
    dispose: () => {
      ended = true;
      offRun();
      offPublished();
      offMerges();
    },
  };
}

/** What a published version of the minutes is called in history. */
export function publishedName(version: number): string {
  // i18n-ignore: stored, and looked up by this name; History translates it
  return `version ${version}`;
}

type Moment = RunEvent & { readonly type: 'start' | 'end' };

/** Calls when the meeting starts and when its day ends, whoever pressed; not when such a press is taken back. */
function watchRun(meeting: StoreApi<Meeting>, onMoment: (press: Moment) => void): Dispose {
  return meeting.subscribe(({ run }, before) => {
    if (run === before.run) return;
    const known = new Set(before.run.map(({ id }) => id));
    const press = run.findLast(
      (event): event is Moment => !known.has(event.id) && (event.type === 'start' || event.type === 'end'),
    );
    if (press) onMoment(press);
  });
}
