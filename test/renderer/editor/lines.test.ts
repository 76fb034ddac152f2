import { Editor, type JSONContent } from '@tiptap/core';
import type { Node } from '@tiptap/pm/model';
import { describe, expect, test } from 'vitest';
import { leaveEmptyBullet, liftBullet } from '../../../renderer/editor/keyboard/lift-bullet.ts';
import { Lines } from '../../../renderer/editor/lines.ts';
import { schemaExtensions } from '../../../renderer/editor/schema.ts';

const p = (text = ''): JSONContent => ({ type: 'paragraph', ...inline(text) });
const li = (...content: JSONContent[]): JSONContent => ({ type: 'listItem', content });
const ul = (...content: JSONContent[]): JSONContent => ({ type: 'bulletList', content });
const decision = (text: string): JSONContent => ({ type: 'decision', attrs: { id: 'd' }, ...inline(text) });
const remark = (kind: string, text: string): JSONContent => ({
  type: 'remark',
  attrs: { id: 'r', kind },
  ...inline(text),
});
const note = (text: string): JSONContent => ({ type: 'progressNote', ...inline(text) });
const action = (text: string, ...notes: JSONContent[]): JSONContent => ({
  type: 'actionItem',
  attrs: { id: 'a' },
  content: [p(text), ...notes],
});

function inline(text: string): JSONContent {
  return text ? { content: [{ type: 'text', text }] } : {};
}

/** An editor with `content`; the caret, or the two ends of the selection, are where `|` stands. */
function open(...content: JSONContent[]): Editor {
  let ids = 0;
  const editor = new Editor({
    element: null,
    injectCSS: false,
    extensions: [
      ...schemaExtensions({ actions: null, openLink: () => {} }),
      Lines.configure({ newId: () => `new${++ids}` }),
    ],
    content: { type: 'doc', content },
  });
  const { tr } = editor.state;
  const ends: number[] = [];
  editor.state.doc.descendants((node, pos) => {
    for (const found of (node.text ?? '').matchAll(/\|/g)) ends.push(pos + found.index - ends.length);
  });
  for (const end of ends) tr.delete(end, end + 1);
  editor.view.dispatch(tr);
  editor.commands.setTextSelection({ from: ends[0] ?? 1, to: ends[1] ?? ends[0] ?? 1 });
  return editor;
}

/** The document in short, the caret as `|`: `ul(li(p"one"))`. */
function shown(editor: Editor): string {
  editor.state.doc.check();
  const { from } = editor.state.selection;
  const words: string[] = [];
  const walk = (node: Node, pos: number): string => {
    if (node.isTextblock) {
      const at = from - pos - 1;
      const text = node.textContent;
      const caret = at >= 0 && at <= text.length && editor.state.doc.resolve(from).parent === node;
      return `${node.type.name}"${caret ? `${text.slice(0, at)}|${text.slice(at)}` : text}"`;
    }
    const children: string[] = [];
    node.forEach((child, offset) => {
      children.push(walk(child, pos + 1 + offset));
    });
    return `${node.type.name}(${children.join(' ')})`;
  };
  editor.state.doc.forEach((child, offset) => {
    words.push(walk(child, offset));
  });
  return words
    .join(' ')
    .replaceAll('paragraph', 'p')
    .replaceAll('bulletList', 'ul')
    .replaceAll('listItem', 'li');
}

describe('turning lines into each other', () => {
  test('a line becomes a decision, and back, without losing a word', () => {
    const editor = open(p('Keep the| engine'));
    editor.commands.convertLine('decision');
    expect(shown(editor)).toBe('decision"Keep the| engine"');
    expect(editor.state.doc.firstChild?.attrs.id).toBe('new1');
    editor.commands.convertLine('decision');
    expect(shown(editor)).toBe('p"Keep the| engine"');
  });

  test('a decision becomes an action item, an action item a decision', () => {
    const editor = open(decision('Book| it'));
    editor.commands.convertLine('actionItem');
    expect(shown(editor)).toBe('actionItem(p"Book| it")');
    editor.commands.convertLine('decision');
    expect(shown(editor)).toBe('decision"Book| it"');
  });

  test('a question becomes a parked topic and stays the same line, an action item, and plain text again', () => {
    const editor = open(remark('question', 'Who |pays?'));
    editor.commands.convertLine('topic');
    expect(shown(editor)).toBe('remark"Who |pays?"');
    expect(editor.state.doc.firstChild?.attrs).toEqual({ id: 'r', kind: 'topic', settled: false });
    editor.commands.convertLine('actionItem');
    expect(shown(editor)).toBe('actionItem(p"Who |pays?")');
    editor.commands.convertLine('question');
    editor.commands.convertLine('question');
    expect(shown(editor)).toBe('p"Who |pays?"');
  });

  test('progress notes stay as text', () => {
    const editor = open(action('Book| it', note('asked'), note('confirmed')));
    editor.commands.convertLine('decision');
    expect(shown(editor)).toBe('decision"Book| it" p"asked" p"confirmed"');
  });

  test('a bullet leaves its list, which stays a list before and after it', () => {
    const editor = open(ul(li(p('one')), li(p('t|wo')), li(p('three'))));
    editor.commands.convertLine('decision');
    expect(shown(editor)).toBe('ul(li(p"one")) decision"t|wo" ul(li(p"three"))');
  });

  test('a nested bullet keeps what hangs below it, and the outline around it stays', () => {
    const editor = open(
      ul(li(p('one'), ul(li(p('t|wo'), ul(li(p('below')))), li(p('next')))), li(p('last'))),
    );
    editor.commands.convertLine('actionItem');
    const outline = 'ul(li(p"one" actionItem(p"t|wo") ul(li(p"below") li(p"next"))) li(p"last"))';
    expect(shown(editor)).toBe(outline);
    editor.commands.convertLine('actionItem');
    editor.commands.convertLine('actionItem');
    expect(shown(editor)).toBe(outline);
  });

  test('a selection stays selected', () => {
    const editor = open(p('Mara |asks Jonas| today'));
    editor.commands.makeLine('actionItem');
    const { from, to } = editor.state.selection;
    expect(editor.state.doc.textBetween(from, to)).toBe('asks Jonas');
  });
});

describe('making a new line', () => {
  test('after a finished line, not of it', () => {
    const editor = open(p('Said so|'));
    editor.commands.makeLine('actionItem');
    expect(shown(editor)).toBe('p"Said so" actionItem(p"|")');
  });

  test('after a finished bullet and what hangs below it', () => {
    const editor = open(ul(li(p('one|'), ul(li(p('below')))), li(p('two'))));
    editor.commands.makeLine('decision');
    expect(shown(editor)).toBe('ul(li(p"one" ul(li(p"below")))) decision"|" ul(li(p"two"))');
  });

  test('of the empty bullet the caret is in', () => {
    const editor = open(ul(li(p('one')), li(p('|'))));
    editor.commands.makeLine('decision');
    expect(shown(editor)).toBe('ul(li(p"one")) decision"|"');
  });

  test('after a decision, an action item', () => {
    const editor = open(decision('Keep it|'));
    editor.commands.makeLine('actionItem');
    expect(shown(editor)).toBe('decision"Keep it" actionItem(p"|")');
  });
});

describe('leaving a line', () => {
  test('Enter at its end goes on as plain text', () => {
    const editor = open(decision('Keep it|'), p('after'));
    editor.commands.leaveLine();
    expect(shown(editor)).toBe('decision"Keep it" p"|" p"after"');
  });

  test('Enter after a question goes on as plain text, Backspace at its start makes it plain', () => {
    const editor = open(remark('question', 'Who pays?|'));
    editor.commands.leaveLine();
    expect(shown(editor)).toBe('remark"Who pays?" p"|"');
    const other = open(remark('topic', '|Disks'));
    other.commands.unmakeLine();
    expect(shown(other)).toBe('p"|Disks"');
  });

  test('Enter within takes the rest along', () => {
    const editor = open(action('Book it|and pay', note('asked')));
    editor.commands.leaveLine();
    expect(shown(editor)).toBe('actionItem(p"Book it" progressNote"asked") p"|and pay"');
  });

  test('Enter inside a dated note makes two notes of that date', () => {
    const editor = open(action('Book it', { ...note('asked|twice'), attrs: { date: '2026-02-09' } }));
    editor.commands.leaveLine();
    expect(shown(editor)).toBe('actionItem(p"Book it" progressNote"asked" progressNote"|twice")');
    expect(editor.state.selection.$from.parent.attrs.date).toBe('2026-02-09');
  });

  test('Enter goes on with a list that only such lines have interrupted', () => {
    const editor = open(ul(li(p('one'))), decision('Keep it'), action('Book it|'));
    editor.commands.leaveLine();
    expect(shown(editor)).toBe('ul(li(p"one")) decision"Keep it" actionItem(p"Book it") ul(li(p"|"))');
    const apart = open(ul(li(p('one'))), p('So:'), action('Book it|'));
    apart.commands.leaveLine();
    expect(shown(apart)).toBe('ul(li(p"one")) p"So:" actionItem(p"Book it") p"|"');
  });

  test('Enter below a bullet goes on with a sub-bullet', () => {
    const editor = open(ul(li(p('one'), decision('Keep it|'))));
    editor.commands.leaveLine();
    expect(shown(editor)).toBe('ul(li(p"one" decision"Keep it" ul(li(p"|"))))');
  });

  test('Enter in a numbered list goes on with the next number', () => {
    const editor = open({ type: 'orderedList', content: [li(p('one')), li(p('two'))] }, decision('Keep|'));
    editor.commands.leaveLine();
    expect(editor.state.doc.lastChild?.toJSON()).toMatchObject({ type: 'orderedList', attrs: { start: 3 } });
    expect(editor.state.selection.$from.depth).toBe(3);
  });

  test('Enter joins the list below', () => {
    const editor = open(decision('Keep it|'), ul(li(p('one'))));
    editor.commands.leaveLine();
    expect(shown(editor)).toBe('decision"Keep it" ul(li(p"|") li(p"one"))');
  });

  test('Enter in an empty one makes it a plain line', () => {
    const editor = open(action('|'));
    editor.commands.leaveLine();
    expect(shown(editor)).toBe('p"|"');
  });

  test('Backspace at its start makes it a plain line', () => {
    const editor = open(p('before'), action('|Book it'));
    editor.commands.unmakeLine();
    expect(shown(editor)).toBe('p"before" p"|Book it"');
  });
});

describe('lifting a bullet above an action item of the same outline', () => {
  const below = [action('Book it'), ul(li(p('three')))];

  test('takes along what stands below it', () => {
    const editor = open(ul(li(p('top'), ul(li(p('one|')), li(p('two'))), ...below)));
    liftBullet(editor);
    expect(shown(editor)).toBe(
      'ul(li(p"top") li(p"one|" ul(li(p"two")) actionItem(p"Book it") ul(li(p"three"))))',
    );
  });

  test('Enter in an empty one does as well', () => {
    const editor = open(ul(li(p('top'), ul(li(p('one')), li(p('|'))), ...below)));
    leaveEmptyBullet(editor);
    expect(shown(editor)).toBe(
      'ul(li(p"top" ul(li(p"one"))) li(p"|" actionItem(p"Book it") ul(li(p"three"))))',
    );
  });
});
