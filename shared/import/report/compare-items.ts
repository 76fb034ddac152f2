// Compares the agenda items of a result with the source: what their titles and texts still say, and where they stood.

import type { Day, RecordItem } from '../../domain/meeting.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import { readAgendaLine } from '../../grammar/agenda-line.ts';
import { findDates } from '../../grammar/dates.ts';
import { CODE, isFullName, isPersonal, splitNames } from '../../grammar/names.ts';
import type { MessageKey } from '../../i18n/message.ts';
import type { DayDraft, ItemDraft } from '../recognise/agenda/agenda-draft.ts';
import { isPlanned } from '../recognise/agenda/item-line.ts';
import { fold } from '../recognise/label-key.ts';
import { isAgendaHeading } from '../recognise/vocabulary.ts';
import type { FindingKind, ReportDraft } from './fidelity-report.ts';
import { linesOfParts } from './written-lines.ts';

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
const CLOCK = /(?<![\d:./])(?:[01]?\d|2[0-3])(?::[0-5]\d(?![\d:])|(?:\.[0-5]\d)? ?[ap]\.?m\b)/i;
/** Names set apart at the end of a title, before a bracket that may say more, or at its start. */
const NAMES = [
  /[([]([^()[\]]{2,80})[)\]][ .,:]*$/,
  /(?: [–—-]{1,2} |,? by )([^()–—]{2,80}?)(?: \(.*)?$/,
  /^([^:]{2,40}): /,
];
const PRESENTER =
  /^(?:presenters?|presented by|speakers?|led by|lead|referent(?:in)?|intervenant|ponente) ?: ?\p{Lu}/iu;
const USUAL_END =
  /next|upcoming|adjourn|clos|other business|\baob\b|action|nachste|sonstig|divers|prochain|proxim/;
const CUT_OFF = / (?:the|an?|of|and|or|with|[/&])$/;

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
  const named = items.filter((item) => namesIn(item.title).some((names) => names.every(isFullName)));
  // Several titles that end in a bracket with a name or a handle follow a habit of the author's.
  const signed = items.filter(({ title }) => isSigned(title));
  for (const item of items) {
    const { draft, duration, presenters } = item;
    const title = item.title.slice(0, 300).replace(/https?:\S+/g, '');
    // "Minutes of 12 May, 7pm" is about another meeting.
    const isUndated = findDates(title).length === 0;
    if (!duration && isUndated && LENGTH.test(title)) find('duration', item, 'import.finding.lengthInTitle');
    else if (draft.start === null && isUndated && !source.isMinutes && CLOCK.test(title))
      find('time', item, 'import.finding.timeInTitle');
    if (CUT_OFF.test(item.title)) find('structure', item, 'import.finding.cutShort');
    // Capitalised words in one title may be any name. Beside a duration, or in many titles, they are people.
    const isPresenter = (name: string): boolean =>
      source.isPerson(name) ||
      (isPersonal(name) && !CODE.test(name) && (duration !== '' || (named.length > 2 && isFullName(name))));
    const isNamed = namesIn(title).some((names, i) => names.every(i < 2 ? isPresenter : source.isPerson));
    if (presenters.length === 0 && (isNamed || (signed.length > 1 && isSigned(item.title))))
      find('structure', item, 'import.finding.nameInTitle');
    compareText(item, source, report);
  }
}

function isSigned(title: string): boolean {
  const [name = ''] = NAMES[0]?.exec(title.slice(0, 300))?.[1]?.split(/ ?[,/&] ?| and /) ?? [];
  return /^@[\w-]+$/.test(name) || (isFullName(name) && !CODE.test(name));
}

/** The names in each of the places of `NAMES`; a place without any has one that is nobody's. */
function namesIn(title: string): string[][] {
  return NAMES.map((pattern) => {
    const { names, rest } = splitNames(pattern.exec(title.slice(0, 300))?.[1] ?? '');
    return names.length > 0 && rest.length === 0 ? names : [''];
  });
}

/** Looks in an item's text for its own duration and presenter, and for timed items that were taken for notes. */
function compareText({ draft, duration, presenters }: Item, source: ItemSource, report: ReportDraft): void {
  const lines = linesOfParts([{ kind: 'text', line: draft.line, nodes: [...draft.prep, ...draft.notes] }]);
  for (const { line, text } of lines.slice(0, 3)) {
    if (!duration && ONLY_LENGTH.test(text))
      report.find('duration', line, text, { key: 'import.finding.lengthInText' });
  }
  // Further down, a speaker or a lead may be another event's.
  const named = lines.find(({ text }, i) => PRESENTER.test(text) && (i < 3 || /^present/i.test(text)));
  if (named && presenters.length === 0)
    report.find('structure', named.line, named.text, { key: 'import.finding.nameInText' });
  const timed = (duration ? [] : lines).filter(
    ({ text }) => isPlanned(text) && (!source.isMinutes || readAgendaLine(text).duration !== ''),
  );
  for (const { line, text } of timed.length > 1 ? timed : [])
    report.find('structure', line, text, { key: 'import.finding.unreadTopic' });
}

/**
 * Items above the agenda's section, and those below it. In minutes, these may be topics that came up, unless the agenda's own
 * items have no minutes, or one that has none is named alike.
 */
function outsideAgenda(items: readonly Item[], { headings, isMinutes }: ItemSource): Item[] {
  const [own, second] = headings.filter(({ text }) => isAgendaHeading(text));
  if (!own || second) return [];
  const end = headings.find(({ line, level }) => line > own.line && level <= own.level)?.line ?? Infinity;
  const inside = items.filter(({ draft }) => draft.line > own.line && draft.line < end);
  const bare = inside.filter(({ draft }) => draft.minutes.length === 0).slice(0, 100);
  const isAlike = ({ title }: Item): boolean => bare.some((one) => sharesWords(one.title, title));
  if (inside.length < 2) return items.filter((item) => item.draft.line >= end && isAlike(item));
  const isHeaded = headings.some(({ line }) => line > own.line && line < end);
  const isUnminuted = !isHeaded && inside.every(({ draft }) => draft.minutes.length === 0);
  const isStray = (item: Item): boolean =>
    isMinutes
      ? isAlike(item) || (isUnminuted && !USUAL_END.test(fold(item.title)))
      : !item.minutes.content.some((one) => 'content' in one);
  return items.filter((item) => item.draft.line < own.line || (item.draft.line >= end && isStray(item)));
}

/** Whether one title has all the longer words of the other. */
function sharesWords(one: string, other: string): boolean {
  const [few = [], many = []] = [one, other]
    .map(
      (title): string[] =>
        fold(title.slice(0, 200).replace(/\(.*/, '')).match(/(?<!\p{L})\p{L}{4,5}/gu) ?? [],
    )
    .sort((a, b) => a.length - b.length);
  return few.length > 0 && few.every((word) => many.includes(word));
}
