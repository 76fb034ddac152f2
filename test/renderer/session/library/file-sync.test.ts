import fc from 'fast-check';
import { strToU8, unzipSync, zipSync } from 'fflate';
import { beforeEach, expect, test } from 'vitest';
import * as Y from 'yjs';
import { applyHistory } from '../../../../renderer/session/library/file-sync/apply-history.ts';
import {
  type HistorySource,
  historyEntries,
} from '../../../../renderer/session/library/file-sync/export-history.ts';
import {
  canAdopt,
  findExisting,
  mergeHistory,
} from '../../../../renderer/session/library/file-sync/merge-bundle.ts';
import { derive } from '../../../../renderer/storage/lists/derived.ts';
import { ok } from '../../../../shared/base/result.ts';
import { attachPasted } from '../../../../shared/doc/commands/attachments.ts';
import { addBlock } from '../../../../shared/doc/commands/blocks.ts';
import { addDay } from '../../../../shared/doc/commands/days.ts';
import { addItem, editItem, removeItem } from '../../../../shared/doc/commands/items.ts';
import { editMeta } from '../../../../shared/doc/commands/meeting.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { metaOf } from '../../../../shared/doc/schema.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { type Bundle, readBundle } from '../../../../shared/import/bundle.ts';
import { withoutConfidential } from '../../../../shared/publish/without-confidential.ts';
import { writeBundle } from '../../../../shared/publish/write-bundle.ts';
import { mutationsOf } from '../../../relay/support/messages.ts';
import { date, present } from '../../../shared/doc/peers.ts';
import { ME, newId, startTestSession, testPage } from '../test-session.ts';

beforeEach(() => void testPage());

async function bundleOf(source: HistorySource, editJson = (json: string): string => json): Promise<Bundle> {
  const record = readRecord(source.doc);
  const entries = unzipSync(writeBundle(record, new Map()));
  entries['meeting.json'] = strToU8(editJson(new TextDecoder().decode(entries['meeting.json'])));
  for (const { path, bytes } of historyEntries(source, record)) entries[path] = await bytes.bytes();
  const bundle = readBundle(zipSync(entries));
  if (!bundle.ok) throw new Error(bundle.error.message);
  return bundle.value;
}

/** An open meeting with one item, and a colleague's copy of it. */
async function start() {
  const session = await startTestSession();
  const mine = await session.open();
  const block = present(addBlock(mine.doc, newId, addDay(mine.doc, newId, { date: date('2026-03-10') }), {}));
  const item = present(addItem(mine.doc, newId, block, { title: 'Budget' }));
  const theirs = { id: mine.id, doc: new Y.Doc() };
  Y.applyUpdate(theirs.doc, Y.encodeStateAsUpdate(mine.doc));
  const merge = (state: Uint8Array) =>
    mergeHistory({ ...session, newId, me: ME }, { meeting: mine.id, state });
  return { ...session, mine, theirs, block, item, merge };
}

test('a file merges into its meeting once, keeping both sides and a version of before', async () => {
  const { library, id, mine, theirs, block, item, merge } = await start();
  editItem(mine.doc, item, { title: 'Budget 2027' });
  addItem(theirs.doc, newId, block, { title: 'Hiring' });
  await mine.dispose();
  await library.remove(id);
  const { state } = present((await findExisting(library, await bundleOf(theirs)))?.history ?? null);
  expect([await merge(state), await merge(state)]).toEqual([ok('changed'), ok('unchanged')]);
  expect(agendaItems((await library.read(id)).days).map(({ title }) => title)).toEqual([
    'Budget 2027',
    'Hiring',
  ]);
  const before = await library.readVersion((await library.versions(id))[0]?.id ?? '');
  expect(agendaItems(readRecord(before).days)).toHaveLength(1);
});

test('an edited meeting.json voids the history, and the meeting is still recognised', async () => {
  const { library, id, theirs } = await start();
  const bundle = await bundleOf(theirs, (json) => json.replace('Budget', 'Edited'));
  expect(await findExisting(library, bundle)).toEqual({ id, title: 'Planning', history: null });
  const namesake = await bundleOf(theirs, (json) => json.replace(/"createdAt": \d+/, '"createdAt": 5'));
  expect(await findExisting(library, namesake)).toBeNull();
});

test('a new meeting takes the history only if its id is free and it matches the preview', async () => {
  const { library, id, mine, theirs } = await start();
  const { record, history = null } = await bundleOf(theirs);
  expect(await canAdopt(library, present(history), record)).toBe(false);
  await mine.dispose();
  await library.purge(id);
  expect(await canAdopt(library, present(history), record)).toBe(true);
  expect(await canAdopt(library, present(history), { ...record, days: [] })).toBe(false);
});

test('the history of a file from 0.8.0, which lists a deleted picture, is taken, and keeps its bytes in use', async () => {
  const { library, id, mine, theirs, item } = await start();
  const sha256 = 'e'.repeat(64);
  attachPasted(
    theirs.doc,
    newId,
    [{ name: 'a.png', type: '', author: '', date: null, size: 3, sha256 }],
    item,
  );
  const { record, history = null } = await bundleOf(theirs);
  await mine.dispose();
  await library.purge(id);
  const { attachments } = readMeeting(theirs.doc);
  expect(await canAdopt(library, present(history), { ...record, attachments })).toBe(true);
  expect(derive(id, theirs.doc, 1 as Instant).files).toEqual([sha256]);
});

test('no history goes with a redacted copy, and none holds a deleted confidential item', async () => {
  const { mine, item } = await start();
  editItem(mine.doc, item, { confidential: true });
  expect(historyEntries(mine, readRecord(mine.doc))).toHaveLength(1);
  expect(historyEntries(mine, withoutConfidential(readRecord(mine.doc)))).toEqual([]);
  removeItem(mine.doc, item);
  expect(Buffer.from(present((await bundleOf(mine)).history ?? null).state).includes('Budget')).toBe(false);
});

test('text that is kept only for undo stays out of the file', async () => {
  const { mine } = await start();
  editMeta(mine.doc, { title: 'Renamed' });
  expect(Buffer.from(Y.encodeStateAsUpdate(mine.doc)).includes('Planning')).toBe(true);
  expect(Buffer.from(present((await bundleOf(mine)).history ?? null).state).includes('Planning')).toBe(false);
});

test('damaged, unrelated and newer histories leave the meeting as it was', async () => {
  const { library, id, mine, theirs, merge } = await start();
  await mine.dispose();
  const before = await library.read(id);
  const unrelated = new Y.Doc();
  writeRecord(unrelated, before);
  const problemOf = async (state: Uint8Array) => JSON.stringify(await merge(state));
  expect(await problemOf(Y.encodeStateAsUpdate(theirs.doc).subarray(0, 90))).toContain('damaged');
  expect(await problemOf(Y.encodeStateAsUpdate(unrelated))).toContain('in common');
  metaOf(theirs.doc).set('schema', 99);
  expect(await problemOf(Y.encodeStateAsUpdate(theirs.doc))).toContain('newer Quorum');
  expect(await library.read(id)).toEqual(before);
});

test('a fuzzed history is refused or gives a readable meeting', async () => {
  const { theirs } = await start();
  const property = fc.property(mutationsOf([Y.encodeStateAsUpdate(theirs.doc)]), (state) => {
    const doc = new Y.Doc();
    return applyHistory(doc, state) !== 'changed' || typeof readRecord(doc).meta.title === 'string';
  });
  fc.assert(property, { seed: 1, numRuns: 1_500 });
});
