// Whoever turns a line into something else, moves or deletes it, deletes it to Yjs, with all that stands in it. Words that
// another had written there at that moment are ones that they never saw: who wrote them puts them into the line as it stands
// now, or puts the line back where there is none. That is one session, or the next one on that computer, so they come back once.

import * as Y from 'yjs';
import { NODES_WITH_ID } from '../text/nodes-with-id.ts';
import { findLine, placeInLine } from '../text/same-line.ts';
import { REPAIR } from './origins.ts';
import { type IsNamed, placeOf, type Run, textAround, typesIn } from './stranded-lines.ts';
import { checkVersion } from './upgrade.ts';

/**
 * To be called before a change from outside that deletes this. What it gives back is to be called after it, and puts back the
 * words that went along without being named, of the Yjs clients that are one's own.
 */
export function holdOwnWords(
  doc: Y.Doc,
  deletes: readonly Run[],
  isOwn: (client: number) => boolean,
): () => void {
  const isNamedAt = (client: number, clock: number) =>
    deletes.some((run) => run.client === client && run.from <= clock && clock < run.to);
  const isNamed: IsNamed = ({ _item: item }) => item !== null && isNamedAt(item.id.client, item.id.clock);
  const gone = new Set(deletes.flatMap((run) => typesIn(doc, run)).flatMap(runsIn));
  const held = [...gone].flatMap((run) => {
    const written = readWritten(run, isOwn, isNamedAt);
    return written.own.length === 0 || comesBackItself(run, isNamed) ? [] : [hold(run, written, isNamed)];
  });
  return () => {
    if (held.length === 0 || checkVersion(doc) === 'newer') return;
    doc.transact(() => {
      for (const putBack of held) putBack();
    }, REPAIR);
  };
}

interface Written {
  /** The line as whoever took it away saw it. */
  readonly seen: string;
  /** What was written into it meanwhile: places in `seen`, in order. */
  readonly own: readonly { readonly at: number; readonly words: string }[];
}

function readWritten(
  run: Y.XmlText,
  isOwn: (client: number) => boolean,
  isNamedAt: (client: number, clock: number) => boolean,
): Written {
  let seen = '';
  const own: { at: number; words: string }[] = [];
  for (let item = run._start; item; item = item.right) {
    if (item.deleted || !(item.content instanceof Y.ContentString)) continue;
    const { client, clock } = item.id;
    for (const [index, letter] of item.content.str.split('').entries()) {
      const last = own.at(-1);
      if (isNamedAt(client, clock + index)) seen += letter;
      else if (!isOwn(client)) continue;
      else if (last?.at === seen.length) last.words += letter;
      else own.push({ at: seen.length, words: letter });
    }
  }
  return { seen, own };
}

/** A line with an id that was put there meanwhile is put back whole (stranded-lines.ts). */
function comesBackItself(run: Y.XmlText, isNamed: IsNamed): boolean {
  for (let part: unknown = run.parent; part instanceof Y.XmlElement; part = part.parent)
    if (NODES_WITH_ID.includes(part.nodeName) && !isNamed(part)) return true;
  return false;
}

function hold(run: Y.XmlText, { seen, own }: Written, isNamed: IsNamed): () => void {
  const line = lineOf(run);
  const copy = line.clone();
  const place = placeOf(line, isNamed);
  const text = textAround(line);
  const before = new Map(runsIn(text).map((one) => [one, wordsOf(one)]));
  return () => {
    // Where the words are now: in a line made anew, or in one that took them up.
    const lines = runsIn(text).filter((one) => before.get(one) !== wordsOf(one));
    const now = lines[findLine(seen, lines.map(wordsOf))];
    if (now) {
      const words = wordsOf(now);
      for (const { at, words: missing } of own.toReversed())
        now.insert(placeInLine(seen, at, words) ?? words.length, missing);
    } else if (own.some(({ words }) => words.trim() !== '')) {
      const { holder, next } = place;
      holder.insert(next ? holder.toArray().indexOf(next) : holder.length, [copy]);
    }
  };
}

/** The action item, decision or remark around the words, else the paragraph or heading that they are. */
function lineOf(run: Y.XmlText): Y.XmlElement {
  const line = run.parent as Y.XmlElement;
  const around = line.parent;
  return around instanceof Y.XmlElement && NODES_WITH_ID.includes(around.nodeName) ? around : line;
}

/** The runs of words in a part of a text, at any depth. */
function runsIn(part: Y.XmlFragment | Y.XmlText): readonly Y.XmlText[] {
  if (part instanceof Y.XmlText) return [part];
  return part.toArray().flatMap((each) => (each instanceof Y.XmlHook ? [] : runsIn(each)));
}

function wordsOf(run: Y.XmlText): string {
  return run
    .toDelta()
    .map(({ insert }: { readonly insert: unknown }) => (typeof insert === 'string' ? insert : ''))
    .join('');
}
