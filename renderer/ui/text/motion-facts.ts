// What stands under a motion on screen, in the editor and where a text is only read.

import type { Person } from '../../../shared/domain/meeting.ts';
import { findPerson } from '../../../shared/domain/people/aliases.ts';
import { motionWords, sayIn } from '../../../shared/domain/voting/motion-words.ts';
import { changedFrom, type Standing, withoutAliases } from '../../../shared/domain/voting/motions.ts';
import type { Conditions } from '../../../shared/domain/voting/result.ts';
import { outcomeOf } from '../../../shared/domain/voting/tally.ts';
import { shownLanguage, t } from '../../../shared/i18n/translate.ts';
import type { MotionNode } from '../../../shared/text/rich-text.ts';

export type MotionAttrs = Omit<MotionNode['attrs'], 'id'>;

export interface MotionFact {
  readonly text: string;
  readonly tone: 'plain' | 'result' | 'carried' | 'warning';
}

export function motionLabel({ amendment }: MotionAttrs): string {
  return t(amendment ? 'voting.amendmentLabel' : 'editor.kind.motion');
}

/** Asks for what an unchecked quorum lacks. */
export function missingForQuorum({ rules, members, proxies, atLeast }: Conditions): string {
  if (members === null && typeof rules.quorum !== 'number') return t('voting.ask.members');
  return t(atLeast && rules.proxies && proxies === undefined ? 'voting.ask.proxies' : 'voting.ask.present');
}

export function factsOfMotion<M extends { readonly attrs: MotionAttrs }>(
  { motion, worded, amends, isApart }: Standing<M>,
  wordsOf: (line: M) => string,
  people: readonly Person[],
): readonly MotionFact[] {
  const { attrs } = motion;
  const wording = wordsOf(worded);
  const say = sayIn(shownLanguage());
  const result = attrs.result && withoutAliases(attrs.result, people);
  const words = motionWords(
    { ...attrs, result },
    shownLanguage(),
    (id) => findPerson(people, id)?.name ?? '',
    undefined,
    true,
  );
  const voted = changedFrom(attrs.result, wording);
  const facts: readonly MotionFact[] = [
    { text: isApart && amends ? say('labelled', t('voting.amends'), wordsOf(amends)) : '', tone: 'plain' },
    { text: isApart && !amends ? say('noMotion') : '', tone: 'warning' },
    { text: words.movers, tone: 'plain' },
    { text: worded !== motion ? say('labelled', say('asAmended'), wording) : '', tone: 'plain' },
    { text: words.result, tone: outcomeOf(attrs.result) === 'carried' ? 'carried' : 'result' },
    ...words.details.map((text): MotionFact => ({ text, tone: 'plain' })),
    { text: words.warning, tone: 'warning' },
    { text: voted && t('voting.reworded', { wording: voted }), tone: 'warning' },
  ];
  return facts.filter(({ text }) => text !== '');
}
