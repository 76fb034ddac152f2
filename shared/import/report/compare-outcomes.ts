// Finds what a source labels as action items or decisions, and the result holds only as text.

import type { MeetingRecord } from '../../domain/meeting.ts';
import { collectRegisters, linesIn, plainText } from '../../domain/registers/registers.ts';
import { NO_OUTCOME } from '../../grammar/markers.ts';
import { isPersonal } from '../../grammar/names.ts';
import type { MessageKey } from '../../i18n/message.ts';
import type { RichBlock } from '../../text/rich-text.ts';
import { TASK_HEADING } from '../recognise/doubt-words.ts';
import { fold, labelKey } from '../recognise/label-key.ts';
import { columnOf, zoneOf } from '../recognise/vocabulary.ts';
import { isQuestion, type ReportDraft, type WrittenLine } from './fidelity-report.ts';
import { wordsOf } from './written-lines.ts';

/** A short label that has one of these words. */
const LABELS: readonly (readonly [MessageKey, RegExp])[] = [
  [
    'import.finding.unreadActions',
    /^(?:\S+ ){0,2}(?:action(?:s| ?items?| points?)?|a[ip]s?|to.?dos?|tasks?|(?:job|task|action) ?list|next steps?|follow.?ups?|homework|assignments|aufgaben?|a faire|taches?|tareas?|acciones)(?: ?#?\d+| (?:for|by|fur|pour|para|and|&) .*| arising)?$/,
  ],
  [
    'import.finding.unreadDecisions',
    /^(?:\S+ )?(?:decisions?|decided|resolutions?|resolved|agreed|agreements?|consensus|conclusions?|motions?|approved|votes?|voting|beschluss(?:e)?|entscheidung(?:en)?|antrag|abstimmung(?:en)?|(?:abstimmungs)ergebnis|votacion(?:es)?|acuerd(?:os?|an))(?: (?:made|taken|reached|results?|passed|carried)| ?#?[\d/-]+)?$/,
  ],
];
/** A marker anywhere in a line: in capitals, in brackets, after "#" or "@", or with a colon. */
const MARKERS: readonly (readonly [MessageKey, RegExp])[] = [
  [
    'import.finding.unreadAction',
    /\b(?<!\bto )(?:ACTION|TO-?DO)\b(?! ITEMS)|[[(#@](?:[Aa]ction|[Tt]o-?[Dd]o|AI(?=[\]:])|AP\b)(?!\w)|[^\p{L}\s] ?(?:Action(?: [Ii]tem)?|To-?[Dd]o|AI) ?:|^\[[ xX]?\] /u,
  ],
  [
    'import.finding.unreadDecision',
    /\b(?:RESOLVED|RESOLUTION|DECISION|DECIDED|AGREED|MOTION|CARRIED|BESCHLUSS)\b|[[(#](?:[Dd]ecision|[Aa]greed)\b|[^\p{L}\s] ?(?:Decision|Resolution|Resolved|Beschluss) ?:/u,
  ],
];
/** A review of earlier action items makes no new ones. */
const EARLIER = /\b(?:review\w*|previous|last|past|old|prior|open|outstanding|pending|status|no|github)\b/;
/** "For: 7", "Contre : 0" */
const TALLY = /^(?:for|in favou?r|ayes?|yes|yeas?|ja|dafur|pour|a favor)(?:[ -]\p{L}+)? ?: ?\d{1,4}\b/u;
/** "Buy posts -> Ann", but not "Home -> Meetings". */
const ARROW = /(?:->|=>|→) ?@?(\p{Lu}\p{Ll}+)(?:(?:\/|, | & )\p{Lu}\p{Ll}+){0,3}$/u;
const VOTED =
  /\b(?:voted|motions?\b|moved|seconded|carrie[ds]|unanim|favou?r(?! of)|resolved that|m\/?s\/?c\b|einstimm|mehrheitl|beschl|angenomm|adopte(?!d)|se aprueba|se acuerda)|(?:^|was |council |board |committee )resolved|^\W*(?:approved|accepted|adopted|passed)\W*$/;
const MOST_FINDINGS = 50;

function keyFor(label: string): MessageKey | undefined {
  const words = labelKey(label);
  return EARLIER.test(words) ? undefined : LABELS.find(([, pattern]) => pattern.test(words))?.[0];
}

function markerIn(text: string): MessageKey | undefined {
  const [key] = MARKERS.find(([, marker]) => marker.test(text)) ?? [];
  return key ?? (isPersonal(ARROW.exec(text)?.[1] ?? '') ? 'import.finding.unreadAction' : undefined);
}

/** The lines of a text in reading order. An action item, decision or motion is `null`. */
function flatten(blocks: readonly RichBlock[]): (string | null)[] {
  return blocks.flatMap((block): (string | null)[] => {
    if (block.type === 'bulletList' || block.type === 'orderedList')
      return block.content.flatMap(({ content }) => flatten(content));
    if (block.type === 'blockquote') return flatten(block.content);
    const isOutcome = linesIn({ type: 'doc', content: [block] }).length > 0;
    return isOutcome ? [null] : plainText(block).split('\n').filter(Boolean);
  });
}

const saysSomething = (text: string | null | undefined): boolean =>
  !!text && text.includes(' ') && !NO_OUTCOME.test(text) && !/^\W*(?:none|no)\b/i.test(text);

/** `source` gives the findings their lines. */
export function compareOutcomes(
  { days, logistics }: MeetingRecord,
  source: readonly WrittenLine[],
  isMinutes: boolean,
  report: Pick<ReportDraft, 'find' | 'finish'>,
): void {
  const { findings } = report.finish();
  const said = new Set(findings.flatMap((one) => (one.kind === 'action' && isQuestion(one) ? one.line : [])));
  let [from, count] = [0, 0];
  const starts = (at: number, text: string): boolean => source[at]?.text.includes(text.slice(0, 40)) === true;
  // A label returns in every item, so its line is told by the one below it.
  const find = (key: MessageKey, text: string, below?: string | null): void => {
    // An agenda announces decisions, and reviews action items.
    if ((!isMinutes && key !== 'import.finding.unreadAction') || count++ >= MOST_FINDINGS) return;
    const places = source.flatMap((_, i) => (i >= from && starts(i, text) ? i : []));
    const at = places.find((i) => below && starts(i + 1, below.slice(0, 12))) ?? places[0] ?? -1;
    const line = source[at]?.line ?? null;
    from = Math.max(from, at + 1);
    if (line === null || !said.has(line)) report.find('action', line, text, { key });
  };
  const texts = days.flatMap(({ blocks }) =>
    blocks.flatMap((block) =>
      block.items.map(({ title, prep, minutes }) => ({
        titles: [title, block.title],
        lines: flatten([...prep.content, ...minutes.content]),
      })),
    ),
  );
  const details = logistics.flatMap(({ value, details }) => [value, ...details.split('\n')]);
  for (const { titles, lines } of [{ titles: [], lines: details }, ...texts]) {
    const hasOutcomes = lines.includes(null);
    const title = titles.find(keyFor) ?? '';
    const titled = !hasOutcomes && lines.some(saysSomething) && keyFor(title);
    if (titled) find(titled, title, lines[0]);
    lines.forEach((text, i) => {
      if (text === null) return;
      const [, label = '', beside = ''] = /^([^:]{2,60}?)(?:(?::| [–—>-]+ ) ?(.*))?$/.exec(text) ?? [];
      const next = lines[i + 1];
      const isFilled = beside ? saysSomething(beside) : saysSomething(next) && !zoneOf(next ?? '');
      const key = isFilled && keyFor(label);
      const marked = text.split(' ').length > 3 && markerIn(text);
      // A decision's vote is written beside it.
      if (key && !(hasOutcomes && /vot|stimm|antrag|motion|approv/i.test(label))) find(key, text, next);
      else if (marked && !(hasOutcomes && /MOTION|CARRIED/.test(text))) find(marked, text);
      else if (!hasOutcomes && TALLY.test(fold(text.slice(0, 60))))
        find('import.finding.unreadDecision', text);
    });
  }
}

/** Prose that sounds like a task or a decision is only told. A label, a marker, a bare verdict, a motion or a vote is asked about. */
export function softenProse(report: ReportDraft): void {
  report.soften(({ reason: { key }, text }) => {
    const words = fold(text);
    if (markerIn(text) || keyFor(text.split(':', 1)[0] ?? '') || TASK_HEADING.test(words)) return false;
    if (key === 'import.finding.unreadAction') return !columnOf(text);
    return key === 'import.finding.unreadDecision' && !columnOf(text) && !VOTED.test(words);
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
