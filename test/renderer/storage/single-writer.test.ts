import { IDBFactory, IDBKeyRange } from 'fake-indexeddb';
import { expect, test } from 'vitest';
import { LibraryDb } from '../../../renderer/storage/library-db.ts';

test('all write transactions share a table, so no two are ever open at once', async () => {
  const db = new LibraryDb({ indexedDB: new IDBFactory(), IDBKeyRange });
  const scopeOf = (mode: 'r' | 'rw', table: string) =>
    db.transaction(mode, table, ({ idbtrans }) => [...idbtrans.objectStoreNames]);
  for (const { name } of db.tables) expect(await scopeOf('rw', name)).toContain('brought');
  expect(await scopeOf('r', 'settings')).toEqual(['settings']);
  db.close();
});
