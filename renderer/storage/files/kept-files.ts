import type { MeetingId } from '../../../shared/domain/ids.ts';
import type { LibraryDb } from '../library-db.ts';
import { readDamaged } from './blobs.ts';

type Bytes = number;

/** Files that came with a meeting, by hash. */
export interface KeptFiles {
  readonly whole: ReadonlyMap<string, Bytes>;
  /** Found to be damaged when they were read. */
  readonly damaged: ReadonlySet<string>;
}

/** Those of `sha256s` that are here. */
export async function readKept(
  db: LibraryDb,
  meeting: MeetingId,
  sha256s: readonly string[],
): Promise<KeptFiles> {
  const [brought, kept, damaged] = await Promise.all([
    db.brought.bulkGet(sha256s.map((sha256) => [meeting, sha256])),
    db.blobs
      .where('[sha256+size]')
      .inAnyRange(
        sha256s.map((sha256) => [
          [sha256, 0],
          [sha256, Number.POSITIVE_INFINITY],
        ]),
      )
      .keys(),
    readDamaged(db),
  ]);
  const own = new Set(brought.map((row) => row?.sha256));
  const here = (kept as unknown as [string, Bytes][]).filter(([sha256]) => own.has(sha256));
  return {
    whole: new Map(here.filter(([sha256]) => !damaged.has(sha256))),
    damaged: new Set(here.flatMap(([sha256]) => (damaged.has(sha256) ? sha256 : []))),
  };
}
