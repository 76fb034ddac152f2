// What a text says, as one line of XML to compare with.
import type { SharedText } from '../../../shared/text/crdt/model.ts';
import { readRichText } from '../../../shared/text/crdt/read/read-rich-text.ts';

interface Node {
  readonly type: string;
  readonly text?: string;
  readonly attrs?: object;
  readonly marks?: readonly Node[];
  readonly content?: readonly Node[];
}

export const toXml = (text: SharedText | null): string =>
  text ? readRichText(text).doc.content.map(write).join('') : '';

function write(node: Node): string {
  const { text, marks = [], content = [] } = node;
  if (text === undefined) return wrap(content.map(write).join(''), node);
  return marks.toSorted((a, b) => b.type.localeCompare(a.type)).reduce(wrap, text);
}

function wrap(inner: string, { type, attrs = {} }: Node): string {
  const set = Object.entries(attrs).flatMap(([name, value]) => (value === null ? [] : ` ${name}="${value}"`));
  return `<${type.toLowerCase()}${set.sort().join('')}>${inner}</${type.toLowerCase()}>`;
}
