import { AND, type Head, NOBODY, readOwners } from '../../grammar/assignees.ts';
import { findDates } from '../../grammar/dates.ts';
import { IMPLIED_DECISION, markerOf, NO_OUTCOME } from '../../grammar/markers.ts';
import { namesIn } from '../../grammar/name-list.ts';
import { BODY, isPersonal, looksLikeName } from '../../grammar/names.ts';
import type { RichBlock, RichInline } from '../../text/rich-text.ts';
import type { PeopleBook } from '../recognise/people/people-book.ts';
import type { Corrected } from '../tree/corrected.ts';
import { textOf } from '../tree/html-text.ts';
import type { HtmlElement, HtmlNode } from '../tree/html-tree.ts';
import { actionNode } from './action-node.ts';
import { printedKind, printedLine } from './printed-lines.ts';
import { inlineLines, inlineText, sliceInline } from './rich-inline.ts';
import { doubtEnd, type LineContext, lineBlocks, splitAtLabels } from './rich-lines.ts';

/** A line, or a part of one, as what the user said it is. `head` is a tick or a label that stands before a part. */
export function correctedLine(
  { children, line }: HtmlElement,
  mark: Corrected,
  context: LineContext,
  head: readonly HtmlNode[],
): RichBlock[] {
  const { role } = mark;
  const label = textOf(head);
  const isImplied = !mark.isPart || label === IMPLIED_DECISION.trim() || !/\p{L}/u.test(label);
  const nodes = isImplied && markerOf(label)?.kind !== role ? children : [...head, ...children];
  return inlineLines(nodes, line, context.report).flatMap((all) => {
    if (role === 'text') return { type: 'paragraph', content: all };
    if (context.printed && printedKind(inlineText(all)) === role)
      return printedLine([all], line, context) ?? blocks(all);
    // What has a label of its own in the same line keeps it, and may be all that the user meant.
    const [first = [], ...others] = splitAtLabels(all, (text) => markerOf(text) !== null);
    const isMeant = (piece: readonly RichInline[]): boolean => markerOf(inlineText(piece))?.kind === role;
    const own =
      others.some(isMeant) && !isMeant(first) ? lineBlocks([first], [line], context) : blocks(first);
    return [
      ...own,
      ...others.flatMap((piece) => (isMeant(piece) ? blocks(piece) : lineBlocks([piece], [line], context))),
    ];
  });

  function blocks(all: readonly RichInline[]): RichBlock[] {
    const text = inlineText(all);
    const marker = markerOf(text);
    const given =
      mark.label && text.startsWith(mark.label) ? mark.label : (mark.isPart && AND.exec(text)?.[0]) || '';
    const isOwn = marker?.kind === role || (marker?.kind === 'decision' && role === 'motion');
    const label = isOwn ? marker.label : given;
    if (label && label !== text && NO_OUTCOME.test(text.slice(label.length).trim()))
      return [{ type: 'paragraph', content: all }];
    // "Ann:" names the assignee.
    const isKept = label === text || context.people.isKnown(context.people.fullName(label.slice(0, -1)));
    const content = isKept ? all : sliceInline(all, label.length);
    if (!isKept) context.report.read(line, label, role);
    if (mark.isByWords) doubtEnd(content, line, context);
    if (role !== 'action') return context.motions.marked(content, line, role === 'decision');
    const { motion, task: words } = context.motions.beforeTask(content, line);
    const isDue = mark.due && findDates(mark.due).length > 0 && findDates(text).length === 0;
    const task = isDue ? [...words, { type: 'text', text: ` (due ${mark.due})` } as const] : words;
    const assignees = ownersOf(inlineText(task), context.people, mark);
    return [...motion, actionNode(task, marker?.kind === 'action' && marker.done, line, context, assignees)];
  }
}

/** Those of its cell, else of its words, else of its row or of the lines above it. No assignee is better than a wrong one. */
function ownersOf(text: string, people: PeopleBook, mark: Corrected): Head {
  const { assignee: cell = '', commonWords, row = [], above = [] } = mark;
  const isKnown = (name: string): boolean => people.isKnown(people.meant(name));
  // Where attendees are listed, it takes a strong sign to believe in anybody else.
  const isLikely = (name: string, isFirm: boolean): boolean =>
    (isFirm || !people.hasList()) && isPersonal(name) && !commonWords?.has(name.toLowerCase());
  const named = namesIn(cell);
  if (cell && named.every((name) => isKnown(name) || (looksLikeName(name, true) && !BODY.test(name))))
    return { ...NOBODY, assignees: named, end: text.startsWith(`${cell} — `) ? cell.length + 3 : 0 };
  const own = readOwners(text, { isKnown, isLikely });
  if (own.assignees.length > 0) return own;
  const lead = (line: string): string[] =>
    line.endsWith(':') ? readOwners(`${line.slice(0, -1)} do`, { isKnown, isLikely }).assignees : [];
  const around = [...row, ...above.toReversed()].flatMap((line) => [
    namesIn(line.replace(/^\P{L}+|:$/gu, '')),
    lead(line),
  ]);
  return { ...NOBODY, assignees: around.find((names) => names.length > 0 && names.every(isKnown)) ?? [] };
}
