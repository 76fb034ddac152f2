// Texts of items as Markdown in the flavour of docs/formats.md.

import type { AttachmentId, DecisionId, PersonId } from '../../domain/ids.ts';
import { motionsIn } from '../../domain/registers/registers.ts';
import type { Tracker } from '../../domain/tickets/tracker.ts';
import { type Standing, standingIn } from '../../domain/voting/motions.ts';
import { LINE_KINDS } from '../../text/line-kinds.ts';
import { chosenIn, isSimpleLine, kindOf, type SimpleLine } from '../../text/line-nodes.ts';
import type {
  ActionItemNode,
  DecisionNode,
  ImageNode,
  ListItem,
  MotionNode,
  ProgressNote,
  RichBlock,
  RichInline,
} from '../../text/rich-text.ts';
import { renderInlineMarkdown } from './markdown-inline.ts';
import { motionFactList } from './markdown-motion.ts';
import { renderTableMarkdown } from './markdown-table.ts';
import { codeBlock, escapeLineStart, factText, fieldText, nameTarget, prefixLines } from './markdown-text.ts';

export interface MarkdownNames {
  readonly tracker?: Tracker | null;
  readonly nameOf: (id: PersonId) => string;
  readonly lineNumber: (node: RichBlock) => number | string;
  readonly decisionNumberOf: (id: DecisionId) => string | null;
  /** '' for a file that is gone. */
  readonly fileNameOf: (id: AttachmentId) => string;
  /** Of the whole text, while a part of it is written. */
  readonly motions?: readonly Standing<MotionNode>[];
}

export function renderRichMarkdown(blocks: readonly RichBlock[], given: MarkdownNames): string {
  const names = given.motions ? given : { ...given, motions: motionsIn({ type: 'doc', content: blocks }) };
  let result = '';
  let last: RichBlock['type'] | null = null;
  for (const block of blocks) {
    const text = renderBlock(block, names);
    if (text === '') continue;
    if (last !== null) result += separator(last, block.type);
    result += text;
    last = block.type;
  }
  return result;
}

/** Actions in a row are one list; two other lists in a row would grow together without something between them. */
function separator(before: RichBlock['type'], after: RichBlock['type']): string {
  if (before === 'actionItem' && after === 'actionItem') return '\n';
  const sameList = before === after && (after === 'bulletList' || after === 'orderedList');
  return sameList ? '\n\n<!-- -->\n\n' : '\n\n';
}

function renderBlock(block: RichBlock, names: MarkdownNames): string {
  if (isSimpleLine(block)) return renderLine(block, names);
  switch (block.type) {
    case 'paragraph':
      return renderInlineMarkdown(block.content ?? [], 'paragraph', names.tracker);
    case 'heading': {
      const level = block.attrs.level === 1 ? '' : ` <!-- ${block.attrs.level} -->`;
      return `###### ${renderInlineMarkdown(block.content ?? [], 'line', names.tracker)}${level}`;
    }
    case 'bulletList':
      return block.content.map((item) => listItem('- ', item, names)).join('\n');
    case 'orderedList': {
      const { start } = block.attrs;
      return block.content.map((item, index) => listItem(`${start + index}. `, item, names)).join('\n');
    }
    case 'blockquote':
      return prefixLines(renderRichMarkdown(block.content, names), '> ', '> ');
    case 'codeBlock':
      return codeBlock((block.content ?? []).map((node) => node.text).join(''), block.attrs.language);
    case 'table':
      return renderTableMarkdown(block, (blocks) => renderRichMarkdown(blocks, names), names.tracker);
    case 'horizontalRule':
      return '---';
    case 'image':
      return renderImage(block, names);
    case 'actionItem':
      return renderAction(block, names);
    case 'decision':
      return renderDecision(block, names);
    case 'motion':
      return renderLine(
        block,
        names,
        motionFactList(standingIn(names.motions ?? [], block), names.nameOf, names.lineNumber),
      );
  }
}

/** A list right under the text of its item stays tight; everything else is set apart by an empty line. */
function listItem(marker: string, item: ListItem, names: MarkdownNames): string {
  const [first, second, ...rest] = item.content;
  const tight =
    first?.type === 'paragraph' &&
    (second?.type === 'bulletList' || second?.type === 'actionItem') &&
    rest.length === 0;
  const text = tight
    ? `${renderBlock(first, names)}\n${renderBlock(second, names)}`
    : renderRichMarkdown(item.content, names);
  return prefixLines(text, marker, ' '.repeat(marker.length));
}

function renderAction(node: ActionItemNode, names: MarkdownNames): string {
  const { assignees, helpers, due, status, deferredTo, carriedFrom } = node.attrs;
  const people = (ids: readonly PersonId[]): string =>
    ids
      .map((id) => fieldText(names.nameOf(id), ',', '—'))
      .filter((name) => name !== '')
      .join(', ');
  const paragraph = node.content.find((part) => part.type === 'paragraph');
  const words = renderInlineMarkdown(paragraph?.content ?? [], 'action', names.tracker);
  const facts = [
    due === null ? '' : `due ${due}`,
    status === 'open' ? '' : status.replace('-', ' '),
    helpers.length === 0 ? '' : `helpers: ${people(helpers)}`,
    deferredTo === null ? '' : `deferred to: ${factText(deferredTo)}`,
    carriedFrom === null ? '' : `carried from: ${factText(carriedFrom)}`,
  ].filter((fact) => fact !== '');
  const who = people(assignees);
  const tail = facts.length === 0 ? '' : ` (${facts.join('; ')})`;
  const isBare = who === '' && standsAlone(paragraph?.content, words + tail, '—');
  const head = `* [${status === 'done' ? 'x' : ' '}] ${isBare ? '' : `${who && `${who} `}— `}${words}`;
  const notes = node.content.filter((part) => part.type === 'progressNote');
  return [head + tail, ...notes.map((note) => renderNote(note, names))].join('\n');
}

/** Whether a line is read back whole without the separator that ends its empty head. */
function standsAlone([first]: readonly RichInline[] = [], written: string, separator: string): boolean {
  return first?.type === 'text' && /^\S/.test(first.text) && !written.includes(separator);
}

function renderNote({ attrs, content }: ProgressNote, names: MarkdownNames): string {
  const by = attrs.by === null ? '' : fieldText(names.nameOf(attrs.by), ',').replaceAll(':', '&#58;');
  const head = [attrs.date ?? '', by].filter((part) => part !== '').join(', ');
  const words = renderInlineMarkdown(content ?? [], 'line', names.tracker);
  const isBare = head === '' && standsAlone(content, words, ':');
  return `  - ${isBare ? escapeLineStart(words) : `${head}: ${words}`}`;
}

function renderDecision(node: DecisionNode, names: MarkdownNames): string {
  const { replaces } = node.attrs;
  const number = replaces === null ? null : names.decisionNumberOf(replaces);
  const earlier = number ?? 'an earlier decision';
  return renderLine(node, names, replaces === null ? [] : [`replaces ${earlier}`]);
}

/** "**Question Q2:** Who pays? (answered)" */
function renderLine(
  node: SimpleLine | DecisionNode | MotionNode,
  names: MarkdownNames,
  own: readonly string[] = [],
): string {
  const kind = LINE_KINDS[kindOf(node)];
  const words = renderInlineMarkdown(node.content ?? [], 'action', names.tracker);
  const facts = [...own, ...chosenIn(node).map(({ words: [english] }) => english)].join('; ');
  return `**${kind.names[0]} ${kind.letter}${names.lineNumber(node)}:** ${words}${facts && ` (${facts})`}`;
}

/** Refers to the file by its name, as it stands in an archive of them. */
function renderImage({ attrs }: ImageNode, names: MarkdownNames): string {
  const { file, alt, width } = attrs;
  const name = file === null ? '' : names.fileNameOf(file);
  return `![${fieldText(alt)}](${nameTarget(name)})${width === null ? '' : ` <!-- ${width} -->`}`;
}
