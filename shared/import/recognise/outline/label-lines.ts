// Lifts labelled facts out of running text: "Location: Room B2", "Present:" above a list, a table whose first column is labels.

import type { ReportDraft } from '../../report/fidelity-report.ts';
import { firstLine } from '../../tree/first-line.ts';
import { isBlank, isList, textOf } from '../../tree/html-text.ts';
import { element, type HtmlNode } from '../../tree/html-tree.ts';
import { idsOf, textFor } from '../../tree/line-ids.ts';
import { joinLines, linesWithin, type NodeLine, splitHead, withoutHead } from '../../tree/lines.ts';
import type { PageRow, PageTable } from '../../tree/page.ts';
import { type BodyPart, bodyLines } from '../../tree/sections.ts';
import { textNode } from '../agenda/agenda-draft.ts';
import { isPlanned } from '../agenda/item-line.ts';
import { findHeader, zoneOfTable } from '../columns.ts';
import { listsPeople, personEntries, withLooseReasons } from '../people/person-entries.ts';
import { type Placed, placedText } from '../placed-part.ts';
import { type Zone, zoneOf } from '../vocabulary.ts';

export const PEOPLE_ZONES: readonly Zone[] = ['attendees', 'guests', 'apologies', 'moderators', 'note-taker'];

const ROLL_ZONES: readonly Zone[] = ['attendees', 'guests', 'apologies'];

/** After this much text below the attendees, in characters, the head of a page is over. */
const LONGEST_GAP = 200;
const HEAD_ZONES: readonly Zone[] = ['date', 'place', 'join'];

export interface LabelContext {
  /** Where unlabelled text goes. */
  readonly zone: Zone;
  readonly under: string;
  readonly report: ReportDraft;
  /** Which labels count here. */
  readonly accepts: (zone: Zone) => boolean;
}

interface Label {
  readonly zone: Zone;
  readonly name: string;
  /** The words to cut off the line; '' where the label ends a sentence, which stays. */
  readonly text: string;
  /** What follows it in the same line. */
  readonly value: readonly HtmlNode[];
}

/** A label alone in its line covers the lines after it for as long as they fit. Parts without labels stay whole. */
export function placeLabelled(body: readonly BodyPart[], context: LabelContext): Placed[] {
  const { zone, under, report } = context;
  const split = body.map((part) => bodyLines([part]).flatMap(unfoldRoll).flatMap(splitAtAbsent));
  let open: { readonly label: Label; last?: NodeLine } | null = null;
  const seen = new Set<Zone>();
  let gap = 0;
  // Below the head, "Place:" or a second "Regrets:" is about some other event.
  const isLate = (own: Zone): boolean =>
    gap > LONGEST_GAP && (HEAD_ZONES.includes(own) || (own === 'apologies' && seen.has(own)));
  return body.flatMap((part, index): Placed[] => {
    if (part.kind === 'table') {
      const around = open && !open.last ? open.label.zone : zone;
      open = null;
      return placeTable(part, around, context);
    }
    const lines = split[index] ?? [];
    const runs: { label: Label | null; lines: NodeLine[] }[] = [];
    const put = (label: Label | null, line: NodeLine): void => {
      if (runs.at(-1)?.label !== label) runs.push({ label, lines: [] });
      runs.at(-1)?.lines.push(line);
    };
    let hasLabel = false;
    lines.forEach((line, i) => {
      const label = labelOf(line);
      const next = lines[i + 1] ?? split[index + 1]?.[0];
      // "Chair: Ann Lee" at the top of the attendees does not end their list.
      const roll: typeof open =
        open?.label.zone === 'attendees' && !open.last && /moderators|note-taker/.test(label?.zone ?? '')
          ? open
          : null;
      const isEntry =
        line.listed &&
        open !== null &&
        !PEOPLE_ZONES.includes(open.label.zone) &&
        continues(open.label.zone, line, open.last);
      if (
        label &&
        !isEntry &&
        context.accepts(label.zone) &&
        !isLate(label.zone) &&
        applies(label, line, next, zone)
      ) {
        hasLabel = true;
        seen.add(label.zone);
        report.read(line.line, label.text, 'label');
        if (label.text !== '')
          report.assign('heading', idsOf(line.nodes).slice(0, textOf(label.value) ? 0 : 1));
        if (label.text === '') put(null, line);
        open = isBlank(label.value) && textOf(label.value) === '' ? { label } : null;
        if (!open) for (const inner of linesWithin(label.value, line.line)) put(label, inner);
        if (!open && roll && label.zone === 'moderators') put(roll.label, line);
        open ??= roll;
        // A list of names that wraps onto the next line.
        if (/[,;]$/.test(textOf(label.value))) open = { label };
      } else if (open && continues(open.label.zone, line, open.last)) {
        open.last = line;
        put(open.label, line);
      } else {
        open = null;
        if (seen.has('attendees')) gap += textOf(line.nodes).length;
        put(null, line);
      }
    });
    if (!hasLabel && runs.every(({ label }) => label === null)) return [placedText(zone, under, part)];
    return runs.map(({ label, lines }) =>
      placedText(label?.zone ?? zone, label?.name ?? under, {
        ...part,
        line: lines[0]?.line ?? part.line,
        nodes: joinLines(lines),
      }),
    );
  });
}

/** Whether one of these lines has a label such as "Directors present:". */
export function holdsRoll(nodes: readonly HtmlNode[]): boolean {
  return linesWithin(nodes, 0).some((line) => {
    const label = labelOf(line);
    return label !== null && label.text !== label.name && ROLL_ZONES.includes(label.zone);
  });
}

/** "Present:" and "Absent:" keep their own meanings where they are nested in an entry such as "Roll call". */
function unfoldRoll(line: NodeLine): NodeLine[] {
  if (!line.listed || labelOf(line)?.zone !== 'attendees') return [line];
  const { first, rest } = firstLine(line.nodes);
  if (!holdsRoll(rest)) return [line];
  return [{ ...line, nodes: first.nodes }, ...linesWithin(rest, line.line)];
}

/** "Present: Ann Lee Absent: Bo Ek" is two lists. */
function splitAtAbsent(line: NodeLine): NodeLine[] {
  const head = /^[^:]{1,40}: .{1,2000}? (?=(?:Absent|Apologies|Excused|Regrets): )/i.exec(
    textOf(line.nodes),
  )?.[0];
  const isTwo = head && !line.listed && labelOf(line)?.zone === 'attendees';
  return isTwo ? splitHead(line.nodes, head).map((nodes) => ({ ...line, nodes })) : [line];
}

function applies(label: Label, line: NodeLine, next: NodeLine | undefined, around: Zone): boolean {
  const value = textOf(label.value);
  if (value === '') {
    // "Apologies" and "Next steps" are also items of an agenda.
    if (PEOPLE_ZONES.includes(around) && PEOPLE_ZONES.includes(label.zone))
      return !(line.listed && label.zone === 'moderators');
    if (line.listed || (around === 'agenda' && label.text === label.name && !next?.listed)) return false;
    return !next || continues(label.zone, next) || (around !== 'agenda' && labelOf(next) !== null);
  }
  const isTopic = line.label || (line.listed && around === 'agenda' && label.text === label.name);
  if (isTopic && !PEOPLE_ZONES.includes(label.zone)) return false;
  if (label.zone === 'apologies' && linesWithin(label.value, line.line).some(withLooseReasons)) return true;
  if (PEOPLE_ZONES.includes(label.zone)) return linesWithin(label.value, line.line).some(listsPeople);
  // "Agenda: https://..." points elsewhere, and "Action: ..." is a line of the text.
  return ['agenda', 'actions', 'decisions', 'proposals', 'attachments'].includes(label.zone)
    ? label.value.some(isList)
    : true;
}

function continues(zone: Zone, line: NodeLine, last?: NodeLine): boolean {
  if (last?.listed) return line.listed;
  // One line names the chair or the note-taker.
  // After an empty "Scribe:", the next label of the form is no name.
  const isOffice = zone === 'moderators' || zone === 'note-taker';
  if (isOffice && (last || (!line.listed && /^[^\s:]{2,20}: /.test(textOf(line.nodes))))) return false;
  if (PEOPLE_ZONES.includes(zone))
    return listsPeople(line) && !(last && line.listed && personEntries(last).length > 0);
  if (zone === 'agenda') return line.listed || isPlanned(textOf(line.nodes));
  return !last && (line.listed || labelOf(line) === null);
}

const WITHOUT_COLON =
  /^((?:\w+ ){0,2}(?:present|attendees|in attendance|apologies|absent))(?: ?[–—]| -| were) /i;
/** A template's request makes a label long: "Present (add your name and your team below):" */
const WITH_REQUEST = /^([^:(]{2,30}?) ?\([^()]{40,200}\) ?:(?= \S)/;
/** A sentence that leads into the agenda's list. */
export const OPENS_AGENDA: RegExp =
  /^(?:(?:the|our) (?:proposed |draft )?agenda (?:for [^.:]{1,40} )?(?:is|will be)(?: as follows)?|auf der tagesordnung steh[^.:]{1,40}|[^.:]{0,60}\b(?:folgende[rn]? tagesordnung|following agenda|ordre du jour (?:est le )?suivant|siguiente orden del día)) ?:$/i;
const LED_BY = /^(?:the|this) (?:meeting|call|session) was (?:led|chaired|moderated|facilitated) by /i;

export function labelOf({ nodes }: Pick<NodeLine, 'nodes'>): Label | null {
  const { text } = firstLine(nodes).first;
  const ledBy = LED_BY.exec(text)?.[0];
  const [head = '', name = ''] = ledBy
    ? [ledBy, ledBy.trim()]
    : (WITHOUT_COLON.exec(text) ??
      WITH_REQUEST.exec(text) ??
      /^([^:]{2,60}?(?::in(?:nen)?\b)?) ?(?::(?!\/\/|\d\d\b|in(?:nen)?\b)-?|$)/.exec(text) ??
      []);
  const zone = ledBy ? 'moderators' : zoneOf(name);
  if (zone === 'minutes' || zone === 'contents') return null;
  // Without a colon, "Zoom" is a value and "Guests" a label.
  if (zone !== null && (head !== name || zone === 'date' || PEOPLE_ZONES.includes(zone))) {
    return {
      zone,
      name,
      text: name.includes('(') && head === text ? '' : head,
      value: withoutHead(nodes, head),
    };
  }
  const closing =
    /(?<=[.!] )[^.!:]{2,40}(?=:$)|(?<= were )(?:present|in attendance)(?=:$)/.exec(text.slice(-50))?.[0] ??
    '';
  if (OPENS_AGENDA.test(text)) return { zone: 'agenda', name: 'Agenda', text: '', value: [] };
  return zoneOf(closing) === 'attendees' ? { zone: 'attendees', name: closing, text: '', value: [] } : null;
}

function placeTable(table: PageTable, around: Zone, context: LabelContext): Placed[] {
  const zone = zoneOfTable(table, around) ?? around;
  if (zone === 'labels' && context.accepts('date'))
    return table.rows.flatMap((row) => placeLabelRow(row, context.report));
  const isRollCall = findHeader(table)?.includes('remark') || /roll.?call|attendance/i.test(context.under);
  // Under a topic, a table of names is more often a list of candidates or contacts than of attendees.
  const isOwn =
    zone !== 'labels' &&
    context.accepts(zone) &&
    !(around === 'agenda' && zone === 'attendees' && !context.accepts('date') && !isRollCall);
  return [placedText(isOwn ? zone : around, context.under, table)];
}

/** A row holds one pair of label and value, or several side by side. */
function placeLabelRow({ cells, line }: PageRow, report: ReportDraft): Placed[] {
  return cells.flatMap((label, index): Placed[] => {
    if (index % 2 === 1) return [];
    const nodes = cells[index + 1]?.nodes ?? [];
    const zone = zoneOf(label.text);
    if (zone === null || zone === 'minutes' || zone === 'contents') {
      const glue = textNode(label.text === '' || label.text.endsWith(':') ? ' ' : ': ');
      const joined = element('div', [textFor(label.nodes, label.text), glue, ...nodes], line);
      return [placedText('other', '', { kind: 'text', line, nodes: [joined] })];
    }
    report.read(line, label.text, 'label');
    report.assign('heading', idsOf(label.nodes));
    return [placedText(zone, label.text, { kind: 'text', line, nodes })];
  });
}
