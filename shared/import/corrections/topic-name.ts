// Where the name of a marked topic ends, and what becomes of the text that runs on.

import { unreadOutcomes } from '../recognise/doubt-words.ts';
import type { Corrected } from '../tree/corrected.ts';
import type { HtmlNode } from '../tree/html-tree.ts';
import { splitTitle } from '../tree/lead.ts';
import { textFor } from '../tree/line-ids.ts';
import { marked } from './lift-lines.ts';
import { NUMBER, type SourceLine } from './source-lines.ts';

const LONGEST_TITLE = 80;
const TIME = /^\d\d?:\d\d(?: ?[ap]m)?(?: ?[–-] ?\d\d?:\d\d(?: ?[ap]m)?)?(?: [–—-]|:)? /i;
const CAPITALS = /^\p{Lu}{2}\P{Ll}{2,}(?= \p{Lu}\p{Ll})/u;
const PHRASE =
  /^.{3,100}?(?=(?<! (?:of|on|for|from|to|zu[mr]?|von|de|sur)): | [–—-] |[–—-] \p{Lu}|(?<=\p{Ll}{3}|\p{Lu}{3}|\d|\))\. )|^.{3,100}?\?(?= )/u;
const VERB = ' (?:is|are|was|were|will|has|have|had) ';
/** In "Problem: Noise in the hall" no sentence or list runs on. */
const SENTENCE = new RegExp(`[.!]$|${VERB}.*\\. |:.*(?:${VERB}| \\w+ed | to |, )`);
/** "The annual report" before "was accepted", but not "Ann Lee". */
const SUBJECT = new RegExp(
  `^(?!(?:I|It|We|You|S?he|He|They|There|That) )(?=.* \\p{Ll}.*${VERB}).*?(?=${VERB})`,
  'u',
);

const LABEL = /^\p{L}[\p{L} ]{1,24}: (?=\S)/u;
const LABEL_WORD =
  /^(?:agenda(?: item)?|(?:sub)?topic|item|subject|re|thema|betreff|sujet|objet|tema|asunto) ?: /i;

/** A label that most of the lines begin with tells none of them apart. */
export function sharedLabel(lines: readonly SourceLine[]): string | undefined {
  const byLabel = Map.groupBy(lines, ({ text }) => LABEL.exec(text.replace(NUMBER, ''))?.[0]);
  return [...byLabel].find(([, { length }]) => length > Math.max(lines.length / 2, 1))?.[0];
}

/** It ends with its emphasis, its capitals, or else its first phrase or the subject of that. */
export function nameOf({ text, lead, heading }: SourceLine, label = ''): string {
  const numeral = (TIME.exec(text) ?? NUMBER.exec(text.slice(0, 40)))?.[0] ?? '';
  const number = numeral + (text.startsWith(label, numeral.length) ? label : '');
  const words = text.slice(number.length, 200);
  const runsOn = !heading && (text.length > LONGEST_TITLE || SENTENCE.test(text));
  const phrase = (CAPITALS.exec(words) ?? PHRASE.exec(words))?.[0];
  const name = SUBJECT.exec(phrase ?? words.slice(0, LONGEST_TITLE))?.[0] ?? phrase;
  const head = lead.length > number.length ? lead : runsOn && name ? number + name : text;
  // A paragraph with no name of its own goes by its first words.
  if (head === text && runsOn && text.length > 100) return `${text.slice(0, 60).replace(/\W* \S*$/, '')}…`;
  return /^[\s:.–—-]*(?:\([^()]*\))?$/.test(text.slice(head.length)) ? text : head;
}

/** A name ends where a part that was marked on its own begins. */
export function endingAt(line: SourceLine, from = 0): SourceLine {
  const lead = line.text.slice(0, from).replace(/[\s:;,.–—-]+$/, '');
  return lead !== '' && lead.length < nameOf(line).length ? { ...line, lead } : line;
}

/** What runs on is the topic's minutes, or the action or decision that it was also marked as. A sentence stays whole. */
export function topicOf(
  nodes: readonly HtmlNode[],
  mark: Corrected,
  source: SourceLine,
  shared?: string,
  also?: Corrected,
): HtmlNode[] {
  const { text, line } = source;
  const word = LABEL_WORD.exec(text.replace(NUMBER, ''))?.[0];
  const name = nameOf(source, word ?? shared);
  const title = name === text && !word ? nodes : [textFor(nodes, name.replace(word ?? '', ''))];
  if (name === text && !also) return [marked(title, line, mark)];
  const isSentence = !text.startsWith(name) || new RegExp(`^(?:${VERB}|$)`).test(text.slice(name.length));
  const rest =
    isSentence || (also && unreadOutcomes(name, () => true).length > 0)
      ? nodes
      : splitTitle(nodes, name).rest;
  return [marked(title, line, mark), marked(rest, line, also ?? { role: 'rest' })];
}
