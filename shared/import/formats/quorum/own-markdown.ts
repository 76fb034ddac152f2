// Quorum's readable Markdown has no marker. It is told by its head together with signs of its layout.

import { PRINTED_LABEL } from '../../rich-text/printed-lines.ts';
import { actionLine, isActionFact } from './own-export.ts';

const HEAD: RegExp = /^# .+[\r\n]+(?:.+[\r\n]+)?- \*\*(?:Date|Datum|Fecha):\*\* .*\d{4}$/m;
const ACTION: RegExp = /^( *(?:-|\d+\.) )\[([ x])\] (?:\*\*([^*\n]+):\*\* )?(.*) \(A\d+[b-z]*\)(,.*| *)$/gm;
const timeLine = (value: string): RegExp =>
  new RegExp(`^- \\*\\*(?:Time|Zeit|Heure|Hora):\\*\\* ${value}`, 'mu');
const PLANNED = '(?:planned|geplant|prévu|previsto) \\d';
/** One of these is enough. An export of a meeting without times has no other. */
const SURE_SIGNS: readonly RegExp[] = [
  ACTION,
  new RegExp(`^\\*\\*${PRINTED_LABEL}\\*\\* `, 'm'),
  timeLine('.{0,200}\\((?:time zone not stated|ohne Zeitzone|fuseau non précisé|sin zona horaria)\\)$'),
  timeLine('(?:times in|Zeitzone|fuseau|hora de) (?:\\p{Lu}\\p{Ll}|.{0,40}UTC[+−]\\d)'),
  // Without a zone, the head may have no time where an item has one.
  new RegExp(`^#{2,4} \\d+\\..*\\r?\\n\\r?\\n_${PLANNED}\\d?:\\d\\d`, 'mu'),
];
/** People write each of these too, so it takes two. */
const WEAK_SIGNS: readonly RegExp[] = [
  timeLine(`.{0,200}${PLANNED}`),
  // "Berlin, CET (UTC+1)"
  timeLine('.{0,200}(?:\\p{Ll}(?:, \\w+)?|UTC) \\(UTC[+−]\\d'),
  // An item's times.
  /^#{2,4} \d+\..*\r?\n\r?\n_(?:\p{L}+ ){0,3}\d\d?:\d\d/mu,
  /^_(?:The meeting closed at|Die Sitzung endete am|La séance a été levée le|La reunión terminó el) .{0,60}\d{4}/m,
];

export function isOwnMarkdown(text: string): boolean {
  const bare = text.replace(/(?<![ \t])[ \t]+$/gm, '');
  const has = (sign: RegExp): boolean => bare.search(sign) >= 0;
  return HEAD.test(bare.slice(0, 2000)) && (SURE_SIGNS.some(has) || WEAK_SIGNS.filter(has).length > 1);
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
