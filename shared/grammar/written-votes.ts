// Where a text gives a motion's result in its own words. An export sets those words in bold instead of repeating them, and
// the import of that export reads them back.

import { mapBlocks } from '../text/map-blocks.ts';
import type { MotionNode, Paragraph, RichDoc, RichInline, RichMark } from '../text/rich-text.ts';
import { isOtherMotion, readMotionText, sentenceStarts } from './motion-text.ts';
import { answersLead, isOtherVote, opensOtherVote } from './other-vote.ts';
import { readVote, resultOf, type Vote } from './result.ts';
import { kindsOf } from './vote-clause.ts';

type Line = MotionNode | Paragraph;

/** `from` and `to` count the characters of the line, with one for a line break. */
export interface WrittenVote extends Vote {
  readonly line: Line;
  readonly from: number;
  readonly to: number;
  /** It is near the motion, or can only be about a motion. */
  readonly isSure: boolean;
}

/** After this many sentences, a bare "Approved" may be about something else. */
const NEAR = 3;

const textOf = (node: RichInline): string => (node.type === 'text' ? node.text : '\n');

/** Each motion with the paragraphs that directly follow it. */
export function motionPassages(text: RichDoc): ReadonlyMap<MotionNode, readonly Paragraph[]> {
  const passages = new Map<MotionNode, Paragraph[]>();
  let below: Paragraph[] = [];
  mapBlocks(text, (line) => {
    if (line.type === 'paragraph') below.push(line);
    else below = [];
    if (line.type === 'motion') passages.set(line, below);
    return line;
  });
  return passages;
}

export function writtenVotes(motion: MotionNode, below: readonly Paragraph[]): WrittenVote[] {
  const wording = (motion.content ?? []).map(textOf).join('');
  const sentences = [motion, ...below].flatMap(sentencesOf);
  const votes: WrittenVote[] = [];
  for (const [i, { line, start, text }] of sentences.entries()) {
    if (line !== motion) {
      const said = readMotionText(text, text, () => true);
      if ((said?.hasWording && said.mover) || opensOtherVote(text, wording)) break;
      if (isOtherVote(text, wording) || isOtherMotion(text, wording, () => true)) continue;
      const lead = sentences[i - 1];
      if (lead && lead.line !== motion && answersLead(text, lead.text, wording)) continue;
    }
    const vote = readVote(text, i === 0 ? 'own' : 'near');
    // "It was resolved that we sell" is a wording.
    if (!vote || kindsOf(vote.text)[0] === 'resolved') continue;
    if (resultOf([vote])?.of === (motion.attrs.amendment ? 'motion' : 'amendment')) continue;
    const from = start + Math.max(0, text.lastIndexOf(vote.text.split(', ')[0] ?? ''));
    const isSure = i <= NEAR || readVote(text, 'far')?.outcome === vote.outcome;
    votes.push({ ...vote, line, from, to: start + text.length, isSure });
  }
  return votes;
}

/** Whether `writtenVotes` could find anything in a paragraph, below whatever motion. */
export const mayTellVote = (line: Paragraph): boolean =>
  sentencesOf(line).some(({ text }) => readVote(text, 'near'));

function sentencesOf(line: Line): { line: Line; start: number; text: string }[] {
  const rows = (line.content ?? []).map(textOf).join('').matchAll(/\S.*/g);
  return [...rows].flatMap(({ 0: row, index }) =>
    sentenceStarts(row).map((from, i, all) => ({
      line,
      start: index + from,
      text: row.slice(from, all[i + 1]).trimEnd(),
    })),
  );
}

export const hasMark = (vote: WrittenVote, mark: RichMark['type']): boolean =>
  splitAtVote(vote)[1].some((node) => node.type === 'text' && node.marks?.some(({ type }) => type === mark));

/** The content of a line before a vote, within it and after it. */
export function splitAtVote({ line, from, to }: WrittenVote): [RichInline[], RichInline[], RichInline[]] {
  const slice = (start: number, end: number): RichInline[] => {
    let at = 0;
    return (line.content ?? []).flatMap((node) => {
      const text = textOf(node).slice(Math.max(0, start - at), Math.max(0, end - at));
      at += textOf(node).length;
      return text === '' ? [] : node.type === 'text' ? { ...node, text } : node;
    });
  };
  return [slice(0, from), slice(from, to), slice(to, Infinity)];
}
