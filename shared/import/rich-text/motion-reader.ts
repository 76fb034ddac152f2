// Follows the motions of one text, line by line. The sentence that states a motion becomes a motion line. What later sentences
// say of its mover, seconder and vote goes into that line's fields, and they stay as text.

import type { DecisionId } from '../../domain/ids.ts';
import { plainText } from '../../domain/registers/registers.ts';
import type { MotionResult } from '../../domain/voting/result.ts';
import { outcomeOf } from '../../domain/voting/tally.ts';
import { disagreeingWords } from '../../grammar/disagreeing-votes.ts';
import { isOtherMotion, PROPOSAL } from '../../grammar/motion-text.ts';
import { answersLead, isOtherVote, opensOtherVote } from '../../grammar/other-vote.ts';
import { readVote } from '../../grammar/result.ts';
import { motionPassages } from '../../grammar/written-votes.ts';
import type { MessageKey } from '../../i18n/message.ts';
import { mapBlocks } from '../../text/map-blocks.ts';
import type { MotionNode, RichBlock, RichInline } from '../../text/rich-text.ts';
import { unreadOutcomes } from '../recognise/doubt-words.ts';
import type { TextContext } from './action-node.ts';
import {
  continues,
  type Draft,
  isAmendment,
  isDefeated,
  isResolutionOf,
  isSettled,
  NEAR,
  recordOf,
  sentencesOf,
  withStatedOutcome,
} from './motion-draft.ts';
import { inlineText, sliceInline } from './rich-inline.ts';

export interface MotionReader {
  /** The line in pieces: motions, and the text around them. */
  read(line: readonly RichInline[], at: number): (RichBlock | readonly RichInline[])[];
  /** A line labelled as a decision may be the wording of a motion that is moved before or after it. */
  decision(block: RichBlock, label: string, at: number): void;
  /** What the user marked as a motion or a decision. A decision that was moved is a motion that carried. */
  marked(line: readonly RichInline[], at: number, isDecision: boolean): RichBlock[];
  /** A motion in what the user marked as an action keeps its vote. The task is what follows it, or else its wording. */
  beforeTask(line: readonly RichInline[], at: number): { motion: RichBlock[]; task: readonly RichInline[] };
  /** At a heading. */
  close(): void;
  finish(content: readonly RichBlock[]): readonly RichBlock[];
}

export function createMotionReader(context: TextContext): MotionReader {
  const { people, report } = context;
  const drafts: Draft[] = [];
  const isPerson = (name: string): boolean => people.isKnown(people.meant(name));
  /** The sentence before this one, unless it moves or seconds. */
  let lead = '';
  let open: Draft | null = null;
  return { read, decision, marked, beforeTask, finish, close };

  function marked(line: readonly RichInline[], at: number, isDecision: boolean): RichBlock[] {
    // "Resolved that the roof be mended" is only worded like a motion.
    const sentences = sentencesOf(inlineText(line), isPerson).map((one) =>
      isDecision && one.sentence.startsWith('that ') && !one.said?.mover ? { ...one, said: null } : one,
    );
    const awaits = open?.blocks.at(-1)?.type === 'motion' && open.distance <= NEAR && !isSettled(open);
    // The marked words are the wording, up to where they tell who moved it or how the vote went.
    const isMoved = sentences.some(({ said }) => said?.hasWording);
    if (isMoved && !isDecision && open?.hasWording) close();
    const end = isMoved
      ? 0
      : sentences.find(({ from, said, isVote }) => said || (isVote && (from > 0 || awaits)))?.from;
    const isPlain = isDecision && end !== 0 && !sentences.some(({ said }) => said);
    const [count, before] = [drafts.length, open];
    const wording = end === 0 ? [] : [worded(isPlain ? line : sliceInline(line, 0, end), at, isPlain)];
    const rest = isPlain || end === undefined ? [] : read(sliceInline(line, end), at);
    const own = drafts.length > count ? drafts.slice(count) : [before];
    for (const draft of own) if (draft) draft.isDecided ||= isDecision;
    return [...wording, ...asBlocks(rest)];
  }

  function worded(content: readonly RichInline[], at: number, isPlain: boolean): RichBlock {
    const id = context.newId();
    const block: RichBlock = isPlain
      ? { type: 'decision', attrs: { id: id as DecisionId, replaces: null }, content }
      : motionNode(content, id, null);
    const isNear = open !== null && open.distance <= NEAR;
    const verdict = readVote(plainText(block), 'near');
    if (open && isNear && isPlain && verdict && !isSettled(open)) open.verdicts.push(verdict);
    // It may be the wording that "Moved by Ann, seconded by Bo" lacks.
    const isLacking = open && isNear && !open.hasWording && !(isPlain && isDefeated(open));
    const draft = isLacking && open ? open : begin(at);
    const own = isPlain ? null : readVote(plainText(block), 'own');
    if (own) draft.verdicts.push(own);
    Object.assign(draft, { hasWording: true, isMarked: true, distance: 0, blocks: [...draft.blocks, block] });
    return block;
  }

  function beforeTask(line: readonly RichInline[], at: number) {
    const sentences = sentencesOf(inlineText(line), isPerson);
    const moved = sentences.find(({ said }) => said?.hasWording && (said.mover ?? said.seconder));
    if (!moved) return { motion: [], task: line };
    const next = sentences[sentences.findLastIndex(({ said, isVote }) => said || isVote) + 1];
    const motion = asBlocks(read(sliceInline(line, 0, next?.from), at));
    return { motion, task: next ? sliceInline(line, next.from) : sliceInline(line, moved.from, moved.to) };
  }

  function close(): void {
    open = null;
  }

  function begin(line: number): Draft {
    open = { line, blocks: [], verdicts: [], distance: 0, hasWording: false };
    drafts.push(open);
    return open;
  }

  function read(line: readonly RichInline[], at: number): (RichBlock | readonly RichInline[])[] {
    const text = inlineText(line);
    const pieces: (RichBlock | readonly RichInline[])[] = [];
    let done = 0;
    // "9.1 Budget: approved" is a minute of its own, and no second result of the motion above.
    if (open?.verdicts.length && /^\d{1,3}\.\d{1,2}\.? \p{Lu}/u.test(text)) close();
    sentencesOf(text, isPerson).forEach(({ from: start, to: end, sentence, said }, i, all) => {
      if (open && isAmendment(open, sentence, said)) return;
      if (open) open.distance += 1;
      if (open && !said && PROPOSAL.test(sentence)) open.hasRival = true;
      if (open && (open.distance > 2 || open.hasRival) && isSettled(open)) close();
      const wording = open?.hasWording ? plainText(open.blocks) : '';
      if (wording && opensOtherVote(sentence, wording)) close();
      const draft = said && !(open && continues(open, said, sentence, people)) ? begin(at) : open;
      const isOther =
        !said &&
        wording &&
        (isOtherMotion(sentence, wording, isPerson) ||
          isOtherVote(sentence, wording) ||
          answersLead(sentence, lead, wording));
      lead = said ? '' : sentence;
      const verdict =
        draft &&
        !isOther &&
        readVote(sentence, said?.hasWording ? 'own' : draft.distance > NEAR ? 'far' : 'near');
      if (!draft || (!said && !verdict && draft.blocks.length > 0)) {
        if (context.doubt)
          for (const key of unreadOutcomes(sentence, isPerson))
            context.doubt('action', at, sentence, { key });
        return;
      }
      const isOwn = !draft.hasRival || /\b(?:motion|resolution|antrag|moción)/i.test(sentence);
      if (verdict) draft.verdicts.push(isOwn ? verdict : { outcome: 'unclear', text: '' });
      draft.mover ??= said?.mover;
      draft.seconder ??= said?.seconder;
      draft.distance = 0;
      const hasWording = said?.hasWording ?? !verdict;
      const isLeadIn = !hasWording && (/(?::|\bit was)$/.test(sentence) || said?.label === sentence.length);
      if (draft.hasWording || isLeadIn || (!hasWording && draft.blocks.length > 0)) return;
      // "Ann is to be the treasurer. Moved by Bo." has its wording in the sentence before.
      const from = hasWording ? start : Math.max(done, all[i - 1]?.from ?? start);
      const label = hasWording ? (said?.label ?? 0) : 0;
      report.read(at, sentence.slice(0, label), 'motion');
      draft.hasWording = hasWording || from < start;
      draft.blocks.push(motionNode(sliceInline(line, from + label, end), context.newId(), null));
      pieces.push(sliceInline(line, done, from), ...draft.blocks.slice(-1));
      done = end;
    });
    return [...pieces, done === 0 ? line : sliceInline(line, done)];
  }

  function decision(block: RichBlock, label: string, at: number): void {
    const draft = open && open.distance <= NEAR && isResolutionOf(open, block, label) ? open : begin(at);
    // After a motion in its own words, the resolution records what became of it.
    if (draft.hasWording && draft.verdicts.length === 0)
      draft.verdicts.push({ outcome: 'carried', text: '' });
    draft.blocks.push(block);
    const verdict = readVote(plainText(block), 'own');
    if (verdict) draft.verdicts.push(verdict);
    [draft.hasWording, draft.distance] = [true, 0];
  }

  function finish(content: readonly RichBlock[]): readonly RichBlock[] {
    const replaced = new Map<RichBlock, RichBlock>();
    const lines = new Map<string, number>();
    for (const draft of drafts) {
      const block = draft.blocks.at(-1);
      if (block?.type !== 'motion' && block?.type !== 'decision') continue;
      const isMoved = draft.mover !== undefined || draft.seconder !== undefined;
      // doubtful-decisions.ts judges a decision that nobody moved, or that has no verdict.
      const isVoted = isMoved && (draft.isDecided || draft.verdicts.length > 0);
      if (block.type === 'decision' && draft.blocks.length === 1 && !isVoted) continue;
      const text = plainText(block);
      const isRefused = draft.isDecided && isDefeated(draft);
      if (isRefused)
        report.find('correction', draft.line, text, { key: 'import.finding.correctedNotCarried' });
      if (draft.isDecided && !isRefused) draft.verdicts.push({ outcome: 'carried', text: '' });
      const result = withStatedOutcome(recordOf(draft.verdicts, text), block.type === 'decision');
      if (!outcomeOf(result) && (context.isMinutes || isMoved))
        warn(draft.line, text, 'import.finding.motionOpen');
      if (!draft.hasWording) warn(draft.line, text, 'import.finding.motionWording');
      if (draft.amendment) warn(draft.line, text, 'import.finding.motionAmended');
      const [mover = null, seconder = null] = [draft.mover, draft.seconder].map((name) =>
        name ? people.name(people.meant(name), draft.line, 'mover') : null,
      );
      for (const earlier of draft.blocks)
        replaced.set(earlier, { type: 'paragraph', content: (earlier as MotionNode).content ?? [] });
      const motion = motionNode(block.content ?? [], block.attrs.id, result);
      lines.set(motion.attrs.id, draft.line);
      replaced.set(block, { ...motion, attrs: { ...motion.attrs, mover, seconder } });
    }
    const doc = mapBlocks({ type: 'doc', content }, (block) => replaced.get(block) ?? block);
    for (const [motion, below] of lines.size > 0 ? motionPassages(doc) : []) {
      const words = disagreeingWords(motion, below);
      const line = lines.get(motion.attrs.id) ?? null;
      if (words)
        report.find('action', line, plainText(motion), { key: 'voting.disagrees', values: { words } });
    }
    return doc.content;
  }

  function warn(line: number, text: string, key: MessageKey): void {
    report.find('action', line, text, { key });
  }
}

function motionNode(content: readonly RichInline[], id: string, result: MotionResult | null): MotionNode {
  return {
    type: 'motion',
    attrs: { id, amendment: false, amends: null, mover: null, seconder: null, result },
    content,
  } as MotionNode;
}

function asBlocks(pieces: readonly (RichBlock | readonly RichInline[])[]): RichBlock[] {
  return pieces.flatMap((piece): RichBlock[] =>
    'type' in piece ? [piece] : piece.length > 0 ? [{ type: 'paragraph', content: piece }] : [],
  );
}
