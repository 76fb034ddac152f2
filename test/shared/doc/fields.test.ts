// Puts a unique word into every typed field of the field tables, and follows the words through the app.

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { checkDocument } from '../../../shared/doc/check-document.ts';
import { duplicateItem } from '../../../shared/doc/commands/duplicate-item.ts';
import { addSlot, editItem } from '../../../shared/doc/commands/items.ts';
import { addPerson } from '../../../shared/doc/commands/people.ts';
import { returnToProposals } from '../../../shared/doc/commands/postpone.ts';
import { publishMinutes } from '../../../shared/doc/commands/publish.ts';
import { addLines } from '../../../shared/doc/copy-text.ts';
import { setMembers } from '../../../shared/doc/entity.ts';
import { eraseDeletedText } from '../../../shared/doc/erase.ts';
import { eraseFromVersion } from '../../../shared/doc/erase-version.ts';
import { readRecord, writeRecord } from '../../../shared/doc/record.ts';
import { repairDocument } from '../../../shared/doc/repair-document.ts';
import { watchValues } from '../../../shared/doc/replaced-values.ts';
import { restoreVersion } from '../../../shared/doc/restore-version.ts';
import { type Entity, entityOf, metaOf } from '../../../shared/doc/schema.ts';
import { addTopicItem } from '../../../shared/doc/series/agenda.ts';
import { changePlan } from '../../../shared/doc/series/change-plan.ts';
import { readPlan } from '../../../shared/doc/series/plan.ts';
import { rowsOf } from '../../../shared/doc/series/plan-rows.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import { itemText } from '../../../shared/doc/texts.ts';
import { eraseFromVersions } from '../../../shared/doc/versions/later-changes.ts';
import { compareRecords } from '../../../shared/domain/compare/compare-records.ts';
import {
  type AnyTable,
  defaultsOf,
  type Field,
  isSet,
  namesWhere,
} from '../../../shared/domain/fields/field.ts';
import { ALL_FIELDS, BLANK_RECORD_ITEM, TABLES } from '../../../shared/domain/fields/tables.ts';
import type { DayId, ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { passagesOf } from '../../../shared/domain/search/passages.ts';
import { planAgain } from '../../../shared/domain/series/plan-again.ts';
import { SERIES } from '../../../shared/domain/series/series-plan.ts';
import { passagesOnlyInVersions, thaw } from '../../../shared/domain/versions/frozen.ts';
import { versionsOf } from '../../../shared/domain/versions/versions.ts';
import { readMeetingMarkdown } from '../../../shared/import/formats/quorum/meeting-markdown.ts';
import { readMeetingJson } from '../../../shared/import/meeting-json.ts';
import { draftReport } from '../../../shared/import/report/fidelity-report.ts';
import { defaultPublishOptions } from '../../../shared/publish/publish-options.ts';
import { redact } from '../../../shared/publish/redact.ts';
import { renderMarkdown } from '../../../shared/publish/render-markdown.ts';
import { freezeVersion } from '../../../shared/publish/versions/freeze-version.ts';
import { completeRecord, openVersion } from '../../../shared/publish/versions/open-version.ts';
import { writeMeetingJson } from '../../../shared/publish/write-meeting-json.ts';
import { importOptions } from '../import/import-fixture.ts';
import { emptyRecord, NOW, para, doc as richDoc } from '../publish/sample-record.ts';
import { renderWebPage } from '../publish/whole-meeting.ts';
import { date, fork, itemOf, meet, newId, present } from './peers.ts';

type Root = keyof typeof TABLES;
type Typed = Field & { readonly root: Root; readonly name: string; readonly path: string };

const TYPED = Object.entries<AnyTable>(TABLES).flatMap(([root, table]) =>
  Object.entries(table).flatMap(([name, field]): Typed[] =>
    field.typed ? [{ ...field, root: root as Root, name, path: `${root}.${name}` }] : [],
  ),
);
const ITEM = 'items' as ItemId;
const OPTIONS = {
  ...defaultPublishOptions('minutes', NOW),
  dialIn: true,
  absenceReasons: true,
  proposals: true,
  attachments: true,
};

const paths = (test: (field: Typed) => unknown): string[] => TYPED.filter(test).map(({ path }) => path);
const allBut = (...left: string[]): string[] =>
  paths(({ root, path }) => !left.includes(path) && !left.includes(root));
const isPlanned = ({ root, carried }: Typed): boolean => root === 'items' && carried;
const entity = (doc: Y.Doc, root: Root): Entity =>
  root === 'meta' ? metaOf(doc) : present(entityOf(doc, root, root));

/** A meeting with one entity of each kind, whose id is its root, and a second day so that days print their titles. */
function blankMeeting(): Y.Doc {
  const one = (root: Root, fields = {}): never[] => [
    { id: root, ...defaultsOf<AnyTable>(TABLES[root]), ...fields } as never,
  ];
  const prep = richDoc(para('A picture.'), {
    type: 'image',
    attrs: { file: 'attachments', alt: '' },
  } as never);
  const blocks = one('blocks', { items: one('items', { ...BLANK_RECORD_ITEM, prep }) });
  const record = emptyRecord({
    logistics: one('logistics'),
    people: one('people', { kind: 'guest', guestOf: [ITEM] }),
    days: [
      ...one('days', { date: '2026-03-10', blocks }),
      ...one('days', { id: 'second', date: '2026-03-11', blocks: [] }),
    ],
    proposals: one('proposals', { state: 'declined', notes: richDoc(para('A note.')) }),
    attendance: one('attendance', { person: 'people', from: Date.UTC(2026, 2, 10, 12) }),
    attachments: one('attachments', { item: ITEM }),
    next: one('next'),
    run: [{ id: 'start', type: 'start', item: ITEM, at: Date.UTC(2026, 2, 10, 12), by: '' } as never],
  });
  const doc = new Y.Doc();
  writeRecord(doc, record);
  return doc;
}

function fill(doc: Y.Doc, wordOf: (field: Typed) => string): Y.Doc {
  for (const field of TYPED) {
    if (isSet(field)) setMembers(entity(doc, field.root), field.name, [wordOf(field)]);
    else entity(doc, field.root).set(field.name, wordOf(field));
  }
  return doc;
}

/** Runs `check` on meetings filled with random words. `found` lists the fields whose word a value contains. */
function property(
  name: string,
  check: (doc: Y.Doc, found: (value: unknown) => string[], blank: Y.Doc) => void,
): void {
  const word = fc.string({ unit: fc.constantFrom(...'bcdfgéñßжλ'), minLength: 7, maxLength: 7 });
  const lists = fc.uniqueArray(word, { minLength: TYPED.length, maxLength: TYPED.length });
  const run = (words: string[]): void => {
    const wordOf = (field: Typed): string => present(words[TYPED.indexOf(field)]);
    const blank = blankMeeting();
    check(
      fill(fork(blank), wordOf),
      (value) => paths((field) => JSON.stringify(value).includes(wordOf(field))),
      blank,
    );
  };
  test(name, () => fc.sample(lists, 5).forEach(run));
}

function publish(doc: Y.Doc): void {
  publishMinutes(doc, newId, freezeVersion(readRecord(doc), { by: '', options: OPTIONS }));
}

function published(today: MeetingRecord): MeetingRecord {
  const opened = openVersion(today, present(versionsOf(today.publications)[0]));
  if (!opened.ok) throw new Error(opened.error.key);
  return opened.value.record;
}

function erase(doc: Y.Doc): void {
  eraseFromVersions(
    doc,
    newId(),
    passagesOnlyInVersions(readRecord(doc)).map(({ words }) => words),
  );
  eraseDeletedText(doc, NOW);
}

describe('a word in every typed field', () => {
  property('syncs', (doc, found, peer) => {
    meet(doc, peer);
    expect(found(readRecord(peer))).toEqual(allBut());
    expect(checkDocument(peer)).toEqual([]);
  });

  property('is reported when a concurrent edit replaces it', (doc, found, peer) => {
    peer.clientID = doc.clientID + 1;
    const findReplaced = watchValues(doc);
    meet(
      doc,
      fill(peer, () => 'other'),
    );
    expect(found(findReplaced())).toEqual(paths((field) => !isSet(field)));
  });

  property('is carried to the next meeting as its row says', (doc, found, later) => {
    // Cancelled items and decided proposals are left behind whole.
    entity(doc, 'items').set('cancelled', null);
    entity(doc, 'proposals').set('state', 'open');
    const record = readRecord(doc);
    const how = {
      dates: [date('2026-03-17')],
      agenda: 'all',
      prep: true,
      proposals: true,
      next: [],
    } as const;
    const next = planAgain(record, { ...record.meta, ...how }, newId);
    expect(found(next)).toEqual(paths(({ carried }) => carried));
    changePlan(later, { before: rowsOf(readRecord(later)), after: rowsOf(next) });
    const standing = allBut('meta.series', 'proposals', 'attachments');
    expect(found(readRecord(later))).toEqual(found(next).filter((path) => standing.includes(path)));
  });

  property('is duplicated as its row says', (doc, found) => {
    const copy = itemOf(doc, present(duplicateItem(doc, newId, ITEM)));
    expect(found(copy)).toEqual(paths(({ root, duplicated }) => root === 'items' && duplicated));
  });

  for (const state of ['declined', 'scheduled'])
    property(`goes back to the proposals with its item, beside a ${state} proposal`, (doc, found) => {
      entity(doc, 'proposals').set('state', state);
      entity(doc, 'proposals').set('item', ITEM);
      const secret = fork(doc);
      editItem(secret, ITEM, { confidential: true });
      for (const each of [doc, secret]) returnToProposals(each, newId, ITEM);
      expect(found(readRecord(doc).proposals)).toEqual(
        paths((field) => isPlanned(field) || field.root === 'proposals'),
      );
      expect(found(redact(readRecord(secret), OPTIONS).record).join()).not.toContain('items.');
    });

  property('follows its item through the inbox of a series', (doc, found, later) => {
    entity(doc, 'items').set('cancelled', null);
    const { title, duration: estimate } = itemOf(doc, ITEM);
    const of = readRegister('earlier' as MeetingId, doc);
    const topic = { id: ITEM, entity: ITEM, title, estimate, of, confidential: false, isOpen: true };
    addTopicItem(later, newId, { ...topic, kind: 'item' }, readRecord(doc), 'days' as DayId);
    expect(found(readRecord(later))).toEqual(paths(isPlanned));
  });

  property('is searched as its row says', (doc, found) => {
    const record = readRecord(doc);
    // The index adds the meeting's title and series itself.
    expect(found([record.meta.title, record.meta.series, passagesOf(record)])).toEqual(
      paths(({ searched }) => searched),
    );
  });

  property('is compared and restored', (doc, found, blank) => {
    expect(found(compareRecords(readRecord(blank), readRecord(doc)))).toEqual(
      expect.arrayContaining(paths(({ compared }) => compared)),
    );
    restoreVersion(blank, doc, newId);
    expect(found(readRecord(blank))).toEqual(allBut('attendance'));
  });

  property('is withheld once its entity is confidential, also from a published version', (doc, found) => {
    publish(doc);
    for (const root of ['items', 'proposals'] as const) entity(doc, root).set('confidential', true);
    const open = paths(({ root }) => ['meta', 'logistics', 'next'].includes(root));
    for (const record of [readRecord(doc), published(readRecord(doc))])
      expect(found(redact(record, OPTIONS).record)).toEqual(open);
    fill(doc, () => 'other');
    const stored = found(completeRecord(readRecord(doc), true).publications.map(thaw));
    expect(stored.filter((path) => !open.includes(path))).toEqual([]);
  });

  property('is erased from published and saved versions', (doc, found) => {
    const saved = fork(doc);
    publish(doc);
    expect(found(published(readRecord(doc)))).toEqual(allBut());
    erase(fill(doc, () => 'other'));
    eraseFromVersion(saved, doc);
    expect(found(published(readRecord(doc)))).toEqual([]);
    expect(found(readRecord(saved))).toEqual([]);
  });

  property('survives JSON', (doc) => {
    expect(readMeetingJson(writeMeetingJson(readRecord(doc)))).toEqual({ ok: true, value: readRecord(doc) });
  });

  property('survives Markdown', (doc, found) => {
    const read = readMeetingMarkdown(
      renderMarkdown(readRecord(doc), OPTIONS),
      draftReport(),
      importOptions(),
    );
    // Markdown holds neither email addresses nor the attendance log.
    expect(found(read)).toEqual(allBut('people.email', 'attendance'));
  });

  property('is printed in the agenda or the minutes', (doc, found) => {
    // A guest's items are printed instead of their attendance.
    setMembers(entity(doc, 'people'), 'guestOf', []);
    const pages = (['agenda', 'minutes'] as const).map(
      (what) =>
        // The page's head holds the whole meeting as JSON.
        renderWebPage(readRecord(doc), { ...OPTIONS, what }).split('</head>')[1],
    );
    expect(found(pages)).toEqual(allBut('people.email'));
    const missing = pages.map((page) => paths(isPlanned).filter((path) => !found(page).includes(path)));
    // Minutes give an item's times instead of its length.
    expect(missing).toEqual([[], ['items.duration']]);
  });
});

test.for(namesWhere(SERIES, ({ typed }) => typed))('a series’ %s syncs and is erased', (name) => {
  const doc = blankMeeting();
  metaOf(doc).set(name, 'first');
  const saved = fork(doc);
  expect(readPlan(saved)).toHaveProperty(name, 'first');
  metaOf(doc).set(name, 'second');
  eraseFromVersion(saved, doc);
  expect(readPlan(saved)).toHaveProperty(name, 'second');
});

test('a replaced value is reported when it was its writer’s second in a row, unless the colleague had seen it', () => {
  const doc = blankMeeting();
  editItem(doc, ITEM, { title: 'Hall' });
  const apart = fork(doc);
  apart.clientID = doc.clientID + 1;
  editItem(doc, ITEM, { title: 'Garden' });
  const informed = fork(doc);
  const finders = [doc, informed].map(watchValues);
  for (const each of [apart, informed]) editItem(each, ITEM, { title: 'Roof' });
  meet(doc, apart);
  expect(finders.map((find) => find())).toEqual([[{ was: 'Garden', now: 'Roof', field: 'title' }], []]);
});

test('a round goes back to the proposals with its minutes and slots, and a confidential slot stays withheld', () => {
  const doc = blankMeeting();
  editItem(doc, ITEM, { kind: 'round' });
  const slot = present(addSlot(doc, newId, ITEM, { title: 'Payroll', confidential: true }));
  addLines(['Begun early'], present(itemText(doc, ITEM, 'minutes')), newId);
  addLines(['Two raises'], present(itemText(doc, slot, 'prep')), newId);
  returnToProposals(doc, newId, ITEM);
  expect(JSON.stringify(readRecord(doc).proposals)).toMatch(/Begun early.*Payroll.*Two raises/);
  expect(JSON.stringify(redact(readRecord(doc), OPTIONS).record)).not.toMatch(/Payroll|Two raises/);
});

test('fields of one name are stored alike, and no table has a label twice', () => {
  const byName = new Map(ALL_FIELDS);
  for (const [name, { type, typed }] of ALL_FIELDS)
    expect(byName.get(name), name).toMatchObject({ type, typed });
  for (const table of Object.values<AnyTable>(TABLES)) {
    const labels = Object.values(table).flatMap(({ compared }) => compared || []);
    expect(labels).toEqual([...new Set(labels)]);
  }
});

test.for([
  ['30', '30'],
  ['1h30', '1h30'],
  ['about half an hour', 'about half an hour'],
  ['45-60 mins+', '45-60 mins+'],
  ['30 (if Ben resigns)', '30 min'],
  ['75 min with the lawyer', '1 h 15?'],
  ['ask Ben', '[…]'],
] as const)('erasing the length "%s" from a published version leaves "%s"', ([duration, left]) => {
  const doc = blankMeeting();
  editItem(doc, ITEM, { duration });
  publish(doc);
  editItem(doc, ITEM, { duration: '5' });
  erase(doc);
  expect(agendaItems(published(readRecord(doc)).days)[0]?.duration).toBe(left);
});

test.for([
  ['people', 'timeZone', 'Asia/Tokyo', 'Time zone: Asia/Tokyo'],
  ['proposals', 'confidential', true, 'Confidential: yes'],
  ['attachments', 'confidential', true, 'Confidential: yes'],
] as const)('History shows a change of %s.%s', ([root, name, value, words]) => {
  const doc = blankMeeting();
  const before = readRecord(doc);
  entity(doc, root).set(name, value);
  expect(compareRecords(before, readRecord(doc))).toMatchObject([{ after: expect.stringContaining(words) }]);
});

test('a proposal is found by its presenter', () => {
  const doc = blankMeeting();
  setMembers(entity(doc, 'proposals'), 'presenters', [addPerson(doc, newId, { name: 'Ana' })]);
  expect(passagesOf(readRecord(doc)).find(({ kind }) => kind === 'proposal')?.people).toEqual(['Ana']);
});

test('a person who was added twice stays confidential if either copy is', () => {
  const doc = blankMeeting();
  const peer = fork(doc);
  addPerson(doc, () => 'a', { name: 'Ana', kind: 'guest' });
  addPerson(peer, () => 'b', { name: 'Ana', kind: 'guest', confidential: true });
  meet(doc, peer);
  expect(readRecord(doc).people.filter(({ name }) => name === 'Ana')).toMatchObject([{ confidential: true }]);
});

test('repair covers a meeting’s series and headcount', () => {
  const good = blankMeeting();
  const values = { seriesId: 'board', membersPresent: 12 };
  for (const [name, value] of Object.entries(values)) metaOf(good).set(name, value);
  const doc = fork(good);
  for (const name of Object.keys(values)) metaOf(doc).set(name, true);
  repairDocument(doc, good);
  expect(readRecord(doc).meta).toMatchObject(values);
});
