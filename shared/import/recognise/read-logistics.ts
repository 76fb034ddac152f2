// Reads an imported page's practical details: ways to join the call, the place, and its note on slides. Each line or table column
// is one entry.

import type { JoinWayId, NewId } from '../../domain/ids.ts';
import type { JoinWay, JoinWayKind } from '../../domain/meeting.ts';
import { isDialIn } from '../../domain/plan/dial-in.ts';
import type { ReportDraft } from '../report/fidelity-report.ts';
import { pictureText } from '../rich-text/rich-inline.ts';
import { cleanNodes, stripNumber } from '../tree/clean-nodes.ts';
import { isElement, linesOf } from '../tree/html-text.ts';
import type { HtmlNode } from '../tree/html-tree.ts';
import { linesWithin } from '../tree/lines.ts';
import { filledCells, type PageTable } from '../tree/page.ts';
import type { Placed } from './placed-part.ts';
import type { Zone } from './vocabulary.ts';

type Way = Omit<JoinWay, 'id' | 'details'> & { readonly details: readonly string[] };

const ZONES: readonly Zone[] = ['logistics', 'place', 'join', 'slides'];

const KINDS: readonly (readonly [JoinWayKind, RegExp])[] = [
  ['slides', /\bslides?\b|\bpresentation materials?\b/i],
  ['phone', /\bphone\b|\bdial[- ]?in\b|\btelephone\b|\bcall[- ]?in\b|\bby call\b/i],
  ['room', /\broom system\b|\bconference room system\b|\bh\.?323\b|\bsip\b|\bvideo system\b|\bvideo room\b/i],
  [
    'link',
    /\bbrowser\b|\blink\b|\bvideo\b|\bonline\b|\bzoom\b|\bteams\b|\bmeet\b|\bwebex\b|\bbluejeans\b|\bjitsi\b|\burl\b|\bweb\b/i,
  ],
  ['place', /\bplace\b|\blocation\b|\bvenue\b|\broom\b|\baddress\b|\bon[- ]site\b|\bin person\b|\bwhere\b/i],
];

export function readLogistics(
  parts: readonly Placed[],
  newId: NewId,
  report: ReportDraft,
  isOwn = false,
): JoinWay[] {
  const ways: Way[] = [];
  for (const placed of parts) {
    if (!('under' in placed) || !ZONES.includes(placed.zone)) continue;
    const { part, under, zone } = placed;
    if (part.kind === 'table') ways.push(...tableWays(part, report));
    else {
      for (const { nodes, line } of linesWithin(part.nodes, part.line)) {
        const lines = visibleLines(nodes, line, report);
        const last = ways.at(-1);
        if (isOwn && last && isOpen([last.value, ...last.details].join('')) && zone === 'join')
          ways[ways.length - 1] = { ...last, details: [...last.details, ...lines] };
        else if (lines.length > 0) ways.push(lineWay(lines, under, zone));
      }
    }
  }
  return ways
    .map((way) => (isOwn ? withoutBrackets(way) : way))
    .map((way) => ({ id: newId() as JoinWayId, ...way, details: way.details.join('\n') }));
}

const isOpen = (text: string): boolean => text.split('(').length > text.split(')').length;

/** Quorum prints details in brackets behind the value, and keeps their lines. */
function withoutBrackets(way: Way): Way {
  const at = way.value.lastIndexOf(' (');
  if (at < 0 || !isOpen(way.value.slice(at)) || !way.details.at(-1)?.endsWith(')')) return way;
  const details = [way.value.slice(at + 2), ...way.details].join('\n').slice(0, -1);
  return { ...way, value: way.value.slice(0, at), details: [details] };
}

/** "Phone: +1 555 0142" has its own label, other lines have that of their section. */
function lineWay(lines: readonly string[], under: string, zone: Zone): Way {
  const [first = '', ...details] = lines;
  const labelled = /^([\p{L}][\p{L}\p{N} /()-]{1,30}):\s+(.+)$/u.exec(first);
  const own = labelled && kindOf(labelled[1] ?? '') !== null ? labelled : null;
  const label = own?.[1] ?? under;
  const value = own?.[2] ?? first;
  return { kind: kindFor(zone, label, value), label, value, details };
}

function kindFor(zone: Zone, label: string, value: string): JoinWayKind {
  if (zone === 'slides') return zone;
  if (/^https?:\/\/\S+$/.test(value)) return 'link';
  if (zone === 'place') return zone;
  if (!kindOf(label) && /^(?:click here to )?join\b.{0,40} https?:\/\/\S+$/i.test(value)) return 'link';
  return kindOf(label) ?? (isDialIn(value) || /^\+?[\d ()-]{7,}$/.test(value) ? 'phone' : 'other');
}

function kindOf(label: string): JoinWayKind | null {
  return KINDS.find(([, pattern]) => pattern.test(label))?.[0] ?? null;
}

/** Either a column a way (heads above), or a row a way (label first). */
function tableWays(table: PageTable, report: ReportDraft): Way[] {
  const rows = table.rows.filter((row) => filledCells(row).length > 0).map(({ cells }) => cells);
  const [head = []] = rows;
  const known = head.filter((cell) => kindOf(cell.text) !== null || cell.head).length;
  const isColumns =
    rows.length > 1 &&
    head.length > 1 &&
    known * 2 > head.length &&
    head.every(({ text }) => text.length <= 40);
  const ways = isColumns ? head.map((_, i) => rows.flatMap((cells) => cells[i] ?? [])) : rows;
  return ways.flatMap((cells) => {
    const lines = cells.flatMap(({ nodes, line }) => visibleLines(nodes, line, report));
    const label = lines.length > 1 ? (lines.shift() ?? '') : '';
    const kind = (isColumns && kindOf(label)) || kindFor('join', label, lines[0] ?? '');
    // A phone entry is known by its number, not by the words above it.
    const number = kind === 'phone' ? lines.findIndex((line) => /^\+?\d[\d ()-]{5,}/.test(line)) : 0;
    const [value] = lines.splice(Math.max(number, 0), 1);
    return value === undefined ? [] : [{ kind, label, value, details: lines }];
  });
}

/** Lines without bullets and numbers that a page wrote into its items; a link whose words hide its target shows both. */
export function visibleLines(nodes: readonly HtmlNode[], line: number, report: ReportDraft): string[] {
  const shown = cleanNodes(nodes, line).nodes.map((node) => withTarget(node, report));
  return linesOf(shown).map((text) => {
    const bare = nodes.some((node) => isElement(node, 'ol')) ? stripNumber(text) : text;
    if (bare !== text) report.read(line, text.slice(0, text.length - bare.length), 'number');
    return bare;
  });
}

function withTarget(node: HtmlNode, report: ReportDraft): HtmlNode {
  if (node.type === 'text') return node;
  if (node.tag === 'img') return { type: 'text', text: ` ${pictureText(node.attrs, node.line, report)} ` };
  const href = node.attrs.href ?? '';
  const text = linesOf([node]).join(' ');
  if (
    node.tag === 'a' &&
    /^(?:\w+:\/\/|tel:|mailto:|xmpp:|sips?:|matrix:)/.test(href) &&
    !text.includes(href.replace(/^\w+:(?:\/\/)?/, '').replace(/\/$/, ''))
  ) {
    return { ...node, children: [...node.children, { type: 'text', text: ` ${href}` }] };
  }
  return { ...node, children: node.children.map((child) => withTarget(child, report)) };
}
