import { type Fragment, type ResolvedPos, Slice } from '@tiptap/pm/model';

/** A copy that begins in the middle of a numbered list starts at the number shown there. `$from` is where it begins. */
export function withShownNumbers(slice: Slice, $from: ResolvedPos): Slice {
  const renumber = (content: Fragment, depth: number): Fragment => {
    const first = content.firstChild;
    if (!first || depth > $from.depth || !first.sameMarkup($from.node(depth))) return content;
    const isNumbered = first.type.name === 'orderedList';
    const attrs = isNumbered ? { start: Number(first.attrs.start) + $from.index(depth) } : first.attrs;
    return content.replaceChild(0, first.type.create(attrs, renumber(first.content, depth + 1), first.marks));
  };
  return new Slice(renumber(slice.content, 1), slice.openStart, slice.openEnd);
}
