// Writes layout blocks as GitHub Flavored Markdown for people to read.

import { numericColumns } from '../layout/blocks.ts';
import type { Block, Span, TableBlock } from '../layout/model.ts';
import { inlineOfSpans, type MarkdownPlace, renderInlineMarkdown } from '../markdown/markdown-inline.ts';
import { fieldText, prefixLines } from '../markdown/markdown-text.ts';
import { withFewerEscapes } from './fewer-escapes.ts';
import { isChecked, plainBlocks, withTypedTicks } from './plain-blocks.ts';
import { inertCodeBlock, withoutTemplates } from './template-syntax.ts';

/** Hugo drops raw HTML, and without the space "10" above "20" would read "1020". */
const BREAK = ' <br>';

/** A box of the style `task` becomes an item of a task list. An image's `src` is written as it is. */
export function blocksMarkdown(blocks: readonly Block[]): string {
  return `${writeBlocks(plainBlocks(blocks))}\n`;
}

function inline(parts: readonly Span[], place: MarkdownPlace): string {
  const markdown = renderInlineMarkdown(inlineOfSpans(withTypedTicks(parts)), place, null, BREAK);
  return withoutTemplates(withFewerEscapes(markdown, place), place);
}

function writeBlocks(blocks: readonly Block[], isItem = false): string {
  let delimiter = '.';
  return blocks
    .map((block, index) => {
      const before = blocks[index - 1];
      // Two numbered lists in a row stay apart only if their delimiters differ.
      delimiter = before?.type === 'list' && before.start !== null && delimiter === '.' ? ')' : '.';
      const isTight = isItem && before?.type === 'paragraph' && mayInterrupt(block);
      return (before ? (isTight ? '\n' : '\n\n') : '') + writeBlock(block, delimiter);
    })
    .join('');
}

/** Whether the block is a list that CommonMark recognises directly under a line of text. */
const mayInterrupt = (block: Block): boolean =>
  block.type === 'list' && (block.start ?? 1) === 1 && block.items[0]?.length !== 0;

function writeBlock(block: Block, delimiter = '.'): string {
  switch (block.type) {
    case 'paragraph': {
      const [first, ...rest] = block.spans;
      return first?.tick
        ? `[${isChecked(first) ? 'x' : ' '}] ${inline(rest, 'paragraph')}`
        : inline(block.spans, 'paragraph');
    }
    case 'heading':
      // Hugo takes braces at the end of a heading for its attributes.
      return `${'#'.repeat(block.level)} ${inline(block.spans, 'line').replace(/(?<=\{[^{]*)\}$/u, '&#125;')}`;
    case 'list':
      return block.items
        .map((item, index) => {
          const marker = block.start === null ? '- ' : `${block.start + index}${delimiter} `;
          return prefixLines(writeBlocks(item, true), marker, ' '.repeat(marker.length)).trimEnd();
        })
        .join('\n');
    case 'box':
      return prefixLines(writeBlocks(block.blocks), '> ', '> ');
    case 'image':
      return `![${withoutTemplates(withFewerEscapes(fieldText(block.alt), 'cell'), 'cell')}](${block.src})`;
    case 'table':
      return writeTable(block);
    case 'code':
      return inertCodeBlock(block.text, block.language);
    case 'rule':
      // After a bullet, three hyphens would make the bullet a part of the rule.
      return '***';
    case 'contents':
      return '';
  }
}

/** A table without a header gets an empty one, because a pipe table needs one. */
function writeTable({ rows, header, style }: TableBlock): string {
  const rule = numericColumns(rows, header).map((isNumeric) =>
    isNumeric && style === 'grid' ? '---:' : '---',
  );
  const body = rows.map(({ cells }) => cells.map((cell) => cellLines(cell).join(BREAK)));
  const head = (header && body.shift()) || rule.map(() => '');
  return [head, rule, ...body]
    .map((cells) => `|${cells.map((cell) => `${cell && ` ${cell}`} |`).join('')}`)
    .join('\n');
}

/** A cell of a pipe table holds no blocks, so lists, code and inner tables become lines. */
function cellLines(blocks: readonly Block[], bullet = '•'): readonly string[] {
  return blocks.flatMap((block) => {
    if ('spans' in block) return inline(block.spans, 'cell');
    if (block.type === 'box') return cellLines(block.blocks);
    if (block.type === 'code')
      return block.text.split('\n').map((text) => text && inline([{ text, code: true }], 'cell'));
    if (block.type === 'table')
      return block.rows.map(({ cells }) => cells.map((cell) => cellLines(cell).join(BREAK)).join(' · '));
    if (block.type !== 'list') return block.type === 'image' ? writeBlock(block) : [];
    return block.items.map(
      (item, index) =>
        `${block.start === null ? bullet : `${block.start + index}.`} ${cellLines(item, '◦').join(BREAK)}`,
    );
  });
}
