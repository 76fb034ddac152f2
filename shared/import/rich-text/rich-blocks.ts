// The texts of a meeting out of HTML: paragraphs, lists, headings, and the action items and decisions inside them, in whatever
// way the page marks those. Works on cleaned nodes (clean-nodes.ts). What the schema cannot hold is said to the report.

import { linesIn } from '../../domain/registers/registers.ts';
import { isDecisionLabel, markerOf } from '../../grammar/markers.ts';
import { message } from '../../i18n/message.ts';
import { EMPTY_RICH_DOC, type RichBlock, type RichDoc, type RichInline } from '../../text/rich-text.ts';
import { checkRichDoc } from '../../text/rich-text-check.ts';
import type { Role } from '../tree/corrected.ts';
import { contains, hasBlock, headingLevel, isBlank, isElement, isList, textOf } from '../tree/html-text.ts';
import { charactersOf, type HtmlElement, type HtmlNode } from '../tree/html-tree.ts';
import { idsOf } from '../tree/line-ids.ts';
import { linesWithin } from '../tree/lines.ts';
import type { TextContext } from './action-node.ts';
import { withAnsweredQuestions } from './answered-questions.ts';
import { correctedLine } from './corrected-line.ts';
import { withoutDoubtfulDecisions } from './doubtful-decisions.ts';
import { createMotionReader } from './motion-reader.ts';
import { withPrintedResults } from './printed-motions.ts';
import { inlineLines, lineIdsOf, pictureBlocks } from './rich-inline.ts';
import { type LineContext, lineBlocks } from './rich-lines.ts';
import { type BuildBlocks, listBlocks } from './rich-list.ts';
import { tableBlocks } from './rich-table.ts';

/** Lists and quotations below this depth are flattened; the schema ends at 64 levels. */
const DEEPEST = 52;

const KINDS: Partial<Record<string, Role>> = { actionItem: 'action', decision: 'decision', motion: 'motion' };

export function richDoc(nodes: readonly HtmlNode[], line: number, context: TextContext): RichDoc {
  const content = richBlocks(nodes, line, context);
  if (content.length === 0) return EMPTY_RICH_DOC;
  const checked = checkRichDoc({ type: 'doc', content });
  if (checked.ok) return checked.value;
  const reason = message('import.finding.invalidText', { detail: checked.error.problem });
  context.report.find('leftover', line, textOf(nodes), reason);
  return EMPTY_RICH_DOC;
}

export function richBlocks(nodes: readonly HtmlNode[], line: number, context: TextContext): RichBlock[] {
  const motions = createMotionReader(context);
  const content = createBuilder(nodes, { ...context, motions })(nodes, line, 1);
  const finished = withAnsweredQuestions(motions.finish(content));
  const blocks = context.printed
    ? withPrintedResults(finished, line, context)
    : withoutDoubtfulDecisions(finished, context);
  if (idsOf(nodes).length === 0) return blocks;
  for (const one of linesIn({ type: 'doc', content: blocks })) {
    const words = one.type === 'actionItem' ? one.content[0]?.content : one.content;
    const kind = KINDS[one.type];
    if (kind) context.report.assign(kind, lineIdsOf(words), one.attrs.id);
  }
  return structuredClone(blocks);
}

function createBuilder(all: readonly HtmlNode[], context: LineContext): BuildBlocks {
  const topLevel = highestHeading(all);
  return blocks;

  function blocks(nodes: readonly HtmlNode[], line: number, depth: number): RichBlock[] {
    const built: RichBlock[] = [];
    let run: HtmlNode[] = [];
    let at = line;
    const flush = (): void => {
      const lines = linesWithin(run, at);
      // A correction of such a line is followed where it stands.
      context.report.assign(
        'text',
        lines.flatMap(({ nodes }) => nodes.find((one) => !isBlank([one]))?.id ?? []),
      );
      const numbers = lines.map((one) => one.line);
      built.push(
        ...lineBlocks(inlineLines(run, at, context.report), numbers, context),
        ...pictureBlocks(run),
      );
      run = [];
    };
    for (let i = 0; i < nodes.length; i += 1) {
      const node = nodes[i];
      if (node === undefined) continue;
      const mark = isElement(node) && node.corrected?.role !== 'rest' && node.corrected;
      if (mark) {
        const start = run.findLastIndex((one) => isElement(one, 'br')) + 1;
        const head = isLabel(textOf(run.slice(start))) ? run.splice(start) : [];
        flush();
        built.push(...correctedLine(node, mark, context, head));
        continue;
      }
      if (!isElement(node) || !(hasBlock(node) || contains(node, isMarked))) {
        if (run.length === 0 && isElement(node)) at = node.line;
        run.push(node);
        continue;
      }
      // A tick that stands alone belongs to the blocks behind it.
      const tick = isMark(run) ? run.splice(0) : null;
      flush();
      if (!tick) at = node.line;
      // "RESOLVED:" in a line of its own labels the next paragraph.
      const isAbove =
        !context.printed &&
        isDecisionLabel(textOf([node])) &&
        isElement(node, 'p') &&
        isElement(nodes[i + 1], 'p');
      if (tick || isAbove || isMark([node])) {
        const end = tick ? endOfAction(nodes, i) : isAbove ? i + 2 : endOfAction(nodes, i + 1);
        built.push(...actionOf([...(tick ?? []), ...nodes.slice(i, end)], at));
        i = end - 1;
      } else built.push(...elementBlocks(node, depth));
    }
    flush();
    return built;
  }

  /** A tick and the pieces of its action item, which a wiki may have put into blocks of their own. */
  function actionOf(nodes: readonly HtmlNode[], line: number): RichBlock[] {
    const inline = nodes.flatMap((node): HtmlNode[] => [...unwrapped(node), { type: 'text', text: ' ' }]);
    const joined: RichInline[] = inlineLines(inline, line, context.report).flatMap((part): RichInline[] => [
      ...part,
      { type: 'text', text: ' ' },
    ]);
    const built = lineBlocks([joined], [line], context);
    if (built[0]?.type === 'actionItem') context.report.assign('action', idsOf(nodes), built[0].attrs.id);
    return built;
  }

  function elementBlocks(element: HtmlElement, depth: number): RichBlock[] {
    const level = headingLevel(element);
    if (level !== null && !element.children.some(hasBlock)) return headingBlocks(element, level);
    if (isList(element)) return listBlocks(element, depth, blocks, depth > DEEPEST);
    switch (element.tag) {
      case 'hr':
        return [{ type: 'horizontalRule' }];
      case 'pre':
        return codeBlocks(element);
      case 'table': {
        const plain = createBuilder(element.children, { ...context, isAgenda: true });
        return tableBlocks(element, depth, [blocks, plain], context, depth > DEEPEST);
      }
      case 'blockquote': {
        const quoted = context.isQuoted
          ? blocks
          : createBuilder(element.children, { ...context, isQuoted: true });
        const content = quoted(element.children, element.line, depth + 1);
        return content.length === 0 || depth > DEEPEST ? content : [{ type: 'blockquote', content }];
      }
      default:
        return blocks(element.children, element.line, depth);
    }
  }

  function headingBlocks(element: HtmlElement, level: number): RichBlock[] {
    context.motions.close();
    const rank = Math.min(3, level - topLevel + 1);
    return inlineLines(element.children, element.line, context.report).map((content) => ({
      type: 'heading',
      attrs: { level: rank === 1 ? 1 : rank === 2 ? 2 : 3 },
      content,
    }));
  }
}

function highestHeading(nodes: readonly HtmlNode[]): number {
  return nodes.reduce(
    (top, node) =>
      isElement(node) ? Math.min(top, headingLevel(node) ?? highestHeading(node.children)) : top,
    6,
  );
}

const isMarked = ({ corrected }: HtmlElement): boolean =>
  corrected !== undefined && corrected.role !== 'rest';
const isLabel = (text: string): boolean => text !== '' && markerOf(`${text} `)?.label.trim() === text;

function isMark(nodes: readonly HtmlNode[]): boolean {
  const text = textOf(nodes);
  return text.length <= 4 && isLabel(text);
}

/** The pieces end at the next tick or at anything that is more than a line. */
function endOfAction(nodes: readonly HtmlNode[], start: number): number {
  const ends = (node?: HtmlNode): boolean =>
    !node || markerOf(textOf([node])) !== null || headingLevel(node) !== null || contains(node, isStructure);
  let end = start;
  while (!ends(nodes[end])) end += 1;
  return end;
}

function isStructure(element: HtmlElement): boolean {
  return isList(element) || isElement(element, 'table', 'hr', 'pre', 'blockquote');
}

function unwrapped(node: HtmlNode): HtmlNode[] {
  if (!isElement(node) || !hasBlock(node)) return [node];
  return node.children.flatMap((child): HtmlNode[] => [...unwrapped(child), { type: 'text', text: ' ' }]);
}

function codeBlocks(element: HtmlElement): RichBlock[] {
  const text = charactersOf(element).replace(/^\n/, '').trimEnd();
  if (text === '') return [];
  const code = element.children.find((child) => isElement(child, 'code'));
  const language = isElement(code)
    ? (/\blanguage-([\w+-]{1,40})/.exec(code.attrs.class ?? '')?.[1] ?? null)
    : null;
  return [{ type: 'codeBlock', attrs: { language }, content: [{ type: 'text', text }] }];
}
