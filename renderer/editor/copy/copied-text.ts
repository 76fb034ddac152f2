// What is copied as plain text that reads well in a mail: a line for each line, lists with their marks and nested by spaces, our
// own lines with what they are. Pasted here again, lists are lists (paste/text-blocks.ts).

import type { Fragment, Node, Slice } from '@tiptap/pm/model';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import { shownLanguage } from '../../../shared/i18n/translate.ts';
import type { RichInline } from '../../../shared/text/rich-text.ts';
import { isStruck, labelStruck, struckIn } from '../../../shared/text/struck.ts';
import { onlyWords } from '../line-nodes.ts';
import { enteredNodes, labelOf } from './labels.ts';

export function copiedText(slice: Slice): string {
  const words = slice.openStart > 0 ? onlyWords(slice.content) : null;
  // Who copies nothing but struck words wants those words.
  if (words) return textOf(words, inlineOf(words).every(isStruck) ? (text) => text : undefined);
  const entered = enteredNodes(slice);

  const linesOf = (node: Node): readonly string[] => {
    const label = entered.has(node) ? '' : labelOf(node);
    if (node.isTextblock) return `${label}${textOf(node.content)}`.split('\n');
    if (node.isLeaf) return [label];
    const parts = node.children.map(linesOf);
    switch (node.type.name) {
      case 'bulletList':
        return parts.flatMap((lines) => marked('- ', lines));
      case 'orderedList':
        return parts.flatMap((lines, index) => marked(`${Number(node.attrs.start) + index}. `, lines));
      case 'actionItem': {
        const [[first = '', ...more] = [], ...notes] = parts;
        return [label + first, ...more, ...notes.flatMap((lines) => marked('  - ', lines))];
      }
      case 'tableRow':
        return [parts.map((lines) => lines.join(' ')).join('\t')];
      default:
        return parts.flat();
    }
  };
  return slice.content.content.flatMap(linesOf).join('\n');
}

const inlineOf = (words: Fragment): readonly RichInline[] => words.toJSON() ?? [];

function textOf(words: Fragment, label = struckIn(shownLanguage())): string {
  const runs = inlineOf(words).map((node) => ({ text: plainText(node), strike: isStruck(node) }));
  return labelStruck(runs, label);
}

/** What follows the first line stands below its words. */
function marked(mark: string, lines: readonly string[]): readonly string[] {
  return lines.map((line, index) => (index === 0 ? mark : ' '.repeat(mark.length)) + line);
}
