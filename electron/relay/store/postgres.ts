// PostgreSQL, shared by any number of relays. An advisory lock per room orders its writes.

import pg from 'pg';
import { checkMeta, type Database, type SqlValue, schemaSql, type Work } from './database.ts';
import { openPostgresBus } from './postgres-bus.ts';
import { connectionOf, explainCertificate, refuseClearPassword } from './postgres-tls.ts';

const DISK_FULL = '53100';
const POOL_SIZE = 10;
const LOCK = 'SELECT pg_advisory_xact_lock(hashtextextended($1, 0))';
/** A relay that freezes must not keep a room locked. Set per transaction: PgBouncer refuses it as a startup parameter. */
const IDLE_TIMEOUT = "SET LOCAL idle_in_transaction_session_timeout = '15s'";

/** A broken connection also fails its query, which is where the error is handled. */
function ignore(): void {}

export async function openPostgresStore(url: string): Promise<Database> {
  refuseClearPassword(url);
  const types = new pg.TypeOverrides();
  types.setTypeParser(pg.types.builtins.INT8, Number);
  types.setTypeParser(pg.types.builtins.NUMERIC, Number);
  const config: pg.ClientConfig = {
    ...connectionOf(url),
    application_name: 'quorum-relay',
    types,
    keepAlive: true,
    connectionTimeoutMillis: 10_000,
    query_timeout: 60_000,
  };
  const id = await createSchema(config).catch(explainCertificate);
  const bus = await openPostgresBus(config);
  const pool = new pg.Pool({ ...config, max: POOL_SIZE });
  pool.on('error', ignore).on('connect', (client) => client.on('error', ignore));

  const transact = async <T>(begin: string, work: Work<T>): Promise<T> => {
    const client = await pool.connect();
    try {
      await client.query(`${begin}; ${IDLE_TIMEOUT}`);
      const result = await work({
        query: async <Row>(sql: string, ...values: SqlValue[]) =>
          (await client.query(sql, values)).rows as Row[],
        lock: async (key) => void (await client.query(LOCK, [key])),
        notify: (message) => bus.sendOn(client, [message]),
      });
      await client.query('COMMIT');
      client.release();
      return result;
    } catch (error) {
      // Discarding the connection rolls back, whatever state it is in.
      client.release(true);
      throw error;
    }
  };

  return {
    id,
    durable: true,
    bus,
    read: (work) => transact('BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY', work),
    write: (work) =>
      transact('BEGIN ISOLATION LEVEL READ COMMITTED; SET LOCAL synchronous_commit = on', work),
    isDiskFull: (error) => error instanceof pg.DatabaseError && error.code === DISK_FULL,
    close: async () => void (await Promise.all([bus.close(), pool.end()])),
  };
}

async function createSchema(config: pg.ClientConfig): Promise<string> {
  const client = new pg.Client(config).on('error', ignore);
  try {
    await client.connect();
    await client.query(`BEGIN; ${IDLE_TIMEOUT}`);
    await client.query(LOCK, ['quorum schema']);
    await client.query(schemaSql('BYTEA'));
    const id = checkMeta((await client.query('SELECT * FROM quorum_meta')).rows[0]);
    await client.query('COMMIT');
    return id;
  } finally {
    await client.end();
  }
}
