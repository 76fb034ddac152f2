// Finds what a source labels as action items or decisions, and the result holds only as text.

import type { MeetingRecord, RecordItem } from '../../domain/meeting.ts';
import { collectRegisters, linesIn, plainText } from '../../domain/registers/registers.ts';
import { markerOf, NO_OUTCOME } from '../../grammar/markers.ts';
import type { MessageKey } from '../../i18n/message.ts';
import type { RichBlock } from '../../text/rich-text.ts';
import { fold, labelKey } from '../recognise/label-key.ts';
import type { PlacedPage } from '../recognise/placed-part.ts';
import { zoneOf } from '../recognise/vocabulary.ts';
import { contains } from '../tree/html-text.ts';
import { nodesOfPart } from '../tree/line-ids.ts';
import { isQuestion, type ReportDraft, type WrittenLine } from './fidelity-report.ts';
import { linesOfParts } from './written-lines.ts';

const LABELS: readonly (readonly [MessageKey, RegExp])[] = [
  [
    'import.finding.unreadActions',
    /^(?:\S+ ){0,2}(?:action (?:items?|points?)|actions|to.?dos?|(?:job|task|action) ?list|homework|assignments|aufgaben|taches|tareas)(?: (?:for|by|fur|pour|para|and|&) .*| arising)?$/,
  ],
  [
    'import.finding.unreadDecisions',
    /^(?:\S+ )?(?:decisions?|resolutions|resolved|votes?|voting|beschluss(?:e)?|abstimmung(?:en)?|(?:abstimmungs)ergebnis|votacion(?:es)?|acuerd(?:os?|an))(?: (?:made|taken|reached|results?))?$/,
  ],
];
/** A review of earlier action items makes no new ones. */
const EARLIER = /\b(?:review\w*|previous|last|past|old|prior|open|outstanding|pending|status|no|github)\b/;
/** "For: 7", "Contre : 0" */
const TALLY = /^(?:for|in favou?r|ayes?|yes|yeas?|ja|dafur|pour|a favor)(?:[ -]\p{L}+)? ?: ?\d{1,4}\b/u;
const OFFICE = /^(?:chair\w*|clerk|secretary|treasurer|president)$/;
const MOST_FINDINGS = 50;

const wordsOf = (text: string): string[] => fold(text).match(/[\p{L}\d]+/gu) ?? [];

function keyFor(label: string): MessageKey | undefined {
  const words = labelKey(label);
  return EARLIER.test(words) ? undefined : LABELS.find(([, pattern]) => pattern.test(words))?.[0];
}

/** The lines of a text in reading order. An action item, decision or motion is `null`. */
function flatten(blocks: readonly RichBlock[]): (string | null)[] {
  return blocks.flatMap((block): (string | null)[] => {
    if (block.type === 'bulletList' || block.type === 'orderedList')
      return block.content.flatMap(({ content }) => flatten(content));
    if (block.type === 'blockquote') return flatten(block.content);
    if (block.type === 'codeBlock') return [];
    const isOutcome = linesIn({ type: 'doc', content: [block] }).length > 0;
    return isOutcome ? [null] : plainText(block).split('\n').filter(Boolean);
  });
}

const saysSomething = (text: string | null | undefined): boolean =>
  !!text && text.includes(' ') && !NO_OUTCOME.test(text) && !/^\W*(?:none|no)\b/i.test(text);

/** `source` gives the findings their lines. */
export function compareOutcomes(
  items: readonly RecordItem[],
  source: readonly WrittenLine[],
  report: Pick<ReportDraft, 'find' | 'finish'>,
): void {
  const { findings } = report.finish();
  const said = new Set(findings.flatMap((one) => (one.kind === 'action' && isQuestion(one) ? one.line : [])));
  let [from, count] = [0, 0];
  const starts = (at: number, text: string): boolean => source[at]?.text.includes(text.slice(0, 40)) === true;
  // A label returns in every item, so its line is told by the one below it.
  const find = (key: MessageKey, text: string, below?: string | null): void => {
    if (count++ >= MOST_FINDINGS) return;
    const places = source.flatMap((_, i) => (i >= from && starts(i, text) ? i : []));
    const at = places.find((i) => below && starts(i + 1, below.slice(0, 12))) ?? places[0] ?? -1;
    const line = source[at]?.line ?? null;
    from = Math.max(from, at + 1);
    if (line === null || !said.has(line)) report.find('action', line, text, { key });
  };
  for (const { title, prep, minutes } of items) {
    const lines = flatten([...prep.content, ...minutes.content]);
    const hasOutcomes = lines.includes(null);
    const titled = !hasOutcomes && lines.some(saysSomething) && keyFor(title);
    if (titled) find(titled, title, lines[0]);
    lines.forEach((text, i) => {
      if (text === null) return;
      const [, label = '', beside = ''] = /^([^:]{2,60})(?:: ?(.*))?$/.exec(text) ?? [];
      const next = lines[i + 1];
      const isFilled = beside ? saysSomething(beside) : saysSomething(next) && !zoneOf(next ?? '');
      const key = isFilled && keyFor(label);
      // A decision's vote is written beside it.
      if (key && !(hasOutcomes && /vot|stimm/i.test(label))) find(key, text, next);
      else if (!hasOutcomes && TALLY.test(fold(text.slice(0, 60))))
        find('import.finding.unreadDecision', text);
    });
  }
}

/**
 * Prose that sounds like a task is only told where the author marks action items, and did not mark this one, or where it names
 * none of the people who are listed.
 */
export function softenProse(record: MeetingRecord, { page, parts }: PlacedPage, report: ReportDraft): void {
  // What the user marks in the review leaves the other lines open.
  const hasMarked =
    collectRegisters(record).actions.length > 0 &&
    (parts.some(({ zone, part }) => zone === 'actions' && !part.corrected) ||
      linesOfParts(page.parts).some(
        ({ text }) => markerOf(text)?.kind === 'action' || zoneOf(text) === 'actions',
      ) ||
      page.parts.flatMap(nodesOfPart).some((node) => contains(node, ({ tag }) => tag === 'input')));
  const names = new Set(record.people.flatMap(({ name }) => wordsOf(name)));
  const isListed = record.people.filter(({ kind }) => kind === 'attendee').length > 1;
  report.soften(({ reason, text }) => {
    const words = reason.key === 'import.finding.unreadAction' ? wordsOf(text) : [];
    if (words.length < 4 || /\b(?:action|to-?do)/i.test(text)) return false;
    return hasMarked || (isListed && !words.some((word) => names.has(word) || OFFICE.test(word)));
  });
}

/** Reports an action item with the assignees of an earlier one, and its words but for their endings. */
export function findRepeatedActions(record: MeetingRecord, report: ReportDraft): void {
  const seen = new Set<string>();
  for (const { action, text } of collectRegisters(record).actions) {
    const stems = wordsOf(text).map((word) => word.replace(/(?<=\p{L}{3})(?:e?s|e?d|e|ing)$/u, ''));
    const key = `${action.attrs.assignees} ${stems}`;
    if (stems.length > 3 && seen.has(key))
      report.find('action', null, text, { key: 'import.finding.repeatedAction' });
    seen.add(key);
  }
}
