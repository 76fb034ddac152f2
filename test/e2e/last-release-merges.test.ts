// The code of releases 0.4.0 and 0.5.0 works on one document, and today's opens the result, in Node.
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { ROOT } from '../../build/scripts/project.ts';
import type { MeetingRecord } from '../../shared/domain/meeting.ts';
import { releaseCheckout } from '../bench/release.ts';
import { NOW, person, sampleRecord } from '../shared/publish/sample-record.ts';

const RELEASE = releaseCheckout('d6bd50ea');
const LAST = releaseCheckout('d4c33b5c');
const SAMPLE = sampleRecord();
const RECORD = { ...SAMPLE, people: [...SAMPLE.people, person('mia', 'Mia Holt', { shortName: 'Mimi' })] };

function peerOf(root: string) {
  const load = (path: string) => createRequire(import.meta.url)(join(root, 'shared', `${path}.ts`));
  const doc = load('doc/without-deleted').decode();
  const Y = createRequire(import.meta.url)(join(root, 'node_modules/yjs/dist/yjs.mjs'));
  const read = (): MeetingRecord => load('doc/record').readRecord(doc);
  return {
    ...{ load, doc, read },
    state: (): Uint8Array => Y.encodeStateAsUpdate(doc),
    receive: (from: { state(): Uint8Array }): void => Y.applyUpdate(doc, from.state()),
    publish: (): void => {
      const options = load('publish/publish-options').defaultPublishOptions('minutes', NOW);
      const version = load('publish/versions/freeze-version').freezeVersion(read(), { by: 'Ana', options });
      load('doc/commands/publish').publishMinutes(doc, () => 'version', version);
    },
    erase: (...passages: string[]): void => {
      load('doc/versions/later-changes').eraseFromVersions(doc, 'erasure', passages);
      load('doc/erase').eraseDeletedText(doc, NOW);
    },
  };
}

function startPair(publisher = '0.5.0') {
  const [old, last, today] = [peerOf(RELEASE), peerOf(LAST), peerOf(ROOT)];
  last.load('doc/record').writeRecord(last.doc, RECORD);
  last.load('doc/series/layout').setLayout(last.doc, { footer: 'Charity 123' });
  last.load('doc/series/review-entries').recordReviewNotes(last.doc, ['task/2027-01-05/0'], false);
  const [{ item, id }] = last.load('doc/series/read-register').readRegister('meeting', last.doc).actions;
  const note = {
    date: '2027-01-05',
    by: null,
    text: 'Postponed',
    inReview: true,
    change: { before: { due: '2020-01-01' }, after: {}, length: 9 },
  };
  last.load('doc/commands/actions').noteProgress(last.doc, item, id, note);
  old.receive(last);
  const author = publisher === '0.5.0' ? last : old;
  author.publish();
  old.receive(last);
  today.receive(old);
  return { old, author, today };
}

test.for(['0.5.0', '0.4.0'])(
  'neither a short name nor a later note amends a version that was published by %s',
  (publisher) => {
    const { author, today } = startPair(publisher);
    for (const { load, read } of [author, today])
      expect(load('publish/published').latestPublished(read()).isAmended).toBe(false);
  },
);

test('what 0.4.0 does not know passes its check, its erasure and its Quorum file', () => {
  const { old, today } = startPair();
  expect(old.load('doc/check-document').checkDocument(old.doc)).toEqual([]);
  old.erase();
  const { load, doc, read, receive } = peerOf(ROOT);
  receive({ state: () => old.load('doc/without-deleted').encodeWithoutDeleted(old.doc) });
  expect(read().laterNotes).toMatchObject([{ change: { before: { due: '2020-01-01' } } }]);
  expect(read().people).toEqual(today.read().people);
  expect(read().publications[0]?.frozen).toBe(today.read().publications[0]?.frozen);
  expect(load('doc/series/layout').readLayout(doc)).toEqual({ footer: 'Charity 123' });
  expect(load('doc/follow-up/old-notes').readOldNoteKeys(doc)).toEqual(['task/2027-01-05/0']);
});

test('a person whom 0.4.0 erases from a version loses their short name there too', () => {
  const { old, today } = startPair();
  const stored = (): string =>
    JSON.stringify(old.read().publications.map(old.load('domain/versions/frozen').thaw));
  expect(stored()).toContain('Mimi');
  old.load('doc/commands/people').removePerson(old.doc, 'mia');
  old.erase('Mia Holt');
  today.receive(old);
  today.load('doc/upgrade').upgrade(today.doc);
  today.load('doc/erase').finishErasure(today.doc);
  old.receive(today);
  expect(`${stored()} ${Buffer.from(today.state())}`.match(/Mia Holt|Mimi/g)).toBeNull();
});

test('a short name leaves a file of 0.4.0 together with its confidential person', () => {
  const [old, last, today] = [peerOf(RELEASE), peerOf(LAST), peerOf(ROOT)];
  const secret = person('zoe', 'Zoe Kern', { shortName: 'Zozo', kind: 'guest', confidential: true });
  last.load('doc/record').writeRecord(last.doc, { ...RECORD, people: [...RECORD.people, secret] });
  last.publish();
  old.receive(last);
  old.load('doc/commands/people').removePerson(old.doc, 'zoe');
  const { publications } = old.load('publish/versions/open-version').completeRecord(old.read(), true);
  for (const { load } of [old, today]) {
    const stored = JSON.stringify(publications.map(load('domain/versions/frozen').thaw));
    expect(stored.match(/Zoe Kern|Zozo|Mimi/g)).toEqual(['Mimi']);
  }
});

test('both create an occurrence by the same operations but for its schema, so neither replaces the other’s edits', () => {
  const [old, today] = [LAST, ROOT].map((root) => {
    const { load, doc } = peerOf(root);
    const { standingRecord, occurrenceRecord } = load('domain/series/standing');
    const how = { seriesId: 'series', name: 'Board', language: 'en', createdAt: NOW, repeats: () => true };
    for (const series of [SAMPLE, standingRecord(SAMPLE, how)])
      load('doc/seed-record').seedRecord(doc, occurrenceRecord('series', series, '2027-01-05', NOW));
    load('doc/seed-record').seedRecord(
      doc,
      load('domain/series/task-list').taskListRecord('series', 'Board', '2027-01-05', NOW),
    );
    // A derived write's client id is a hash of its content.
    const schema = doc.getMap('meta')._map.get('schema').id.client;
    return [...doc.store.clients.keys()].filter((client) => client !== schema).sort();
  });
  expect(today).toEqual(old);
});

test.for(['json', 'md', 'quorum'])(
  '0.4.0 opens today’s .%s, or asks for an update if it would drop a field',
  async (ending) => {
    const [old, { load }] = [peerOf(RELEASE), peerOf(ROOT)];
    const open = (record: MeetingRecord): Promise<unknown> => {
      const options = load('publish/publish-options').defaultPublishOptions('minutes', NOW);
      const file = {
        json: load('publish/write-meeting-json').writeMeetingJson(record),
        md: load('publish/render-markdown').renderMarkdown(record, options),
        quorum: load('publish/write-bundle').writeBundle(record, new Map()),
      }[ending];
      const how = { newId: () => crypto.randomUUID(), now: NOW, timeZone: null };
      return old.load('import/import-file').importFile(`meeting.${ending}`, Buffer.from(file), how);
    };
    expect(await open(SAMPLE)).toMatchObject({ value: { record: { meta: { title: SAMPLE.meta.title } } } });
    expect(await open(RECORD)).toMatchObject({
      error: { message: expect.stringContaining('Update to open it') },
    });
  },
);
