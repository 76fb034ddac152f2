// Finds the words that contradict a motion's result. It runs on every keystroke, so it reads only lines that have changed.

import type { Node } from '@tiptap/pm/model';
import { disagreeingWords } from '../../../shared/grammar/disagreeing-votes.ts';
import { mayTellVote } from '../../../shared/grammar/written-votes.ts';
import type { Motion } from './motions.ts';

const CONTAINER = /^(?:bulletList|orderedList|listItem|blockquote|table.*)$/;

const telling = new WeakMap<Node, boolean>();
const known = new WeakMap<Node, { readonly below: readonly Node[]; readonly words: string }>();

export function disagreementAt(doc: Node, { node, pos, attrs }: Motion): string {
  if (!attrs.result) return '';
  const all = paragraphsFrom(doc, pos + node.nodeSize);
  const below = all.slice(0, all.findLastIndex(tellsVote) + 1);
  const last = known.get(node);
  if (last?.below.length === below.length && below.every((line, i) => line === last.below[i]))
    return last.words;
  const words = disagreeingWords(
    node.toJSON(),
    below.map((line) => line.toJSON()),
  );
  known.set(node, { below, words });
  return words;
}

function tellsVote(line: Node): boolean {
  const tells = telling.get(line) ?? mayTellVote(line.toJSON());
  telling.set(line, tells);
  return tells;
}

/** The paragraphs up to the next line of another kind, as in `motionPassages`. */
function paragraphsFrom(doc: Node, from: number): readonly Node[] {
  const found: Node[] = [];
  let hasEnded = false;
  doc.nodesBetween(from, doc.content.size, (node) => {
    if (hasEnded || CONTAINER.test(node.type.name)) return !hasEnded;
    if (node.type.name === 'paragraph') found.push(node);
    else hasEnded = true;
    return false;
  });
  return found;
}
