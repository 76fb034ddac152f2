import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import {
  looksLikeRound,
  slotsForPeople,
  slotsOfLists,
  turnIntoRound,
} from '../../../../renderer/session/meeting/agenda/round-slots.ts';
import { checkDocument } from '../../../../shared/doc/check-document.ts';
import { addPerson } from '../../../../shared/doc/commands/people.ts';
import { countConflicts } from '../../../../shared/doc/conflicts.ts';
import { partLines } from '../../../../shared/doc/line-ids.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { itemText, writeRichText } from '../../../../shared/doc/texts.ts';
import { createUndoManager } from '../../../../shared/doc/undo.ts';
import type { ActionId, ItemId } from '../../../../shared/domain/ids.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { collectRegisters, plainText } from '../../../../shared/domain/registers/registers.ts';
import { readRichText } from '../../../../shared/text/crdt/read/read-rich-text.ts';
import type { ListItem, RichBlock } from '../../../../shared/text/rich-text.ts';
import { importText, SAMPLE } from '../../import/import-fixture.ts';
import { createScene, fork, itemOf, meet, newId, outline, present } from '../peers.ts';

const line = (text: string): Extract<RichBlock, { type: 'paragraph' }> => ({
  type: 'paragraph',
  content: [{ type: 'text', text }],
});
const list = (...content: ListItem[]): RichBlock => ({ type: 'bulletList', content });
const bullet = (text: string, ...under: RichBlock[]): ListItem => ({
  type: 'listItem',
  content: [line(text), ...under],
});
const action: RichBlock = {
  type: 'actionItem',
  attrs: {
    id: 'order' as ActionId,
    assignees: [],
    helpers: [],
    due: null,
    status: 'open',
    deferredTo: null,
    carriedFrom: null,
  },
  content: [line('Order shelves')],
};

const teams = (...more: ListItem[]): RichBlock =>
  list(
    bullet('About ten minutes each:', list(bullet('what has happened'))),
    bullet('Loans (Ada Lee)', list(bullet('Fines are down.'), bullet('Two desks close.'), ...more)),
    bullet('Archive', action),
    bullet('Ben'),
  );

const write = (doc: Y.Doc, id: ItemId, ...content: RichBlock[]): void =>
  writeRichText(present(itemText(doc, id, 'minutes')), { type: 'doc', content });
const words = (doc: Y.Doc, id: ItemId, which: 'prep' | 'minutes' = 'minutes'): string =>
  plainText(readRichText(present(itemText(doc, id, which))).doc)
    .trim()
    .replace(/\s*\n\s*/g, ' | ');
const notes = (doc: Y.Doc, id: ItemId): string[] =>
  [id, ...itemOf(doc, id).slots.map((slot) => slot.id)].map((each) => words(doc, each));
const suggested = (doc: Y.Doc, id: ItemId) =>
  slotsOfLists(doc, id, readMeeting(doc).people).filter(({ isSuggested }) => isSuggested);
const convert = (doc: Y.Doc, id: ItemId): boolean => turnIntoRound(doc, id, suggested(doc, id));
const actionIds = (doc: Y.Doc): string[] =>
  collectRegisters(readRecord(doc)).actions.map(({ action }) => action.attrs.id);

function scene(): { doc: Y.Doc; id: ItemId } {
  const { doc, item } = createScene();
  for (const name of ['Ada Lee', 'Ben Osei']) addPerson(doc, newId, { name, kind: 'attendee' });
  const id = item({ title: 'Teams' });
  write(doc, id, teams());
  return { doc, id };
}

const ROUND = ['Morning: Teams (Loans, Archive, Ben)'];
const NOTES = [
  'About ten minutes each: | what has happened',
  'Fines are down. | Two desks close.',
  'Order shelves',
  '',
];

describe('a list that is turned into a round', () => {
  test('D45 gives its teams slots with their notes, and is one step to undo, redo or do again', () => {
    const { doc, id } = scene();
    const before = readRecord(doc);
    const undo = createUndoManager(doc);
    convert(doc, id);
    const [ada, ben] = before.people.map((person) => person.id);
    expect(outline(doc)).toEqual(ROUND);
    expect(itemOf(doc, id).slots.map(({ presenters }) => presenters)).toEqual([[ada], [], [ben]]);
    expect(notes(doc, id)).toEqual(NOTES);
    expect(actionIds(doc)).toEqual(['order']);
    const after = readRecord(doc);
    undo.undo();
    expect(readRecord(doc)).toEqual(before);
    undo.redo();
    expect(readRecord(doc)).toEqual(after);
    undo.undo();
    convert(doc, id);
    expect(readRecord(doc)).toEqual(after);
  });

  test('D45 has the notes as they are now, after an undo and an edit', () => {
    const { doc, id } = scene();
    const undo = createUndoManager(doc);
    convert(doc, id);
    undo.undo();
    write(doc, id, teams(bullet('New hours.')));
    convert(doc, id);
    expect(outline(doc)).toEqual(ROUND);
    expect(notes(doc, id)).toEqual(NOTES.with(1, `${NOTES[1]} | New hours.`));
  });

  test('D45 is one round when two people do it apart, with what each wrote before and after', () => {
    const { doc, id } = scene();
    const peer = fork(doc);
    write(peer, id, teams(bullet('New hours.')));
    for (const each of [doc, peer]) convert(each, id);
    write(doc, present(itemOf(doc, id).slots[2]).id, line('Nothing new.'));
    meet(doc, peer);
    expect(outline(doc)).toEqual(ROUND);
    expect(notes(doc, id)).toEqual(NOTES.with(1, `${NOTES[1]} | New hours.`).with(3, 'Nothing new.'));
    expect([partLines(doc), countConflicts(doc, id)]).toEqual([0, 0]);
    expect(actionIds(doc)).toEqual(['order']);
    expect(readRecord(peer)).toEqual(readRecord(doc));
    expect(checkDocument(doc)).toEqual([]);
  });

  test.each([
    [0, 'before'],
    [1, 'before'],
    [0, 'after'],
    [1, 'after'],
  ] as const)('D45 loses nothing when person %i undoes it %s they meet', (who, when) => {
    const { doc, id } = scene();
    const docs = [fork(doc), fork(doc)];
    const undos = docs.map((each, index) => {
      each.clientID = index + 1;
      return createUndoManager(each);
    });
    for (const each of docs) convert(each, id);
    if (when === 'after') meet(...docs);
    undos[who]?.undo();
    meet(...docs);
    for (const each of docs)
      expect(agendaItems(readMeeting(each).days).map((item) => words(each, item.id))).toEqual(NOTES);
  });

  test('keeps a line that somebody adds to the list meanwhile', () => {
    const { doc, id } = scene();
    const peer = fork(doc);
    write(peer, id, teams(bullet('New hours.')));
    convert(doc, id);
    meet(doc, peer);
    expect(notes(doc, id).join()).toContain('New hours.');
  });

  test('keeps a link, and joins the preparation and the minutes of a team', () => {
    const { doc, id } = scene();
    const marks = [{ type: 'link', attrs: { href: 'https://example.org/loans' } }] as const;
    const linked: RichBlock = {
      type: 'paragraph',
      content: [{ type: 'text', text: 'Loans (Ada Lee)', marks }],
    };
    writeRichText(present(itemText(doc, id, 'prep')), {
      type: 'doc',
      content: [list({ type: 'listItem', content: [linked] })],
    });
    convert(doc, id);
    expect(outline(doc)).toEqual(ROUND);
    const slot = present(itemOf(doc, id).slots[0]).id;
    expect(readRichText(present(itemText(doc, slot, 'prep'))).doc.content).toEqual([linked]);
    expect([words(doc, id, 'prep'), words(doc, slot)]).toEqual(['', NOTES[1]]);
  });

  test.skipIf(!existsSync(SAMPLE))(
    'has the seven teams of the sample page, and no other item looks like one',
    () => {
      const doc = new Y.Doc();
      writeRecord(doc, importText('page.md', readFileSync(SAMPLE, 'utf8')).record);
      const { days, people } = readMeeting(doc);
      const rounds = agendaItems(days).filter(({ id }) => looksLikeRound(slotsOfLists(doc, id, people)));
      expect(rounds.map(({ title }) => title)).toEqual(['Plans for the next half-cycle']);
      const { id } = present(rounds[0]);
      const actions = actionIds(doc);
      convert(doc, id);
      expect(
        itemOf(doc, id).slots.map(
          ({ title, presenters }) => `${title}: ${people.find((each) => each.id === presenters[0])?.name}`,
        ),
      ).toEqual([
        'Architecture: Kian-Tat Lim',
        'DM Science: Leanne Guy',
        'Alert Production: John Swinbank',
        'Data Release Production: Yusra AlSayyad',
        'DAX: Fritz Mueller',
        'Data Facility: Unknown User (mbutler)',
        'SQuaRE: Frossie Economou',
      ]);
      expect(words(doc, id)).toMatch(/^We'll next meet.*three months\. \| .*follow up with/);
      expect(actionIds(doc)).toEqual(actions);
    },
  );
});

test('D45 one slot per person is made once by two people apart, and is then offered for newcomers only', () => {
  const { doc, id } = scene();
  const peer = fork(doc);
  const offered = (each: Y.Doc) => slotsForPeople(itemOf(each, id), readMeeting(each).people);
  for (const each of [doc, peer]) turnIntoRound(each, id, offered(each));
  meet(doc, peer);
  expect(outline(doc)).toEqual(['Morning: Teams (Ada Lee, Ben Osei)']);
  expect(words(doc, id)).toContain('Loans (Ada Lee)');
  addPerson(doc, newId, { name: 'Cy Dunn', kind: 'attendee' });
  addPerson(doc, newId, { name: 'Di Roy', kind: 'absent' });
  turnIntoRound(doc, id, offered(doc));
  expect(outline(doc)).toEqual(['Morning: Teams (Ada Lee, Ben Osei, Cy Dunn)']);
});
