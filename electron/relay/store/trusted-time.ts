import * as v from 'valibot';
import { CLOCK_LOG, observeClock } from '../../../shared/base/clock-jumps.ts';
import type { Database } from './database.ts';

const STORED = v.fallback(v.nullable(v.pipe(v.string(), v.parseJson(), CLOCK_LOG)), null);
const SAVE = 'INSERT INTO quorum_clock VALUES (1, $1) ON CONFLICT (id) DO UPDATE SET log = $1';

/** The time for retention: `now` without the clock's recent jumps. */
export async function trustedTime(database: Database, now: number): Promise<number> {
  const [row] = await database.read((tx) => tx.query<{ log: string }>('SELECT log FROM quorum_clock'));
  const { log, doubted } = observeClock(v.parse(STORED, row?.log), now);
  try {
    await database.write((tx) => tx.query(SAVE, JSON.stringify(log)));
  } catch (error) {
    // Retention is what frees a full disk.
    if (!database.isDiskFull(error)) throw error;
  }
  return now - doubted;
}
