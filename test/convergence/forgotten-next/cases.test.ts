import { describe, expect, test } from 'vitest';
import { splitItem } from '../../../renderer/session/meeting/text/split-item.ts';
import { addAttachment } from '../../../shared/doc/commands/attachments.ts';
import { editItem } from '../../../shared/doc/commands/items.ts';
import { snapshotLines } from '../../../shared/doc/commands/move-minutes.ts';
import { readVotes } from '../../../shared/doc/read-floor.ts';
import { readMeeting } from '../../../shared/doc/read-meeting.ts';
import { splitMoment, writtenAt } from '../../../shared/domain/run/forgotten-next.ts';
import { timedId } from '../../../shared/domain/run/line-time.ts';
import { conflictsIn } from '../../../shared/text/crdt/conflicts.ts';
import { readRichText } from '../../../shared/text/crdt/read/read-rich-text.ts';
import { layoutOf } from '../../../shared/text/crdt/read/text-index.ts';
import { fork, meet, newId, present } from '../../shared/doc/peers.ts';
import { action, at, bullets, doc, para, point } from '../../shared/publish/sample-record.ts';
import { append, splice } from '../../shared/text/edit.ts';
import { ITEMS, minute, noteTaker, UTC } from './note-taker.ts';

const [A, B, C] = ITEMS;

/** It is 13:20, and the first item is still live. */
function forgetful() {
  const ana = noteTaker();
  ana.press({ type: 'start', item: A });
  ana.write(A, para('Budget'), para('Roof costs 40'));
  ana.clock.minutes = 20;
  return { ana, ben: noteTaker(fork(ana.doc)), repair: () => ana.split('Roof costs 40', B, 10) };
}

describe('beside a colleague', () => {
  test('their new line stays behind, and their edit of a moved line is a conflict in the new item', () => {
    const { ana, ben, repair } = forgetful();
    append(ben.text(A), 1, ' euros');
    ben.write(A, para('Ask the roofer'));
    ben.write(B, para('Early note'));
    repair();
    meet(ana.doc, ben.doc);
    expect(ana.words(A).join('|')).toMatch(/^Budget\|.*euros\|Ask the roofer$/);
    expect(ana.words(B).sort()).toEqual(['Early note', 'Roof costs 40']);
    expect(layoutOf(ana.text(B)).lines.flatMap((line) => conflictsIn(ana.doc, line))).toHaveLength(1);
  });

  test('undoing a repair takes along what they typed in the moved lines, and so does redo', () => {
    const { ana, ben, repair } = forgetful();
    const state = () => [ana.words(A), ana.words(B), ana.starts()];
    ana.write(B, para('Early note'));
    repair();
    meet(ana.doc, ben.doc);
    append(ben.text(B), 0, ' euros');
    meet(ana.doc, ben.doc);
    const repaired = state();
    for (let round = 0; round < 2; round += 1) {
      expect(ana.undo.undo()).toBe(true);
      expect(state()).toEqual([['Budget', 'Roof costs 40 euros'], ['Early note'], ['a 0']]);
      ana.undo.redo();
      expect(state()).toEqual(repaired);
    }
  });

  test('the same repair by both counts once', () => {
    const { ana, ben, repair } = forgetful();
    repair();
    ben.clock.minutes = 21;
    ben.split('Roof costs 40', B, 10);
    meet(ana.doc, ben.doc);
    expect([ana.words(A), ana.words(B), ana.starts()]).toEqual([
      ['Budget'],
      ['Roof costs 40'],
      ['a 0', 'b 10'],
    ]);
  });

  test('a repair that they have gone on from is not undone by half', () => {
    const { ana, ben, repair } = forgetful();
    repair();
    meet(ana.doc, ben.doc);
    ben.press({ type: 'next', from: B, to: C }, 25);
    meet(ana.doc, ben.doc);
    ana.undo.undo();
    expect([ana.words(A), ana.starts()]).toEqual([
      ['Budget', 'Roof costs 40'],
      ['a 0', 'c 25'],
    ]);
  });

  test('their End counts although they had not seen the repair', () => {
    const { ana, ben, repair } = forgetful();
    repair();
    ben.press({ type: 'end', from: A }, 25);
    meet(ana.doc, ben.doc);
    expect(ana.run().done.get(B)).toMatchObject({ start: minute(10), end: minute(25) });
  });

  test('lines with an open conflict are not moved, because that would discard an edit', () => {
    const { ana, ben } = forgetful();
    splice(ana.text(A), 1, 11, 2, '50');
    splice(ben.text(A), 1, 11, 2, '60');
    meet(ana.doc, ben.doc);
    expect(ana.split('Budget', B, 10)).toBe('disputed');
    expect(ana.starts()).toEqual(['a 0']);
  });

  test('a line that they moved while the dialog was open changes nothing', () => {
    const { ana, ben } = forgetful();
    const line = ana.find('Roof costs 40');
    ben.split('Roof costs 40', C);
    meet(ana.doc, ben.doc);
    expect(splitItem({ ...ana.open, undo: ana.undo }, ana.services, line, B, minute(10), [])).toBe('gone');
    expect([ana.words(A), ana.starts()]).toEqual([['Budget'], ['a 0']]);
  });
});

test.each([
  [[A], 'a: '],
  [[A, B], 'b: Roof costs 40'],
])('with the confidential items %j, a comment on a moved line is at "%s"', (secret, place) => {
  const { ana, repair } = forgetful();
  for (const id of secret) editItem(ana.doc, id, { confidential: true });
  ana.comment('Roof costs 40');
  repair();
  expect(ana.comments()).toEqual([place]);
});

test('a moved picture becomes a file of its new item', () => {
  const { ana, repair } = forgetful();
  const file = addAttachment(ana.doc, newId, { name: 'roof.png', item: A });
  addAttachment(ana.doc, newId, { name: 'budget.pdf', item: A });
  ana.write(A, { type: 'image', attrs: { file, alt: '', width: null } });
  repair();
  expect(readMeeting(ana.doc).attachments.map(({ item }) => item)).toEqual([B, A]);
});

test('a nested point is lifted, and goes below the minutes of an earlier item with the action item after it', () => {
  const ana = noteTaker();
  const [child, task] = [point('Child', bullets(point('Grandchild'))), action('task', 'Call')];
  ana.write(A, bullets(point('Earlier')));
  ana.write(B, bullets(point('Parent', bullets(child)), point('Sibling')), task);
  ana.split('Child', A);
  expect(readRichText(ana.text(A)).doc).toEqual(
    doc(bullets(point('Earlier'), child, point('Sibling')), task),
  );
  expect(ana.words(B)).toEqual(['Parent']);
});

test('votes that were written up later count who was there at the end of their own item', () => {
  const ana = noteTaker();
  ana.press({ type: 'start', item: A });
  ana.press({ type: 'end', from: A }, 20);
  for (const said of ['first', 'second']) ana.vote(A, said);
  const counts = () => readVotes(ana.doc).map(({ result }) => result.present);
  ana.split('second', B, 10);
  expect(counts()).toEqual([3, 2]);
  ana.undo.undo();
  expect(counts()).toEqual([2, 2]);
});

test('the start that a repair made can be corrected like any other', () => {
  const { ana, repair } = forgetful();
  repair();
  ana.press({ type: 'backdate', event: present(ana.run().startEvent), to: minute(12) });
  expect(ana.starts()).toEqual(['a 0', 'b 12']);
});

test('only a time at which the item was live is proposed or accepted', () => {
  const { ana } = forgetful();
  ana.press({ type: 'next', from: A, to: C });
  ana.press({ type: 'next', from: C, to: A }, 30);
  const [run, now] = [ana.run(), minute(40)];
  const lines = (...minutes: number[]) => ['plain', ...minutes.map((each) => timedId('x', minute(each)))];
  expect(writtenAt(run, A, lines(-60, 35, 12), now)).toBe(minute(12));
  expect(writtenAt(run, A, lines(25), now)).toBeNull();
  const typed = [5, 25, 35, 45].map((each) =>
    splitMoment(run, A, at(13, each), { zone: UTC, now, near: null }),
  );
  expect(typed).toEqual([minute(5), null, minute(35), null]);
});

describe('while the warning about confidential lines is open', () => {
  function warned(hasBlankLine = false) {
    const { ana } = forgetful();
    editItem(ana.doc, A, { confidential: true });
    if (hasBlankLine) ana.write(A, para());
    const seen = snapshotLines(ana.doc, ana.find('Budget'));
    const ben = noteTaker(fork(ana.doc));
    const confirm = () => {
      meet(ana.doc, ben.doc);
      return ana.split('Budget', B, 10, seen);
    };
    return { ana, ben, confirm };
  }

  test.each([false, true])('a new last line stays confidential (typed in a blank one: %s)', (isBlank) => {
    const { ana, ben, confirm } = warned(isBlank);
    if (isBlank) append(ben.text(A), 2, 'Dismiss Zeno');
    else ben.write(A, para('Dismiss Zeno'));
    expect([confirm(), ana.words(A), ana.words(B)]).toEqual([
      null,
      ['Dismiss Zeno'],
      ['Budget', 'Roof costs 40'],
    ]);
    expect(ana.print()).not.toContain('Zeno');
  });

  test('an edit of those lines stops the move', () => {
    const { ana, ben, confirm } = warned();
    append(ben.text(A), 1, ', says Zeno');
    expect([confirm(), ana.starts()]).toEqual(['changed', ['a 0']]);
    expect(ana.print()).not.toContain('Zeno');
  });
});
