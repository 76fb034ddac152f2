// @vitest-environment happy-dom
import { expect, onTestFinished, test, vi } from 'vitest';
import { readRichText } from '../../../shared/text/crdt/read/read-rich-text.ts';
import { emptyText } from '../../shared/doc/rich-docs.ts';
import { openEditor } from './at-random/open-editor.ts';

function open(content: string) {
  const text = emptyText();
  const opened = openEditor(text, () => 'new');
  opened.editor.commands.insertContent(content);
  return { text, ...opened };
}

test('an editor that is taken away right after a composition throws nothing later', () => {
  const { editor, dispose } = open('日本');
  editor.view.dispatch(editor.state.tr.insertText(' `a`'));
  vi.useFakeTimers({ toFake: ['setTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  editor.view.dom.dispatchEvent(new CompositionEvent('compositionend'));
  dispose();
  expect(() => vi.runAllTimers()).not.toThrow();
});

test('after a key, a reader gets the other lines as the same objects, and need not draw them again', () => {
  const { text, editor, dispose } = open('<ul><li><p>Roof</p></li></ul><p>Boat</p><p>Budge</p>');
  onTestFinished(dispose);
  const before = readRichText(text).doc.content;
  editor.view.dispatch(editor.state.tr.insertText('t'));
  const after = readRichText(text).doc.content;
  expect(after.map((block, at) => block === before[at])).toEqual([true, true, false]);
  expect(after[2]).toEqual({ type: 'paragraph', content: [{ type: 'text', text: 'Budget' }] });
});
