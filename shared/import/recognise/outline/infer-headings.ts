// Finds the headings of a document that has no heading styles: bold lines, capitals, "Agenda", "Topic: ...", and lines that
// repeat an entry of the agenda.

import { firstLine } from '../../tree/first-line.ts';
import { contains, isBlock, isElement, textOf } from '../../tree/html-text.ts';
import type { HtmlNode } from '../../tree/html-tree.ts';
import { joinLines, linesWithin, type NodeLine } from '../../tree/lines.ts';
import type { Page, PagePart } from '../../tree/page.ts';
import { isPlanned, topicKey } from '../agenda/item-line.ts';
import { markerOf } from '../outcomes/text-markers.ts';
import { type Zone, zoneOf } from '../vocabulary.ts';
import { labelOf } from './label-lines.ts';

const LONGEST_HEADING = 100;
const SECTIONS: readonly (Zone | null)[] = ['agenda', 'minutes', 'actions', 'decisions', 'contents', 'next'];
const TOPIC = /^(?:(?:sub)?topic ?:|(?:top|item|point|punto) \d{1,2}\b)/i;

export function inferHeadings(page: Page): Page {
  const headings = page.parts.filter((part) => part.kind === 'heading');
  if (headings.some(({ text }, index) => index > 0 && zoneOf(text) === null)) return page;
  const level = headings
    .slice(1)
    .reduce((deepest, heading) => Math.max(deepest, heading.level), (headings[0]?.level ?? 1) + 1);
  const listed = new Set<string>();
  let zone: Zone | null = null;

  const isHeading = ({ nodes }: NodeLine): boolean => {
    const text = textOf(nodes);
    if (text === '' || text.length > LONGEST_HEADING) return false;
    const own = zoneOf(text);
    if (SECTIONS.includes(own)) return !nodes.some((node) => isElement(node, 'a'));
    if (listed.has(topicKey(text))) return true;
    if (own !== null || markerOf(text) || labelOf({ nodes }) || /[.,;!]$/.test(text)) return false;
    const isCapitals =
      /^\p{Lu}[\p{Lu}\d &/,.'-]{4,}:?$/u.test(text) && zone !== 'attendees' && !/^ADJOURNED/.test(text);
    return isBold(nodes) || isCapitals || TOPIC.test(text);
  };

  const parts = page.parts.flatMap((part): PagePart[] => {
    if (part.kind === 'heading') zone = zoneOf(part.text);
    if (part.kind !== 'text') return [part];
    const lines = linesWithin(part.nodes, part.line);
    const isParagraph = part.nodes.every((node) => !isBlock(node) || node.tag === 'p');
    const split: PagePart[] = [];
    let run: NodeLine[] = [];
    const flush = (): void => {
      if (run[0]) split.push({ kind: 'text', line: run[0].line, nodes: joinLines(run) });
      run = [];
    };
    for (const line of lines) {
      const { text } = firstLine(line.nodes).first;
      if (isParagraph && isHeading(line)) {
        flush();
        split.push({ kind: 'heading', level, line: line.line, nodes: line.nodes, text: textOf(line.nodes) });
        zone = zoneOf(text);
      } else {
        run.push(line);
        if (zoneOf(text) === 'attendees' && isParagraph && text !== text.toUpperCase()) zone = 'attendees';
        if (
          zone === 'contents' ||
          (zone === 'agenda' && !isPlanned(text)) ||
          (zone === 'agenda' && line.listed)
        )
          listed.add(topicKey(text));
      }
    }
    if (split.length === 0) return [part];
    flush();
    return split;
  });
  return { ...page, parts };
}

function isBold(nodes: readonly HtmlNode[]): boolean {
  return (
    nodes.every((node) =>
      node.type === 'text'
        ? !/\p{L}/u.test(node.text)
        : isElement(node, 'b', 'strong') || isBold(node.children),
    ) && nodes.some((node) => contains(node, (inner) => isElement(inner, 'b', 'strong')))
  );
}
