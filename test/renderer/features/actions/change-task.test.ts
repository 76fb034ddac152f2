import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { type ActionEntry, actionEntries } from '../../../../renderer/features/actions/model/action-entry.ts';
import { ambiguousName, readTask } from '../../../../renderer/features/actions/model/read-task.ts';
import { peopleOf, teamRegisters } from '../../../../renderer/features/actions/model/team.ts';
import { applyChanges, inverseOf, redoOf } from '../../../../renderer/session/actions/change-actions.ts';
import { appendBlocks } from '../../../../shared/doc/commands/append-action.ts';
import { removeAction, restoreAction } from '../../../../shared/doc/commands/rewrite-action.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import { seedRecord } from '../../../../shared/doc/seed-record.ts';
import { readRegister } from '../../../../shared/doc/series/read-register.ts';
import {
  type ActionChange,
  routeChange,
  toStatus,
} from '../../../../shared/domain/follow-up/route-change.ts';
import type { MeetingId, PersonId } from '../../../../shared/domain/ids.ts';
import { TASKS, taskListRecord } from '../../../../shared/domain/series/task-list.ts';
import type { CalendarDate, Instant } from '../../../../shared/domain/time.ts';
import type { ActionItemNode } from '../../../../shared/text/rich-text.ts';
import { present } from '../../../shared/doc/peers.ts';
import { action } from '../../../shared/publish/sample-record.ts';
import { date, line, person, register } from './action-rows.ts';

const today = date('2026-03-10');
const LINK = 'https://example.org/invoice';

function taskList(): {
  readonly doc: Y.Doc;
  readonly tasks: () => readonly ActionEntry[];
  readonly first: () => ActionEntry;
} {
  const doc = new Y.Doc();
  seedRecord(doc, taskListRecord(null, '', today, 0 as Instant));
  const pay: ActionItemNode = {
    ...action('pay', ''),
    content: [
      {
        type: 'paragraph',
        content: [
          { type: 'text', text: 'Pay $500 for ' },
          { type: 'text', text: 'the invoice', marks: [{ type: 'link', attrs: { href: LINK } }] },
        ],
      },
    ],
  };
  appendBlocks(doc, TASKS, [pay, action('book', 'Book the room')]);
  const tasks = () => actionEntries([readRegister('list' as MeetingId, doc)]);
  return { doc, tasks, first: () => present(tasks()[0]) };
}

describe('a task outside its minutes', () => {
  test('is reworded with the links that stay, and undo brings back those that went', () => {
    const { doc, first } = taskList();
    applyChanges(doc, [{ entry: first(), patch: { text: 'Pay $5000 for the invoice' } }]);
    expect(first()).toMatchObject({ text: 'Pay $5000 for the invoice', links: [LINK] });

    const change = { entry: first(), patch: { text: 'Ask Dana' } };
    applyChanges(doc, [change]);
    expect(first()).toMatchObject({
      text: 'Ask Dana',
      links: [],
      progress: [],
    });
    applyChanges(doc, [inverseOf(change)]);
    expect(first()).toMatchObject({ text: 'Pay $5000 for the invoice', links: [LINK], progress: [] });
  });

  test('keeps a colleague’s later wording through undo and redo', () => {
    const { doc, first } = taskList();
    const reword = (text: string): ActionChange => {
      const change = { entry: first(), patch: { text } };
      applyChanges(doc, [change]);
      return change;
    };
    const own = reword('Ask Dana');
    reword('Ask Dana and Sam');
    for (const step of [inverseOf(own), redoOf(own)]) {
      applyChanges(doc, [step]);
      expect(first().text).toBe('Ask Dana and Sam');
    }
  });

  test('that two people reworded apart does not take the label of its dispute as words', () => {
    const [ours, theirs] = [taskList(), new Y.Doc()];
    Y.applyUpdate(theirs, Y.encodeStateAsUpdate(ours.doc));
    const entry = ours.first();
    applyChanges(ours.doc, [{ entry, patch: { text: 'Pay $700 for the invoice' } }]);
    applyChanges(theirs, [{ entry, patch: { text: 'Pay $900 for the invoice' } }]);
    Y.applyUpdate(ours.doc, Y.encodeStateAsUpdate(theirs));
    expect(ours.first().text).toContain('[disputed]');
    applyChanges(ours.doc, [{ entry, patch: { text: `${ours.first().text} today` } }]);
    expect(ours.first().text).toMatch(/^Pay \$[79]00( \[disputed\])? for the invoice today$/);
    expect(JSON.stringify(readRecord(ours.doc))).not.toContain('[disputed]');
  });

  test('is assigned to somebody whom its meeting does not list, under the same id', () => {
    const { doc, first } = taskList();
    const sam = person('sam', 'Sam Lee');
    const change: ActionChange = { entry: first(), patch: { assignees: [sam.id] }, newcomer: sam };
    applyChanges(doc, [change]);
    expect(readRecord(doc).people).toMatchObject([{ id: 'sam', name: 'Sam Lee', kind: 'named' }]);
    expect(first()).toMatchObject({
      assignees: ['sam'],
      progress: [],
    });
  });

  test('is deleted, and comes back in its place with its notes', () => {
    const { doc, tasks, first } = taskList();
    applyChanges(doc, [{ entry: first(), note: { date: today, by: null, text: 'Asked twice' } }]);
    const said = () => tasks().map(({ id, text, number, progress }) => ({ id, text, number, progress }));
    const [before, entry] = [said(), first()];
    const removed = present(removeAction(doc, TASKS, entry.id));
    expect(tasks().map(({ id }) => id)).toEqual(['book']);
    expect(applyChanges(doc, [toStatus(entry, 'done')])).toBe(false);
    restoreAction(doc, TASKS, removed);
    expect(said()).toEqual(before);
  });
});

test.each([
  ['', '2026-01-01', 'March'],
  ['Leads', '2026-01-01', 'series'],
  ['', '2099-01-01', undefined],
  ['Leads', '2099-01-01', undefined],
])('a list ticks a line only before its meeting (series: "%s", on %s)', (series, day, storedIn) => {
  const firstDay = day as CalendarDate;
  const entry = present(actionEntries([register('March', { series, firstDay, actions: [line('pay')] })])[0]);
  const writing = { by: '', today, at: 0 as Instant, newId: () => 'new', open: undefined, registers: [] };
  expect(routeChange(toStatus(entry, 'done'), writing).storedIn).toBe(storedIn);
});

test.each([
  ['Home', { isHeld: true }, undefined, 'Pay'],
  ['a later meeting', { isHeld: true, isOver: true }, 'April', 'Pay'],
  ['its ended meeting', { isHeld: true, isOver: true }, 'March', 'Pay'],
  ['its own list after the meeting', { isHeld: true, isOver: true }, 'Pay', 'Pay'],
  ['its running meeting', { isHeld: true }, 'March', undefined],
  ['its own list during the meeting', { isHeld: true }, 'Pay', undefined],
])(
  'a tick in a closed session, set in %s, is an update when one in the open minutes would be',
  (_, state, id, storedIn) => {
    const [open, closedIn] = [id as MeetingId | undefined, 'March' as MeetingId];
    const dates = { firstDay: today, lastDay: today };
    const closed = register('Pay', {
      ...dates,
      kind: 'closed',
      closedIn,
      series: 'Leads',
      actions: [line('pay')],
    });
    const registers = [register('March', { ...dates, ...state, seriesId: 'Leads' as MeetingId }), closed];
    const isOver = open === closedIn && 'isOver' in state;
    const writing = { by: '', today, at: 0 as Instant, newId: () => 'new', open, isOver, registers };
    const entry = present(actionEntries([closed])[0]);
    expect(routeChange(toStatus(entry, 'done'), writing).storedIn).toBe(storedIn);
  },
);

test('a tick in a closed session whose minutes are published is an update, also while its meeting runs', () => {
  const open = 'March' as MeetingId;
  const closed = register('Pay', {
    kind: 'closed',
    closedIn: open,
    isPublished: true,
    actions: [line('pay')],
  });
  const registers = [register('March', { isHeld: true }), closed];
  const writing = { by: '', today, at: 0 as Instant, newId: () => 'new', open, isOver: false, registers };
  expect(routeChange(toStatus(present(actionEntries([closed])[0]), 'done'), writing).storedIn).toBe('Pay');
});

test('the people to choose from are those of the series and of its recent meetings, each once', () => {
  const seriesId = 'Leads' as MeetingId;
  const series = [register('Leads', { seriesId, kind: 'series', people: [person('dana', 'Dana')] })];
  const registers = [
    register('March', { seriesId, people: [person('dana', 'Dana Ortiz')] }),
    register('Board', { people: [person('ben', 'Ben')] }),
    register('February', { seriesId, people: [person('sam', 'Sam')] }),
  ];
  expect(peopleOf(teamRegisters({ series, registers }, seriesId)).map(({ id }) => id)).toEqual([
    'dana',
    'sam',
  ]);
});

test.each([
  ['@sam book the room by Friday', 'book the room', ['sam'], '2026-03-13'],
  ['Book the room @Sam Lee @dana ortiz', 'Book the room', ['sam', 'dana'], null],
  ['@sam: write to dana@example.org', 'write to dana@example.org', ['sam'], null],
  ['Ask @dana and @nobody', 'Ask @dana and @nobody', [], null],
  ['@marco pay @dana', 'pay @dana', ['new'], null],
  ['@dana pay', '@dana pay', [], null],
  ['@sam', '@sam', [], null],
  ['Sam to book the room by Friday', 'book the room', ['sam'], '2026-03-13'],
  ['Wanda will book the room', 'Wanda will book the room', [], null],
])('a typed task is read: %s', (typed, text, assignees, due) => {
  const people = [person('sam', 'Sam Lee'), person('dana', 'Dana Ortiz'), person('other', 'Dana Wu')];
  const task = readTask(typed, people, today, () => 'new');
  expect({ ...task, assignees: task.assignees.map(({ id }) => id) }).toEqual({ text, assignees, due });
});

test('a name that several people have is pointed out', () => {
  const people = ['Sam Lee', 'Sam Ortiz', 'Ines Maur'].map((name) => ({
    id: name as PersonId,
    name,
    email: '',
  }));
  const names = ['@sam book it', 'ask @nobody and @Sam', '@ines book it', 'write to x@sam.org'];
  expect(names.map((text) => ambiguousName(text, people))).toEqual(['@sam', '@Sam', undefined, undefined]);
});
