import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import type { LibraryDb } from '../../../../renderer/storage/library-db.ts';
import { compact } from '../../../../renderer/storage/log/compaction.ts';
import {
  EDITED_EVERY,
  keptSnapshots,
  MOMENTS_KEPT,
  type VersionFacts,
} from '../../../../renderer/storage/versions/version-policy.ts';
import { listVersions, readVersion, thinVersions } from '../../../../renderer/storage/versions/versions.ts';
import type { Instant } from '../../../../shared/domain/time.ts';
import { MEETING, openTestDb, openTestMeeting, refuseWrites, storedText, writeRows } from '../test-db.ts';

const MINUTE = 60_000;
/** Days are local and hours are UTC's, so this is a local morning on a full UTC hour, also in India. */
const START = new Date(2026, 2, 10, 9).setUTCMinutes(0);
const later = (minutes: number) => (START + minutes * MINUTE) as Instant;
const facts = (why: VersionFacts['why'], name = ''): VersionFacts => ({ why, name, by: 'Ines' });
const due = { minRows: Number.POSITIVE_INFINITY };

async function said(db: LibraryDb): Promise<readonly string[]> {
  const versions = await listVersions(db, MEETING);
  const texts = versions.map(async ({ id, why, name }) => {
    const doc = await readVersion(db, id);
    return `${name || why}: ${doc.getText('t')}`;
  });
  return Promise.all(texts);
}

describe('versions of a meeting', () => {
  test('are kept on purpose, with who and why, and read without touching the meeting', async () => {
    const db = await openTestDb();
    const meeting = await openTestMeeting(db);
    meeting.doc.getText('t').insert(0, 'one');
    await meeting.keepVersion(facts('start'));
    meeting.doc.getText('t').insert(3, ' two');
    await meeting.keepVersion(facts('named', 'Before the vote'));
    meeting.doc.getText('t').delete(0, 7);
    await meeting.settled();
    expect(await said(db)).toEqual(['Before the vote: one two', 'start: one']);
    expect((await listVersions(db, MEETING))[0]).toMatchObject({ why: 'named', by: 'Ines' });
    expect(await storedText(db)).toBe('');
  });

  test('are not kept twice while nothing changes, unless they get a name', async () => {
    const db = await openTestDb();
    const meeting = await openTestMeeting(db);
    meeting.doc.getText('t').insert(0, 'one');
    for (const why of ['start', 'end', 'restore', 'published', 'published'] as const)
      await meeting.keepVersion(facts(why));
    await meeting.keepVersion(facts('named', 'Agreed'));
    await meeting.keepVersion(facts('restore'));
    expect((await said(db)).toSorted()).toEqual(['Agreed: one', 'published: one', 'start: one']);
  });

  test('are made by themselves every so often while people write, and before a pause', async () => {
    const db = await openTestDb();
    const doc = await writeRows(db, ['a', 'b', 'c', 'd'], (index) => later(index * 10));
    await compact(db, MEETING, due);
    expect(await said(db)).toEqual(['edited: ab']);
    await writeRows(db, ['e', 'f'], (index) => later(200 + index), doc);
    await compact(db, MEETING, due);
    expect(await said(db)).toEqual(['edited: abcd', 'edited: ab']);
    await compact(db, MEETING, due);
    expect(await storedText(db)).toBe('abcdef');
  });

  test('are made however often the log is compacted before the first of them', async () => {
    const db = await openTestDb();
    await db.meetings.add({ id: MEETING, createdAt: later(0), deletedAt: null });
    const doc = new Y.Doc();
    for (const [index, text] of ['a', 'b', 'c', 'd', 'e'].entries()) {
      await writeRows(db, [text], () => later(index * 6), doc);
      await compact(db, MEETING, { minRows: 1 });
    }
    expect(await said(db)).toEqual(['edited: abc']);
  });

  test('are refused with a reason while the disk is', async () => {
    const db = await openTestDb();
    const meeting = await openTestMeeting(db);
    meeting.doc.getText('t').insert(0, 'one');
    await meeting.settled();
    const restore = refuseWrites('QuotaExceededError');
    meeting.doc.getText('t').insert(0, 'two');
    await expect(meeting.keepVersion(facts('named', 'Now'))).rejects.toThrow(/disk is full/);
    restore();
    meeting.retry();
    await meeting.keepVersion(facts('named', 'Now'));
    expect(await said(db)).toEqual(['Now: twoone']);
  });

  test('let a meeting open from them when the newest snapshot is damaged', async () => {
    const db = await openTestDb();
    const meeting = await openTestMeeting(db);
    meeting.doc.getText('t').insert(0, 'one');
    await meeting.keepVersion(facts('named', 'A'));
    meeting.doc.getText('t').insert(3, ' two');
    await meeting.keepVersion(facts('named', 'B'));
    const last = await db.snapshotBytes.toCollection().last();
    await db.snapshotBytes.update(last?.id ?? 0, { bytes: Y.encodeStateAsUpdateV2(new Y.Doc()) });
    expect(await storedText(db)).toBe('one two');
  });
});

test('a compaction that is cut short twice, weeks apart, leaves the meeting whole', async () => {
  const db = await openTestDb();
  db.snapshots.hook('creating', (_key, { kind }) => {
    if (kind === 'rolling') throw new Error('the window was closed');
  });
  const doc = await writeRows(db, ['a', 'b'], (index) => later(index * 20));
  await expect(compact(db, MEETING, due)).rejects.toThrow('closed');
  const weeks = 60 * 24 * 40;
  await writeRows(db, ['c', 'd', 'e'], (index) => later(weeks + index * 20), doc);
  await expect(compact(db, MEETING, due)).rejects.toThrow('closed');
  await thinVersions(db, MEETING, later(weeks + 40));
  expect(await said(db)).toEqual(['edited: abcd', 'edited: abc', 'day: ab']);
  expect(await storedText(db)).toBe('abcde');
});

describe('what stays of them', () => {
  const row = (id: number, minutes: number, more: object = {}) => {
    return { id, kind: 'rolling', at: later(minutes), good: 1, ...more } as const;
  };

  test('are all names, and of moments the latest', () => {
    const moments = Array.from({ length: MOMENTS_KEPT + 5 }, (_, i) => row(i, i, { version: facts('end') }));
    const named = Array.from({ length: 50 }, (_, i) => row(100 + i, -i, { version: facts('named', 'N') }));
    const kept = keptSnapshots([...moments.toReversed(), ...named], later(100_000));
    expect(kept.size).toBe(MOMENTS_KEPT + 50);
    expect(kept.has(4)).toBe(false);
    expect(kept.has(5)).toBe(true);
  });

  test('thins out with age what came by itself: all, one an hour, none', () => {
    const steps = Array.from({ length: 12 }, (_, i) => row(i, i * 15 + 1, { kind: 'edited', good: 0 }));
    const left = (days: number) => keptSnapshots(steps.toReversed(), START + days * 24 * 60 * MINUTE).size;
    expect([left(0.5), left(2), left(31)]).toEqual([12, 3, 0]);
  });

  test('is not thinned by an edit that was made while the clock was a year ahead', async () => {
    const db = await openTestDb();
    await writeRows(db, [...'012345'], (index) => later(index < 5 ? index * 15 : 365 * 24 * 60));
    await compact(db, MEETING, due);
    expect(await listVersions(db, MEETING)).toHaveLength(5);
  });

  test('is let go at the next start, and the log is none the worse', async () => {
    const db = await openTestDb();
    const texts = Array.from({ length: 6 }, (_, i) => `${i}`);
    await writeRows(db, texts, (index) => later((index * EDITED_EVERY) / MINUTE));
    await compact(db, MEETING, due);
    expect(await listVersions(db, MEETING)).toHaveLength(5);
    await thinVersions(db, MEETING, later(60 * 24 * 40));
    expect(await listVersions(db, MEETING)).toEqual([]);
    expect(await storedText(db)).toBe('012345');
  });
});
