// Signs that a document has topics which did not become agenda items.

import { markerOf } from '../../grammar/markers.ts';
import { contains } from '../tree/html-text.ts';
import { leadOf } from '../tree/lead.ts';
import type { NodeLine } from '../tree/lines.ts';
import { topicKey } from './agenda/item-line.ts';
import type { Warn } from './doubt-title.ts';
import type { AgendaRole, Placed } from './placed-part.ts';

export type Line = Placed &
  Pick<NodeLine, 'line' | 'nodes' | 'label'> & {
    readonly text: string;
    readonly role?: AgendaRole;
    readonly listed?: boolean;
    readonly hasList?: boolean;
    /** What its list entry holds below it. */
    readonly rest?: NodeLine['nodes'];
  };

export const numberOf = ({ label, text }: Line): number =>
  Number(
    /(?<=^(?:top|item|point|punto) )\d\d?\b|^\d\d?(?=[.)] \p{L})/iu.exec(
      label ? `${label} ${text}` : text,
    )?.[0],
  );

export function doubtNumbering(lines: readonly Line[], topics: readonly string[], warn: Warn): void {
  const keys = new Set(topics.map(topicKey));
  const numbered = lines.filter(
    (line) =>
      numberOf(line) > 0 &&
      (line.role ? ['item', 'block'].includes(line.role) : keys.has(topicKey(line.text))),
  );
  const numbers = new Set([0, ...numbered.map(numberOf)]);
  for (const line of numbered)
    if (!numbers.has(numberOf(line) - 1) && !line.part.corrected)
      warn('import.finding.skippedTopic', line.text, line.line);
}

/** Lines that stayed text but look like headings: short ones above prose, or emphasised openings. One alone is no pattern. */
export function likelyHeadings(lines: readonly Line[], topics: readonly string[]): Line[] {
  const found = lines.filter(({ text, nodes, zone, part }, i) => {
    if (!['agenda', 'other'].includes(zone) || part.kind === 'heading' || markerOf(text)) return false;
    if (part.corrected || nodes.some((node) => contains(node, (one) => !!one.corrected))) return false;
    if (topics.some((topic) => topicKey(topic) === topicKey(text))) return false;
    const isShort =
      text.length < 60 && /^(?:\w{1,3}[.)] )?\p{Lu}(?:[^\s:]* ){0,5}\S*[\p{L}\d):]$/u.test(text);
    return leadOf(nodes) !== '' || (isShort && /\.$|^.{80}/.test(lines[i + 1]?.text ?? ''));
  });
  return found.length > 1 ? found : [];
}
