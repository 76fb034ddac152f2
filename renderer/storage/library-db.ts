// The tables of the library on this computer, and their versions. Knows what a row is, not what it means to save one.
// `meetings` and the update log are the truth; `summaries`, `registers` and `passages` can be rebuilt from them at any time.

import { Dexie, type Table, type Transaction } from 'dexie';
import type { MeetingId } from '../../shared/domain/ids.ts';
import type { MeetingRegister } from '../../shared/domain/registers/register-lines.ts';
import type { Passage } from '../../shared/domain/search/passages.ts';
import type { Instant } from '../../shared/domain/time.ts';
import { GuardedDb } from './guarded-db.ts';
import { NO_VAULT, type SettingsVault } from './keys/settings-vault.ts';
import type { MeetingFacts } from './lists/meeting-summary.ts';
import { singleWriter } from './single-writer.ts';
import type { SnapshotKind, VersionFacts } from './versions/version-policy.ts';

/** A meeting that is kept here. What a list shows of it is in `summaries`. */
export interface MeetingRow {
  readonly id: MeetingId;
  readonly createdAt: Instant;
  readonly deletedAt: Instant | null;
  /** The title in the invite, of a meeting that came from others: what lists show until it has one of its own. */
  readonly invitedAs?: string;
  /** How many erasures its log and versions have followed (log/erase-stored.ts). */
  readonly erasures?: number;
}

/** Something derived from a meeting (derived.ts), as of log row `through`. */
interface DerivedRow {
  readonly id: MeetingId;
  readonly through: number;
  /** DERIVED_FORM of the app that made it; those made before there was one have none. */
  readonly form?: number;
}

/** A cached list entry. */
export interface SummaryRow extends DerivedRow {
  /** Without what an older Quorum did not keep yet. */
  readonly summary: Omit<MeetingFacts, 'template'> & Partial<Pick<MeetingFacts, 'template'>>;
  /** Content hashes of the files that it lists. */
  readonly files?: readonly string[];
}

/** Its action items and decisions. */
export interface RegisterRow extends DerivedRow {
  readonly register: Omit<MeetingRegister, 'meeting'>;
}

/** What search looks through. */
export interface PassagesRow extends DerivedRow {
  readonly passages: readonly Passage[];
}

/** One write of the update log: a Yjs update (v1), of one edit or of all that collected during the write before. */
export interface UpdateRow {
  /** Given by the database; grows in the order in which writes are committed, in all tabs together. */
  readonly seq?: number;
  readonly meeting: MeetingId;
  readonly at: Instant;
  readonly bytes: Uint8Array;
  readonly crc: number;
}

/** A copy of the whole document as of log row `through`; its bytes are in `snapshotBytes`. */
export interface SnapshotRow {
  readonly id?: number;
  readonly meeting: MeetingId;
  readonly through: number;
  readonly kind: SnapshotKind;
  /** When the last change in it was made. */
  readonly at: Instant;
  /** 1 once it was read back and found equal. Others are remains of an interrupted compaction. */
  readonly verified: 0 | 1;
  /** Log rows up to this one may be gone; later ones were still there when this was verified. */
  readonly floor: number;
  readonly size: number;
  readonly crc: number;
  /** 0 where the document in it was spoilt or empty (last-good.ts). Not said of those made before this was looked at. */
  readonly good?: 0 | 1;
  /** Its Yjs state vector, which tells who wrote since another. Not known of those made before there was history. */
  readonly vector?: Uint8Array;
  /** Content hashes of the files that it lists. */
  readonly files?: readonly string[];
  /** Why it is kept as a version, where it was kept on purpose. */
  readonly version?: VersionFacts;
}

/** Apart from `snapshots`, so that lists read no documents and marking one as verified does not write it anew. */
export interface SnapshotBytesRow {
  readonly id: number;
  /** Yjs update v2. */
  readonly bytes: Uint8Array;
}

/** Bytes that could not be read, kept as they were found. */
export interface DamagedRow {
  readonly id?: number;
  readonly meeting: MeetingId;
  readonly source: 'update' | 'snapshot';
  readonly key: number;
  readonly at: Instant;
  readonly foundAt: Instant;
  readonly bytes: Uint8Array;
}

/** A state of a meeting that was kept because another took its place: around a repair, or before a merge or upgrade. */
export interface KeptRow {
  readonly id?: number;
  readonly meeting: MeetingId;
  readonly state: 'spoilt' | 'good' | 'before-merge' | 'before-upgrade';
  /** When it was kept. */
  readonly keptAt: Instant;
  /** The last change in it. */
  readonly at: Instant;
  /** What was wrong, in words for people: of the meeting, also where this is the good state. */
  readonly reason: string;
  readonly size: number;
  readonly crc: number;
  /** Content hashes of the files that it lists. */
  readonly files?: readonly string[];
}

/** A Blob stays on the disk until it is read. Arrays come from an older Quorum, or from `writeBytes` (files/blobs.ts). */
export type FileBytes = Blob | Uint8Array<ArrayBuffer>;

export interface BlobRow {
  readonly sha256: string;
  readonly size: number;
  readonly type: string;
  readonly bytes: FileBytes;
}

/** A file that came here with a meeting (files/meeting-files.ts). */
export interface BroughtRow {
  readonly meeting: MeetingId;
  readonly sha256: string;
}

/** A piece of a file that is on its way here (file-pieces.ts). `sha256` is that of the piece, `file` that of the file. */
export interface PieceRow {
  readonly file: string;
  readonly index: number;
  readonly sha256: string;
  readonly at: Instant;
  readonly bytes: FileBytes;
}

export interface SettingRow {
  readonly key: string;
  readonly value: unknown;
}

/** Where the database lives; tests pass their own. */
export interface DatabasePlace {
  readonly name?: string;
  readonly indexedDB?: IDBFactory;
  readonly IDBKeyRange?: typeof IDBKeyRange;
}

export interface DatabaseOptions extends DatabasePlace {
  readonly vault?: SettingsVault | undefined;
}

export const DATABASE_NAME = 'quorum';
/** Goes up with each change of the tables below. What a version made stays readable: older ones are never edited. */
const SCHEMA = 6;

export class LibraryDb extends GuardedDb {
  declare readonly meetings: Table<MeetingRow, MeetingId>;
  declare readonly summaries: Table<SummaryRow, MeetingId>;
  declare readonly registers: Table<RegisterRow, MeetingId>;
  declare readonly passages: Table<PassagesRow, MeetingId>;
  declare readonly updates: Table<UpdateRow, number>;
  declare readonly snapshots: Table<SnapshotRow, number>;
  declare readonly snapshotBytes: Table<SnapshotBytesRow, number>;
  declare readonly kept: Table<KeptRow, number>;
  declare readonly keptBytes: Table<SnapshotBytesRow, number>;
  declare readonly damaged: Table<DamagedRow, number>;
  declare readonly blobs: Table<BlobRow, string>;
  declare readonly brought: Table<BroughtRow, [meeting: MeetingId, sha256: string]>;
  declare readonly pieces: Table<PieceRow, [file: string, index: number, sha256: string]>;
  declare readonly settings: Table<SettingRow, string>;
  /** Rows of `settings` that hold keys are read and written through this. */
  readonly vault: SettingsVault;

  constructor({ name = DATABASE_NAME, vault = NO_VAULT, ...place }: DatabaseOptions = {}) {
    // Strict: a transaction is complete when the system says that the bytes are on the disk, not when they are on
    // their way there. That costs a few milliseconds a write, which typing never waits for.
    super(name, { ...place, chromeTransactionDurability: 'strict', cache: 'disabled' });
    this.vault = vault;
    this.version(1).stores({
      meetings: 'id',
      summaries: 'id',
      updates: '++seq, [meeting+seq]',
      snapshots: '++id, [meeting+through]',
      snapshotBytes: 'id',
      damaged: '++id, meeting',
      blobs: 'sha256',
      settings: 'key',
    });
    this.version(2).stores({ kept: '++id, meeting', keptBytes: 'id' });
    this.version(3).stores({ registers: 'id', passages: 'id' });
    this.version(4).stores({ pieces: '[file+index+sha256], at' });
    this.version(5).stores({ brought: '[meeting+sha256], sha256' }).upgrade(guessBrought);
    this.use(singleWriter('brought'));
    // Sizes are read without the files.
    this.version(SCHEMA).stores({ blobs: 'sha256, [sha256+size]' });
    // When a newer app in another window upgrades the library, Dexie closes this connection. By itself it would then
    // open the newer tables and write rows of the old kind into them.
    this.on(
      'ready',
      () => {
        // IndexedDB counts in tenths of Dexie's versions.
        if (this.backendDB().version > SCHEMA * 10) throw new Dexie.VersionError('Library of a newer app');
      },
      true,
    );
  }
}

/** Until then it was not noted with which meeting a file came: all that list it keep it. */
async function guessBrought(tables: Transaction): Promise<void> {
  const [summaries, snapshots, kept] = await Promise.all([
    tables.table<SummaryRow>('summaries').toArray(),
    tables.table<SnapshotRow>('snapshots').toArray(),
    tables.table<KeptRow>('kept').toArray(),
  ]);
  const lists = [...summaries.map(({ id, files }) => ({ meeting: id, files })), ...snapshots, ...kept];
  const rows = lists.flatMap(({ meeting, files = [] }) => files.map((sha256) => ({ meeting, sha256 })));
  await tables.table<BroughtRow>('brought').bulkPut(rows);
}

/** Log rows of `meeting` after row `seq`, oldest first. */
export function rowsAfter(db: LibraryDb, meeting: MeetingId, seq: number) {
  return db.updates
    .where('[meeting+seq]')
    .between([meeting, seq], [meeting, Number.POSITIVE_INFINITY], false, true);
}

/** Snapshots of `meeting` from row `through` on, oldest first. */
export function snapshotsFrom(db: LibraryDb, meeting: MeetingId, through = 0) {
  return db.snapshots
    .where('[meeting+through]')
    .between([meeting, through], [meeting, Number.POSITIVE_INFINITY], true, true);
}
