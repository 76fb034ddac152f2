// @vitest-environment happy-dom
// A line that one person cuts into another text while a second edits it.
import { describe, expect, onTestFinished, test } from 'vitest';
import { syncKey } from '../../../../renderer/editor/binding/sync-state.ts';
import { findFindings } from '../../../../renderer/editor/review/findings.ts';
import { asOneStep } from '../../../../renderer/editor/undo.ts';
import { countConflicts } from '../../../../shared/doc/conflicts.ts';
import { purgeDeletedText } from '../../../../shared/doc/purge.ts';
import { readRecord } from '../../../../shared/doc/record.ts';
import { itemText } from '../../../../shared/doc/texts.ts';
import { present } from '../../../shared/doc/peers.ts';
import { send, type } from '../at-random/hands.ts';
import { openEditor } from '../at-random/open-editor.ts';
import { Peer, startWith, sync } from '../merge/peer.ts';

const LINE = 'It was not approved';

describe.each([
  [2, false],
  [2, true],
  [1, true],
] as const)('D69: schema %i, offline: %s', (schema, isOffline) => {
  function moved() {
    const start = startWith(['Start', LINE, 'End'], schema);
    const [a, b] = [new Peer(start, 1), new Peer(start, 2)];
    if (isOffline) a.offline();
    const text = present(itemText(b.doc, b.item, 'prep'));
    const { editor, dispose } = openEditor(text, () => 'id');
    onTestFinished(dispose);
    send(editor, 'paste', b.select(LINE).clip('cut').clipboard);
    const marked = () => editor.view.dom.querySelector('[data-disputed]')?.textContent;
    return { a, b, text, editor, marked };
  }
  const dropNot = (peer: Peer) => peer.select('not ').press('Backspace');

  test.each([
    ['It was approved', dropNot],
    ['It was not yet approved', (peer: Peer) => peer.after('not').type(' yet')],
    ['It was now approved', (peer: Peer) => peer.select('not').type('now')],
  ])('the pasted line is marked, and offers "%s"', (edited, edit) => {
    for (const [i, chosen] of [LINE, edited].entries()) {
      const { a, b, text, editor, marked } = moved();
      expect(marked()).toBeUndefined();
      sync(edit(a), b);
      expect(marked()).toBe(LINE);
      expect(readRecord(new Peer(a.saved, 3).doc)).toEqual(readRecord(b.doc));
      const versions = findFindings(text).flatMap((finding) => finding.versions);
      expect(versions.map(({ parts }) => parts.join(''))).toEqual([LINE, edited]);
      expect(findFindings(a.text)).toMatchObject([
        { title: expect.stringContaining('Choose an edit there'), versions: [] },
      ]);
      asOneStep(editor.state, () => b.doc.transact(() => versions[i]?.choice?.apply(), syncKey));
      for (const _ of ['undo', 'undo of the redo']) {
        editor.commands.undo();
        expect([marked(), b.marked[1]]).toEqual([LINE, `«${edited}»`]);
        editor.commands.redo();
      }
      sync(a, b);
      expect([editor.state.doc.textContent, marked()]).toEqual([chosen, undefined]);
      expect([a.marked.join(''), countConflicts(a.doc, a.item)]).toEqual(['StartEnd', 0]);
    }
  });

  test('the mark outlasts other edits and a purge, and goes when the copy is corrected', () => {
    const { a, b, editor, marked } = moved();
    type(editor, ' today');
    sync(dropNot(a), b);
    purgeDeletedText(b.doc);
    expect(marked()).toBe(`${LINE} today`);
    editor.commands.deleteRange({ from: 8, to: 12 });
    expect(marked()).toBeUndefined();
  });

  test('it follows a second move', () => {
    const { a, b, editor } = moved();
    editor.commands.setTextSelection({ from: 1, to: 1 + LINE.length });
    send(editor, 'cut', b.clipboard);
    b.after('End').press('Enter').type('So ').clip('paste');
    sync(dropNot(a), b);
    expect(a.marked.at(-1)).toMatch(/^So It was approved$|^«/);
  });
});
