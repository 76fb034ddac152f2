// The check and the JSON Schema of a motion's result, and of voting rules.

import { ANSWERS, type MotionResult, OUTCOMES } from '../domain/voting/result.ts';
import { BASES, MOST_VOTES, QUORUMS, THRESHOLDS, type VotingRules } from '../domain/voting/rules.ts';
import { FLAG, ID, oneOf, PEOPLE, type RichAttr, WORDS } from './rich-text-attrs.ts';

type Rule = Pick<RichAttr, 'check' | 'schema'>;

const MOST_BALLOTS = 2000;

const among = (...values: readonly unknown[]): Rule => oneOf(null, values);
const either = (...rules: readonly Rule[]): Rule => ({
  check: (value) => rules.some(({ check }) => check(value)),
  schema: { anyOf: rules.map(({ schema }) => schema) },
});

function shape(fields: Readonly<Record<string, Rule>>, optional: typeof fields = {}): Rule {
  const rules = new Map(Object.entries({ ...fields, ...optional }));
  const required = Object.keys(fields);
  return {
    check: (value) =>
      typeof value === 'object' &&
      value !== null &&
      [...required, ...Object.keys(value)].every((name) => rules.get(name)?.check(Reflect.get(value, name))),
    schema: {
      type: 'object',
      properties: Object.fromEntries([...rules].map(([name, { schema }]) => [name, schema])),
      required,
    },
  };
}

const NUMBER: Rule = {
  check: (value) => Number.isInteger(value) && Number(value) >= 0 && Number(value) <= MOST_VOTES,
  schema: { type: 'integer', minimum: 0, maximum: MOST_VOTES },
};
const KNOWN_NUMBER = either(NUMBER, among(null));
const BALLOT = shape({ id: ID, name: WORDS, answer: among(...ANSWERS) });
const COUNTING = {
  quorum: either(among(...QUORUMS), NUMBER),
  threshold: among(...THRESHOLDS),
  base: among(...BASES),
  castingVote: FLAG,
  countsRecused: FLAG,
  proxies: FLAG,
};

export const VOTING_RULES = shape({ ...COUNTING, nonVoting: PEOPLE, members: KNOWN_NUMBER });

export const isVotingRules = (value: unknown): value is VotingRules => VOTING_RULES.check(value);

export const isHeadcount = (value: unknown): value is number | null => KNOWN_NUMBER.check(value);

export const RESULT: RichAttr<MotionResult | null> = {
  fallback: null,
  holdsText: true,
  isObject: true,
  ...either(
    among(null),
    shape(
      {
        count: either(
          shape({ yes: NUMBER, no: NUMBER, abstain: NUMBER }, { statedZero: among(true) }),
          among('unanimous', 'roll-call', null),
        ),
        ballots: {
          check: (value) => Array.isArray(value) && value.length <= MOST_BALLOTS && value.every(BALLOT.check),
          schema: { type: 'array', items: BALLOT.schema },
        },
        casting: among('yes', 'no', null),
        declared: among(...OUTCOMES, null),
        reason: WORDS,
        wording: WORDS,
        rules: shape(COUNTING),
        members: KNOWN_NUMBER,
        present: KNOWN_NUMBER,
      },
      {
        atLeast: NUMBER,
        proxies: NUMBER,
        ownThreshold: among(true),
        thresholdUnknown: among(true),
        needsQuorum: among(true),
      },
    ),
  ),
};
