// Turns decisions that were not adopted back into the lines that they were read from.

import { plainText } from '../../domain/registers/registers.ts';
import { isAdopted } from '../../grammar/adoption.ts';
import { message } from '../../i18n/message.ts';
import { mapBlocks } from '../../text/map-blocks.ts';
import type { RichBlock } from '../../text/rich-text.ts';
import type { TextContext } from './action-node.ts';
import { isStruckInline, withLabel } from './rich-inline.ts';

interface Source {
  readonly line: number;
  readonly text: RichBlock;
  /** Its number in a list. */
  readonly label?: string;
}

/** What each decision was read from. */
export const sourceOf: WeakMap<RichBlock, Source> = new WeakMap();

/** A verdict further down than this is about something else. */
const NEAR = 30;
const FORMAL = /^\W*(?:it was |further )?(?:resolved|r[ée]solu|beschluss)/i;

export function withoutDoubtfulDecisions(content: readonly RichBlock[], context: TextContext): RichBlock[] {
  const { title = '', later = [] } = context;
  const blocks: RichBlock[] = [];
  mapBlocks({ type: 'doc', content }, (block) => blocks[blocks.push(block) - 1] ?? block);
  if (!blocks.some(({ type }) => type === 'decision')) return [...content];
  const isFormal = (block?: RichBlock): boolean => {
    const text = block && sourceOf.get(block)?.text;
    return text !== undefined && FORMAL.test(plainText(text));
  };
  const doubtful = new Map<RichBlock, RichBlock>();
  let [heading, lead] = ['', ''];
  blocks.forEach((block, index) => {
    const source = sourceOf.get(block);
    if (block.type === 'heading') [heading, lead] = [plainText(block), ''];
    else if (block.type !== 'decision') lead = plainText(block).split('\n').at(-1) ?? '';
    if (block.type !== 'decision' || !source) return;
    const below = blocks.slice(index + 1, index + NEAR);
    // Resolutions in a row are put to the vote together.
    while (isFormal(block) && isFormal(below[0])) below.shift();
    const end = below.findIndex(({ type }) => type === 'decision' || type === 'heading');
    const lines = (end < 0 ? below : below.slice(0, end)).flatMap((part) => plainText(part).split('\n'));
    // The line that introduces the next decision says nothing of this one.
    if (end > 0 && lines.at(-1)?.endsWith(':'))
      lines.push(lines.pop()?.replace(/(?<![^.!])[^.!]*:$/, '') ?? '');
    const after = (end < 0 ? [...lines, ...later] : lines).slice(0, isFormal(block) ? NEAR : 2);
    const isStruck = block.content && isStruckInline(block.content);
    if (!isStruck && isAdopted(plainText(block), { headings: [title, heading], lead, after })) return;
    doubtful.set(block, withLabel(source.label ?? '', [source.text])[0] ?? source.text);
    context.report.find('action', source.line, plainText(source.text), message('import.finding.notDecided'));
  });
  return [...mapBlocks({ type: 'doc', content }, (block) => doubtful.get(block) ?? block).content];
}
