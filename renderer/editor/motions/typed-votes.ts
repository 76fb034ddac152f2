// A vote from the keyboard: a count before Enter, or a command after `/`.

import type { EditorState, Transaction } from '@tiptap/pm/state';
import type { NewId } from '../../../shared/domain/ids.ts';
import { parseCount, withCount } from '../../../shared/domain/voting/record-vote.ts';
import { OUTCOMES } from '../../../shared/domain/voting/result.ts';
import { outcomeOf } from '../../../shared/domain/voting/tally.ts';
import type { MessageKey } from '../../../shared/i18n/message.ts';
import type { Command } from '../typed/choice.ts';
import { amend, motionAt, motionsOf, recordResult, type VotingHost } from './motions.ts';

/** After a motion's words it takes three figures, and none that looks like a part of a date: "open 9-5" is no vote. */
const FIGURES = /[\s,;:–-]*\s((?:(?:0|[1-9]\d{0,2})[-–]){2}(?:0|[1-9]\d{0,2}))\s*$/;
const LAST_WORD = /[\s,;:–-]*\s((?:à l['’]|por )?\p{L}+)\s*$/u;
/** "Decisions must be unanimous" and "to decide unanimously" are words of the motion. */
const IN_SENTENCE = /(?:^|\s)(?:be|is|are|not|if|unless|decided?|taken|nur|être|est|ser|es|sea)$/iu;

/**
 * Records the count that ends the motion at the caret, or that stands alone in a line below a motion without an outcome.
 * `null` where there is none.
 */
export function typedVote({ selection, tr, doc }: EditorState, host: VotingHost): Transaction | null {
  const { $from } = selection;
  const { parent } = $from;
  const isMotion = parent.type.name === 'motion';
  if (!isMotion && (parent.type.name !== 'paragraph' || $from.node(-1).type.name === 'actionItem'))
    return null;
  const text = parent.textBetween(0, parent.content.size, ' ', ' ');
  const found = isMotion ? (FIGURES.exec(text) ?? LAST_WORD.exec(text)) : null;
  const from = found?.index ?? 0;
  const count = parseCount(isMotion ? (found?.[1] ?? '') : text);
  if (!count || (count === 'unanimous' && IN_SENTENCE.test(text.slice(0, from)))) return null;
  // "10:30" in a line of its own is a time.
  if (!isMotion && /^[^:]*:[^:]*$/.test(text)) return null;
  const above = motionsOf(doc).filter(({ motion }) => motion.pos < $from.pos);
  // Only the last motion and its amendments are before the meeting.
  const pending = above.slice(
    Math.max(
      0,
      above.findLastIndex(({ amends }) => !amends),
    ),
  );
  const { motion } =
    (isMotion ? above.at(-1) : pending.findLast((one) => !outcomeOf(one.motion.attrs.result))) ?? {};
  if (!motion) return null;
  tr.delete($from.start() + from, $from.end());
  return recordResult(tr, motion.pos, withCount(motion.attrs.result, count), host.floor());
}

/** What `/` offers in the motion at `pos`. */
export function motionCommands(
  host: VotingHost & { readonly newId: NewId },
  pos: number,
  typed: string,
): readonly Command[] {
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
      recordResult(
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
