// Recognises votes that stand below a motion without being about it. Their results stay text.

import { readVote } from './result.ts';
import { kindsOf } from './vote-clause.ts';
import { anyOf, words } from './words.ts';

const ASIDE = words(`${anyOf('poll')}|${anyOf('another')} ${anyOf('motion')}`);
const PROCEDURAL = words(`${anyOf('shelving')}|move[ds] to amend|(?:offered|moved|proposed) an amendment`);
const VOTE_ON = words(`^${anyOf('voteOn')} ([^:.]{1,200})(?=:|$)`);
const MOTION = words(anyOf('motion', 'amendment', 'resolution'));
/** Another vote, or candidates or options to vote on. */
const ELSEWHERE = words(
  `${anyOf('vote')} (?:\\S+ ){0,3}(?:first|${anyOf('earlier')})|their ${anyOf('vote', 'result')}|(?:wanted|asked) to (?:table|postpone|defer|refer)|^(?:nominated|nominations|candidates|b(?=: \\p{L}+(?: \\p{L}+){0,3}$))(?=: )`,
);
const TOLD_OUTCOME = words(`^motion .* was (?:not )?${anyOf('carried', 'lost')}(?=\\.?$)`);
const VOTED_ON = words(`(?:${anyOf('voteOn')}|voted on|vote (?:to|about)) ([^:.,]{1,200})(?=[:.]?$)`);
const SET_ASIDE = /^(?:whether to )?(?:postpon|defer|tabl|refer|amend|adjourn)/i;
const AWAITS_FIGURES = /(?:\?| (?:be|is|are|from|of|at|about))$/;
const LEAVES_AMENDMENT = words(
  '(?:main|original|substantive) motion|withdr(?:ew|awn|aws)|not seconded|no second(?:er)?|hauptantrag|zurückgezogen|motion principale|retirée?|moción principal|retirad[oa]',
);
const OF_VOTING = words(`${anyOf('vote', 'result', 'motion')}|favou?r|opposed|hands|ballot|count|roll call`);
const SAME_SUBJECT = words(anyOf('motion', 'amendment', 'resolution', 'debate'));

/** Whether `title` names a subject that the motion's `wording` does not. */
export function isOtherSubject(title: string, wording: string, same = SAME_SUBJECT): boolean {
  const own = (title.toLowerCase().match(/\p{L}{3,}/gu) ?? []).filter((word) => kindsOf(word)[0] === 'other');
  const isShared = own.some((word) => wording.toLowerCase().includes(word.slice(0, 5)));
  return own.length > 0 && !isShared && !same.test(title);
}

/** Whether `text` tells of a straw poll, a motion to table, or a vote on something other than `wording`. */
export function isOtherVote(text: string, wording: string): boolean {
  const named = (PROCEDURAL.exec(text) ?? ASIDE.exec(text))?.[0].split(' ').at(-1);
  // "The motion to postpone carried" is the result of a motion to postpone.
  if (named) return !wording.toLowerCase().includes(named.toLowerCase()) || SAME_SUBJECT.test(named);
  return isOtherSubject(VOTE_ON.exec(text)?.[1] ?? '', wording, MOTION);
}

/** Whether `text` begins such a vote, so that the next result may belong to it. */
export function opensOtherVote(text: string, wording: string): boolean {
  return (isOtherVote(text, wording) || ELSEWHERE.test(text)) && !readVote(text, 'near');
}

/** Whether a motion's own words end in its outcome, so that a result below is that of another. */
export const tellsOutcome = (wording: string): boolean => TOLD_OUTCOME.test(wording);

/** Whether `text` answers the line `lead` directly above it, and not the motion: "How many weeks?", "On the boat:". */
export function answersLead(text: string, lead: string, wording: string): boolean {
  if (MOTION.test(text)) return false;
  const subject = VOTED_ON.exec(lead)?.[1];
  if (subject)
    return (
      (SET_ASIDE.test(subject) && isOtherSubject(subject.split(' ')[0] ?? '', wording)) ||
      isOtherSubject(subject, wording, MOTION)
    );
  if (OF_VOTING.test(lead)) return false;
  return AWAITS_FIGURES.test(lead)
    ? !/\p{L}/u.test(text)
    : lead.endsWith(':') && isOtherSubject(lead, wording);
}

/** Whether the meeting has gone back from an amendment to its motion. */
export const leavesAmendment = (line: string): boolean => LEAVES_AMENDMENT.test(line);
