// What people do to the same few words. An act is complete: nothing is delivered while a word is half typed.
import { deleteLines } from '../../../../renderer/editor/move/line-acts.ts';
import type { Pick } from '../at-random/hands.ts';
import type { Peer } from '../merge/peer.ts';

export interface Word {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

export type Act = (peer: Peer, word: Word, pick: Pick) => unknown;

export function wordsOf(peer: Peer): Word[] {
  const words: Word[] = [];
  peer.editor.state.doc.descendants((node, pos) => {
    if (!node.isTextblock) return;
    for (const { 0: text, index } of node.textBetween(0, node.content.size, '', '\n').matchAll(/\S+/g))
      words.push({ from: pos + 1 + index, to: pos + 1 + index + text.length, text });
  });
  return words;
}

const isFigure = ({ text }: Word) => /\d/.test(text);
const sign = (word: Word, pick: Pick) => (isFigure(word) ? '0123456789'[pick(10)] : 'aeinrst'[pick(7)]) ?? '';
const fresh = (word: Word, pick: Pick) =>
  Array.from({ length: 4 + pick(2) }, () => sign(word, pick)).join('');
const within = ({ from, to }: Word, pick: Pick) => from + pick(to - from + 1);

function selectSign(peer: Peer, { from, text }: Word, pick: Pick) {
  const places = [...text.matchAll(/\w/g)].map(({ index }) => from + index);
  const at = places[pick(places.length)] ?? from;
  return peer.selectRange(at, at + 1);
}

function erase(peer: Peer, count: number) {
  for (let i = 0; i < count; i += 1) peer.press('Backspace');
  return peer;
}

/** Each changes one word into one word. */
export const CORRECTIONS: Readonly<Record<string, Act>> = {
  append: (peer, word, pick) => peer.selectRange(word.to).type(sign(word, pick)),
  insert: (peer, word, pick) => peer.selectRange(within(word, pick)).type(sign(word, pick)),
  replaceSign: (peer, word, pick) => selectSign(peer, word, pick).type(sign(word, pick)),
  dropSign: (peer, word, pick) => word.text.length > 3 && selectSign(peer, word, pick).press('Backspace'),
  replaceWord: (peer, word, pick) => peer.selectRange(word.from, word.to).type(fresh(word, pick)),
  retype: (peer, word, pick) => erase(peer.selectRange(word.to), word.text.length).type(fresh(word, pick)),
  retypeEnd: (peer, word, pick) =>
    erase(peer.selectRange(word.to), 1).type(sign(word, pick) + sign(word, pick)),
};

export const OTHER_EDITS: Readonly<Record<string, Act>> = {
  // Without moving the caret.
  typeOn: (peer, word, pick) => peer.type(sign(word, pick)),
  typeWord: (peer, word, pick) => peer.type(` ${fresh(word, pick)}`),
  backspace: (peer, word, pick) => erase(peer, 1 + pick(4)).type(pick(2) ? sign(word, pick) : ''),
  wordBefore: (peer, word, pick) => peer.selectRange(word.from).type(`${fresh(word, pick)} `),
  wordAfter: (peer, word, pick) => peer.selectRange(word.to).type(` ${fresh(word, pick)}`),
  space: (peer, word, pick) => peer.selectRange(within(word, pick)).type(' '),
  dropSpace: (peer, word) => peer.selectRange(word.from).press('Backspace'),
  dropWord: (peer, word) => peer.selectRange(word.from, word.to).press('Backspace'),
  dropPhrase: (peer, word, pick) => {
    const last = wordsOf(peer).filter(({ from }) => from >= word.from)[1 + pick(2)] ?? word;
    peer.selectRange(within(word, pick), last.to).press('Backspace');
  },
  dropLine: (peer, word) => deleteLines(peer.selectRange(word.from).editor),
  split: (peer, word, pick) => peer.selectRange(within(word, pick)).press('Enter'),
  join: (peer, word) => {
    const end = peer.editor.state.doc.resolve(word.to).end();
    peer.selectRange(end).press('Delete');
  },
  move: (peer, word, pick) => {
    const words = wordsOf(peer.selectRange(word.from, word.to).clip('cut'));
    const target = words[pick(words.length)];
    if (target) peer.selectRange(target.to).type(pick(4) ? ' ' : '');
    peer.clip('paste');
  },
};
