// The registers of all meetings, live: what is kept beside the documents, without those that were deleted. A change of one
// meeting reads its register alone; those of the others stay the same objects, for screens to tell by.

import { liveQuery } from 'dexie';
import type { Dispose } from '../../shared/base/disposer.ts';
import type { MeetingId } from '../../shared/domain/ids.ts';
import type { MeetingRegister } from '../../shared/domain/registers/register-lines.ts';
import { stampOf } from './derived.ts';
import type { LibraryDb } from './library-db.ts';

export interface AllRegisters {
  /** The latest meeting first; templates are left out. */
  readonly registers: readonly MeetingRegister[];
  /** Meetings that are still to be read, after an update of Quorum or a crash. */
  readonly missing: number;
}

interface Held {
  readonly stamp: string;
  readonly register: MeetingRegister;
}

/** Calls with them now, and whenever they say something else. */
export function watchRegisters(
  db: LibraryDb,
  onChange: (all: AllRegisters) => void,
  onError: (error: unknown) => void,
): Dispose {
  let held: ReadonlyMap<MeetingId, Held> = new Map();
  let told: AllRegisters | null = null;
  const subscription = liveQuery(() => readRegisters(db, held)).subscribe({
    next: ({ read, missing }) => {
      held = read;
      const all = { registers: listed(read), missing };
      if (told && isSame(told, all)) return;
      told = all;
      onChange(all);
    },
    error: onError,
  });
  return () => subscription.unsubscribe();
}

function readRegisters(db: LibraryDb, held: ReadonlyMap<MeetingId, Held>) {
  return db.transaction('r', db.meetings, db.summaries, db.registers, async () => {
    const [meetings, summaries] = await Promise.all([db.meetings.toArray(), db.summaries.toArray()]);
    const stamps = new Map(summaries.map((row) => [row.id, stampOf(row)]));
    const here = meetings.filter(({ deletedAt }) => deletedAt === null);
    const due = here.filter(({ id }) => stamps.get(id) && stamps.get(id) !== held.get(id)?.stamp);
    const rows = await db.registers.bulkGet(due.map(({ id }) => id));
    const lines = new Map(rows.flatMap((row) => (row ? [[row.id, row.register]] : [])));
    const read = new Map<MeetingId, Held>();
    for (const { id, invitedAs = '' } of here) {
      const [stamp, before, now] = [stamps.get(id), held.get(id)?.register, lines.get(id)];
      const register = now ? { ...now, title: now.title || invitedAs, meeting: id } : before;
      if (stamp && register)
        read.set(id, { stamp, register: before && says(before, register) ? before : register });
    }
    return { read, missing: here.length - read.size };
  });
}

/** Most changes of a meeting are words that its register has not. */
function says(a: MeetingRegister, b: MeetingRegister): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}

function listed(held: ReadonlyMap<MeetingId, Held>): readonly MeetingRegister[] {
  return [...held.values()]
    .flatMap(({ register }) => (register.template ? [] : [register]))
    .sort((a, b) => (b.firstDay ?? '').localeCompare(a.firstDay ?? ''));
}

function isSame(a: AllRegisters, b: AllRegisters): boolean {
  return (
    a.missing === b.missing &&
    a.registers.length === b.registers.length &&
    a.registers.every((register, at) => register === b.registers[at])
  );
}
