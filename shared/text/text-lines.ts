// A rich text as lines of words, one for each block that holds words, for comparing two states of it. How it looks
// (headings, bold) is left out; what an action item, decision or remark is, whom it concerns and where a link goes are words.

import type { PersonId } from '../domain/ids.ts';
import { LINE_KINDS, remarkState } from './line-kinds.ts';
import type { ActionItemNode, RichBlock, RichDoc, RichInline, TableRow } from './rich-text.ts';

export interface TextLine {
  readonly words: string;
  /** Of an action item, decision or remark: says that two lines are the same one, however they changed. */
  readonly id: string | null;
  /** The content it was read from, as the object it is: tells where in the text it stands. */
  readonly source?: object | undefined;
  /** Of an action item. */
  readonly status?: ActionItemNode['attrs']['status'];
}

export type NameOf = (person: PersonId) => string;

/** Lines without words are left out. */
export function textLines(doc: RichDoc, nameOf: NameOf): readonly TextLine[] {
  const lines: TextLine[] = [];
  const add = (words: string, source?: object, about: Partial<TextLine> = {}) => {
    if (words.trim() !== '') lines.push({ id: null, ...about, words: words.trim(), source });
  };
  const visit = (block: RichBlock): void => {
    switch (block.type) {
      case 'bulletList':
      case 'orderedList':
        for (const entry of block.content) entry.content.forEach(visit);
        break;
      case 'blockquote':
        block.content.forEach(visit);
        break;
      case 'table':
        for (const row of block.content) lines.push(...rowLines(row, nameOf));
        break;
      case 'codeBlock':
        for (const line of inlineWords(block.content).split('\n')) add(line, block.content);
        break;
      case 'actionItem':
        for (const line of actionLines(block, nameOf)) add(line.words, line.source, line);
        break;
      case 'decision':
        add(`Decision: ${inlineWords(block.content)}`, block.content, { id: `decision ${block.attrs.id}` });
        break;
      case 'remark': {
        const state = remarkState(block.attrs);
        const tail = state === '' ? '' : ` (${state})`;
        const { name } = LINE_KINDS[block.attrs.kind];
        const words = `${name}: ${inlineWords(block.content)}${tail}`;
        add(words, block.content, { id: `remark ${block.attrs.id}` });
        break;
      }
      case 'image':
        add(`Image: ${block.attrs.alt || 'not described'}`, block.attrs, { id: `image ${block.attrs.file}` });
        break;
      case 'horizontalRule':
        break;
      default:
        add(inlineWords(block.content), block.content);
    }
  };
  doc.content.forEach(visit);
  return lines;
}

/** A row is one line, unless something in it is a line by itself: an action item, say. */
function rowLines({ content }: TableRow, nameOf: NameOf): readonly TextLine[] {
  const cells = content.map((cell) => textLines({ type: 'doc', content: cell.content }, nameOf));
  const lines = cells.flat();
  if (lines.length === 0 || lines.some(({ id }) => id !== null)) return lines;
  const words = cells.map((cell) => cell.map((line) => line.words).join('; ')).join(' | ');
  return [{ words, id: null, source: lines[0]?.source }];
}

const STATUS_WORDS: Readonly<Record<ActionItemNode['attrs']['status'], string>> = {
  open: '',
  'in-progress': 'in progress',
  done: 'done',
  deferred: 'deferred',
  cancelled: 'cancelled',
};

function actionLines({ attrs, content }: ActionItemNode, nameOf: NameOf): TextLine[] {
  const names = (people: readonly PersonId[]) => people.map(nameOf).join(', ');
  const facts = [
    names(attrs.assignees),
    attrs.helpers.length > 0 ? `with ${names(attrs.helpers)}` : '',
    attrs.due === null ? '' : `due ${attrs.due}`,
    STATUS_WORDS[attrs.status],
    attrs.deferredTo === null ? '' : `to ${attrs.deferredTo}`,
    attrs.carriedFrom === null ? '' : `from ${attrs.carriedFrom}`,
  ].filter((fact) => fact !== '');
  const about = facts.length > 0 ? ` (${facts.join(', ')})` : '';
  return content.map((part) => {
    const source = part.content;
    if (part.type === 'paragraph') {
      const words = `Action: ${inlineWords(source)}${about}`;
      return { words, id: `action ${attrs.id}`, source, status: attrs.status };
    }
    const { date, by } = part.attrs;
    const head = ['Progress', date ?? '', by === null ? '' : nameOf(by)].filter((word) => word !== '');
    return { words: `${head.join(' ')}: ${inlineWords(source)}`, id: null, source };
  });
}

function inlineWords(content: readonly RichInline[] = []): string {
  return content
    .map((node) => {
      if (node.type === 'hardBreak') return '\n';
      const link = node.marks?.find((mark) => mark.type === 'link');
      const href = link && 'attrs' in link ? link.attrs.href : node.text;
      return href === node.text ? node.text : `${node.text} (${href})`;
    })
    .join('');
}
