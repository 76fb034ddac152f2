import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { recordAttendance } from '../../../shared/doc/commands/attendance.ts';
import { addBlock, moveBlock } from '../../../shared/doc/commands/blocks.ts';
import { addDay, editDay, removeDay } from '../../../shared/doc/commands/days.ts';
import { addItem, editItem } from '../../../shared/doc/commands/items.ts';
import { addNextMeeting } from '../../../shared/doc/commands/next-meetings.ts';
import {
  addPerson,
  editPerson,
  removePerson,
  setModerators,
  setPresenters,
} from '../../../shared/doc/commands/people.ts';
import { command } from '../../../shared/doc/entity.ts';
import { itemsOf } from '../../../shared/doc/locate.ts';
import { readMeeting, watchMeeting } from '../../../shared/doc/read-meeting.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { runOf } from '../../../shared/doc/schema.ts';
import { itemText, writeRichText } from '../../../shared/doc/texts.ts';
import { createUndoManager } from '../../../shared/doc/undo.ts';
import type { ActionId, BlockId, DayId, ItemId, NewId, PersonId } from '../../../shared/domain/ids.ts';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { createScene, date, fork, itemOf, meet, newId, outline, present } from './peers.ts';

const names = (doc: Y.Doc): string[] => readMeeting(doc).people.map(({ name }) => name);
const dates = (doc: Y.Doc): string[] => readMeeting(doc).days.map((day) => day.date);

function apart() {
  const scene = createScene();
  const item = scene.item({ title: 'Roof' });
  return { ...scene, item, a: scene.doc, b: fork(scene.doc) };
}

function addDayWithBlock(doc: Y.Doc, on = '2026-03-11', ids: NewId = newId): { day: DayId; block: BlockId } {
  return command(doc, () => {
    const day = addDay(doc, ids, { date: date(on) });
    return { day, block: present(addBlock(doc, ids, day)) };
  });
}

function assign(doc: Y.Doc, item: ItemId, person: PersonId): void {
  const rest = { due: null, status: 'open', deferredTo: null, carriedFrom: null } as const;
  const attrs = { id: newId() as ActionId, assignees: [person], helpers: [person], ...rest };
  const words = [{ type: 'text', text: 'Call' }] as const;
  const content = [
    { type: 'paragraph', content: words },
    { type: 'progressNote', attrs: { date: null, by: person }, content: words },
  ] as const;
  writeRichText(present(itemText(doc, item, 'minutes')), {
    type: 'doc',
    content: [{ type: 'actionItem', attrs, content }],
  });
}

describe('D120 what two people add while apart becomes one', () => {
  test('a person keeps the fields and references of both', () => {
    const { a, b, item, block } = apart();
    const id = addPerson(a, newId, { name: 'Zoë Park', kind: 'named', role: 'Chair' });
    const copy = addPerson(b, newId, { name: 'zoe park', role: 'Treasurer', email: 'zoe@example.org' });
    setPresenters(a, item, [id]);
    setPresenters(b, item, [copy]);
    setModerators(b, block, [copy]);
    assign(b, item, copy);
    const at = 1000 as Instant;
    recordAttendance(b, newId, copy, [], [{ from: at, to: at, left: false, note: '', spans: [] }]);
    runOf(b).push([{ id: 'press', at, by: '', type: 'hand-over', role: 'chair', person: copy }]);
    meet(a, b);
    const record = readRecord(b);
    expect(record).toMatchObject({
      people: [
        { id, name: 'Zoë Park', kind: 'attendee', role: 'Chair / Treasurer', email: 'zoe@example.org' },
      ],
      days: [{ blocks: [{ moderators: [id], items: [{ presenters: [id] }] }] }],
      attendance: [{ person: id }],
      run: [{ person: id }],
    });
    expect(collectRegisters(record).actions[0]?.action).toMatchObject({
      attrs: { assignees: [id], helpers: [id] },
      content: [{}, { attrs: { by: id } }],
    });
    expect(JSON.stringify(record)).not.toContain(copy);
  });

  test('a day has one block, whose items can be ordered, moved and removed together', () => {
    const { a, b, day } = apart();
    const [ours, theirs] = [addDayWithBlock(a), addDayWithBlock(b)];
    for (const title of ['One', 'Three']) addItem(b, newId, theirs.block, { title });
    meet(a, b);
    addItem(a, newId, ours.block, { title: 'Two' }, 1);
    addItem(a, newId, theirs.block, { title: 'Four' });
    const merged = ['Morning: Roof', '-: One, Two, Three, Four'];
    expect(outline(a)).toEqual(merged);
    const undo = createUndoManager(a);
    removeDay(a, ours.day);
    expect([dates(a), outline(a)]).toEqual([['2026-03-10'], ['Morning: Roof']]);
    undo.undo();
    expect(outline(a)).toEqual(merged);
    moveBlock(a, ours.block, { day, index: 0 });
    expect(outline(a)).toEqual(merged.toReversed());
  });

  test('a next meeting, unless the titles differ', () => {
    const { a, b } = apart();
    addNextMeeting(a, newId, { dates: '7 Apr 2026', mode: 'online' });
    addNextMeeting(b, newId, { dates: '7 apr 2026', title: 'Board' });
    meet(a, b);
    expect(readMeeting(a).next).toMatchObject([{ title: 'Board', mode: 'online' }]);
    addNextMeeting(a, newId, { dates: '5 May 2026', title: 'Board' });
    addNextMeeting(b, newId, { dates: '5 May 2026', title: 'Audit' });
    meet(a, b);
    expect(readMeeting(a).next).toHaveLength(3);
  });

  test('on three to five peers, in any order of delivery', () => {
    const step = fc.record({
      from: fc.nat(4),
      to: fc.nat(4),
      name: fc.nat(2),
      day: fc.nat(2),
      id: fc.nat(99),
      send: fc.boolean(),
    });
    const check = fc.property(
      fc.integer({ min: 3, max: 5 }),
      fc.array(step, { minLength: 8, maxLength: 25 }),
      (count, steps) => {
        const { doc: start } = createScene();
        const peers = Array.from({ length: count }, (_, i) =>
          Object.assign(fork(start), { clientID: i + 1 }),
        );
        const mirrors = peers.map((peer) => watchMeeting(peer, () => {}));
        const wanted = new Map<string, { name: string; on: string }>();
        const roles: string[] = [];
        for (const [i, { from, to, send, ...pick }] of steps.entries()) {
          const doc = present(peers[from % count]);
          const ids = (): string => `${pick.id}-${newId()}`;
          const [name, on] = [`Person ${pick.name}`, `2026-04-0${pick.day + 1}`];
          const seen = readMeeting(doc);
          const known = seen.people.find((each) => each.name === name)?.id;
          if (!known) roles.push(`role ${i}`);
          const person = known ?? addPerson(doc, ids, { name, role: `role ${i}` });
          const block =
            seen.days.find((day) => day.date === on)?.blocks[0]?.id ?? addDayWithBlock(doc, on, ids).block;
          const item = present(addItem(doc, ids, block, { presenters: [person] }));
          assign(doc, item, person);
          wanted.set(item, { name, on });
          const old = itemsOf(seen)[pick.id % (i + 1)];
          if (old) editItem(doc, old.id, { title: `Edited ${i}` });
          expect(mirrors[from % count]?.current).toEqual(readMeeting(doc));
          if (send) Y.applyUpdate(present(peers[to % count]), Y.encodeStateAsUpdate(doc));
        }
        meet(...peers);
        const reloaded = fork(present(peers[0]));
        for (const mirror of mirrors) expect(mirror.current).toEqual(readMeeting(reloaded));
        const record = readRecord(reloaded);
        expect(new Set(names(reloaded)).size).toBe(record.people.length);
        expect(new Set(dates(reloaded)).size).toBe(outline(reloaded).length);
        expect(record.people.flatMap(({ role }) => role.split(' / ')).sort()).toEqual(roles.sort());
        const { actions } = collectRegisters(record);
        for (const [item, { name, on }] of wanted) {
          const people = [present(record.people.find((person) => person.name === name)).id];
          const items = record.days.find((day) => day.date === on)?.blocks[0]?.items;
          expect(items?.find(({ id }) => id === item)?.presenters).toEqual(people);
          expect(actions.find((action) => action.item === item)?.action.attrs.assignees).toEqual(people);
        }
      },
    );
    fc.assert(check, { seed: 120, numRuns: 60 });
  });
});

describe('D121 commands treat the copies as one', () => {
  test('rename, clear a field, remove, and undo each', () => {
    const { a, b } = apart();
    const id = addPerson(a, newId, { name: 'Sam' });
    addPerson(b, newId, { name: 'Sam', role: 'Chair' });
    meet(a, b);
    const undo = createUndoManager(a);
    editPerson(a, id, { name: 'Samira', role: '' });
    removePerson(a, id);
    expect(names(a)).toEqual([]);
    undo.undo();
    expect(readMeeting(a).people).toMatchObject([{ id, name: 'Samira', role: '' }]);
    undo.undo();
    expect(readMeeting(a).people).toMatchObject([{ id, name: 'Sam', role: 'Chair' }]);
  });

  test('undoing one addition leaves the other, with every reference', () => {
    const { a, b, item } = apart();
    const undo = createUndoManager(a);
    const id = addPerson(a, newId, { name: 'Sam', role: 'Chair' });
    const copy = addPerson(b, newId, { name: 'Sam' });
    meet(a, b);
    setPresenters(b, item, [id]);
    undo.undo();
    meet(a, b);
    editPerson(b, copy, { name: 'Samira' });
    expect(readMeeting(b).people).toMatchObject([{ id: copy, name: 'Samira', role: '' }]);
    expect(itemOf(b, item).presenters).toEqual([copy]);
    setPresenters(b, item, []);
    expect(itemOf(b, item).presenters).toEqual([]);
  });
});

describe('D122 what is meant to be two stays two', () => {
  test('namesakes added on purpose, by one peer or by both', () => {
    const { a, b } = apart();
    for (const doc of [a, a, b, b]) addPerson(doc, newId, { name: 'Sam' });
    expect(names(a)).toHaveLength(2);
    meet(a, b);
    expect(names(a)).toHaveLength(2);
    addPerson(b, newId, { name: 'Sam' });
    expect(names(b)).toHaveLength(3);
  });

  test('namesakes with different addresses, even after one is cleared', () => {
    const { a, b } = apart();
    const id = addPerson(a, newId, { name: 'Sam', email: 'a@example.org' });
    addPerson(b, newId, { name: 'Sam', email: 'b@example.org' });
    meet(a, b);
    editPerson(a, id, { email: '' });
    expect(names(a)).toHaveLength(2);
  });

  test('days that share a date for a moment while the meeting is shifted', () => {
    const { a, b } = apart();
    const [first, second] = [addDayWithBlock(a).day, addDayWithBlock(b).day];
    editDay(b, second, { date: date('2026-03-12') });
    meet(a, b);
    editDay(a, first, { date: date('2026-03-12') });
    editDay(a, second, { date: date('2026-03-13') });
    expect(dates(a)).toEqual(['2026-03-10', '2026-03-12', '2026-03-13']);
  });
});
