// Undo of presses: the same stack as for the agenda, over the log of the run that only grows.

import { describe, expect, onTestFinished, test } from 'vitest';
import {
  appendPress,
  type Press,
  takeBackPresses,
} from '../../../../../renderer/session/meeting/run/press.ts';
import { openUndo } from '../../../../../renderer/session/meeting/undo.ts';
import { editItem, removeItem } from '../../../../../shared/doc/commands/items.ts';
import { LOCAL } from '../../../../../shared/doc/origins.ts';
import { readMeeting } from '../../../../../shared/doc/read-meeting.ts';
import { deriveRun } from '../../../../../shared/domain/run/run-state.ts';
import type { Instant } from '../../../../../shared/domain/time.ts';
import { createScene, fork, meet, newId, outline } from '../../../../shared/doc/peers.ts';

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
