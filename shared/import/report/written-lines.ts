// The lines of a source, for comparing the result with. Text is taken from the file itself, so that a fault of its reader shows.

import type { ItemDraft } from '../recognise/agenda/agenda-draft.ts';
import { fold } from '../recognise/label-key.ts';
import { firstLine } from '../tree/first-line.ts';
import { contains } from '../tree/html-text.ts';
import { linesWithin, type NodeLine } from '../tree/lines.ts';
import type { PagePart } from '../tree/page.ts';
import { numberedLines } from '../tree/sections.ts';
import type { WrittenLine } from './fidelity-report.ts';

/** A line as its author laid it out, whatever the readers made of it. */
export interface OutlineLine extends WrittenLine {
  readonly line: number;
  /** A heading's level, and otherwise 0. */
  readonly level: number;
  /** How many lists it is in. */
  readonly depth: number;
  /** It opens an entry of a list. */
  readonly listed: boolean;
  readonly nodes: NodeLine['nodes'];
  readonly part: PagePart;
}

/** Each line and cell, and each entry of a list at any depth. */
export function linesOfParts(parts: readonly PagePart[]): OutlineLine[] {
  const unfold = (part: PagePart, { nodes, line, label, listed }: NodeLine, above: number): OutlineLine[] => {
    const { first, rest } = firstLine(nodes);
    const [level, depth] = [part.kind === 'heading' ? part.level : 0, above + Number(listed)];
    const below = linesWithin(rest, line).flatMap((one) => unfold(part, one, depth));
    return [{ ...first, line, label, level, depth, listed, part }, ...below];
  };
  return parts.flatMap((part) => numberedLines(part).flatMap((one) => unfold(part, one, 0)));
}

export const linesOfItem = ({ line, prep, notes }: ItemDraft): OutlineLine[] =>
  linesOfParts([{ kind: 'text', line, nodes: [...prep, ...notes] }]);

/** Whether the user has said what the line is. */
export const isCorrected = ({ part, nodes }: OutlineLine): boolean =>
  !!part.corrected || nodes.some((node) => contains(node, ({ corrected }) => !!corrected));

/** A text's words in lower case, without accents and addresses. */
export const wordsOf = (text: string): string[] =>
  fold(text.slice(0, 1000).replace(/https?:\S+/g, '')).match(/[\p{L}\d]+/gu) ?? [];

const FRONT_MATTER = /^(---|\+\+\+)[ \t]*\n(?:.*\n){0,1000}?(?:\1|\.\.\.)/;
/** The names of its fields, and the midnight of a date that is written as a timestamp. */
const FIELD_NAME = /(?<=^[ \t-]{0,20}|[{,] ?)[\p{L}\d_][\p{L}\d_ -]{0,40}[:=](?=\s|$)|T00:00:00\S*/gmu;
/** What Markdown does not show. Each part is bounded, since a hostile text opens much and closes nothing. */
const MARKUP = new RegExp(
  [
    /<\/?[a-z][\w:-]{0,30}(?:\s[^<>]{0,2000})?\/?>|&#?\w{1,30};/,
    /!\[[^[\]]{0,500}\]|(?<=\])(?:\((?:[^()]|\([^()]{0,200}\)){0,2000}\)|\[[^[\]]{0,200}\])|\[[ xX]\]|\[\^\w{1,30}\]/,
    /^ {0,3}\[[^[\]\n]{1,200}\]:\s{0,20}\S+(?: ["'(].*)?$|^[ \t>*+-]{0,80}(?:(?:```|~~~).*|(?:\d{1,9}[.)][ \t]*){1,5}(?=\s|$))/,
    /\b(?:https?|mailto):[^\s<>]+/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gim',
);
const UNSHOWN = /<!--[\s\S]*?(?:-->|$)|<(script|style)\b[\s\S]*?(?:<\/\1>|$)/gi;
const blank = (text: string): string => ` ${text.replace(/[^\n]/g, '')}`;

/** The words of Markdown or plain text, without its markup. */
export function linesOfText(source: string): WrittenLine[] {
  return source
    .replace(/\r\n?/g, '\n')
    .replace(FRONT_MATTER, (block) => block.replace(FIELD_NAME, ''))
    .replace(UNSHOWN, blank)
    .replace(MARKUP, blank)
    .split('\n')
    .map((text, index) => ({ line: index + 1, text: text.trim() }));
}
