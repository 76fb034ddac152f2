// A vote from the keyboard: a count before Enter, or a command after `/`.

import type { Node, ResolvedPos } from '@tiptap/pm/model';
import { TextSelection, type Transaction } from '@tiptap/pm/state';
import type { NewId } from '../../../shared/domain/ids.ts';
import type { Standing } from '../../../shared/domain/voting/motions.ts';
import type { Floor } from '../../../shared/domain/voting/quorum.ts';
import {
  changeResult,
  conditionsFor,
  parseCount,
  type ResultChange,
  withCount,
} from '../../../shared/domain/voting/record-vote.ts';
import { type MotionResult, OUTCOMES } from '../../../shared/domain/voting/result.ts';
import { outcomeOf } from '../../../shared/domain/voting/tally.ts';
import { isFailedVote } from '../../../shared/grammar/adoption.ts';
import {
  findMovers,
  isNewMotion,
  isOtherMotion,
  MOTION_LABEL,
  readMotionText,
  sentenceStarts,
} from '../../../shared/grammar/motion-text.ts';
import {
  answersLead,
  isOtherSubject,
  isOtherVote,
  leavesAmendment,
  opensOtherVote,
  tellsOutcome,
} from '../../../shared/grammar/other-vote.ts';
import { namesMover, readLine } from '../../../shared/grammar/read-line.ts';
import { mayEndInCount, type Result } from '../../../shared/grammar/result.ts';
import { readVoteLine } from '../../../shared/grammar/vote-line.ts';
import type { Writing } from '../../../shared/grammar/writing.ts';
import type { MessageKey } from '../../../shared/i18n/message.ts';
import { markConverted } from '../line-guard.ts';
import type { Command } from '../typed/choice.ts';
import { wordsOf } from '../typed/read-lines.ts';
import {
  amend,
  type Motion,
  motionAt,
  motionsOf,
  recordByHand,
  recordResult,
  type VotingHost,
} from './motions.ts';

type Host = VotingHost & { readonly newId: NewId };

/**
 * Records the result that ends the motion at the caret, or what the line there says of a motion above that has no outcome.
 * Figures that do not give the outcome that their words state are not recorded. The words go where they are only the result
 * or the movers, unless the line is to be kept.
 */
export function applyVote(tr: Transaction, host: Host, writing: Writing, keepsLine = false): void {
  if (tr.selection.$from.parent.type.name === 'paragraph') confirmMotionAbove(tr, host, writing);
  const { $from } = tr.selection;
  const text = $from.parent.textBetween(0, $from.parent.content.size, ' ', ' ');
  const isOwn = $from.parent.type.name === 'motion';
  if (!isOwn && ($from.parent.type.name !== 'paragraph' || $from.node(-1).type.name === 'actionItem')) return;
  const above = motionsOf(tr.doc).filter(({ motion }) => motion.pos < $from.pos);
  const motion = isOwn ? above.at(-1)?.motion : pendingIn(above);
  if (!motion || (!isOwn && isOtherMotion(text, motion.node.textContent, writing.isKnown))) return;
  const between = (isOwn ? '' : tr.doc.textBetween(motion.pos + motion.node.nodeSize, $from.before(), '\n'))
    .split('\n')
    .filter(Boolean);
  // The result may be that of a later motion, which stayed text.
  if (!isOwn && [...between, text].some((line) => mayHoldMotion(line, writing))) return;
  if (!isOwn && (hasMovedOn(motion, $from) || tellsOutcome(motion.node.textContent))) return;
  if (motion.attrs.amendment && between.some(leavesAmendment)) return;
  const isNear = between.every((line) => readMotionText(line, line, writing.isKnown)?.hasWording === false);
  if (!isNear && answersLead(text, between.at(-1)?.trim() ?? '', motion.node.textContent)) return;
  const place = isOwn ? 'own' : isNear ? 'near' : 'far';
  const said = readVoteLine(text, place, writing.isKnown, host.floor().conditions.present);
  if (!said || (!isOwn && said.result?.of === (motion.attrs.amendment ? 'motion' : 'amendment'))) return;
  const mover = writing.idOf(said.mover ?? '');
  if (!isNear && mover && motion.attrs.mover && mover !== motion.attrs.mover) return;
  const names = (['mover', 'seconder'] as const).flatMap((role) => {
    const id = isNear && !motion.attrs[role] && writing.idOf(said[role] ?? '');
    if (id) tr.setNodeAttribute(motion.pos, role, id);
    return (id && said[role]) || [];
  });
  // Words that stay in a motion are read only once.
  const isNew = said.at !== undefined || !motion.attrs.result || !isOwn;
  const change = said.result && isNew && checkedChange(said.result, motion, host.floor());
  if (isOwn || !keepsLine) {
    const start = $from.start();
    const rest = (): string => wordsOf(tr.doc.resolve(start).parent);
    // No result can say that a rejection was unanimous.
    const isHeld = change && !isUnanimousRejection(said.result);
    if (isHeld && said.at !== undefined) tr.delete(start + said.at, $from.end());
    for (let cut = findMovers(rest(), names); cut; cut = findMovers(rest(), names)) {
      if (isOwn && cut.to - cut.from === rest().length) break;
      tr.delete(start + cut.from, start + cut.to);
    }
    if (isHeld && !isOwn && readVoteLine(rest(), 'near', writing.isKnown, null)?.at === 0)
      tr.delete(start, start + rest().length);
  }
  if (change) recordResult(tr, motion.pos, change, host.floor());
}

/** Whether a heading or another vote separates the line at `$at` from the motion. */
function hasMovedOn({ pos, node }: Motion, $at: ResolvedPos): boolean {
  const wording = node.textContent;
  let isOther = isOtherVote(wordsOf($at.parent), wording);
  $at.doc.nodesBetween(pos + node.nodeSize, $at.before(), (line) => {
    if (line.type.name === 'heading') isOther ||= isOtherSubject(wordsOf(line), wording);
    if (line.type.name === 'paragraph') isOther ||= opensOtherVote(wordsOf(line), wording);
  });
  return isOther;
}

function mayHoldMotion(line: string, { isKnown }: Writing): boolean {
  const isMoved = (from: number): boolean =>
    isNewMotion(line.slice(from), () => true) &&
    readMotionText(line.slice(from), line, () => true)?.mover !== undefined;
  const label = MOTION_LABEL.exec(line)?.[0];
  if (label && namesMover(line.slice(label.length), { isKnown })) return true;
  if (/\bproposed (?:that|to|by)\b/.test(line) && readMotionText(line, line, isKnown)?.hasWording !== false)
    return true;
  return /^M ?: /.test(line) || sentenceStarts(line).some(isMoved);
}

/**
 * "Ann moved to paint it" is only offered as a motion, until the line below it seconds it or gives its result.
 * "Be it resolved that…" is a decision, unless that line says that it failed.
 */
function confirmMotionAbove(tr: Transaction, host: Host, writing: Writing): void {
  const { $from } = tr.selection;
  const above = $from.depth === 1 ? tr.doc.resolve($from.before()).nodeBefore : null;
  if (!above || !isPutToVote(above, wordsOf($from.parent), writing)) return;
  const steps = tr.steps.length;
  markConverted(tr, above);
  tr.setNodeMarkup($from.before() - above.nodeSize, above.type.schema.nodes.motion, { id: host.newId() });
  applyVote(tr.setSelection(TextSelection.create(tr.doc, $from.before() - 1)), host, writing);
  tr.setSelection(TextSelection.create(tr.doc, tr.mapping.slice(steps).map($from.pos)));
}

function isPutToVote(line: Node, below: string, writing: Writing): boolean {
  const words = wordsOf(line);
  if (line.type.name === 'decision') return /^that /i.test(words) && isFailedVote(below);
  const read = line.type.name === 'paragraph' ? readLine(words, writing) : null;
  const said = read?.kind === 'motion' && !read.isSure && readVoteLine(below, 'far', writing.isKnown, null);
  return Boolean(said && (said.seconder || said.result));
}

/** The last motion or one of its amendments, where it is clear which of them a result is about. */
function pendingIn(above: readonly Standing<Motion>[]): Motion | undefined {
  const main = above.at(-1)?.amends ?? above.at(-1)?.motion;
  const pending = above.flatMap(({ motion, amends }) =>
    (amends ?? motion) === main && !outcomeOf(motion.attrs.result) ? motion : [],
  );
  const last = pending.at(-1);
  return last && pending.length > 1 && mayEndInCount(last.node.textContent) ? undefined : last;
}

function checkedChange(typed: Result, { attrs }: Motion, { conditions }: Floor): ResultChange | null {
  const change = changeFor(typed, attrs.result);
  const outcome =
    change && outcomeOf(changeResult(attrs.result, change, conditionsFor(attrs, conditions), ''));
  return [typed.stated ?? outcome, 'no-quorum', 'tied'].includes(outcome) ? change : null;
}

const isUnanimousRejection = (result: Result | null): boolean =>
  result?.count === 'unanimous' && result.stated === 'lost';

function changeFor(typed: Result, old: MotionResult | null): ResultChange | null {
  const { count, stated } = typed;
  if (!count || isUnanimousRejection(typed)) return { declared: stated };
  return stated === 'withdrawn' || stated === 'postponed' ? null : withCount(old, count);
}

/** What `/` offers in the motion at `pos`. */
export function motionCommands(host: Host, pos: number, typed: string): readonly Command[] {
  const command = (id: string, label: MessageKey, edit: (tr: Transaction) => Transaction): Command => ({
    id,
    label,
    hint: '',
    take: ({ view, state }, { from, to }) => {
      const start =
        state.doc.textBetween(from - 1, from) === ' ' && to === state.doc.resolve(to).end() ? from - 1 : from;
      view.dispatch(edit(state.tr.delete(start, to)));
    },
  });
  const counted = (id: string, label: MessageKey, count: ReturnType<typeof parseCount>): Command =>
    command(id, label, (tr) =>
      recordByHand(
        tr,
        pos,
        withCount(motionAt(tr.doc, pos)?.motion.attrs.result ?? null, count),
        host.floor(),
      ),
    );
  const count = parseCount(typed);
  return [
    ...(count && count !== 'unanimous'
      ? [{ ...counted('count', 'voting.typedCount', count), values: { count: typed } }]
      : []),
    counted('unanimous', 'voting.unanimous', 'unanimous'),
    ...OUTCOMES.map((declared) =>
      command(declared, `voting.outcome.${declared}`, (tr) =>
        recordResult(tr, pos, { declared }, host.floor()),
      ),
    ),
    command('amend', 'voting.amend', (tr) => amend(tr, pos, host.newId())),
  ];
}
