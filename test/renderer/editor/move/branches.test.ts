import { getSchema } from '@tiptap/core';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type Branch, nextPlace, putBranch } from '../../../../renderer/editor/move/branches.ts';
import type { Side } from '../../../../renderer/editor/move/tree.ts';
import { type Block, isItem, toBlock, toNode } from '../../../../renderer/editor/move/tree.ts';
import { schemaExtensions } from '../../../../renderer/editor/schema.ts';
import { fromOutline, toOutline } from '../../../shared/text/outline.ts';

const schema = getSchema([...schemaExtensions({ actions: null, openLink: () => {} })]);

const write = (lines: readonly string[]) => toBlock(schema.nodeFromJSON(fromOutline(lines)));

function outline(root: Block): string[] {
  const doc = toNode(root);
  doc.check();
  return toOutline(doc.toJSON());
}

/** The line that says `words`: the item that it is the first line of. */
function find(block: Block, words: string): Block[] {
  const own = isItem(block) ? block.children[0] : block;
  return own?.node.isTextblock && own.node.textContent === words
    ? [block]
    : block.children.flatMap((child) => find(child, words));
}

function move(branch: Branch, side: Side): void {
  const place = nextPlace(branch, side);
  if (place) putBranch(branch, place);
}

function moved(lines: readonly string[], words: string, side: Side): readonly string[] {
  const text = write(lines);
  move(find(text, words), side);
  return outline(text);
}

describe('moving a line', () => {
  test('D67: takes along what is nested below it', () => {
    expect(moved(['- a', '  - b', '- c'], 'a', 1)).toEqual(['- c', '- a', '  - b']);
    expect(moved(['- a', '- b', '  - c'], 'b', -1)).toEqual(['- b', '  - c', '- a']);
  });

  test('keeps the depth: the first nested item goes to the item above, or out where there is none', () => {
    expect(moved(['- a', '- b', '  - c', '  - d'], 'c', -1)).toEqual(['- a', '  - c', '- b', '  - d']);
    expect(moved(['- a', '  - b'], 'b', -1)).toEqual(['- b', '- a']);
    expect(moved(['- a', '  - b', '- c', '  - d'], 'b', 1)).toEqual(['- a', '- c', '  - b', '  - d']);
  });

  test('a decision goes through a list bullet by bullet', () => {
    const lines = ['- a', '- b', '! c', '- d'];
    expect(moved(lines, 'c', -1)).toEqual(['- a', '! c', '- b', '- d']);
    expect(moved(lines, 'c', 1)).toEqual(['- a', '- b', '- d', '! c']);
    expect(moved(['- a', '! c'], 'c', -1)).toEqual(['! c', '- a']);
  });

  test('a decision goes on below its item, and leaves it at the ends', () => {
    const lines = ['- a', '  - b', '  ! c', '  - d', '- e'];
    expect(moved(lines, 'c', -1)).toEqual(['- a', '  ! c', '  - b', '  - d', '- e']);
    expect(moved(['- a', '  ! c', '- e'], 'c', -1)).toEqual(['! c', '- a', '- e']);
    expect(moved(['- a', '  ! c', '- e'], 'c', 1)).toEqual(['- a', '! c', '- e']);
    expect(moved(lines, 'd', -1)).toEqual(['- a', '  - b', '  - d', '  ! c', '- e']);
  });

  test('an item leaves its list over the line beside it, into the next one', () => {
    expect(moved(['- a', '! b', '- c', '- d'], 'c', -1)).toEqual(['- a', '- c', '! b', '- d']);
    expect(moved(['! b', '- c', '- d'], 'c', -1)).toEqual(['- c', '! b', '- d']);
    expect(moved(['- c', 'b'], 'c', 1)).toEqual(['b', '- c']);
  });

  test('the ends of the text are the ends', () => {
    expect(moved(['a', 'b'], 'a', -1)).toEqual(['a', 'b']);
    expect(moved(['- a', '- b'], 'b', 1)).toEqual(['- a', '- b']);
  });
});

test('whatever is moved, every line is there once and the editor takes the text', () => {
  const line = fc.tuple(
    fc.constantFrom('- ', '1 ', '! ', '', '  - ', '    - ', '  1 ', '  ! ', '  '),
    fc.nat(),
  );
  fc.assert(
    fc.property(
      fc.array(line, { minLength: 2, maxLength: 9 }),
      fc.array(fc.tuple(fc.nat(), fc.constantFrom<Side>(-1, 1)), { minLength: 1, maxLength: 12 }),
      (drawn, moves) => {
        let depth = -2;
        const lines = drawn.map(([sign], index) => {
          // Nested at most one deeper than the item above.
          const wanted = /^ */.exec(sign)?.[0].length ?? 0;
          const indent = Math.min(wanted, depth + 2);
          depth = /[-1]/.test(sign) ? indent : indent - 2;
          return `${' '.repeat(indent)}${sign.trimStart()}w${index}`;
        });
        const text = write(lines);
        for (const [which, side] of moves) move(find(text, `w${which % lines.length}`), side);
        const said = outline(text).map((each) => /w\d+$/.exec(each)?.[0]);
        expect(said.sort()).toEqual(lines.map((_, index) => `w${index}`).sort());
      },
    ),
  );
});
