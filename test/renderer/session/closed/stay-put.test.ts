// Gus, who does not read the closed session Pay, and Ben, who does, write under News while it runs.

import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { findFindings } from '../../../../renderer/editor/review/findings.ts';
import { eraseMoved } from '../../../../renderer/session/closed/move.ts';
import { noteLineStarts } from '../../../../renderer/session/meeting/text/note-line-starts.ts';
import { readSources } from '../../../../shared/doc/closed/copied-lines.ts';
import { blankWords, copyWords, readWords } from '../../../../shared/doc/closed/move-words.ts';
import { answerDoubt } from '../../../../shared/doc/commands/answer-doubt.ts';
import { editItem } from '../../../../shared/doc/commands/items.ts';
import { writeDerived } from '../../../../shared/doc/derived-writes.ts';
import { openReviewNote } from '../../../../shared/doc/follow-up/review.ts';
import { lateDoubts } from '../../../../shared/doc/late-doubts.ts';
import { closedLines, keepLineHere } from '../../../../shared/doc/moved-lines.ts';
import { PURGE } from '../../../../shared/doc/origins.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import { writeRichText } from '../../../../shared/doc/texts.ts';
import { noteWriter } from '../../../../shared/doc/writers.ts';
import { collectRegisters } from '../../../../shared/domain/registers/registers.ts';
import { defaultPublishOptions } from '../../../../shared/publish/publish-options.ts';
import { doubtsIn } from '../../../../shared/publish/redact.ts';
import type { RichBlock } from '../../../../shared/text/rich-text.ts';
import { ITEMS, minute, noteTaker } from '../../../convergence/forgotten-next/note-taker.ts';
import { closeItem } from '../../../shared/doc/close-item.ts';
import { fork, meet, newId } from '../../../shared/doc/peers.ts';
import { action, NOW, para } from '../../../shared/publish/sample-record.ts';
import { append, splice } from '../../../shared/text/edit.ts';

const [NEWS, PAY, NEXT] = ITEMS;
const MINUTES = defaultPublishOptions('minutes', NOW);
type Writer = ReturnType<typeof noteTaker>;
const said = (writer: Writer, item = PAY) => writer.words(item).flatMap((line) => line.trim() || []);

function copy({ doc }: Writer, session: Writer) {
  const [words, sources] = [readWords(doc, [PAY]), readSources(doc, [PAY])];
  writeDerived(session.doc, (to) => copyWords(to, words, false, { sources }));
  return words;
}

function move(from: Writer, session: Writer): void {
  const words = copy(from, session);
  from.doc.transact(() => blankWords(from.doc, [PAY], words, 'en'), PURGE);
  eraseMoved({ newId, now: () => NOW } as never, from.doc, [PAY]);
}

function board(isOnline = false) {
  const ana = noteTaker();
  closeItem(ana.doc, PAY, ['ana', 'ben']);
  ana.press({ type: 'start', item: NEWS }, 0);
  ana.write(NEWS, para('Rota agreed.'));
  const [ben, gus] = ['ben', 'gus'].map((user) => {
    const each = noteTaker(fork(ana.doc));
    noteWriter(each.doc, each.doc.clientID, { user, name: user });
    const isUnread = (item: string) => user === 'gus' && item === PAY;
    noteLineStarts(each.doc, each.open.meeting.getState, each.clock.now, isUnread);
    each.clock.minutes = 11;
    return each;
  }) as [Writer, Writer];
  const sync = () => [ben, gus, ben].map((each) => meet(ana.doc, each.doc));
  ana.press({ type: 'next', from: NEWS, to: PAY }, 10);
  if (isOnline) sync();
  return { ana, ben, gus, sync, session: noteTaker() };
}

const typeOn = (writer: Writer, item: typeof PAY, line: number, keys: string) =>
  [...keys].map((key) => append(writer.text(item), line, key));

test.each([true, false])(
  'D194: what a non-reader writes during a closed session stays, and is printed only once it is kept (online: %s)',
  (isOnline) => {
    const { ana, gus, sync, session } = board(isOnline);
    typeOn(gus, NEWS, 0, ' Keys too.');
    gus.write(NEWS, para('Fete in May.'));
    sync();
    move(ana, session);
    expect([said(ana, NEWS), said(session), closedLines(ana.text(NEWS)).size]).toEqual([
      ['Rota agreed. Keys too.', 'Fete in May.'],
      [],
      0,
    ]);
    expect(JSON.stringify(readRecord(ana.doc))).toMatch(/Keys too.*Fete in May/);
    expect(findFindings(ana.text(NEWS))[0]?.title).toContain('during a closed session');
    expect(ana.print()).not.toMatch(/Keys|Fete/);
    expect(ana.print()).toContain('Rota agreed.');
    const doubts = [...doubtsIn(readRecord(ana.doc), MINUTES), ...lateDoubts(ana.doc)];
    for (const doubt of doubts) answerDoubt(ana.doc, doubt, true);
    expect(ana.print()).toMatch(/Keys too.*Fete in May/s);
  },
);

test.each([true, false])(
  'words that a non-reader adds to an older line, a review note or a title during the session are doubts (online: %s)',
  (isOnline) => {
    const { ana, gus, sync } = board(isOnline);
    for (const [at, key] of [...' without Kim'].entries()) splice(gus.text(NEWS), 0, 11 + at, 0, key);
    editItem(gus.doc, NEXT, { title: 'Replacing Lee' });
    const note = openReviewNote(gus.doc, NEWS, 'task' as never);
    if (note) writeRichText(note, { type: 'doc', content: [para('Ask the lawyer')] });
    ana.press({ type: 'next', from: PAY, to: NEXT }, 20);
    gus.clock.minutes = 21;
    splice(gus.text(NEWS), 0, 0, 0, 'New ');
    sync();
    const found = readRecord(ana.doc).answers?.map(({ line, range = [] }) => line.slice(...range));
    expect(found?.sort()).toEqual(['Ask the lawyer', 'Replacing Lee', 'without Kim']);
    expect(ana.print()).toContain('New Rota agreed');
    const doubts = () => doubtsIn(readRecord(ana.doc), MINUTES);
    for (const print of [null, true, false]) {
      if (print !== null) for (const doubt of doubts()) answerDoubt(ana.doc, doubt, print);
      expect(doubts().map((doubt) => doubt.print)).toEqual([print, print]);
      expect([/Kim/, /Lee/].map((word) => word.test(ana.print()))).toEqual([!!print, !!print]);
    }
  },
);

test('minutes count the late lines that they lack, answered or not', () => {
  const { ana, gus, sync } = board();
  gus.write(NEWS, para('Fete.'), para('Keys.'));
  sync();
  expect(ana.print()).toContain('2 passages');
  for (const doubt of lateDoubts(ana.doc)) answerDoubt(ana.doc, doubt, false);
  expect(ana.print()).toContain('2 passages');
  keepLineHere(ana.text(NEWS), 1);
  expect(ana.print()).toContain('1 passage');
});

test('D194: a reader who is online, and a non-reader after the session, write nothing doubtful', () => {
  const { ana, ben, gus, sync } = board(true);
  ben.write(NEWS, para('Bikes.'));
  ana.press({ type: 'next', from: PAY, to: NEXT }, 20);
  sync();
  gus.clock.minutes = 21;
  gus.write(NEWS, para('Fete.'));
  sync();
  expect(ana.print()).toMatch(/Bikes.*Fete/s);
});

test.each([true, false])(
  'D194: a line stays when its writer is given access later (online: %s)',
  (isOnline) => {
    const { ana, gus, sync, session } = board(isOnline);
    gus.write(NEWS, para('Fete.'));
    // The device of the reader who adds him may have a clock that is behind.
    closeItem(ana.doc, PAY, ['gus'], minute(isOnline ? 5 : 12));
    sync();
    move(ana, session);
    expect([said(ana, NEWS), said(session)]).toEqual([['Rota agreed.', 'Fete.'], []]);
  },
);

test('D194: of what both wrote offline in one item, only the reader’s words move, and they name that item', () => {
  const { ana, ben, gus, sync, session } = board();
  typeOn(ben, NEWS, 0, ' Bonus cut.');
  ben.write(NEWS, para('Kim leaves.'));
  for (const [at, key] of [...'Keys too. '].entries()) splice(gus.text(NEWS), 0, at, 0, key);
  gus.write(NEWS, para('Fete.'));
  sync();
  move(ana, session);
  move(ana, session);
  expect([said(ana, NEWS), said(session)]).toEqual([
    ['Keys too. Rota agreed.', 'Fete.'],
    ['Bonus cut.', 'Kim leaves.'],
  ]);
  const origins = { titleOf: (item: string) => item, putBack: () => {} };
  const found = () => findFindings(session.text(PAY), origins);
  expect(found().map(({ title }) => title)).toEqual(Array(2).fill(`Moved here from “${NEWS}”`));
  found()[0]?.choices[1]?.apply();
  expect(found().map(({ line }) => line)).toEqual([1]);
});

const list = (...lines: string[]): RichBlock =>
  ({
    type: 'bulletList',
    content: lines.map((line) => ({ type: 'listItem', content: [para(line)] })),
  }) as RichBlock;

test.each([
  ['a paragraph', [para('Intro'), para('It is app')]],
  ['a bullet', [list('Intro', 'It is app')]],
  ['an action item', [para('Intro'), action('task', 'It is app')]],
])('D191: typing on in %s while it moves leaves one whole line, after any key', (_, blocks) => {
  const keys = [...'x\broved by all'];
  for (const isBlanked of [true, false])
    for (const seen of [0, 1, 4, 8]) {
      const [ana, session] = [noteTaker(), noteTaker()];
      ana.write(PAY, ...blocks);
      const ben = noteTaker(fork(ana.doc));
      const press = (key: string) =>
        key === '\b' ? splice(ben.text(PAY), 1, 9, 1, '') : append(ben.text(PAY), 1, key);
      keys.slice(0, seen).map(press);
      meet(ana.doc, ben.doc);
      (isBlanked ? move : copy)(ana, session);
      keys.slice(seen).map(press);
      ben.write(PAY, para('Next'));
      meet(ana.doc, ben.doc);
      move(ana, session);
      expect([isBlanked, seen, said(session)]).toEqual([
        isBlanked,
        seen,
        ['Intro', 'It is approved by all', 'Next'],
      ]);
      expect(Buffer.from(Y.encodeStateAsUpdate(fork(ana.doc))).toString('latin1')).not.toMatch(
        /Intro|by all/,
      );
    }
});

test('D191: a line that becomes an action item between two attempts arrives as one', () => {
  const [ana, session] = [noteTaker(), noteTaker()];
  ana.write(PAY, para('Tell Kim'));
  copy(ana, session);
  writeRichText(ana.text(PAY), { type: 'doc', content: [action('task', 'Tell Kim today')] });
  move(ana, session);
  expect([said(session), collectRegisters(readRecord(session.doc)).actions.length]).toEqual([
    ['Tell Kim today'],
    1,
  ]);
});

test('D191: late keys of a line that the readers have deleted arrive as a line of their own', () => {
  const [ana, session] = [noteTaker(), noteTaker()];
  ana.write(PAY, para('It is agreed'));
  const ben = noteTaker(fork(ana.doc));
  move(ana, session);
  writeRichText(session.text(PAY), { type: 'doc', content: [para('')] });
  typeOn(ben, PAY, 0, ' for now');
  meet(ana.doc, ben.doc);
  move(ana, session);
  expect(said(session)).toEqual([expect.stringMatching(/for now$/)]);
});
