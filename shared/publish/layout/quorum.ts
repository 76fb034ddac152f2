import { readAttendance } from '../../domain/attendance/attendance.ts';
import { collectRegisters } from '../../domain/registers/registers.ts';
import { type Say, sayIn } from '../../domain/voting/motion-words.ts';
import {
  type ConditionsAt,
  floorAt,
  numberKnown,
  numbersPresent,
  quorumChanges,
  quorumWords,
  tickedAt,
} from '../../domain/voting/quorum.ts';
import { quorumAtVote } from '../../domain/voting/tally.ts';
import { LINE_KINDS } from '../../text/line-kinds.ts';
import { hasMinutes } from '../publish-options.ts';
import { predates } from '../revisions.ts';
import type { Context } from './context.ts';
import { momentWords } from './times.ts';

const SHORT: Partial<Record<Parameters<Say>[0], Parameters<Say>[0]>> = {
  quorumMet: 'met',
  'no-quorum': 'notMet',
  unchecked: 'notKnown',
};

/** The lines follow the label "Quorum", so they do not repeat it. */
function underLabel(say: Say): Say {
  return (key, ...values) => (key === 'labelled' ? values.join(', ') : say(SHORT[key] ?? key, ...values));
}

/** Whether there was a quorum at the start, a line for each time that it changed, and the votes that were taken with other numbers. */
export function quorumLines(context: Context): readonly string[] {
  const { record, run, zone, options, language } = context;
  if (!hasMinutes(options.what)) return [];
  const isByTicks = predates('countedQuorum', context);
  const say = underLabel(sayIn(language));
  const { meta, people } = record;
  const attendance = readAttendance(context.hasRoll ? record : { people, attendance: [] }, run.stays);
  const conditionsAt: ConditionsAt = (there, at) =>
    (isByTicks ? tickedAt : floorAt)(meta, there, attendance, at).conditions;
  const votes = collectRegisters(record).motions.flatMap(({ motion }) => {
    const { result } = motion.attrs;
    const name = LINE_KINDS.motion.letter + context.lineNumber(motion);
    return result ? { name, result, quorum: quorumAtVote(result) } : [];
  });
  const atVotes = votes.map(({ result }) => numberKnown({ conditions: result }));
  const states = quorumChanges(
    conditionsAt,
    people,
    attendance,
    atVotes,
    predates('quorumToEnd', context),
  ).filter(({ conditions }) => !isByTicks || conditions.members !== null);
  const changes = states.map((state, index) => {
    const since =
      index > 0 && state.from !== null && zone
        ? ` (${context.t('from', momentWords(state.from, zone, context))})`
        : '';
    return quorumWords(state, say) + since;
  });
  if (votes.length === 0) return changes;
  const known = numbersPresent(conditionsAt, people, attendance);
  const isEntered = typeof (meta.membersPresent ?? meta.proxies) === 'number';
  const earlier = new Map<string, readonly string[]>();
  const warnings: string[] = [];
  for (const { name, result, quorum } of votes) {
    const present = isByTicks ? result.present : (quorum?.conditions ?? result).present;
    const words = quorum ? quorumWords(quorum, say) : '';
    // Without voting rules, a closed session lists only some of those whom the meeting's attendance counts.
    const isComparable = !options.partOf || Boolean(meta.voting);
    const isOther = isComparable && present !== null && !known.has(present);
    if (quorum?.withoutRecused !== undefined && !isByTicks) warnings.push(`${words} (${name})`);
    else if (
      quorum?.verdict === 'unchecked'
        ? !states.some(({ verdict }) => verdict === 'unchecked')
        : isOther && isEntered
    )
      earlier.set(words, [...(earlier.get(words) ?? []), name]);
    else if (
      isOther &&
      (known.size > 0 ? result.present !== null : !isByTicks && quorum?.verdict === 'missed')
    )
      warnings.push(say('otherAttendance', name, present));
  }
  const named = [...earlier].flatMap(([words, names]) => (words ? `${words} (${names.join(', ')})` : []));
  return [...named, ...changes, ...warnings];
}
