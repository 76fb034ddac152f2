import { IDBFactory, IDBKeyRange } from 'fake-indexeddb';
import { expect, test } from 'vitest';
import {
  archiveEntries,
  importArchive,
} from '../../../../renderer/features/import/archive/import-archive.ts';
import type { Services } from '../../../../renderer/session/services.tsx';
import { openLibrary } from '../../../../renderer/storage/library.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { documentBytes, importDocument } from '../../../shared/import/documents.ts';
import { countingIds, NOW } from '../../../shared/import/import-fixture.ts';

test('a cancelled archive leaves no meeting behind', async () => {
  const source = { name: 'a.md', bytes: documentBytes('08-rolling-notes.md') };
  const entries = archiveEntries([
    { source, result: { ok: true, value: await importDocument(source.name, source.bytes) } },
  ]);
  const library = await openLibrary({
    indexedDB: new IDBFactory(),
    IDBKeyRange,
    newId: countingIds(),
    now: () => NOW,
  });
  const services = { library, newId: countingIds('m') } as Services;
  const control = new AbortController();
  const options = {
    series: 'Garden',
    timeZone: null,
    signal: control.signal,
    onProgress: (done: number) => done === 2 && control.abort(),
  };

  expect(await importArchive(services, entries.slice(0, 1), options)).toEqual(['m-1']);
  await expect(importArchive(services, entries, options)).rejects.toThrow(/abort/);

  expect((await library.read('m-1' as MeetingId)).meta.series).toBe('Garden');
  for (const id of ['m-2', 'm-3', 'm-4'])
    await expect(library.read(id as MeetingId)).rejects.toThrow('not on this device');
  library.close();
});
