// Plain lines of the minutes that read as a decision or an action item, and their conversion without an editor.

import type { ActionId, DecisionId } from '../../../../shared/domain/ids.ts';
import { markerOf } from '../../../../shared/grammar/markers.ts';
import { type LineReading, readLine } from '../../../../shared/grammar/read-line.ts';
import type { Writing } from '../../../../shared/grammar/writing.ts';
import type { Paragraph, RichBlock, RichInline } from '../../../../shared/text/rich-text.ts';
import { sliceRuns, textOf, toInline, toRuns } from '../../../../shared/text/runs.ts';

export interface LineOffer {
  readonly line: Paragraph;
  readonly words: string;
  readonly read: LineReading;
}

/** On public minutes, "We will …" told of a plan as often as of a decision. */
const PLAN = /^\W*we will\b/i;
const NOT_STATED: readonly string[] = ['strike', 'code', 'disputed'];

/** Offers fewer lines than the editor does: a question costs a press, and a chip costs nothing. */
export function findLineOffers(blocks: readonly RichBlock[], writing: Writing): readonly LineOffer[] {
  return blocks.flatMap((line) => {
    if (line.type === 'bulletList' || line.type === 'orderedList')
      return line.content.flatMap(({ content }) => findLineOffers(content, writing));
    if (line.type !== 'paragraph' || !line.content?.every(isStated)) return [];
    const words = textOf(toRuns(line.content, false));
    const read = readLine(words, writing);
    if (!read || read.kind === 'motion') return [];
    // A label that leaves doubt, as in "Decision: maybe later" or "[ ] Budget", is seldom meant.
    return read.isSure || !(markerOf(words, writing) || PLAN.test(words)) ? { line, words, read } : [];
  });
}

function isStated(node: RichInline): boolean {
  return node.type === 'text' && !node.marks?.some(({ type }) => NOT_STATED.includes(type));
}

/** The line that the editor makes when its offer is taken. Names that are on no list stay in the words. */
export function convertedLine({ line, words, read }: LineOffer, writing: Writing, id: string): RichBlock {
  const cut = (from: number, to: number): readonly RichInline[] => {
    const kept = words.slice(read.from + from, read.from + to).replace(/[\s,;]+$/, '');
    const start = read.from + from;
    return toInline(sliceRuns(toRuns(line.content ?? [], false), start, start + kept.length), false);
  };
  if (read.kind !== 'actionItem')
    return {
      type: 'decision',
      attrs: { id: id as DecisionId, replaces: null },
      content: cut(0, words.length),
    };
  const { action } = read;
  const names = [[...action.assignees, ...action.guessed], action.helpers];
  const isKnown = names.flat().every((name) => writing.idOf(name));
  const [assignees = [], helpers = []] = names.map((all) =>
    isKnown ? [...new Set(all.flatMap((name) => writing.idOf(name) ?? []))] : [],
  );
  return {
    type: 'actionItem',
    attrs: {
      ...{ id: id as ActionId, assignees, helpers, due: action.due, carriedFrom: action.carriedFrom },
      ...(read.isTicked ? { status: 'done', deferredTo: null } : action.progress),
    },
    content: [
      { type: 'paragraph', content: cut(isKnown ? action.from : 0, action.to) },
      ...action.notes.map(
        ({ from, to }) =>
          ({ type: 'progressNote', attrs: { date: null, by: null }, content: cut(from, to) }) as const,
      ),
    ],
  };
}

/** A bullet that becomes a line of its own divides its list, and what hung below it follows it. */
export function replaceLine(blocks: readonly RichBlock[], line: RichBlock, next: RichBlock): RichBlock[] {
  return blocks.flatMap((block): RichBlock | readonly RichBlock[] => {
    if (block.type !== 'bulletList' && block.type !== 'orderedList') return block === line ? next : block;
    const entries = block.content;
    const at = entries.findIndex(({ content }) => content[0] === line);
    if (at < 0)
      return {
        ...block,
        content: entries.map((entry) => ({ ...entry, content: replaceLine(entry.content, line, next) })),
      };
    const start = block.type === 'orderedList' && { attrs: { start: block.attrs.start + at + 1 } };
    return [
      ...(at > 0 ? [{ ...block, content: entries.slice(0, at) }] : []),
      next,
      ...(entries[at]?.content.slice(1) ?? []),
      ...(at < entries.length - 1 ? [{ ...block, ...start, content: entries.slice(at + 1) }] : []),
    ];
  });
}
