import { describe, expect, onTestFinished, test } from 'vitest';
import * as Y from 'yjs';
import { openUndo } from '../../../../renderer/session/meeting/undo.ts';
import { undoNotices } from '../../../../renderer/stores/undo-notices.ts';
import { editItem, removeItem } from '../../../../shared/doc/commands/items.ts';
import { createScene, outline } from '../../../shared/doc/peers.ts';

function scene() {
  const { doc, item } = createScene();
  const undo = openUndo(doc, () => false);
  onTestFinished(undo.dispose);
  return { doc, item, undo, said: () => outline(doc)[0] };
}

describe('one step taken back by name', () => {
  test('brings back a deleted item and leaves what was done since', () => {
    const { doc, item, undo, said } = scene();
    const first = item({ title: 'A' });
    removeItem(doc, first);
    const step = undo.last() ?? undefined;
    item({ title: 'B' });
    expect(undo.undo(step)).toBe(true);
    // Both came last; which of them is, follows from their ids.
    expect(said()).toMatch(/^Morning: (?:A, B|B, A)$/);
    expect(undo.undo(step)).toBe(false);
    expect(undo.undo()).toBe(true);
    expect(said()).toBe('Morning: A');
    while (undo.redo());
    expect(said()).toBe('Morning: B');
  });

  test('never writes over a later change, nor takes back another step instead', () => {
    const { doc, item, undo, said } = scene();
    const id = item({ title: 'A' });
    editItem(doc, id, { title: 'B' });
    const step = undo.last() ?? undefined;
    editItem(doc, id, { title: 'C' });
    expect(undo.undo(step)).toBe(false);
    expect(said()).toBe('Morning: C');
    undo.undo();
    undo.undo();
    expect(said()).toBe('Morning: ');
  });
});

test('what goes on with a step is taken back with it, unless something else was done since', () => {
  const { doc, item, undo, said } = scene();
  const id = item({ title: 'A' });
  const rename = (title: string) => () => void editItem(doc, id, { title });
  const step = undo.goOn(null, rename('B'));
  expect(undo.goOn(step, rename('C'))).toBe(step);
  expect(undo.goOn(step, () => undefined)).toBe(step);
  undo.undo();
  expect(said()).toBe('Morning: A');
  undo.redo();
  expect(said()).toBe('Morning: C');
  const first = undo.goOn(null, rename('D'));
  rename('E')();
  expect(undo.goOn(first, rename('F'))).not.toBe(first);
  undo.undo();
  expect(said()).toBe('Morning: E');
});

describe('D31: one press beside a colleague', () => {
  function edit(doc: Y.Doc, act: (theirs: Y.Doc) => unknown) {
    const theirs = new Y.Doc();
    Y.applyUpdate(theirs, Y.encodeStateAsUpdate(doc));
    act(theirs);
    Y.applyUpdate(doc, Y.encodeStateAsUpdate(theirs));
  }

  test('does not go on to the step before one that the colleague has written over', () => {
    const { doc, item, undo, said } = scene();
    const id = item({ title: 'A' });
    item({ title: 'Other' });
    editItem(doc, id, { title: 'B' });
    edit(doc, (theirs) => editItem(theirs, id, { title: 'C' }));
    expect(undo.undo()).toBe(false);
    expect(said()).toBe('Morning: C, Other');
    expect(undo.undo()).toBe(true);
    expect(said()).toBe('Morning: C');
  });

  test('says that a new item stays for what the colleague put into it', () => {
    const { doc, item, undo, said } = scene();
    const notices: unknown[] = [];
    onTestFinished(undoNotices.subscribe(({ notice }) => notices.push(notice)));
    const id = item({ title: 'A' });
    item({ title: 'B' });
    edit(doc, (theirs) => editItem(theirs, id, { title: 'C' }));
    undo.undo();
    expect(notices).toEqual([]);
    undo.undo();
    expect([said(), notices]).toEqual(['Morning: C', ['kept']]);
  });
});
