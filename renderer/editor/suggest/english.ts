// The sentences that decisions and action items are said in, in English. Another language is another table like this one.

/** Patterns stand at the start of a line unless they say otherwise. What a `label` takes is left out of the new line. */
export interface SentencePatterns {
  readonly decisionLabel: RegExp;
  readonly decision: RegExp;
  /** Sentences that begin like a decision and only tell or wonder. */
  readonly noDecision: RegExp;
  readonly actionLabel: RegExp;
  /** Between who does it and what is done. The longer first. */
  readonly duty: RegExp;
  /** After `duty`: what somebody will do without it being a task. */
  readonly noDuty: RegExp;
  /** Between the names of several people. */
  readonly and: RegExp;
}

export const ENGLISH: SentencePatterns = {
  decisionLabel: /^(?:decision|resolution|resolved|decided|agreed|agreement)\s*(?::|[–—]| -)\s+/i,
  decision:
    /^(?:(?:it (?:was|is)|we(?:'ve| have)?|the (?:group|meeting|team)(?: has)?|all) )?(?:agreed|decided|resolved) (?:that|to|on|against|not to)\s+\S|^we will (?!see\b|discuss\b|come back\b|return\b|be\b|have\b|need\b|probably\b|maybe\b)\p{L}/iu,
  noDecision: /\?\s*$|\b(?:agreed|decided) that .*\bwould be\b|\b(?:not|yet to be) (?:agreed|decided)\b/i,
  actionLabel: /^(?:action(?: item)?|to-?do|task)\s*(?::|[–—]| -)\s+/i,
  duty: /^:?\s+(?:agreed to|is going to|needs to|has to|will|shall|to)\s+(?=\p{Ll})/u,
  noDuty:
    /^(?:be|me|us|him|her|them|everybody|have|not|never|join|attend|present|arrive|leave|miss|chair|speak|probably|maybe|also be|need|want|like|know|see|hopefully)\b/i,
  and: /^\s*(?:,\s*(?:and\s+)?|\/|&|\band\b)\s*/i,
};
