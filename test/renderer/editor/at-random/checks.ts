import * as Y from 'yjs';
import { readRecord } from '../../../../shared/doc/record.ts';
import { readRichText } from '../../../../shared/text/crdt/read/read-rich-text.ts';
import { checkRichDoc } from '../../../../shared/text/rich-text-check.ts';
import { linesOf, type Person } from './person.ts';

export function checkPerson(person: Person): void {
  const { name, editors, texts } = person;
  const ids = linesOf(person).map(({ id }) => id);
  const twice = ids.filter((id, i) => ids.indexOf(id) !== i);
  if (twice.length > 0) throw new Error(`${name} has twice: ${twice}`);
  if (ids.includes('')) throw new Error(`${name} has a line without an id`);
  for (const [i, text] of texts.entries()) {
    const editor = editors[i];
    if (!editor) continue;
    const { state, view } = editor;
    state.doc.check();
    const { doc, unknown } = readRichText(text);
    if (unknown.length > 0) throw new Error(`${name} has what nobody knows: ${unknown}`);
    if (!checkRichDoc(doc).ok) throw new Error(`${name} has what is not valid: ${JSON.stringify(doc)}`);
    const written = state.schema.nodeFromJSON(doc);
    expectSame(`${name} sees what is not written`, state.doc.toJSON(), written.toJSON());
    state.doc.descendants((node, pos) => {
      if (!node.isTextblock) return;
      const { node: dom } = view.domAtPos(pos + 1);
      const line = dom instanceof Text ? dom.parentElement : dom;
      const shown = (line as Element).closest('p, div, h4, h5, h6, pre')?.textContent ?? '';
      expectSame(`${name} is shown something else`, shown, node.textContent);
    });
  }
}

export function checkSame(people: readonly Person[]): void {
  const [first, ...others] = people as [Person, ...Person[]];
  const record = readRecord(first.doc);
  for (const { name, doc } of others) {
    expectSame(`${first.name} and ${name} have different texts`, readRecord(doc), record);
    if (!Y.equalSnapshots(Y.snapshot(doc), Y.snapshot(first.doc)))
      throw new Error(`${first.name} and ${name} have different histories`);
  }
}

function expectSame(words: string, one: unknown, other: unknown): void {
  const [a, b] = [JSON.stringify(one), JSON.stringify(other)];
  if (a === b) return;
  const at = [...a].findIndex((letter, i) => letter !== b[i]);
  const around = (text: string) => text.slice(Math.max(0, at - 200), at + 200);
  throw new Error(`${words}:\n  ${around(a)}\n  ${around(b)}`);
}
