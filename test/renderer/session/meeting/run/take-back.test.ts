// Undo of presses: the same stack as for the agenda, over the log of the run that only grows.

import { describe, expect, onTestFinished, test } from 'vitest';
import {
  appendPress,
  type Press,
  takeBackPresses,
  takeBackStep,
} from '../../../../../renderer/session/meeting/run/press.ts';
import { openUndo } from '../../../../../renderer/session/meeting/undo.ts';
import { editEntity } from '../../../../../shared/doc/change.ts';
import { addDay } from '../../../../../shared/doc/commands/days.ts';
import { cancelItem, editItem, removeItem } from '../../../../../shared/doc/commands/items.ts';
import { postponeItem, returnToProposals } from '../../../../../shared/doc/commands/postpone.ts';
import { addProposal } from '../../../../../shared/doc/commands/proposals.ts';
import { LOCAL } from '../../../../../shared/doc/origins.ts';
import { readMeeting } from '../../../../../shared/doc/read-meeting.ts';
import { readRecord } from '../../../../../shared/doc/record.ts';
import { readRunSteps, takeOver, undoTakeOver } from '../../../../../shared/doc/runners.ts';
import { runOf } from '../../../../../shared/doc/schema.ts';
import { itemText, proposalNotes, writeRichText } from '../../../../../shared/doc/texts.ts';
import type { EventId } from '../../../../../shared/domain/ids.ts';
import { wasStarted } from '../../../../../shared/domain/run/run-log.ts';
import { deriveRun } from '../../../../../shared/domain/run/run-state.ts';
import { hasEffect } from '../../../../../shared/domain/run/run-steps.ts';
import type { CalendarDate, Instant } from '../../../../../shared/domain/time.ts';
import { whatIsSaid } from '../../../../../shared/domain/versions/said.ts';
import { createScene, fork, meet, newId, outline, present } from '../../../../shared/doc/peers.ts';
import { append } from '../../../../shared/text/edit.ts';
import { fromOutline } from '../../../../shared/text/outline.ts';

/** Two people run one meeting; a minute passes before each press, or not. */
function scene() {
  const first = createScene();
  const [A, B, C] = [first.item({ title: 'A' }), first.item({ title: 'B' }), first.item({ title: 'C' })];
  let now = 0;
  const chair = (name: string, doc: typeof first.doc) => {
    const open = {
      doc,
      meeting: { getState: () => readMeeting(doc) },
      sync: { clock: { now: () => now as Instant } },
    };
    const services = { newId, me: { name, user: name, device: name } };
    const undo = openUndo(doc, (presses) => takeBackPresses(open, services, presses));
    onTestFinished(undo.dispose);
    return {
      ...{ doc, undo },
      takeBack: (press: EventId) => {
        now += 1_000;
        return takeBackStep(open, services, present(readRunSteps(doc).find(({ id }) => id === press)));
      },
      run: () => deriveRun(readMeeting(doc).run),
      press: (press: Press, minutes = 1) => {
        now += minutes * 60_000;
        return appendPress(open, services, press);
      },
    };
  };
  return { A, B, C, mara: chair('Mara', first.doc), ben: chair('Ben', fork(first.doc)) };
}

describe('undo takes back what was done last', () => {
  test('a press before what was done to the agenda earlier, one at a time, and redo makes it again', () => {
    const { A, B, mara } = scene();
    const { doc, undo, press, run } = mara;
    press({ type: 'start', item: A });
    editItem(doc, A, { title: 'New' });
    press({ type: 'next', from: A, to: B });
    const moved = run();
    expect(undo.undo()).toBe(true);
    expect(run().item).toBe(A);
    expect(outline(doc)).toEqual(['Morning: New, B, C']);
    expect(undo.redo()).toBe(true);
    expect(run()).toEqual(moved);
    undo.undo();
    undo.undo();
    expect(outline(doc)).toEqual(['Morning: A, B, C']);
    expect(run().item).toBe(A);
    expect(undo.undo()).toBe(true);
    expect(run().phase).toBe('before');
    while (undo.redo());
    expect(run()).toEqual(moved);
    expect(outline(doc)).toEqual(['Morning: New, B, C']);
  });

  test('a new plan as one: the lengths and the item that was taken out', () => {
    const { A, B, C, mara } = scene();
    const { doc, undo, press, run } = mara;
    press({ type: 'start', item: A });
    doc.transact(() => {
      removeItem(doc, C);
      press({ type: 'replan', after: null, changes: [{ item: B, minutes: 10 }] });
    }, LOCAL);
    expect(undo.undo()).toBe(true);
    expect(run()).toMatchObject({ item: A, extended: new Map() });
    expect(outline(doc)).toEqual(['Morning: A, B, C']);
    undo.redo();
    expect(run().extended.get(B)).toBe(10);
    expect(outline(doc)).toEqual(['Morning: A, B']);
  });
});

test('a start that was undone does not count as one', () => {
  const { A, mara } = scene();
  mara.press({ type: 'start', item: A });
  expect(wasStarted(readMeeting(mara.doc).run)).toBe(true);
  mara.undo.undo();
  expect(wasStarted(readMeeting(mara.doc).run)).toBe(false);
});

test('an End stands against a single Next hours later, which counts once the End is taken back', () => {
  const { A, B, mara, ben } = scene();
  mara.press({ type: 'start', item: A });
  meet(mara.doc, ben.doc);
  const end = ben.press({ type: 'end', from: A }, 20);
  const next = mara.press({ type: 'next', from: A, to: B }, 120);
  const before = mara.run();
  meet(mara.doc, ben.doc);
  const counting = readRunSteps(mara.doc).filter((step) => hasEffect(readMeeting(mara.doc).run, step));
  expect([end, next].map((press) => counting.some(({ id }) => id === press))).toEqual([true, false]);
  mara.takeBack(end);
  expect(mara.run()).toEqual(before);
});

test('somebody whose take-over was undone can undo their edits, but neither undo nor redo their presses', () => {
  const { A, B, C, mara, ben } = scene();
  mara.press({ type: 'start', item: A });
  meet(mara.doc, ben.doc);
  takeOver(ben.doc, { user: 'Ben', name: 'Ben' }, 0 as Instant);
  editItem(ben.doc, A, { title: 'New' });
  ben.press({ type: 'next', from: A, to: B });
  ben.press({ type: 'next', from: B, to: C });
  expect(ben.undo.undo()).toBe(true);
  meet(mara.doc, ben.doc);
  undoTakeOver(mara.doc, 'Ben');
  meet(mara.doc, ben.doc);
  expect([ben.undo.redo(), ben.undo.undo(), ben.undo.undo()]).toEqual([false, false, true]);
  expect([ben.run().item, outline(ben.doc)]).toEqual([B, ['Morning: A, B, C']]);
});

describe('a press that others went on from', () => {
  test('stays, and nothing else is taken back in its place', () => {
    const { A, B, C, mara, ben } = scene();
    mara.press({ type: 'start', item: A });
    editItem(mara.doc, A, { title: 'New' });
    mara.press({ type: 'next', from: A, to: B });
    meet(mara.doc, ben.doc);
    ben.press({ type: 'next', from: B, to: C });
    meet(mara.doc, ben.doc);
    const before = mara.run();
    expect(mara.undo.undo()).toBe(false);
    expect(mara.run()).toEqual(before);
    expect(outline(mara.doc)).toEqual(['Morning: New, B, C']);
  });

  test('stays with the time it was given', () => {
    const { A, B, mara, ben } = scene();
    mara.press({ type: 'start', item: A });
    mara.doc.transact(() => {
      const event = mara.press({ type: 'end' }, 60);
      mara.press({ type: 'backdate', event, to: 120_000 as Instant }, 0);
    }, LOCAL);
    const ended = mara.run();
    expect(mara.undo.undo()).toBe(true);
    expect(mara.run().item).toBe(A);
    expect(mara.undo.redo()).toBe(true);
    expect(mara.run()).toEqual(ended);
    meet(mara.doc, ben.doc);
    ben.press({ type: 'start', item: B });
    meet(mara.doc, ben.doc);
    expect(mara.undo.undo()).toBe(false);
    expect(mara.run().done).toEqual(ended.done);
  });

  test('goes with one that another made at once', () => {
    const { A, B, mara, ben } = scene();
    mara.press({ type: 'start', item: A });
    meet(mara.doc, ben.doc);
    mara.press({ type: 'next', from: A, to: B });
    ben.press({ type: 'next', from: A, to: B }, 0);
    meet(mara.doc, ben.doc);
    expect(ben.undo.undo()).toBe(true);
    meet(mara.doc, ben.doc);
    expect(mara.run().item).toBe(A);
  });
});

describe('taking back somebody else’s step', () => {
  /** Mara started A, and Ben moved on to C by mistake. */
  function afterAccident() {
    const all = scene();
    const { A, C, mara, ben } = all;
    const start = mara.press({ type: 'start', item: A });
    meet(mara.doc, ben.doc);
    const accident = ben.press({ type: 'next', from: A, to: C });
    meet(mara.doc, ben.doc);
    const stays = () =>
      mara.run().stays.map((stay) => [stay.item, stay.start / 60_000, stay.end && stay.end / 60_000]);
    return { ...all, start, accident, stays };
  }

  test.each(['next', 'end'] as const)(
    'the wrong item’s time goes to the one before it, also after %s',
    (type) => {
      const { A, B, C, mara, accident, stays } = afterAccident();
      mara.press(type === 'next' ? { type, from: C, to: B } : { type, from: C });
      if (type === 'next') mara.press({ type: 'end', from: B });
      const before = stays();
      expect(mara.takeBack(accident)).toBe(true);
      expect(stays()).toEqual([[A, 1, 3], ...(type === 'next' ? [[B, 3, 4]] : [])]);
      expect(mara.undo.undo()).toBe(true);
      expect(stays()).toEqual(before);
    },
  );

  test('its author’s later undo leaves the step alone that was taken in its place', () => {
    const { A, B, mara, ben, accident } = afterAccident();
    mara.takeBack(accident);
    mara.press({ type: 'next', from: A, to: B });
    meet(mara.doc, ben.doc);
    expect(ben.undo.undo()).toBe(false);
    expect(ben.takeBack(accident)).toBe(false);
    expect(ben.run().item).toBe(B);
  });

  test('a repaired Next is taken back without the pauses before it', () => {
    const { B, C, mara } = afterAccident();
    mara.press({ type: 'pause', from: C }, 5);
    mara.press({ type: 'resume', from: C });
    const before = mara.run();
    const split = mara.press({ type: 'split', from: C, to: B, since: 240_000 as Instant });
    expect(mara.takeBack(split)).toBe(true);
    expect(mara.run()).toEqual(before);
  });

  test('a start that the meeting went on from stays', () => {
    const { C, mara, start } = afterAccident();
    expect(mara.takeBack(start)).toBe(false);
    expect(mara.run().item).toBe(C);
  });

  test.each(['dropped', 'postponed'])(
    'an item that was %s with a new schedule returns to its place',
    (how) => {
      const { A, B, mara, ben } = scene();
      const day = addDay(ben.doc, newId, { date: '2030-01-01' as CalendarDate });
      const before = readMeeting(ben.doc).days[0];
      if (how === 'dropped') cancelItem(ben.doc, B, '');
      else postponeItem(ben.doc, newId, B, day);
      const step = ben.press({ type: 'replan', after: null, changes: [{ item: B, minutes: -10, after: A }] });
      meet(mara.doc, ben.doc);
      expect(readMeeting(mara.doc).days[0]).not.toEqual(before);
      mara.takeBack(step);
      expect(readMeeting(mara.doc).days[0]).toEqual(before);
    },
  );

  test.each([false, true])(
    'the proposal that a new schedule made stays only if it was edited (%s)',
    (isEdited) => {
      const { A, B, mara, ben } = scene();
      writeRichText(present(itemText(ben.doc, B, 'prep')), fromOutline(['Three offers']));
      const proposal = present(returnToProposals(ben.doc, newId, B));
      const step = ben.press({ type: 'replan', after: null, changes: [{ item: B, minutes: -10, after: A }] });
      if (isEdited) append(present(proposalNotes(ben.doc, proposal)), 0, ' by May');
      meet(mara.doc, ben.doc);
      mara.takeBack(step);
      expect(outline(mara.doc)).toEqual(['Morning: A, B, C']);
      expect(readMeeting(mara.doc).proposals).toHaveLength(Number(isEdited));
    },
  );

  test('a proposal that a new schedule reopened is scheduled again, with its own notes only', () => {
    const { A, B, ben } = scene();
    const proposal = addProposal(ben.doc, newId, { title: 'B' });
    editEntity(ben.doc, 'proposals', proposal, { state: 'scheduled', item: B });
    writeRichText(present(proposalNotes(ben.doc, proposal)), fromOutline(['Urgent']));
    writeRichText(present(itemText(ben.doc, B, 'prep')), fromOutline(['Three offers']));
    const before = readRecord(ben.doc).proposals;
    expect(returnToProposals(ben.doc, newId, B)).toBe(proposal);
    ben.takeBack(ben.press({ type: 'replan', after: null, changes: [{ item: B, minutes: -10, after: A }] }));
    expect(readRecord(ben.doc).proposals).toEqual(before);
  });

  test('minutes do not count as changed after a reopening that was taken back', () => {
    const { A, C, mara, ben } = afterAccident();
    const said = () => whatIsSaid(readRecord(mara.doc), 'published');
    mara.press({ type: 'end', from: C });
    const published = said();
    meet(mara.doc, ben.doc);
    takeOver(ben.doc, { user: 'Ben', name: 'Ben' }, 0 as Instant);
    const reopening = ben.press({ type: 'start', item: A }, 120);
    ben.press({ type: 'pause', from: A });
    ben.press({ type: 'end', from: A });
    meet(mara.doc, ben.doc);
    expect(said()).not.toBe(published);
    mara.takeBack(reopening);
    expect(said()).toBe(published);
  });

  test('a reset by release 0.5.0, which names no step, is taken back whole', () => {
    const { mara, start, accident, stays } = afterAccident();
    const before = stays();
    const undo = { type: 'undo', reset: true, at: 120_500, by: 'Ben' };
    runOf(mara.doc).push([start, accident].map((event, index) => ({ ...undo, id: `reset${index}`, event })));
    expect(stays()).toEqual([]);
    mara.takeBack('reset0' as EventId);
    expect(stays()).toEqual(before);
  });
});
