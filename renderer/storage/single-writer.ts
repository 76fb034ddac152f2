// A crash while two write transactions are open in one database can make Chromium take the database for corrupt at the next
// start, and delete it. Transactions whose scopes overlap run one after the other, in all windows and workers.

import type { DBCore, Middleware } from 'dexie';

/** Adds `table` to the scope of every write transaction. */
export function singleWriter(table: string): Middleware<DBCore> {
  return {
    stack: 'dbcore',
    name: 'singleWriter',
    level: -2,
    create: (core) => {
      const exists = core.schema.tables.some(({ name }) => name === table);
      return {
        transaction: (stores, mode, options) =>
          core.transaction(mode === 'readwrite' && exists ? [...stores, table] : stores, mode, options),
      };
    },
  };
}
