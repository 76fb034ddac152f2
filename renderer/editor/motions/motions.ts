// The motions of the editor's text, and the edits to them.

import type { Node } from '@tiptap/pm/model';
import { TextSelection, type Transaction } from '@tiptap/pm/state';
import { ReplaceStep } from '@tiptap/pm/transform';
import { withoutAnyLabels } from '../../../shared/domain/disputes.ts';
import { lineText } from '../../../shared/domain/registers/registers.ts';
import { asVoted, type Standing, standingsOf } from '../../../shared/domain/voting/motions.ts';
import type { Floor } from '../../../shared/domain/voting/quorum.ts';
import {
  changeResult,
  conditionsFor,
  parseCount,
  type ResultChange,
} from '../../../shared/domain/voting/record-vote.ts';
import { figuresOf, isVote } from '../../../shared/domain/voting/result.ts';
import { shownLanguage } from '../../../shared/i18n/translate.ts';
import { sameValue } from '../../../shared/text/flatten.ts';
import type { MotionNode } from '../../../shared/text/rich-text.ts';
import { isInline } from '../binding/writer.ts';

export interface VotingHost {
  /** Rules and attendance for a vote that is recorded now. */
  readonly floor: () => Floor;
}

export interface Motion {
  readonly node: Node;
  readonly pos: number;
  readonly attrs: MotionNode['attrs'];
}

/** A transaction's meta: the id of the motion whose vote it first records. */
export const RECORDS_VOTE = 'recordsVote';

const known = new WeakMap<Node, readonly Standing<Motion>[]>();

export function motionsOf(doc: Node): readonly Standing<Motion>[] {
  const cached = known.get(doc);
  if (cached) return cached;
  const motions: Motion[] = [];
  doc.descendants((node, pos) => {
    if (node.type.name === 'motion') motions.push({ node, pos, attrs: node.attrs as Motion['attrs'] });
    return !node.isTextblock;
  });
  const standings = standingsOf(motions, ({ attrs }) => attrs);
  known.set(doc, standings);
  return standings;
}

export function motionAt(doc: Node, pos: number): Standing<Motion> | undefined {
  return motionsOf(doc).find(({ motion }) => motion.pos === pos);
}

/** Whether `tr` only changes the words of a line that has no bearing on `motion`: no motion, and none that may tell its vote. */
export function isTypedElsewhere(tr: Transaction, motion: Node): boolean {
  const [step, other] = tr.steps;
  if (!(step instanceof ReplaceStep) || other || !isInline(tr)) return false;
  if (tr.doc.resolve(step.from).parent.type === motion.type) return false;
  if (!motion.attrs.result) return true;
  return motionsOf(tr.doc).findLast((above) => above.motion.pos < step.from)?.motion.node !== motion;
}

/** What a further amendment to this line would amend. */
export function mainId({ attrs }: Motion): Motion['attrs']['amends'] {
  return attrs.amendment ? attrs.amends : attrs.id;
}

export function wordingOf({ worded }: Standing<Motion>): string {
  return wordsOf(worded);
}

export function wordsOf({ node }: Motion): string {
  return withoutAnyLabels(lineText(node.toJSON(), shownLanguage()));
}

export function recordResult(tr: Transaction, pos: number, change: ResultChange, floor: Floor): Transaction {
  const standing = motionAt(tr.doc, pos);
  if (!standing) return tr;
  const { attrs } = standing.motion;
  const result = changeResult(
    attrs.result,
    change,
    conditionsFor(attrs, floor.conditions),
    wordingOf(standing),
  );
  if (isVote(result) && !isVote(attrs.result)) tr.setMeta(RECORDS_VOTE, attrs.id);
  return tr.setNodeAttribute(pos, 'result', result);
}

/** Figures at the end of a wording, with the punctuation around them. */
const LAST_FIGURES = /(?<=[^\s,;:–—-])[\s,;:–—-]*\s\(?(\d{1,6}(?: ?[-–:] ?\d{1,6}){1,2})\)?\.?\s*$/;

/** Records what the user has entered. If the wording ends in the same count, as in "Repair the roof 3-2", that goes from it. */
export function recordByHand(tr: Transaction, pos: number, change: ResultChange, floor: Floor): Transaction {
  const before = motionAt(tr.doc, pos);
  if (!before) return tr;
  const { node, attrs } = before.motion;
  const found = LAST_FIGURES.exec(node.textBetween(0, node.content.size, ' ', ' '));
  const written = found && parseCount(found[1] ?? '');
  if (written && change.count && sameValue(figuresOf(written), figuresOf(change.count))) {
    tr.delete(pos + 1 + found.index, pos + 1 + node.content.size);
    // Otherwise a corrected vote would seem to have been on another wording.
    if (attrs.result?.wording === asVoted(wordingOf(before))) {
      const wording = asVoted(wordingOf(motionAt(tr.doc, pos) ?? before));
      tr.setNodeAttribute(pos, 'result', { ...attrs.result, wording });
    }
  }
  return recordResult(tr, pos, change, floor);
}

/** Adds an amendment after the motion's others. It starts as the motion now reads, with the caret at its end. */
export function amend(tr: Transaction, pos: number, id: string): Transaction {
  const own = motionAt(tr.doc, pos);
  const main = own?.amends ? motionAt(tr.doc, own.amends.pos) : own;
  if (!main) return tr;
  const { motion: last } =
    motionsOf(tr.doc).findLast(({ motion, amends }) => (amends ?? motion) === main.motion) ?? main;
  const { type, content } = main.worded.node;
  const after = last.pos + last.node.nodeSize;
  tr.insert(after, type.create({ id, amendment: true, amends: mainId(main.motion) }, content));
  return tr.setSelection(TextSelection.create(tr.doc, after + 1 + content.size)).scrollIntoView();
}
