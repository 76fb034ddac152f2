// Texts as short outlines: "- " and "1 " are list items, two spaces deeper is nested, "! " is a decision, "@ " an action,
// "M " a motion.
import type { ListItem, RichBlock, RichDoc, RichInline } from '../../../shared/text/rich-text.ts';
import { action, decision, motion } from '../publish/sample-record.ts';

export const fromOutline = (lines: readonly string[]): RichDoc => ({ type: 'doc', content: blocks(lines) });

function blocks(lines: readonly string[]): RichBlock[] {
  const made: RichBlock[] = [];
  let [open, items]: [string, ListItem[]] = ['', []];
  for (let at = 0; at < lines.length; at += 1) {
    const [, sign = '', said = ''] = /^(?:([-1!@M]) )?(.*)$/.exec(lines[at] ?? '') ?? [];
    const paragraph: RichBlock = {
      type: 'paragraph',
      ...(said && { content: [{ type: 'text', text: said }] }),
    };
    const id = said.replace(/\W/g, '');
    if (sign === '-' || sign === '1') {
      if (open !== sign) {
        items = [];
        made.push(
          sign === '1'
            ? { type: 'orderedList', attrs: { start: 1 }, content: items }
            : { type: 'bulletList', content: items },
        );
      }
      const nested: string[] = [];
      while (lines[at + 1]?.startsWith('  ')) nested.push(lines[++at]?.slice(2) ?? '');
      items.push({ type: 'listItem', content: [paragraph, ...blocks(nested)] });
    } else if (sign === 'M') made.push(motion(id, said));
    else made.push(sign === '!' ? decision(id, said) : sign === '@' ? action(id, said) : paragraph);
    open = sign;
  }
  return made;
}

const words = (content: readonly RichInline[] = []) =>
  content.map((node) => ('text' in node ? node.text : '\n')).join('');

export function toOutline({ content }: { readonly content: readonly RichBlock[] }): string[] {
  return content.flatMap((block): string[] => {
    switch (block.type) {
      case 'bulletList':
      case 'orderedList':
        return block.content.flatMap((item, i) =>
          toOutline(item).map(
            (line, j) => `${j > 0 ? ' ' : 'attrs' in block ? block.attrs.start + i : '-'} ${line}`,
          ),
        );
      case 'blockquote':
        return toOutline(block).map((line) => `> ${line}`);
      case 'table':
        return block.content.map(
          (row) => `|${row.content.map((cell) => toOutline(cell).join('/')).join('|')}|`,
        );
      case 'actionItem':
        return block.content.map((part, i) => `${i === 0 ? '@' : '+'} ${words(part.content)}`);
      case 'image':
      case 'horizontalRule':
        return ['---'];
      default:
        return [
          `${{ decision: '! ', heading: '# ', remark: '? ', motion: 'M ', codeBlock: '` ', paragraph: '' }[block.type]}${words(block.content)}`,
        ];
    }
  });
}
