// Quorum's readable Markdown has no marker. It is told by its head together with a phrase of its layout.

import { PRINTED_LABEL } from '../../rich-text/printed-lines.ts';
import { actionLine, isActionFact } from './own-export.ts';

const HEAD: RegExp = /^# .+[\r\n]+(?:.+[\r\n]+)?- \*\*(?:Date|Datum|Fecha):\*\* .*\d{4}$/m;
const ACTION: RegExp = /^( *(?:-|\d+\.) )\[([ x])\] (?:\*\*([^*\n]+):\*\* )?(.*) \(A\d+[b-z]*\)(,.*| *)$/gm;
const PHRASES: readonly RegExp[] = [
  ACTION,
  new RegExp(`^\\*\\*${PRINTED_LABEL}\\*\\* `, 'm'),
  /^- \*\*(?:Time|Zeit|Heure|Hora):\*\* .{0,200}(?:planned \d|geplant \d|prévu \d|previsto \d|times in|Zeitzone|fuseau|hora de|zona horaria|zone not stated)/m,
  // An item's times.
  /^#{2,4} \d+\..*\r?\n\r?\n_(?:\p{L}+ ){0,3}\d\d?:\d\d/mu,
];

export function isOwnMarkdown(text: string): boolean {
  const bare = text.replace(/(?<![ \t])[ \t]+$/gm, '');
  return HEAD.test(bare.slice(0, 2000)) && PHRASES.some((phrase) => bare.search(phrase) >= 0);
}

/** Rewrites action items without their numbers, as those of a Word export are. */
export function withPlainActions(text: string): string {
  return text.replace(
    ACTION,
    (_, bullet: string, box: string, who = '', words: string, facts: string = '') => {
      const dotted = facts
        .trimEnd()
        .replace(/, ([^,]*)/g, (whole, fact: string) => (isActionFact(fact) ? ` · ${fact}` : whole));
      // A cancelled action item is checked too.
      const isDone = box === 'x' && !/^~~.*~~$/.test(words);
      return bullet + actionLine(isDone ? '☑' : '☐', who, words + dotted);
    },
  );
}
