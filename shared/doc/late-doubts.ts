// Asks, before publishing, about lines that stand in a public item but may belong to a confidential one: their writer had not yet
// learned that the meeting, or the lines around them, had moved there (moved-lines.ts). Each such question is a *doubt*.
//
// Exports put such a line under the confidential item. The answer Print keeps it where it was written. The answer Leave out ends
// the question, and takes back an earlier Print.

import * as Y from 'yjs';
import type { Doubt } from '../domain/doubts/answers.ts';
import { agendaItems } from '../domain/plan/find-item.ts';
import type { SharedText } from '../text/crdt/model.ts';
import { layoutOf } from '../text/crdt/read/text-index.ts';
import { textOf } from '../text/runs.ts';
import { readLateAnswers } from './answers.ts';
import { command } from './entity.ts';
import { closedLines, keepLineHere, keptLateLines, withheldLines } from './moved-lines.ts';
import { readMeeting } from './read-meeting.ts';
import { movedLinesOf } from './schema.ts';
import { itemText } from './texts.ts';

interface LateLine {
  readonly owner: string;
  readonly text: SharedText;
  readonly at: number;
  /** A picture goes by its file's name. */
  readonly words: string;
  readonly isKept: boolean;
}

/** Nobody is asked about a line that a closed session takes. */
function lateLinesIn(doc: Y.Doc): readonly LateLine[] {
  const { days, attachments } = readMeeting(doc);
  return agendaItems(days).flatMap(({ id: owner }) =>
    [itemText(doc, owner, 'prep'), itemText(doc, owner, 'minutes')].flatMap((text) => {
      if (!text) return [];
      const kept = keptLateLines(text);
      const listed = [...withheldLines(text).keys(), ...kept.keys()];
      if (listed.length === 0) return [];
      const [closed, { lines }] = [closedLines(text), layoutOf(text)];
      return listed
        .filter((at) => !closed.has(at))
        .sort((a, b) => a - b)
        .map((at) => {
          const file = attachments.find(({ id }) => id === lines[at]?.fields.file);
          const words = textOf(lines[at]?.spans ?? []) || (file?.name ?? '―');
          return { owner, text, at, words, isKept: kept.has(at) };
        });
    }),
  );
}

export function lateDoubts(doc: Y.Doc): readonly Doubt[] {
  const lines = lateLinesIn(doc);
  const answered = new Set(lines.length > 0 ? readLateAnswers(doc).map(({ line }) => line) : []);
  const doubts = lines.map(
    ({ owner, words, isKept }): Doubt => ({
      ...{ kind: 'late', line: words, ranges: [[0, words.length]], owner },
      print: isKept || (answered.has(words) ? false : null),
    }),
  );
  return [...new Map(doubts.map((doubt) => [`${doubt.owner} ${doubt.print} ${doubt.line}`, doubt])).values()];
}

/** The same for an encoded document. A damaged one gives none. */
export function lateDoubtsIn(state: Uint8Array): readonly Doubt[] {
  const doc = new Y.Doc();
  try {
    Y.applyUpdate(doc, state);
    return lateDoubts(doc);
  } catch {
    return [];
  } finally {
    doc.destroy();
  }
}

/** Keeps the doubt's line in its public item, or withholds it again. */
export function setLateLinePrinted(doc: Y.Doc, doubt: Doubt, print: boolean): void {
  command(doc, () => {
    for (const { owner, words, text, at } of lateLinesIn(doc)) {
      if (owner !== doubt.owner || words !== doubt.line) continue;
      if (print) keepLineHere(text, at);
      else for (const { key } of keptLateLines(text).get(at) ?? []) movedLinesOf(doc).delete(key);
    }
  });
}
