// The text of one line as runs of equal formatting, and the conversion to and from inline nodes.

import type { RichInline, RichMark } from './rich-text.ts';
import { joinTexts, markRule, orderMarks } from './rich-text-check.ts';

/** Mark name to its attributes, as Yjs formatting. */
export type Formats = Readonly<Record<string, object>>;

/** A newline is a line break, except in code and where it has the format `literal`. */
export interface Run {
  readonly text: string;
  readonly formats: Formats;
}

export const NO_FORMATS: Formats = {};
const LITERAL = 'literal';
/** A mark that is derived from conflicts, and never stored. */
export const DISPUTED = 'disputed';

export function textOf(runs: readonly Run[]): string {
  let text = '';
  for (const run of runs) text += run.text;
  return text;
}

export function sliceRuns(runs: readonly Run[], from: number, to: number): Run[] {
  let at = 0;
  return runs.flatMap(({ text, formats }) => {
    const part = text.slice(Math.max(0, from - at), Math.max(0, to - at));
    at += text.length;
    return part === '' ? [] : { text: part, formats };
  });
}

/** `words` in the formatting of the `old` runs that they replace. Letters that stay at either end keep theirs, as in "CO₂". */
export function reworded(old: readonly Run[], words: string): Run[] {
  const before = old.flatMap(({ text, formats }) => Array.from(text, (sign) => ({ sign, formats })));
  const after = [...words];
  const most = Math.min(before.length, after.length);
  let [head, tail] = [0, 0];
  while (head < most && before[head]?.sign === after[head]) head += 1;
  while (head + tail < most && before.at(-1 - tail)?.sign === after.at(-1 - tail)) tail += 1;
  const changed = head + tail < before.length ? head : Math.max(0, head - 1);
  const runs: Run[] = [];
  for (const [i, sign] of after.entries()) {
    const isKept = i < head || before.length === after.length;
    const source = isKept ? i : i >= after.length - tail ? i - after.length : changed;
    const [last, formats] = [runs.at(-1), before.at(source)?.formats ?? NO_FORMATS];
    if (last?.formats === formats) runs[runs.length - 1] = { text: last.text + sign, formats };
    else runs.push({ text: sign, formats });
  }
  return runs;
}

/** The formats of a text node that says `text`. */
export function withLiteral(formats: Formats, text: string, isCode: boolean): Formats {
  return !isCode && text.includes('\n') ? { ...formats, [LITERAL]: {} } : formats;
}

export function toRuns(nodes: readonly RichInline[], isCode: boolean): Run[] {
  return nodes.map((node) => {
    if (node.type !== 'text') return { text: '\n', formats: NO_FORMATS };
    const marks = node.marks?.flatMap((mark) =>
      mark.type === DISPUTED ? [] : [[mark.type, 'attrs' in mark ? { ...mark.attrs } : {}]],
    );
    return {
      text: node.text,
      formats: withLiteral(marks?.length ? Object.fromEntries(marks) : NO_FORMATS, node.text, isCode),
    };
  });
}

export function toInline(runs: readonly Run[], isCode: boolean): RichInline[] {
  const nodes: RichInline[] = [];
  for (const { text, formats } of runs) {
    const marks =
      formats === NO_FORMATS ? [] : marksOf(formats).filter(({ type }) => !isCode || type === DISPUTED);
    for (const [i, part] of (isCode || LITERAL in formats ? [text] : text.split('\n')).entries()) {
      if (i > 0) nodes.push({ type: 'hardBreak' });
      nodes.push(marks.length > 0 ? { type: 'text', text: part, marks } : { type: 'text', text: part });
    }
  }
  return joinTexts(nodes);
}

function marksOf(formats: Formats): readonly RichMark[] {
  const marks = Object.entries(formats).filter(([type]) => type !== LITERAL);
  return orderMarks(
    marks.map(([type, attrs]) => (Object.keys(attrs).length > 0 ? { type, attrs } : { type }) as RichMark),
  );
}

/** Validates stored formatting. What this version does not know is named in `unknown`; an unsafe link is dropped. */
export function readFormats(stored: ReadonlyMap<string, unknown>, unknown: Set<string>): Formats {
  let formats = NO_FORMATS;
  for (const [key, value] of stored) {
    // In schema 1, a mark may carry a hash: `link--abcdefgh`.
    const type = key.replace(/--[a-zA-Z0-9+/=]{8}$/, '');
    if (type === DISPUTED) continue;
    const rules = type === LITERAL ? {} : markRule(type)?.attrs;
    if (!rules) {
      unknown.add(type);
      continue;
    }
    const given: Readonly<Record<string, unknown>> = typeof value === 'object' ? { ...value } : {};
    for (const name of Object.keys(given))
      if (!Object.hasOwn(rules, name) && given[name] !== null) unknown.add(`${type}.${name}`);
    if (Object.entries(rules).every(([name, { check }]) => check(given[name])))
      formats = {
        ...formats,
        [type]: Object.fromEntries(Object.keys(rules).map((name) => [name, given[name]])),
      };
  }
  return formats;
}
