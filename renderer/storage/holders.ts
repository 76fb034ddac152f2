// Every place in which this device holds a meeting's words, and what erasing and purging do there. Each step rejects unless
// it is done, and may be repeated.

import type { Table } from 'dexie';
import type * as Y from 'yjs';
import type { MeetingId } from '../../shared/domain/ids.ts';
import type { Instant } from '../../shared/domain/time.ts';
import { forgetEntries } from './kept-entries.ts';
import type { LibraryDb } from './library-db.ts';
import { deleteDerived } from './lists/derived.ts';
import { refreshIndex } from './lists/meeting-index.ts';
import type { Compactor } from './log/compactor.ts';
import { eraseFromEntries } from './log/erase-drafts.ts';
import { COMPACT_AT } from './log/stored-meeting.ts';
import { dropJournals, replayJournals } from './log/unload-journal.ts';
import { forgetOldTitle, purgeDocument } from './meeting-rows.ts';
import type { AbandonedLibraries } from './safety/abandoned.ts';
import type { SafetyCopies } from './safety/safety-copies.ts';
import { purgeSettings } from './settings.ts';

export interface Purge {
  readonly db: LibraryDb;
  readonly id: MeetingId;
  readonly copies: SafetyCopies;
  readonly abandoned: AbandonedLibraries;
  /** Empties a folder of copies that the desktop app made for other apps. It does not know which meeting a copy is from. */
  readonly removeHandedOut?: ((folder: 'mail' | 'opened') => Promise<unknown>) | undefined;
}

export interface Erasure extends Purge {
  /** The meeting after the erasure. It is in the log already. */
  readonly doc: Y.Doc;
  /** False when an earlier attempt is repeated. */
  readonly isNew: boolean;
  readonly compactor: Compactor;
  readonly now: Instant;
}

type TableName = {
  [K in keyof LibraryDb]: LibraryDb[K] extends Pick<Table, 'bulkPut'> ? K : never;
}[keyof LibraryDb];

/** A step, or the reason why none is taken. */
type Step<Context> = ((context: Context) => unknown) | { readonly reason: string };

interface Holder {
  /** Holders that have tables are purged in one transaction, after all others. */
  readonly tables?: readonly TableName[];
  readonly erase: Step<Erasure>;
  readonly purge: Step<Purge>;
}

/** In the order of their steps. */
const HOLDERS = {
  entries: {
    erase: ({ db, id, doc, isNew }) => eraseFromEntries(db, id, doc, isNew),
    purge: ({ id }) => forgetEntries(id),
  },
  lostValues: {
    erase: ({ db, id }) => db.settings.delete(`lostValues.${id}`),
    purge: { reason: 'They are among the settings of the meeting.' },
  },
  // Before the summary is purged, which names the meeting's series.
  settings: {
    tables: ['settings'],
    erase: ({ db, id, doc }) => forgetOldTitle(db, id, doc),
    purge: ({ db, id }) => purgeSettings(db, id),
  },
  // It may have another window's unsaved words, so it goes into the log before that is rewritten.
  journal: {
    erase: ({ db, id, now }) => replayJournals(db, now, id),
    purge: ({ db, id }) => dropJournals(db.name, id),
  },
  document: {
    tables: ['meetings', 'updates', 'snapshots', 'snapshotBytes', 'kept', 'keptBytes', 'damaged'],
    erase: async ({ id, compactor }) => {
      const outcome = await compactor(id, { minRows: COMPACT_AT, erase: true });
      if (outcome !== 'compacted') throw new Error(`The log was not rewritten: ${outcome}`);
    },
    purge: ({ db, id }) => purgeDocument(db, id),
  },
  caches: {
    tables: ['summaries', 'registers', 'passages'],
    erase: ({ db, id }) => refreshIndex(db, [id]),
    purge: ({ db, id }) => deleteDerived(db, id),
  },
  files: {
    tables: ['blobs', 'brought', 'pieces'],
    erase: { reason: 'An attached file is never changed, as the dialog says.' },
    // Meetings share a file's bytes, which `sweepBlobs` deletes when none lists it.
    purge: ({ db, id }) => db.brought.where('[meeting+sha256]').between([id, ''], [id, '\uffff']).delete(),
  },
  safetyCopies: {
    erase: async ({ copies }) => {
      if (!(await copies.refresh())) throw new Error('The safety copy was not replaced');
    },
    purge: ({ copies, id }) => copies.remove(id),
  },
  abandonedCopies: {
    erase: async ({ abandoned, copies, id }) => abandoned.removeCopies(id, () => copies.has(id)),
    purge: ({ abandoned, id }) => abandoned.removeCopies(id),
  },
  abandonedDatabases: {
    erase: {
      reason: 'It may hold the only copy of something. The dialog names it, and offers to delete it.',
    },
    purge: { reason: 'It is only ever deleted as a whole, when the user asks.' },
  },
  emails: {
    erase: ({ removeHandedOut }) => removeHandedOut?.('mail'),
    purge: ({ removeHandedOut }) => removeHandedOut?.('mail'),
  },
  openedFiles: {
    erase: { reason: 'They are copies of attached files, which are never changed.' },
    purge: ({ removeHandedOut }) => removeHandedOut?.('opened'),
  },
  backups: {
    erase: { reason: 'They restore an earlier state, as the dialog says.' },
    purge: { reason: 'They restore a meeting that was deleted by mistake. The user can delete them.' },
  },
  markdownFolder: {
    erase: { reason: 'It is rewritten after each change, and has its own notice for a file that was not.' },
    purge: { reason: 'It deletes the files of a deleted or purged meeting itself, unless they were edited.' },
  },
} as const satisfies Record<string, Holder>;

type Listed = Extract<(typeof HOLDERS)[keyof typeof HOLDERS], { tables: unknown }>['tables'][number];

/** This does not compile while a table of `LibraryDb` is in no holder. */
const holders: [TableName] extends [Listed] ? readonly Holder[] : never = Object.values(HOLDERS);

const take = <Context>(step: Step<Context>, context: Context): unknown =>
  typeof step === 'function' && step(context);

/** Rejects unless every holder has confirmed. One that fails does not stop the others. */
export async function eraseEverywhere(erasure: Erasure): Promise<void> {
  const errors: unknown[] = [];
  for (const { erase } of holders) {
    try {
      await take(erase, erasure);
    } catch (error) {
      errors.push(error);
    }
  }
  if (errors.length > 0) throw new AggregateError(errors, errors.join('; '));
}

/** The database goes last, so that a meeting which could not be purged everywhere is still listed, and is purged again. */
export function purgeEverywhere(context: Purge): Promise<void> {
  const { db, id, copies } = context;
  return copies.whileAlone(async () => {
    for (const { tables, purge } of holders) if (!tables) await take(purge, context);
    await db.transaction(
      'rw',
      holders.flatMap(({ tables = [] }) => tables),
      async () => {
        for (const { tables, purge } of holders) if (tables) await take(purge, context);
      },
    );
    // Plain HTTP has no locks, so a copy may have been stored meanwhile.
    await copies.remove(id);
  });
}
