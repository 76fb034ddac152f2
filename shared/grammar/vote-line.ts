// What a whole line says of a motion: its movers and its result, sentence by sentence.

import { saysMoreThanResult } from './disagreeing-votes.ts';
import { readMotionText, sentenceStarts } from './motion-text.ts';
import { type Place, type Result, readAlone, readEnding, readVote, resultOf } from './result.ts';
import { kindsOf } from './vote-clause.ts';

export interface VoteLine {
  readonly result: Result | null;
  /** The length of the line without the words that `result` holds. */
  readonly at: number | undefined;
  readonly mover: string | undefined;
  readonly seconder: string | undefined;
}

/** What a line says of a motion: "Seconded by Bo. Nobody objected. The motion carries." `null` for a new motion below it, or behind its result. */
export function readVoteLine(
  text: string,
  place: Place,
  isKnown: (name: string) => boolean,
  present: number | null,
): VoteLine | null {
  const whole = place === 'own' ? readEnding(text, present) : readAlone(text);
  let here = place;
  const parts = sentenceStarts(text).map((from, i, starts) => {
    const sentence = text.slice(from, starts[i + 1]).trim();
    const said = readMotionText(sentence, text, isKnown);
    const vote = readVote(sentence, said?.hasWording ? 'own' : here, present);
    here = said || vote || here === 'own' ? 'near' : 'far';
    return { said, vote };
  });
  if (place !== 'own' && parts.some(({ said }) => said?.hasWording)) return null;
  const decided = parts.findIndex(({ vote }) => vote?.outcome);
  if (decided >= 0 && parts.slice(decided + 1).some(({ said }) => said?.hasWording && said.mover))
    return null;
  if (place === 'far' && parts.every(({ said }) => !said) && mayHaveOwnSubject(text)) return null;
  const [mover, rival] = new Set(parts.flatMap(({ said }) => said?.mover ?? []));
  const votes = parts.flatMap(({ vote }) => vote ?? []);
  return {
    result: resultOf(place === 'own' && whole && votes.length < 2 ? [whole] : votes),
    at: !whole || saysMoreThanResult(whole) || leavesFragment(text.slice(0, whole.at)) ? undefined : whole.at,
    mover: rival ? undefined : mover,
    seconder: parts.find(({ said }) => said?.seconder)?.said?.seconder,
  };
}

/** Whether the wording ends in the beginning of a sentence about the vote: "Sell. Upon voice vote". */
function leavesFragment(wording: string): boolean {
  if (wording.endsWith(' Status')) return true;
  const last = sentenceStarts(wording).at(-1);
  if (!last || /[.!?]$/.test(wording)) return false;
  return kindsOf(wording.slice(last)).some((kind) => kind === 'vote' || kind === 'motion');
}

/** "Agreed" and "A bench by the pond: approved" may be the result of something else than the motion further up. */
function mayHaveOwnSubject(text: string): boolean {
  const kinds = sentenceStarts(text).flatMap((from, i, all) => kindsOf(text.slice(from, all[i + 1])));
  const others = kinds.filter((kind) => kind === 'other');
  return (
    (others.length > 2 || /\bagreed\b/i.test(text)) &&
    !kinds.some((kind) => ['motion', 'amendment', 'resolution', 'vote'].includes(kind))
  );
}
