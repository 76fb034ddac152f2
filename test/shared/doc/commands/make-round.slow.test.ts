import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import {
  looksLikeRound,
  slotsForPeople,
  slotsOfLists,
} from '../../../../renderer/session/meeting/agenda/round-slots.ts';
import { checkDocument } from '../../../../shared/doc/check-document.ts';
import { editItem, removeItem } from '../../../../shared/doc/commands/items.ts';
import { makeRound } from '../../../../shared/doc/commands/make-round.ts';
import { addPerson } from '../../../../shared/doc/commands/people.ts';
import { countConflicts } from '../../../../shared/doc/conflicts.ts';
import { markChecked, needsCheck } from '../../../../shared/doc/edited-apart.ts';
import { partLines } from '../../../../shared/doc/line-ids.ts';
import { mergeSlots } from '../../../../shared/doc/merge-slots.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { readRecord, writeRecord } from '../../../../shared/doc/record.ts';
import { twinSlots } from '../../../../shared/doc/slot-sources.ts';
import { itemText, writeRichText } from '../../../../shared/doc/texts.ts';
import { createUndoManager } from '../../../../shared/doc/undo.ts';
import type { ActionId, ItemId } from '../../../../shared/domain/ids.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { itemEstimate } from '../../../../shared/domain/plan/plan-times.ts';
import { collectRegisters, plainText } from '../../../../shared/domain/registers/registers.ts';
import { readRichText } from '../../../../shared/text/crdt/read/read-rich-text.ts';
import type { ListItem, RichBlock } from '../../../../shared/text/rich-text.ts';
import { importFixture } from '../../import/import-fixture.ts';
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
const action: Extract<RichBlock, { type: 'actionItem' }> = {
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
const convert = (doc: Y.Doc, id: ItemId): boolean => makeRound(doc, id, suggested(doc, id));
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

  test('has the six crews of a wiki page, and no other item looks like one', () => {
    const doc = new Y.Doc();
    writeRecord(doc, importFixture('fleet-council.md').record);
    const { days, people } = readMeeting(doc);
    const rounds = agendaItems(days).filter(({ id }) => looksLikeRound(slotsOfLists(doc, id, people)));
    expect(rounds.map(({ title }) => title)).toEqual(['Winter plans of the crews']);
    const { id } = present(rounds[0]);
    const actions = actionIds(doc);
    convert(doc, id);
    expect(
      itemOf(doc, id).slots.map(
        ({ title, presenters }) => `${title}: ${people.find((each) => each.id === presenters[0])?.name}`,
      ),
    ).toEqual([
      'Deck: Kai-Wen Sorrel',
      'Ticket Office: Petra Quill',
      'Engine Room: Ilse Marchetti-Voss',
      'Yard: Ruben Achterberg',
      'Piers: Unknown User (hgarrow)',
      'Catering: Selma Roux',
    ]);
    expect(words(doc, id)).toMatch(/^The next council.*Repairs ahead\. \| .*talk to/);
    expect(actionIds(doc)).toEqual(actions);
  });
});

test('D45 one slot per person is made once by two people apart, and is then offered for newcomers only', () => {
  const { doc, id } = scene();
  const peer = fork(doc);
  const offered = (each: Y.Doc) => slotsForPeople(itemOf(each, id), readMeeting(each).people);
  for (const each of [doc, peer]) makeRound(each, id, offered(each));
  meet(doc, peer);
  expect(outline(doc)).toEqual(['Morning: Teams (Ada Lee, Ben Osei)']);
  expect(words(doc, id)).toContain('Loans (Ada Lee)');
  addPerson(doc, newId, { name: 'Cy Dunn', kind: 'attendee' });
  addPerson(doc, newId, { name: 'Di Roy', kind: 'absent' });
  makeRound(doc, id, offered(doc));
  expect(outline(doc)).toEqual(['Morning: Teams (Ada Lee, Ben Osei, Cy Dunn)']);
});

test('a round whose slots have no lengths has none either', () => {
  const { doc, id } = scene();
  convert(doc, id);
  expect(itemEstimate(itemOf(doc, id))).toBeNull();
});

describe('D46 a line of a list that became a round stands once, in its slot', () => {
  const edited = (first: string, second: string, task: RichBlock = action): RichBlock =>
    list(
      bullet('About ten minutes each:', list(bullet('what has happened'))),
      bullet('Loans (Ada Lee)', list(bullet(first), bullet(second))),
      bullet('Archive', task),
      bullet('Ben'),
    );
  const withLoans = (loans: ListItem): RichBlock =>
    list(...(teams() as { content: readonly ListItem[] }).content.with(1, loans));
  const [FINES, DESKS] = ['Fines are down.', 'Two desks close.'];
  const loans = (doc: Y.Doc, id: ItemId): ItemId => present(itemOf(doc, id).slots[0]).id;
  const everywhere = (doc: Y.Doc): string[] =>
    agendaItems(readMeeting(doc).days).map(({ id }) => words(doc, id));

  /** Both merge before hearing of the other's merge. */
  function settle(id: ItemId, ...docs: Y.Doc[]): string[] {
    meet(...docs);
    for (const _ of docs) {
      for (const each of docs) mergeSlots(each, id);
      meet(...docs);
    }
    const doc = present(docs[0]);
    expect(mergeSlots(doc, id)).toBe(false);
    expect(agendaItems(readMeeting(doc).days).map((item) => countConflicts(doc, item.id))).not.toContain(1);
    expect([partLines(doc), countConflicts(doc, id), checkDocument(doc)]).toEqual([0, 0, []]);
    for (const each of docs) expect(readRecord(each)).toEqual(readRecord(doc));
    return everywhere(doc);
  }

  test.each([
    ['adds words', edited('Fines are down by half.', DESKS), 'Fines are down by half. | Two desks close.'],
    ['only deletes a word', edited('Fines are.', DESKS), 'Fines are. | Two desks close.'],
    ['deletes letters', edited('Fine are down', 'Two desk close.'), 'Fine are down | Two desk close.'],
    ['takes a word out', edited(FINES, 'Desks close.'), 'Fines are down. | Desks close.'],
    [
      'adds a line',
      teams(bullet('New hours.', list(bullet('From May.')))),
      `${NOTES[1]} | New hours. | From May.`,
    ],
  ])('when somebody %s apart', (_, content, expected) => {
    for (const convertsToo of [false, true]) {
      const { doc, id } = scene();
      const peer = fork(doc);
      write(peer, id, content);
      for (const each of convertsToo ? [doc, peer] : [doc]) convert(each, id);
      expect(settle(id, doc, peer)).toEqual(NOTES.with(1, expected));
      expect(needsCheck(doc, id)).toBe(true);
      const direct = scene();
      write(direct.doc, direct.id, content);
      convert(direct.doc, direct.id);
      const tree = (of: Y.Doc, round: ItemId) =>
        readRichText(present(itemText(of, loans(of, round), 'minutes'))).doc;
      expect(tree(doc, id)).toEqual(tree(direct.doc, direct.id));
    }
  });

  test.each([false, true])(
    'or nowhere, when somebody deletes it apart (and converts too: %s)',
    (convertsToo) => {
      const { doc, id } = scene();
      const peer = fork(doc);
      const loansOnly = bullet('Loans (Ada Lee)', list(bullet(DESKS)));
      write(peer, id, withLoans(loansOnly));
      for (const each of convertsToo ? [doc, peer] : [doc]) convert(each, id);
      expect(settle(id, doc, peer)).toEqual(NOTES.with(1, DESKS));
    },
  );

  describe('when two convert different versions apart', () => {
    function converted(): { doc: Y.Doc; peer: Y.Doc; id: ItemId } {
      const { doc, id } = scene();
      const peer = fork(doc);
      write(peer, id, edited('Fines are down by half.', DESKS));
      for (const each of [doc, peer]) convert(each, id);
      return { doc, peer, id };
    }

    test.each([0, 1])('a line that person %i deletes in the slot is gone for both', (who) => {
      const { doc, peer, id } = converted();
      const [one, first] = who === 0 ? [doc, FINES] : [peer, 'Fines are down by half.'];
      write(one, loans(one, id), list(bullet(first)));
      expect(settle(id, doc, peer)).toEqual(NOTES.with(1, 'Fines are down by half.'));
    });

    test('a rewording that the deleter had not seen stays', () => {
      const { doc, peer, id } = converted();
      write(doc, loans(doc, id), list(bullet(DESKS)));
      expect(settle(id, doc, peer)).toEqual(NOTES.with(1, `Fines are down by half. | ${DESKS}`));
    });

    test.each([0, 1])('a typo that person %i takes back is no deletion', (who) => {
      const { doc, peer, id } = converted();
      const [one, first] = who === 0 ? [doc, FINES] : [peer, 'Fines are down by half.'];
      for (const last of [`${DESKS} x`, DESKS]) write(one, loans(one, id), list(bullet(first), bullet(last)));
      expect(settle(id, doc, peer)).toEqual(NOTES.with(1, `Fines are down by half. | ${DESKS}`));
    });
  });

  test('and two slots for one team are found, when somebody renamed its bullet and converted too', () => {
    const { doc, id } = scene();
    const peer = fork(doc);
    const renamed = bullet('Loans desk (Ada Lee)', list(bullet(FINES), bullet(DESKS)));
    write(peer, id, withLoans(renamed));
    for (const each of [doc, peer]) convert(each, id);
    const twins = () => twinSlots(doc, itemOf(doc, id).slots);
    expect(twins()).toEqual([]);
    expect(settle(id, doc, peer).filter((text) => text === NOTES[1])).toHaveLength(2);
    expect(
      twins()
        .map(({ title }) => title)
        .sort(),
    ).toEqual(['Loans', 'Loans desk']);
    removeItem(doc, present(twins()[0]).id);
    expect(twins()).toEqual([]);
    expect(settle(id, doc, peer)).toContain(NOTES[1]);
  });

  test('in both versions when words were deleted in the list and others added in the slot', () => {
    const { doc, id } = scene();
    const peer = fork(doc);
    write(peer, id, edited('Fines are.', DESKS));
    convert(doc, id);
    write(doc, loans(doc, id), list(bullet('Fines are down. Good.'), bullet(DESKS)));
    expect(settle(id, doc, peer)).toEqual(NOTES.with(1, `Fines are down. Good. | Fines are. | ${DESKS}`));
  });

  test('and a move that was made apart is told until somebody has looked', () => {
    const { doc, id } = scene();
    const [peer, twin] = [fork(doc), fork(doc)];
    write(peer, id, edited(DESKS, FINES));
    for (const each of [doc, twin]) convert(each, id);
    write(doc, loans(doc, id), list(bullet('Fines are down again.'), bullet(DESKS)));
    write(doc, id, line('Loans went first.'));
    settle(id, doc, twin);
    expect(needsCheck(doc, id)).toBe(false);
    settle(id, doc, peer);
    expect(needsCheck(doc, id)).toBe(true);
    markChecked(peer, id);
    settle(id, doc, peer);
    expect(needsCheck(doc, id)).toBe(false);
  });

  test.each(['Buy shelves', 'Order desks', 'Order', 'Order new shelves'])(
    'when somebody rewords an action item apart: %s',
    (text) => {
      for (const status of ['open', 'done'] as const) {
        const { doc, id } = scene();
        const peer = fork(doc);
        write(
          peer,
          id,
          edited(FINES, DESKS, {
            ...action,
            attrs: { ...action.attrs, status },
            content: [line(text)],
          } as RichBlock),
        );
        convert(doc, id);
        expect(settle(id, doc, peer)).toEqual(NOTES.with(2, text));
        expect(collectRegisters(readRecord(doc)).actions.map(({ action }) => action.attrs)).toMatchObject([
          { status },
        ]);
      }
    },
  );

  test('when somebody ticks an action item apart', () => {
    const { doc, id } = scene();
    const peer = fork(doc);
    write(peer, id, edited(FINES, DESKS, { ...action, attrs: { ...action.attrs, status: 'done' } }));
    convert(doc, id);
    expect(settle(id, doc, peer)).toEqual(NOTES);
    expect(collectRegisters(readRecord(doc)).actions.map(({ action }) => action.attrs)).toMatchObject([
      { id: 'order', status: 'done' },
    ]);
  });

  test('when somebody writes under two teams apart', () => {
    const { doc, id } = scene();
    const peer = fork(doc);
    const both = (...more: ListItem[]): RichBlock =>
      list(bullet('Loans', list(bullet(FINES), ...more)), bullet('Archive', list(bullet(DESKS), ...more)));
    write(doc, id, both());
    meet(doc, peer);
    write(peer, id, both(bullet('No news.')));
    convert(doc, id);
    expect(settle(id, doc, peer)).toEqual(['', `${FINES} | No news.`, `${DESKS} | No news.`]);
  });

  test('when the typing goes on after the first merge', () => {
    const { doc, id } = scene();
    const peer = fork(doc);
    write(peer, id, edited('Fines are down. By', DESKS));
    convert(doc, id);
    Y.applyUpdate(doc, Y.encodeStateAsUpdate(peer));
    mergeSlots(doc, id);
    write(peer, id, edited('Fines are down. By half.', DESKS));
    expect(settle(id, doc, peer)).toEqual(NOTES.with(1, 'Fines are down. By half. | Two desks close.'));
  });

  test('when both convert after editing different lines, and then undo', () => {
    const { doc, id } = scene();
    const peer = fork(doc);
    write(doc, id, edited('Fines are down again.', DESKS));
    write(peer, id, edited(FINES, 'Two desks close today.'));
    const undos = [doc, peer].map((each) => createUndoManager(each));
    for (const each of [doc, peer]) convert(each, id);
    const merged = NOTES.with(1, 'Fines are down again. | Two desks close today.');
    expect(settle(id, doc, peer)).toEqual(merged);
    for (const undo of undos) {
      undo.undo();
      const lines = settle(id, doc, peer).flatMap((text) => text.split(' | '));
      for (const line of merged.flatMap((text) => text.split(' | ')).filter(Boolean))
        expect(lines.filter((other) => other === line)).toEqual([line]);
    }
  });

  test('in both versions when it was changed in the list and in the slot', () => {
    const { doc, id } = scene();
    const peer = fork(doc);
    write(peer, id, edited('Fines are down 5%.', DESKS));
    convert(doc, id);
    write(doc, loans(doc, id), list(bullet('Fines are down 8%.'), bullet(DESKS)));
    expect(settle(id, doc, peer)).toEqual(
      NOTES.with(1, `Fines are down 8%. | Fines are down 5%. | ${DESKS}`),
    );
  });

  test('when the round is undone after somebody wrote in a slot', () => {
    const { doc, id } = scene();
    const undo = createUndoManager(doc);
    convert(doc, id);
    const peer = fork(doc);
    write(peer, loans(peer, id), list(bullet('Fines are down again.'), bullet(DESKS)));
    meet(doc, peer);
    undo.undo();
    expect(settle(id, doc, peer)).toEqual([
      `${NOTES[0]} | Archive | Order shelves | Ben`,
      'Fines are down again. | Two desks close.',
    ]);
    expect(outline(doc)).toEqual(['Morning: Teams (Loans)']);
    editItem(doc, id, { kind: 'topic' });
    settle(id, doc, peer);
    expect(outline(doc)).toEqual(['Morning: Teams, Loans']);
  });

  test('and what is written in the emptied round afterwards stays there', () => {
    const { doc, id } = scene();
    write(doc, id, list(bullet('Loans', list(bullet(FINES))), bullet('Archive')));
    convert(doc, id);
    write(doc, id, line('Loans went first.'));
    expect(settle(id, doc)).toEqual(['Loans went first.', FINES, '']);
  });
});
