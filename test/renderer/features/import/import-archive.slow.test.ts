import { createHash } from 'node:crypto';
import { IDBFactory, IDBKeyRange } from 'fake-indexeddb';
import { expect, test } from 'vitest';
import {
  archiveEntries,
  importArchive,
} from '../../../../renderer/features/import/archive/import-archive.ts';
import { joinable } from '../../../../renderer/features/import/archive/join-series.ts';
import { suggestSeries, unrelatedEntries } from '../../../../renderer/features/import/archive/series-name.ts';
import { likelySeries, newSeries } from '../../../../renderer/features/import/archive/series-offer.tsx';
import { restoreMeeting } from '../../../../renderer/session/library/delete-meeting.ts';
import { countDuplicates, importedTwice } from '../../../../renderer/session/library/duplicates.ts';
import { listMeetings, readRegisters } from '../../../../renderer/session/library/read-library.ts';
import { adoptMeetings } from '../../../../renderer/session/series/adopt-meetings.ts';
import { rescueTasks } from '../../../../renderer/session/series/rescue-tasks.ts';
import { listSeries } from '../../../../renderer/session/series/series-list.ts';
import type { Services } from '../../../../renderer/session/services.tsx';
import { openLibrary } from '../../../../renderer/storage/library.ts';
import { publishMinutes } from '../../../../shared/doc/commands/publish.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import { publicationOf } from '../../../../shared/publish/published.ts';
import { documentBytes, importDocument } from '../../../shared/import/documents.ts';
import { countingIds, NOW } from '../../../shared/import/import-fixture.ts';
import { pdfFile } from '../../../shared/import/office-files.ts';
import { startDesk, weekly } from '../../session/series/desk.ts';
import { testPage } from '../../session/test-session.ts';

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
  const services = { library, newId: countingIds('m'), now: () => NOW, ownZone: 'UTC' } as Services;
  const control = new AbortController();
  const options = {
    series: 'Garden',
    timeZone: null,
    signal: control.signal,
    onProgress: (done: number) => done === 2 && control.abort(),
  };

  expect((await importArchive(services, entries.slice(0, 1), options)).made).toEqual(['m-1']);
  await expect(importArchive(services, entries, options)).rejects.toThrow(/abort/);

  expect((await library.read('m-1' as MeetingId)).meta.series).toBe('Garden');
  for (const id of ['m-2', 'm-3', 'm-4'])
    await expect(library.read(id as MeetingId)).rejects.toThrow('not on this device');
  library.close();
});

test('a task that rolling notes list again is one task, as the last meeting left it', async () => {
  testPage();
  const week = (date: string, ...tasks: string[]) =>
    `## ${date}\n\nAttendees: Lea, Tom\n\n### Shed\n${tasks.map((task) => `- ${task}\n`).join('')}\n`;
  const notes = [
    '# Garden club\n\n',
    week('2027-03-25', '[ ] @Tom order seeds', '[ ] @Lea fix the door'),
    week('2027-03-18', '[x] @Tom order seeds', '[ ] @Lea fix the door', '[ ] @Tom fix the door'),
    week('2027-03-11', '[ ] @Tom order seeds', '[ ] @Lea fix the door'),
  ];
  const source = { name: 'a.md', bytes: new TextEncoder().encode(notes.join('')) };
  const value = await importDocument(source.name, source.bytes);
  const { services, tasks } = await startDesk('2027-03-26');
  await importArchive(services as Services, archiveEntries([{ source, result: { ok: true, value } }]), {
    series: 'Garden',
    timeZone: null,
    signal: new AbortController().signal,
    onProgress: () => {},
  });
  expect(
    (await tasks()).map(({ origin, text, status }) => `${origin.of.firstDay} ${text} ${status}`).sort(),
  ).toEqual([
    '2027-03-11 fix the door open',
    '2027-03-11 order seeds done',
    '2027-03-18 fix the door open',
    '2027-03-25 order seeds open',
  ]);
});

test('a second copy that is imported on purpose stays out of the series', async () => {
  testPage();
  const source = { name: 'a.md', bytes: documentBytes('08-rolling-notes.md') };
  const entries = archiveEntries([
    { source, result: { ok: true, value: await importDocument(source.name, source.bytes) } },
  ]);
  const { services, library } = await startDesk('2027-03-26');
  const { made } = await importArchive(services as Services, entries.slice(0, 2), {
    series: 'Garden',
    timeZone: null,
    known: entries.slice(0, 1),
    signal: new AbortController().signal,
    onProgress: () => {},
  });
  expect((await Promise.all(made.map(library.read))).map(({ meta }) => meta.series)).toEqual(['', 'Garden']);
});

async function clubDesk() {
  testPage();
  const desk = await startDesk('2027-03-26');
  const add = async (...days: number[]) => {
    const files = days.map(async (day) => {
      const text = `# Rowing club, ${day} May 2025\n\nPresent: Ann Lee, Bo Ek\n\n## Oars\n\nTwo broke.`;
      const source = { name: `${day}.md`, bytes: new TextEncoder().encode(text) };
      return {
        source,
        result: { ok: true, value: await importDocument(source.name, source.bytes) },
      } as const;
    });
    const options = { series: 'Old minutes', timeZone: null, signal: new AbortController().signal };
    const entries = archiveEntries(await Promise.all(files));
    const imported = await importArchive(desk.services as Services, entries, { ...options, onProgress() {} });
    await adoptMeetings(desk.services);
    return imported;
  };
  return { ...desk, add };
}

test('Undo removes the series that an import formed, with its people, and no other', async () => {
  const { add, library } = await clubDesk();
  const first = await add(5, 6);
  await (await add(7, 8)).remove();
  expect((await readRegisters(library)).series).toHaveLength(1);
  await first.remove();
  expect(await readRegisters(library)).toMatchObject({ registers: [], series: [] });
});

test('a file alone is offered the series with its name, or that of its siblings', async () => {
  const { add, library } = await clubDesk();
  await add(5, 6);
  const all = listSeries(await listMeetings(library));
  const offered = (title: string, on = '2025-05-07') => likelySeries(all, weekly(on, { title }));
  expect(offered('Rowing Club, 7 May 2025')).toBe('Old minutes');
  expect(offered('Old minutes')).toBe('Old minutes');
  expect(offered('Chess club, 7 May 2025')).toBe('');
  expect(offered('Rowing club, 6 May 2025', '2025-05-06')).toBe('');
});

test("next month's minutes close and repeat the tasks of those imported before", async () => {
  testPage();
  const { services, tasks } = await startDesk('2027-03-26');
  const options = {
    series: 'Garden',
    timeZone: null,
    signal: new AbortController().signal,
    onProgress: () => {},
  };
  for (const [date, tick] of [
    ['2027-02-11', ' '],
    ['2027-03-11', 'x'],
  ]) {
    const text = `# Garden club ${date}\n\nAttendees: Lea, Tom\n\n## Shed\n\n- [${tick}] @Tom order seeds${tick === 'x' ? '.' : ''}\n- [ ] @Lea fix the door`;
    const source = { name: `${date}.md`, bytes: new TextEncoder().encode(text) };
    const value = await importDocument(source.name, source.bytes, { newId: countingIds(date) });
    await importArchive(
      services as Services,
      archiveEntries([{ source, result: { ok: true, value } }]),
      options,
    );
  }
  const states = async () => (await tasks()).map(({ text, status }) => `${text} ${status}`).sort();
  expect(await states()).toEqual(['fix the door open', 'order seeds. done']);

  await adoptMeetings(services);
  const march = (await tasks())[0]?.of.meeting as MeetingId;
  await rescueTasks(services, march);
  await services.library.remove(march);
  expect(await states()).toEqual(['fix the door open', 'order seeds. done']);
});

test('a meeting with another title stays out of the suggested series', async () => {
  testPage();
  const files = ['Choir, 4 March 2026', 'Choir, 11 March 2026', 'Pay review, 12 March 2026'].map(
    async (title) => {
      const source = { name: `${title}.md`, bytes: new TextEncoder().encode(`# ${title}\n\n## Plans`) };
      return {
        source,
        result: { ok: true as const, value: await importDocument(source.name, source.bytes) },
      };
    },
  );
  const entries = archiveEntries(await Promise.all(files));
  const { services } = await startDesk('2027-03-26');
  const { made } = await importArchive(services as Services, entries, {
    series: suggestSeries(entries),
    unrelated: unrelatedEntries(entries),
    timeZone: null,
    signal: new AbortController().signal,
    onProgress: () => {},
  });
  const records = await Promise.all(made.map((id) => services.library.read(id)));
  expect(records.map(({ meta }) => meta.series)).toEqual(['Choir', 'Choir', '']);
});

test('a week that is imported late, or again, repeats no task', async () => {
  testPage();
  const { services, tasks } = await startDesk('2027-03-26');
  const newId = countingIds('week');
  const add = async (day: number) => {
    const text = `# Garden minutes, ${day} March 2027\n\n## Shed\n\n- [${day === 15 ? 'x' : ' '}] @Tom fix the gate`;
    const source = { name: 'a.md', bytes: new TextEncoder().encode(text) };
    const value = await importDocument(source.name, source.bytes, { newId });
    const options = {
      series: 'Garden',
      timeZone: null,
      signal: new AbortController().signal,
      onProgress() {},
    };
    return (
      await importArchive(
        services as Services,
        archiveEntries([{ source, result: { ok: true, value } }]),
        options,
      )
    ).made;
  };
  const states = async () =>
    (await tasks()).map(({ status, origin }) => `${origin.line.day} ${status}`).sort();
  const first = await add(1);
  await add(15);
  await add(8);
  expect(await states()).toEqual(['2027-03-01 done']);
  await services.library.remove(...first);
  await add(1);
  expect(await states()).toEqual(['2027-03-01 done']);
  await add(22);
  expect(await states()).toEqual(['2027-03-01 done', '2027-03-22 open']);
});

test('a new series takes one loose meeting a day, unless its name or day is taken', async () => {
  const { add, library } = await clubDesk();
  await add(5);
  await add(5);
  const all = (await listMeetings(library)).flatMap((one) =>
    one.kind ? [] : { ...one, series: '', seriesId: undefined },
  );
  const on = (day: number) => weekly(`2025-05-0${day}`, { title: `Rowing Club, ${day} May 2025` });
  expect([newSeries(all, on(7)), newSeries(all, on(5))]).toEqual(['Rowing Club', '']);
  expect(newSeries(await listMeetings(library), weekly('2025-05-07', { title: 'Old minutes' }))).toBe('');
  expect(joinable(all, 'Rowing Club', () => true)).toHaveLength(1);
  expect(joinable(all, '', () => true)).toEqual([]);
});

async function restoreSeries(services: Pick<Services, 'library'>) {
  const series = (await listMeetings(services.library)).find(
    ({ plan, deletedAt }) => plan && deletedAt !== null,
  );
  return restoreMeeting(services, series?.id as MeetingId);
}

test('restoring an undone import counts the meetings that were imported again, and can be undone', async () => {
  const { add, library } = await clubDesk();
  const listed = async () => (await listMeetings(library)).filter(({ deletedAt }) => deletedAt === null);
  await (await add(5, 6, 7)).remove();
  await add(6, 7, 8);
  const before = await listed();
  expect(importedTwice(before).size).toBe(0);
  const { duplicates, undo } = await restoreSeries({ library });
  expect([duplicates, importedTwice(await listed()).size]).toEqual([2, 4]);
  await undo();
  expect(await listed()).toEqual(before);
});

test.each([
  ['its file, under a corrected title and date', { title: 'Boats', firstDay: null }, 1],
  ['its title and day, from another file', { original: 'other' }, 1],
  ['its title, later that day', { original: 'other', startMinutes: 900 }, 0],
  ['its title, on another day', { original: 'other', firstDay: null }, 0],
  ['a template made from it', { template: true }, 0],
  ['a copy that is deleted too', { deletedAt: NOW }, 0],
])('duplicates of a deleted meeting are counted for %s', async (_, change, count) => {
  const { add, library } = await clubDesk();
  await (await add(5)).remove();
  const deleted = await listMeetings(library);
  expect(
    countDuplicates(
      deleted.map((one) => ({ ...one, deletedAt: null, ...change })),
      deleted,
    ),
  ).toBe(count);
});

test.each([[[8]], [[8, 15]]])(
  'published minutes join the series of days %j unchanged, until Undo, and not if that fails',
  async (days) => {
    testPage();
    const { services, library, tasks, edit, open } = await startDesk('2027-03-26');
    const newId = countingIds('week');
    const add = async (on: number[], options = {}) => {
      const files = on.map(async (day) => {
        const source = {
          name: `${day}.md`,
          bytes: new TextEncoder().encode(
            `# Garden, ${day} March 2027\n\n## Shed\n\n- [ ] @Tom fix the gate`,
          ),
        };
        return {
          source,
          result: { ok: true as const, value: await importDocument(source.name, source.bytes, { newId }) },
        };
      });
      return importArchive(services as Services, archiveEntries(await Promise.all(files)), {
        series: '',
        timeZone: null,
        ...options,
      });
    };
    const options = { series: 'Garden', joining: (await add([1])).made };
    const [first] = options.joining as [MeetingId];
    await edit(first, (doc) =>
      Boolean(
        publishMinutes(doc, newId, { at: services.now(), by: 'Tom', ...publicationOf(readRecord(doc)) }),
      ),
    );
    const published = await library.read(first);
    const sizes = async () => listSeries(await listMeetings(library)).map(({ meetings }) => meetings.length);
    await expect(add(days, { ...options, signal: AbortSignal.abort() })).rejects.toThrow(/abort/);
    expect(await sizes()).toEqual([]);
    const { remove } = await add(days, options);
    expect(await sizes()).toEqual([days.length + 1]);
    expect(await tasks()).toHaveLength(1);
    await open(first);
    expect(await library.read(first)).toEqual(published);
    expect((await listMeetings(library)).find(({ id }) => id === first)?.minutes).toBe('published');
    await remove();
    expect(await sizes()).toEqual([]);
    expect(await tasks()).toHaveLength(1);
    // Only what was deleted comes back: the stored meeting may have joined another series since.
    await restoreSeries(services);
    expect(await sizes()).toEqual([days.length]);
    expect(await tasks()).toHaveLength(1);
  },
);

test.each([
  ['a document is not attached unasked', 'a.md', undefined, 0],
  ['a document is attached on request', 'a.md', true, 1],
  ['a scan is attached unasked', 'a.pdf', undefined, 1],
  ['a scan is not attached if the user declines', 'a.pdf', false, 0],
])('%s, and its meeting is known by the file', async (_, name, attachesOriginals, count) => {
  const bytes =
    name === 'a.pdf' ? pdfFile(['7 7 77 77 re f']) : Buffer.from('# Sync\n\n## Roof\n\nTiles are loose.');
  const value = await importDocument(name, bytes);
  const entries = archiveEntries([{ source: { name, bytes }, result: { ok: true, value } }]);
  const library = await openLibrary({
    indexedDB: new IDBFactory(),
    IDBKeyRange,
    newId: countingIds(),
    now: () => NOW,
  });
  const services = { library, newId: countingIds('m'), now: () => NOW, ownZone: 'UTC' } as Services;
  const { made } = await importArchive(services, entries, { series: '', timeZone: null, attachesOriginals });
  expect((await library.read(made[0] as MeetingId))?.attachments).toHaveLength(count);
  expect(await listMeetings(library)).toMatchObject([
    { original: `${bytes.length}/${createHash('sha256').update(bytes).digest('hex')}` },
  ]);
});
