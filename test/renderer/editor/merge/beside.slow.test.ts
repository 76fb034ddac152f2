// @vitest-environment happy-dom
// What a colleague's edit does to one's next key, and to one's undo. beside-random.release.test.ts mixes these cases.
import { GapCursor } from '@tiptap/pm/gapcursor';
import { NodeSelection } from '@tiptap/pm/state';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { followMovedLine } from '../../../../renderer/editor/binding/follow-line.ts';
import { deleteLines } from '../../../../renderer/editor/move/line-acts.ts';
import { TABLE_ACTS } from '../../../../renderer/editor/table/tables.ts';
import { undoNotices } from '../../../../renderer/stores/undo-notices.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { moveMinutes } from '../../../../shared/doc/commands/move-minutes.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { layoutOf } from '../../../../shared/text/crdt/read/text-index.ts';
import { present } from '../../../shared/doc/peers.ts';
import { PICTURE, pasteTable, table, twoIn } from './beside.ts';
import { type Peer, sync } from './peer.ts';

vi.mock('../../../../renderer/editor/binding/follow-line.ts');

const COSTS = [
  ['Roof', 'two', '4000'],
  ['Door', 'one', '300'],
];

/** The editor takes what happens within one task for one act. */
const endAct = () => Promise.resolve();
const change = (peer: Peer, id: string) => present(TABLE_ACTS.find((act) => act.id === id)).run(peer.editor);

function listen() {
  const notices: unknown[] = [];
  onTestFinished(undoNotices.subscribe(({ notice }) => notices.push(notice)));
  return notices;
}

describe('D66: one press takes back one step', () => {
  test('a row that a colleague wrote in stays, and so does the table that was pasted before it', async () => {
    const [[me, mia], notices] = [twoIn(['']), listen()];
    pasteTable(me, ...COSTS);
    await endAct();
    change(me.after('Door'), 'row-below');
    sync(me, mia);
    sync(me, mia.selectRange(me.editor.state.selection.head).type('77'));
    const { outline } = me;
    expect(outline).toEqual(expect.arrayContaining(['|Roof|two|4000|', '|77|||']));
    expect(me.press('Ctrl-z').outline).toEqual(outline);
    expect(notices).toEqual(['kept']);
    expect(me.press('Ctrl-z').outline.join('')).toBe('|77|');
  });

  test('words that a colleague has deleted count as a step', async () => {
    const [[me, mia], notices] = [twoIn(['one', 'two']), listen()];
    me.after('one').type(' first');
    await endAct();
    sync(me.after('two').type(' second'), mia);
    sync(me, mia.select(' second').press('Backspace'));
    expect(me.press('Ctrl-z').outline).toEqual(['one first', 'two']);
    expect(notices).toEqual(['undo']);
    expect(me.press('Ctrl-z').outline).toEqual(['one', 'two']);
    expect(me.press('Ctrl-z', 'Ctrl-y').outline).toEqual(['one first', 'two']);
    expect(notices).toEqual(['undo']);
  });

  test('a line that goes in part is reported too', () => {
    const [[me, mia], notices] = [twoIn(['one']), listen()];
    sync(me.after('one').press('Enter').type('mine'), mia);
    sync(me, mia.after('mine').type(' hers'));
    expect(me.press('Ctrl-z').outline).toEqual(['one', ' hers']);
    expect(notices).toEqual(['kept']);
  });
});

describe('D180: the next words of somebody whose line was removed', () => {
  test.each([
    ['delete-column', ['|Roof|4000|', '|Door|300|', '5', 'End']],
    ['delete-row', ['5', '|Door|one|300|', 'End']],
    ['delete-table', ['5', 'End']],
  ])('are in no cell after %s', (act, outline) => {
    const [me, mia] = twoIn(['Costs'], table(...COSTS), ['End']);
    mia.after('two');
    change(me.after('two'), act);
    sync(me, mia);
    sync(me, mia.type('5'));
    expect(me.marked).toEqual(['Costs', ...outline]);
  });

  test.each([
    { lines: ['gone', 'b'], outline: ['5', 'b'] },
    { lines: ['gone'], outline: ['5'] },
    { lines: ['a', 'gone'], outline: ['a', '5'] },
    { lines: ['a', '- gone', '- b'], outline: ['a', '- 5', '- b'] },
    { lines: ['1 a', '  - b', '1 gone', '1 c'], outline: ['1 a', '  - b', '2 5', '3 c'] },
    { lines: ['- a', '  - b', '  - gone'], outline: ['- a', '  - b', '  - 5'] },
    { lines: ['@ a', '@ gone', '@ b'], outline: ['@ a', '5', '@ b'] },
    { lines: ['M a', 'M gone', '! b'], outline: ['M a', '5', '! b'] },
  ])('take its place in $lines', ({ lines, outline }) => {
    const [me, mia] = twoIn(lines);
    mia.after('go');
    deleteLines(me.after('gone').editor);
    sync(me, mia);
    expect(mia.outline).toEqual(me.outline);
    sync(me, mia.type('5'));
    expect(me.marked).toEqual(outline);
  });

  function removed() {
    const [me, mia] = twoIn(['- a', '- b', '- gone', '- c']);
    mia.after('go');
    deleteLines(me.after('gone').editor);
    sync(me, mia);
    return [me, mia] as const;
  }

  test.each(['Backspace', 'Delete', 'Tab', 'Shift-Tab', 'Alt-Shift-ArrowUp'])(
    'leave the other lines alone, also after %s',
    (key) => {
      const [, mia] = removed();
      expect(mia.press(key, key, key).type('5').outline).toEqual(['- a', '- b', '- 5', '- c']);
    },
  );

  test.each([false, true])(
    'follow a line to a public item, but not from a confidential one: %s',
    (confidential) => {
      const [me, mia] = twoIn(['stays', 'moves']);
      const next = present(readMeeting(me.doc).days[0]?.blocks[0]?.items[1]).id;
      editItem(me.doc, me.item, { confidential });
      sync(me, mia);
      mia.after('moves').editor.view.focus();
      vi.mocked(followMovedLine).mockClear();
      const segment = present(layoutOf(me.text).lines[1]?.segments[0]).id;
      moveMinutes(me.doc, { item: me.item, segment }, next, 'below');
      sync(me, mia);
      expect(followMovedLine).toHaveBeenCalledTimes(confidential ? 0 : 1);
      expect(mia.type('5').outline).toEqual(['stays', '5']);
    },
  );

  test('may be pasted', () => {
    const [, mia] = removed();
    mia.clipboard.setData('text/plain', 'five');
    expect(mia.clip('paste').outline).toEqual(['- a', '- b', '- five', '- c']);
  });

  test('go where they were meant if the line comes back first', () => {
    const [me, mia] = removed();
    sync(me.press('Ctrl-z'), mia);
    expect(mia.type('5').outline).toEqual(['- a', '- b', '- go5ne', '- c']);
  });

  test('join the line above once the writer has placed the caret there', () => {
    const [, mia] = removed();
    expect(mia.press('End').type('5').outline).toEqual(['- a', '- b5', '- c']);
  });

  test('stay in their cell if that is still there', () => {
    const [me, mia] = twoIn(table(['a/gone', 'b']));
    mia.after('gone');
    sync(me.selectRange(me.find('a') + 1, me.find('gone') + 4).press('Backspace'), mia);
    expect(mia.type('5').outline).toEqual(['|a/5|b|']);
  });

  test('stay in an empty cell that a colleague’s undo leaves for the sake of its row', () => {
    const [me, mia] = twoIn(table(...COSTS));
    change(me.after('Door'), 'row-below');
    sync(me, mia);
    sync(me, mia.selectRange(me.editor.state.selection.head).type('77').press('Tab'));
    sync(me.press('Ctrl-z'), mia);
    change(me.after('Roof'), 'column-left');
    sync(me, mia);
    expect(mia.type('5').outline.at(-1)).toBe('||77|5||');
  });

  test('do not join the next line, which took the place of their words', () => {
    const [me, mia] = twoIn(['@ gone', 'next']);
    mia.after('gone');
    sync(me.selectRange(me.find('gone'), me.find('next')).press('Backspace'), mia);
    expect(
      mia
        .type('5')
        .outline.map((line) => line.replace('@ ', ''))
        .sort(),
    ).toEqual(['5', 'next']);
  });

  test('take the place of a picture that was selected, and leave the next one', () => {
    const [me, mia] = twoIn(
      ['a'],
      PICTURE,
      { ...PICTURE, attrs: { file: 'other-000000000000000000' } } as never,
      ['b'],
    );
    for (const { editor } of [me, mia])
      editor.view.dispatch(editor.state.tr.setSelection(NodeSelection.create(editor.state.doc, 3)));
    sync(me.press('Backspace'), mia);
    expect(mia.press('Backspace').type('5').outline).toEqual(['a', '5', '---', 'b']);
  });

  test('get a line of their own if the caret stood above a table, where a line has come', () => {
    const [me, mia] = twoIn(table(...COSTS));
    for (const { editor } of [me, mia])
      editor.view.dispatch(editor.state.tr.setSelection(new GapCursor(editor.state.doc.resolve(0))));
    sync(me.type('Costs'), mia);
    expect(mia.type('5').outline.slice(0, 3)).toEqual(['Costs', '5', '|Roof|two|4000|']);
  });
});
