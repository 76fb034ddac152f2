import { searchWords } from '../../../shared/domain/search/search-words.ts';

/** Part of the words looked for that a line must have: it may have been changed a little since. */
const ENOUGH = 0.6;
// i18n-ignore: a CSS selector
const INLINE = 'span, a, strong, em, s, code, b, i, u, mark, sup, sub, br';

/** The smallest block in `place` that says most of `words`; `null` where none says enough of them. */
export function findLine(place: Element, words: string): Element | null {
  const wanted = new Set(searchWords(words).map(({ word }) => word));
  let best: { readonly block: Element; readonly share: number; readonly length: number } | null = null;
  for (const block of blocksWithText(place)) {
    const text = block.textContent ?? '';
    const said = new Set(searchWords(text).map(({ word }) => word));
    const share = [...wanted].filter((word) => said.has(word)).length / wanted.size;
    if (!(share >= ENOUGH)) continue;
    if (best && (share < best.share || (share === best.share && text.length >= best.length))) continue;
    best = { block, share, length: text.length };
  }
  return best?.block ?? null;
}

function blocksWithText(place: Element): ReadonlySet<Element> {
  const blocks = new Set<Element>();
  const texts = document.createTreeWalker(place, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    let block = texts.currentNode.parentElement;
    while (block?.matches(INLINE)) block = block.parentElement;
    if (block) blocks.add(block);
  }
  return blocks;
}
