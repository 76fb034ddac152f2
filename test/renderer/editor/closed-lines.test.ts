// @vitest-environment happy-dom
// Ben begins a line under News while offline, after Ana has moved on to a closed session that he reads.

import { expect, onTestFinished, test } from 'vitest';
import type * as Y from 'yjs';
import { hideClosedLines } from '../../../renderer/editor/review/closed-lines.ts';
import { noteLineStarts } from '../../../renderer/session/meeting/text/note-line-starts.ts';
import { eraseMovedText } from '../../../shared/doc/closed/erase-moved.ts';
import { blankWords, readWords } from '../../../shared/doc/closed/move-words.ts';
import { PURGE } from '../../../shared/doc/origins.ts';
import { noteWriter } from '../../../shared/doc/writers.ts';
import { ITEMS, noteTaker } from '../../convergence/forgotten-next/note-taker.ts';
import { closeItem } from '../../shared/doc/close-item.ts';
import { fork, meet, newId } from '../../shared/doc/peers.ts';
import { action, NOW, para } from '../../shared/publish/sample-record.ts';
import { type } from './at-random/hands.ts';
import { openEditor } from './at-random/open-editor.ts';

const [NEWS, PAY] = ITEMS;

function open(text: Y.XmlFragment) {
  const { editor, dispose } = openEditor(text, newId, {}, [hideClosedLines(text)]);
  onTestFinished(dispose);
  const seen = (): string => {
    const copy = editor.view.dom.cloneNode(true) as HTMLElement;
    for (const each of copy.querySelectorAll('[hidden]')) each.remove();
    return copy.textContent;
  };
  return { editor, seen };
}

test.each([[[]], [['Rota']]])(
  'D191: only its writer sees a line that has yet to move into a closed session (after %j)',
  async (before: string[]) => {
    const ana = noteTaker();
    closeItem(ana.doc, PAY, ['ben']);
    ana.press({ type: 'start', item: NEWS }, 0);
    for (const line of before) ana.write(NEWS, para(line));
    const ben = noteTaker(fork(ana.doc));
    noteWriter(ben.doc, ben.doc.clientID, { user: 'ben', name: 'Ben' });
    noteLineStarts(ben.doc, ben.open.meeting.getState, ben.clock.now);
    ana.press({ type: 'next', from: NEWS, to: PAY }, 10);
    ben.clock.minutes = 11;
    ben.write(NEWS, para('Bonus'), action('task', 'Payroll'));
    const [hers, his] = [open(ana.text(NEWS)), open(ben.text(NEWS))];
    meet(ana.doc, ben.doc);
    expect(hers.seen()).toBe(before.join());
    await Promise.resolve();
    expect(his.seen()).toMatch(/Bonus.*Payroll/);

    const words = readWords(ana.doc, [PAY]);
    ana.doc.transact(() => blankWords(ana.doc, [PAY], words, 'en'), PURGE);
    eraseMovedText(ana.doc, NOW, [PAY]);
    hers.editor.commands.arrive();
    type(hers.editor, 'Fete');
    expect([ana.words(NEWS), readWords(ana.doc, [PAY]).items.map(({ minutes }) => minutes)]).toEqual([
      [...before, 'Fete'],
      [],
    ]);
  },
);
