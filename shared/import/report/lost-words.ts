// Finds the lines of a source whose words or list numbers the result lacks. It knows no recogniser: a word counts as kept if
// it is in the result, became structure, or is listed as left out.

import type { MessageKey } from '../../i18n/message.ts';
import { numberOfLabel } from '../../text/list-numbers.ts';
import { fold } from '../recognise/label-key.ts';
import {
  createFinding,
  type FidelityReport,
  type Finding,
  isLeftOut,
  type WrittenLine,
} from './fidelity-report.ts';

/** Fields whose values are codes or references, and no words of the source. */
const CODED =
  /^(?:id|kind|state|status|due|date|timeZone|item|presenters|moderators|assignees|helpers|requestedBy)$/;
/** Words that only join names or times, or say that a field is empty. */
const GLUE = /^(?:and|und|et|y|to|null)$/;
const MOST_FINDINGS = 100;

const wordsOf = (text: string): string[] =>
  fold(text.replace(/[*_~`\\]/g, '')).match(/\p{L}+|\p{N}+/gu) ?? [];
const keyOf = (text: string): string => wordsOf(text).join(' ');

interface Held {
  readonly texts: string[];
  /** The paragraphs and details that show no list number, and those that do, by `keyOf`. */
  readonly plain: Set<string>;
  readonly numbered: Set<string>;
}

/** `result` is any plain data made of the source, such as a meeting's record. Lists are looked for in `listed`. */
export function findLostWords(
  source: readonly WrittenLine[],
  listed: readonly WrittenLine[],
  result: unknown,
  reports: readonly Pick<FidelityReport, 'findings' | 'readings'>[],
): Finding[] {
  const held: Held = { texts: [], plain: new Set(), numbered: new Set(['']) };
  collect(result, '', held);
  const told = reports.flatMap(({ findings, readings }) => [...readings, ...findings.filter(isLeftOut)]);
  const spare = new Map<string, number>();
  const pairs = new Set<string>();
  for (const words of [...held.texts, ...told.map(({ text }) => text)].map(wordsOf))
    words.forEach((word, i) => {
      spare.set(word, (spare.get(word) ?? 0) + 1);
      pairs.add(`${words[i - 1] ?? ''} ${word}`).add(`${word} ${words[i + 1] ?? ''}`);
    });
  const lines = source.map((one) => ({ ...one, words: wordsOf(one.text) }));
  for (const { words } of lines) for (const word of words) spare.set(word, (spare.get(word) ?? 0) - 1);
  // Of the places that have a word too many, the lost one is that whose neighbours never stand beside it in the result.
  const isLost = (word: string, i: number, words: readonly string[]): boolean =>
    (spare.get(word) ?? 0) < 0 &&
    !GLUE.test(word) &&
    !pairs.has(`${words[i - 1] ?? ''} ${word}`) &&
    !pairs.has(`${word} ${words[i + 1] ?? ''}`);
  const lacksNumber = ({ text, label = '' }: WrittenLine): boolean =>
    numberOfLabel(label) !== null && held.plain.has(keyOf(text)) && !held.numbered.has(keyOf(text));
  const report = (found: readonly WrittenLine[], key: MessageKey): Finding[] =>
    found.slice(0, MOST_FINDINGS).map(({ line, text }) => createFinding('structure', line, text, { key }));
  return [
    ...report(
      lines.filter(({ words }) => words.some(isLost)),
      'import.finding.lostWords',
    ),
    ...report(listed.filter(lacksNumber), 'import.finding.lostNumber'),
  ];
}

interface Node {
  readonly type?: string;
  readonly text?: string;
  readonly content?: readonly Node[];
}

const isInline = ({ type }: Node): boolean => type === 'text' || type === 'hardBreak';
/** Marks cut running text anywhere, also within a word. */
const runningText = ({ content = [] }: Node): string => content.map(({ text = ' ' }) => text).join('');

function collect(value: unknown, field: string, held: Held): void {
  if (CODED.test(field) || value === null) return;
  if (typeof value === 'string') {
    held.texts.push(value);
    const isDetail = field === 'value' || field === 'details';
    for (const line of value.split('\n')) (isDetail ? held.plain : held.numbered).add(keyOf(line));
  } else if (typeof value === 'object') {
    const node: Node = value;
    if (node.type === 'orderedList')
      for (const entry of node.content ?? []) held.numbered.add(keyOf(runningText(entry.content?.[0] ?? {})));
    // Quorum numbers these itself.
    if (node.type === 'actionItem') held.numbered.add(keyOf(runningText(node.content?.[0] ?? {})));
    const isText = node.content?.every(isInline) === true;
    if (isText) held.texts.push(runningText(node));
    if (node.type === 'paragraph') held.plain.add(keyOf(runningText(node)));
    // A file's type is a word of the source, and a node's is not.
    for (const [name, inner] of Object.entries(value))
      if (name === 'type' ? 'name' in value : !(isText && name === 'content')) collect(inner, name, held);
  }
}
