// Makes a text say again what it said in an older state of the document, by few writes: blocks that are the same stay, in
// the others only the words that differ are written. So the carets and words of people who write meanwhile stay too.

import * as Y from 'yjs';
import { alignLines, type Line } from '../domain/compare/compare-lines.ts';
import { changedParts } from '../domain/compare/compare-words.ts';
import { setAttr } from './texts.ts';

type Part = Y.XmlElement | Y.XmlText;

interface PartLine extends Line {
  readonly part: Part;
}

/** Copies what this version does not know as it is. Nothing is written where both say the same. */
export function restoreText(text: Y.XmlFragment, source: Y.XmlFragment): void {
  const [now, then] = [linesOf(text), linesOf(source)];
  const matches = matchLines(now, then);
  let [at, next] = [0, 0];
  for (const [i, { part }] of then.entries()) {
    const match = matches[i] ?? -1;
    const known = now[match]?.part;
    if (known) {
      if (match > next) text.delete(at, match - next);
      next = match + 1;
      restorePart(known, part);
    } else text.insert(at, [part.clone()]);
    at += 1;
  }
  if (text.length > at) text.delete(at, text.length - at);
}

/**
 * For each line of `then` the index of the line of `now` that becomes it, -1 for none; rising, as nothing can be moved.
 * First those that are the same one; then whatever stands between them, so that the words others write there at this
 * moment have a line to be in.
 */
function matchLines(now: readonly PartLine[], then: readonly PartLine[]): readonly number[] {
  const partners = new Map(alignLines(now, then).map(({ before, after }) => [after, before]));
  const matches: number[] = [];
  let last = -1;
  for (const line of then) {
    const partner = partners.get(line);
    const index = partner && sameKind(partner, line) ? now.indexOf(partner) : -1;
    matches.push(index > last ? index : -1);
    last = Math.max(last, index);
  }
  last = -1;
  for (const [i, line] of then.entries()) {
    if (matches[i] === -1) {
      const end = matches.find((index, j) => j > i && index !== -1) ?? now.length;
      matches[i] = now.findIndex((other, j) => j > last && j < end && sameKind(other, line));
    }
    last = Math.max(last, matches[i] ?? -1);
  }
  return matches;
}

function sameKind({ part: a, id }: PartLine, { part: b, id: other }: PartLine): boolean {
  if (id !== other) return false;
  if (a instanceof Y.XmlText || b instanceof Y.XmlText)
    return a instanceof Y.XmlText && b instanceof Y.XmlText && isPlain(a) && isPlain(b);
  return a.nodeName === b.nodeName;
}

function linesOf(text: Y.XmlFragment): PartLine[] {
  return text
    .toArray()
    .filter((part) => part instanceof Y.XmlElement || part instanceof Y.XmlText)
    .map((part) => {
      const id = part instanceof Y.XmlElement ? part.getAttribute('id') : undefined;
      return { words: saidBy(part), id: typeof id === 'string' && id !== '' ? id : null, part };
    });
}

/** All that a part says, the same for parts that say the same. */
function saidBy(part: unknown): string {
  if (part instanceof Y.XmlText)
    return part
      .toDelta()
      .map(({ insert, attributes = {} }: Run) => {
        const marks = Object.keys(attributes).length > 0 ? sorted(attributes) : '';
        return `${marks}${typeof insert === 'string' ? insert : JSON.stringify(insert)}`;
      })
      .join('');
  if (!(part instanceof Y.XmlElement)) return String(part);
  const inner = part.toArray().map(saidBy).join('');
  return `<${part.nodeName} ${sorted(part.getAttributes())}> ${inner} </>`;
}

function sorted(values: object): string {
  return JSON.stringify(Object.entries(values).sort(([a], [b]) => (a < b ? -1 : 1)));
}

function restorePart(part: Part, source: Part): void {
  if (saidBy(part) === saidBy(source)) return;
  if (part instanceof Y.XmlText && source instanceof Y.XmlText) restoreRun(part, source);
  else if (part instanceof Y.XmlElement && source instanceof Y.XmlElement) {
    const [now, then]: Record<string, unknown>[] = [part.getAttributes(), source.getAttributes()];
    for (const name of new Set([...Object.keys(now ?? {}), ...Object.keys(then ?? {})])) {
      const value = then?.[name] ?? null;
      if (JSON.stringify(now?.[name] ?? null) !== JSON.stringify(value)) setAttr(part, name, value);
    }
    restoreText(part, source);
  }
}

interface Run {
  readonly insert: unknown;
  readonly attributes?: Readonly<Record<string, unknown>>;
}

function isPlain(text: Y.XmlText): boolean {
  return text.toDelta().every(({ insert }: Run) => typeof insert === 'string');
}

function lettersOf(text: Y.XmlText): string {
  return text
    .toDelta()
    .map(({ insert }: Run) => insert)
    .join('');
}

/** The words first, then their looks. */
function restoreRun(text: Y.XmlText, source: Y.XmlText): void {
  let at = 0;
  for (const { kind, text: words } of changedParts(lettersOf(text), lettersOf(source))) {
    if (kind === 'removed') text.delete(at, words.length);
    else {
      if (kind === 'added') text.insert(at, words);
      at += words.length;
    }
  }
  const now: readonly Run[] = text.toDelta();
  let start = 0;
  for (const { insert, attributes = {} } of source.toDelta() as readonly Run[]) {
    const end = start + String(insert).length;
    formatStretch(text, now, { start, end, attributes });
    start = end;
  }
}

function formatStretch(
  text: Y.XmlText,
  now: readonly Run[],
  wanted: {
    readonly start: number;
    readonly end: number;
    readonly attributes: Readonly<Record<string, unknown>>;
  },
): void {
  let at = 0;
  for (const { insert, attributes = {} } of now) {
    const [from, to] = [Math.max(at, wanted.start), Math.min(at + String(insert).length, wanted.end)];
    at += String(insert).length;
    if (from >= to || sorted(attributes) === sorted(wanted.attributes)) continue;
    const gone = Object.fromEntries(Object.keys(attributes).map((name) => [name, null]));
    text.format(from, to - from, { ...gone, ...wanted.attributes });
  }
}
