// @vitest-environment happy-dom
// Typing without looking: where the first word goes in a text, and what becomes of the last line. "^" shows the caret.
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { isLineOver } from '../../../renderer/editor/in-sentence.ts';
import { noteLineStarts } from '../../../renderer/session/meeting/text/note-line-starts.ts';
import { addAttachment, attachPasted } from '../../../shared/doc/commands/attachments.ts';
import { editItem } from '../../../shared/doc/commands/items.ts';
import { lineStartsOf } from '../../../shared/doc/late-lines.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { readRecord } from '../../../shared/doc/record.ts';
import { itemText, writeRichText } from '../../../shared/doc/texts.ts';
import type { Instant } from '../../../shared/domain/time.ts';
import { present } from '../../shared/doc/peers.ts';
import { Peer, startWith, sync } from './merge/peer.ts';
import { expectShown } from './merge/perform.ts';

const open = (...lines: string[]) => new Peer(startWith(lines), 1);
const shown = (peer: Peer) => peer.outline.join('¶');
const run = (peer: Peer, command: 'arrive' | 'restoreCaret' | 'finishLine') => {
  peer.editor.commands[command]();
  return peer;
};

describe('a writer’s line', () => {
  const writing = (text: string, ...keys: string[]) =>
    open('')
      .type(text)
      .press(...keys);

  test.each([
    ['Enter', () => writing('Roof', 'Enter')],
    ['Enter in a list', () => writing('- Roof', 'Enter')],
    ['Enter in a decision', () => writing('d: Mend it', 'Enter')],
    ['Enter in mid-line', () => open('one two').after('one').press('Enter')],
    ['Shift Enter', () => writing('Roof', 'Shift-Enter')],
    ['the shortcut for a new decision', () => writing('Roof', 'Ctrl-Shift-d')],
    ['arriving below a colleague’s line', () => run(open('Roof'), 'arrive')],
  ])('is over at once after %s', (_, write) => expect(isLineOver(write().editor, 0)).toBe(true));

  test('goes on while its first word is corrected', () => {
    expect(isLineOver(open('oof').before('oof').editor, 0)).toBe(false);
  });

  test.each([
    ['We asked Dr.', 500, false],
    ['We asked Dr. ', 500, false],
    ['We meet on 3. ', 500, false],
    ['Tools, e.g. ', 500, false],
    ['It costs 400.', 500, false],
    ['It costs 400. ', 0, true],
    ['We agreed to it. ', 0, true],
    ['We agreed.', 3_000, true],
    ['We agreed that', 30_000, false],
    ['We agreed that', 60_000, true],
  ])('"%s" with a pause of %i ms is over: %s', (text, pause, isOver) => {
    expect(isLineOver(writing(text).editor, pause)).toBe(isOver);
  });
});

describe('after arriving in a text', () => {
  test('a lone space writes nothing, and the next word still begins a line', () => {
    const peer = open('Roof');
    const before = peer.saved.update;
    expect(run(peer, 'arrive').type(' ').saved.update).toEqual(before);
    expect(shown(peer.type('a b'))).toBe('Roof¶a b');
  });

  test.each([
    [['! Mend the roof'], '! Mend the roof¶^'],
    [['- a', '  - b'], '- a¶  - b¶^'],
    [['- a', '- '], '- a¶- ^'],
    [['a', ''], 'a¶^'],
    [[''], '^'],
  ])('the first word begins a line below %j', (lines, outline) => {
    const peer = open(...lines);
    const before = peer.saved.update;
    expect(run(peer, 'arrive').saved.update).toEqual(before);
    expect(shown(peer.type('^'))).toBe(outline);
  });

  test.each([
    ['ArrowRight', '! Roof^'],
    ['Enter', '! Roof¶^'],
    ['Backspace', '! Roof¶^'],
    ['Ctrl-Shift-d', '! Roof¶! ^'],
  ])('%s leads to %s', (key, outline) => {
    expect(shown(run(open('! Roof'), 'arrive').press(key).type('^'))).toBe(outline);
  });

  test('my sentence and a colleague’s stay whole, whenever I arrive and whenever our keys cross', () => {
    const steps = fc.array(fc.constantFrom('her', 'me', 'sync'), { minLength: 10, maxLength: 40 });
    fc.assert(
      fc.property(fc.constantFrom('Dues', '- Dues', '! Dues'), steps, (line, order) => {
        const start = startWith([line]);
        const [her, me] = [new Peer(start, 1).after('Dues'), run(new Peer(start, 2), 'arrive')];
        const keys = { her: [...' rise again'], me: [...'Berths cost'] };
        for (const step of order) {
          if (step === 'sync') sync(her, me);
          else ({ her, me })[step].type(keys[step].shift() ?? '');
        }
        sync(her.type(keys.her.join('')), me.type(keys.me.join('')));
        expect(her.outline).toEqual([`${line} rise again`, 'Berths cost']);
      }),
      { numRuns: 15 },
    );
  });
});

describe('coming back to a text', () => {
  test('keeps the caret, whatever a colleague wrote meanwhile', () => {
    const start = startWith(['one two', 'three']);
    const [me, her] = [new Peer(start, 1).after('one'), new Peer(start, 2)];
    me.close();
    sync(me, her.before('one').type('zero '));
    expect(shown(run(me, 'restoreCaret').type('^'))).toBe('zero one^ two¶three');
  });

  test.each([false, true])('never types over a selection (new editor: %s)', (isClosed) => {
    const me = open('one two').select('one');
    if (isClosed) me.close();
    expect(shown(run(me, 'restoreCaret').type('^'))).toBe('one two¶^');
  });

  test('begins a new line if a colleague took my empty one', () => {
    const start = startWith(['a', '']);
    const [me, her] = [new Peer(start, 1).selectRange(4), new Peer(start, 2).selectRange(4)];
    me.close();
    sync(me, her.type('hers'));
    expect(shown(run(me, 'restoreCaret').type('^'))).toBe('a¶hers¶^');
  });
});

describe('finishing a line', () => {
  const people = [{ id: 'mia', name: 'Mia Holt', kind: 'attendee' }];
  const typed = (text: string) => {
    const peer = open('The rof leaks', '');
    peer.host = { people: { get: () => people, watch: () => () => {} } as never };
    return peer.selectRange(16).type(text);
  };
  const filled = ({ content }: Peer) => content.content.filter((block) => 'content' in block);

  test.each([
    'Action: Mia to ring the roofer',
    'a: ring by Friday',
    'Action: none',
    's/rof/roof/',
    'Motion: buy a van',
  ])('reads "%s" as Enter does', (text) =>
    expect(filled(run(typed(text), 'finishLine'))).toEqual(filled(typed(text).press('Enter'))),
  );

  test('assigns an action item, and opens no line', () => {
    const { content } = run(typed('Action: Mia to ring the roofer'), 'finishLine').content;
    expect(content.at(-1)).toMatchObject({ type: 'actionItem', attrs: { assignees: ['mia'] } });
  });

  test('assigns an action item that was typed before a look at another view', () => {
    const me = typed('Action: Mia to ring the roofer');
    me.close();
    const { content } = run(run(me, 'restoreCaret'), 'finishLine').content;
    expect(content.at(-1)).toMatchObject({ attrs: { assignees: ['mia'] } });
  });

  test('leaves no empty decision behind', () => {
    expect(shown(run(typed('d: '), 'finishLine'))).not.toContain('!');
  });

  test('links an address at its end', () => {
    expect(JSON.stringify(run(typed('See https://example.org/a'), 'finishLine').content)).toContain('"href"');
  });

  test('neither splits a line nor reads one that was not just typed', () => {
    expect(shown(run(open('one two').after('one').type('s'), 'finishLine'))).toBe('ones two');
    expect(shown(run(open('rof', 's/rof/roof/').after('roof/'), 'finishLine'))).toBe('rof¶s/rof/roof/');
  });
});

test.each([
  [['- a', '  ! x', '- b'], '- a¶! x^¶- b'],
  [['1 a', '  ! x', '1 b'], '1 a¶! x^¶2 b'],
  [['- a', '  - b', '    ! x'], '- a¶  - b¶  ! x^'],
  [['- a', '  ! x', '  - b'], '- a¶  - b¶! x^'],
])('Shift Tab moves only the nested line of %j', (lines, outline) => {
  const peer = open(...lines).after('x');
  peer.editor.commands.convertLine('actionItem');
  peer.press('Shift-Tab').editor.commands.convertLine('decision');
  expect(shown(peer.type('^'))).toBe(outline);
  expectShown(peer);
});

describe.each(['', '  '])(
  'notes with a decision keep their level in an empty point indented by %j',
  (indent) => {
    test.each(['all', 'words', 'nested'])('when they were selected as: %s', (how) => {
      const notes = ['- Gutters', '! Mend', '- Tiles'];
      const from = open(...(how === 'nested' ? ['- Roof', ...notes.map((line) => `  ${line}`)] : notes));
      if (how === 'all') from.editor.commands.selectAll();
      else from.selectRange(from.find('Gutters'), from.find('Tiles') + 5);
      const to = open('- a', `${indent}- b`, '- c').after('b').press('Enter');
      to.clipboard.setData('text/html', from.clip('cut').clipboard.getData('text/html'));
      expect(to.clip('paste').outline).toEqual([
        '- a',
        ...['- b', ...notes].map((line) => indent + line),
        '- c',
      ]);
      expectShown(to);
    });
  },
);

describe('the file of a pasted picture', () => {
  async function pasted(how: 'added' | 'there' = 'added') {
    const peer = open('a');
    const file = { name: 'image.png', sha256: 'a'.repeat(64), size: 1, type: '', author: '', date: null };
    if (how === 'there') addAttachment(peer.doc, () => 'shot', file);
    const { id } = present(attachPasted(peer.doc, () => 'shot', [file], null)[0]);
    const image = { type: 'image', attrs: { file: id, alt: '', width: null } } as const;
    peer.editor.commands.insertContentAt(0, image);
    const filesAfter = (way: 'undo' | 'redo') =>
      peer.editor.commands[way]() && readRecord(peer.doc).attachments.length;
    return { peer, image, filesAfter };
  }

  test('goes with undo and returns with redo, any number of times', async () => {
    expect((['undo', 'redo', 'undo', 'redo'] as const).map((await pasted()).filesAfter)).toEqual([
      0, 1, 0, 1,
    ]);
  });

  test('stays if it was attached before the paste', async () => {
    expect((await pasted('there')).filesAfter('undo')).toBe(1);
  });

  test('stays while another text shows it', async () => {
    const { peer, image, filesAfter } = await pasted();
    writeRichText(present(itemText(peer.doc, peer.item, 'prep')), { type: 'doc', content: [image] });
    expect(filesAfter('undo')).toBe(1);
  });

  test('goes when the picture is deleted, and returns with undo', async () => {
    const { peer, filesAfter } = await pasted();
    peer.editor.commands.deleteRange({ from: 0, to: 1 });
    expect([filesAfter('undo'), filesAfter('redo')]).toEqual([1, 0]);
  });
});

test('typing notes the start of a line at its first letter only, and Undo still takes the typing back', () => {
  const peer = open('Roof').after('Roof');
  editItem(peer.doc, peer.item, { confidential: true });
  let now = 0;
  noteLineStarts(
    peer.doc,
    () => readMeeting(peer.doc),
    () => now as Instant,
  );
  for (const keys of ['s', '\n', 'R', 'avi']) {
    now += 1;
    if (keys === '\n') peer.press('Enter');
    else peer.type(keys);
  }
  expect([shown(peer), [...lineStartsOf(peer.doc).values()]]).toEqual(['Roofs¶Ravi', [[3]]]);
  peer.editor.commands.undo();
  expect(shown(peer)).not.toContain('¶R');
});
