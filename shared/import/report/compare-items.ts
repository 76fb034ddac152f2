// Compares the agenda items of a result with the source: what their titles and texts still say, and where they stood.

import type { Day, RecordItem } from '../../domain/meeting.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import { readAgendaLine } from '../../grammar/agenda-line.ts';
import { findDates } from '../../grammar/dates.ts';
import type { MessageKey } from '../../i18n/message.ts';
import type { DayDraft, ItemDraft } from '../recognise/agenda/agenda-draft.ts';
import { isPlanned } from '../recognise/agenda/item-line.ts';
import { isAgendaHeading } from '../recognise/vocabulary.ts';
import { comparePresenters } from './compare-presenters.ts';
import type { FindingKind, ReportDraft } from './fidelity-report.ts';
import { linesOfItem } from './written-lines.ts';

export interface Heading {
  readonly line: number;
  readonly level: number;
  readonly text: string;
}

export interface ItemSource {
  readonly headings: readonly Heading[];
  /** Minutes have topics that their agenda lacks, and times that say when something happened. */
  readonly isMinutes: boolean;
  isPerson(name: string): boolean;
  /** Whether the user, or the importer itself, has made the item. */
  isSettled?(item: ItemDraft): boolean;
}

type Item = Omit<RecordItem, 'slots'> & { readonly draft: ItemDraft };

const AMOUNT = String.raw`\d{1,3}(?:[.,]\d)? ?(?:m|[Mm]in(?:s|ute[ns]?|utos)?|h|[Hh](?:rs?|ours?)|Std|[′'’])`;
/** Not "Rust in 5 minutes", "the 12 minutes of", "a 24 hour relay" or "£5m". */
const LENGTH = new RegExp(
  String.raw`(?<![\p{L}\d\p{Sc}./#]|\d-\d\d?-|\b(?:in|to|of|than|after|every|within|takes?|the|last|first|an?) )${AMOUNT}(?![\p{L}\d]| (?:of|from|per|ago)\b|(?<=(?:00m|our|ute)) \p{Ll})`,
  'u',
);
/** A line that says nothing but how long: "5 minutes", "Time: 10 min". */
const ONLY_LENGTH = new RegExp(
  String.raw`^(?:\p{L}[\p{L} ]{0,20}: ?)?[^\p{L}\d]{0,4}${AMOUNT}\P{L}{0,3}$`,
  'u',
);
const OPENS_WITH_LENGTH = new RegExp(String.raw`^[^\p{L}\d]{0,4}${AMOUNT}\)?(?::| [–—-]) \S`, 'u');
const CLOCK = /(?<![\d:./])(?:[01]?\d|2[0-3])(?::[0-5]\d(?![\d:])|(?:\.[0-5]\d)? ?[ap]\.?m\b)/i;
const CUT_OFF =
  / (?:the|an?|of|and|or|with|for|und|der|die|des|für|von|zu[mr]?|über|et|de|du|y|[/&])$|\([^)…]*$/;

export function compareItems(
  drafts: readonly DayDraft[],
  days: readonly Day<RecordItem>[],
  source: ItemSource,
  report: ReportDraft,
): void {
  const built = agendaItems(days);
  const items = drafts
    .flatMap(({ blocks }) => blocks.flatMap((block) => block.items))
    .flatMap((draft, i): Item[] => (built[i] && !source.isSettled?.(draft) ? [{ ...built[i], draft }] : []));
  const find = (kind: FindingKind, { draft, title }: Item, key: MessageKey): void =>
    report.find(kind, draft.line, title, { key });
  for (const item of outsideAgenda(items, source)) find('structure', item, 'import.finding.outsideAgenda');
  comparePresenters(
    items.flatMap(({ draft, presenters }) => (presenters.length > 0 ? [] : draft)),
    source.isPerson,
    report,
  );
  // Several titles of an agenda that end like "(10)" give their minutes.
  const counted = source.isMinutes ? [] : items.filter(({ title }) => /\(\d\d?\)$/.test(title));
  for (const item of items) {
    const { draft, duration } = item;
    const title = item.title.slice(0, 300).replace(/https?:\S+/g, '');
    // "Minutes of 12 May, 7pm" is about another meeting.
    const isUndated = findDates(title).length === 0;
    const hasLength = LENGTH.test(title) || (counted.length > 1 && counted.includes(item));
    if (!duration && isUndated && hasLength) find('duration', item, 'import.finding.lengthInTitle');
    else if (draft.start === null && isUndated && !source.isMinutes && CLOCK.test(title))
      find('time', item, 'import.finding.timeInTitle');
    const lines = linesOfItem(draft);
    const [next] = lines.filter(({ line }) => line > draft.line);
    const isWrapped = /^.{50,}[\p{L},]$/u.test(title) && next?.line === draft.line + 1 && next.depth === 0;
    if (CUT_OFF.test(item.title) || (isWrapped && /^\p{Ll}[^:]*$|^[^:.]{1,40}$/u.test(next.text)))
      find('structure', item, 'import.finding.cutShort');
    for (const [i, { line, text }] of lines.slice(0, duration ? 0 : 3).entries()) {
      const isCaption = i === 0 && !source.isMinutes && text.split(' ').length < 6 && LENGTH.test(text);
      if (isCaption || ONLY_LENGTH.test(text))
        report.find('duration', line, text, { key: 'import.finding.lengthInText' });
    }
    // Timed items that were taken for notes.
    const timed = (duration ? [] : lines).filter(
      ({ text }) => isPlanned(text) && (!source.isMinutes || readAgendaLine(text).duration !== ''),
    );
    const peers = lines.filter(
      ({ text, depth }) => depth === 0 && (duration || !source.isMinutes) && OPENS_WITH_LENGTH.test(text),
    );
    for (const { line, text } of timed.length > 1 ? timed : peers)
      report.find('structure', line, text, { key: 'import.finding.unreadTopic' });
  }
}

/** Items above the agenda's section and, unless they may be topics that came up, those below it. */
function outsideAgenda(items: readonly Item[], { headings, isMinutes }: ItemSource): Item[] {
  const [own, second] = headings.filter(({ text }) => isAgendaHeading(text));
  if (!own || second) return [];
  const end = headings.find(({ line, level }) => line > own.line && level <= own.level)?.line ?? Infinity;
  if (items.filter(({ draft }) => draft.line > own.line && draft.line < end).length < 2) return [];
  const isStray = ({ minutes }: Item): boolean =>
    !isMinutes && !minutes.content.some((one) => 'content' in one);
  return items.filter((item) => item.draft.line < own.line || (item.draft.line >= end && isStray(item)));
}
