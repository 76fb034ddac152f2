// A question with its answer right below is settled.

import { plainText } from '../../domain/registers/registers.ts';
import { isAnswerLine } from '../../grammar/answer.ts';
import type { RichBlock } from '../../text/rich-text.ts';

export function withAnsweredQuestions(blocks: readonly RichBlock[]): RichBlock[] {
  return blocks.map((block, index) => {
    if (block.type !== 'remark' || block.attrs.kind !== 'question') return block;
    const next = blocks[index + 1];
    const below = next && /^(?:paragraph|bulletList)$/.test(next.type) ? plainText(next).split('\n', 1) : [];
    const isAnswered = [...plainText(block).split('\n').slice(1), ...below].some(isAnswerLine);
    return isAnswered ? { ...block, attrs: { ...block.attrs, settled: true } } : block;
  });
}
