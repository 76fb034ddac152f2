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
import { linesOfParts, type OutlineLine } from './written-lines.ts';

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
/** Where a title may set its presenters apart: in brackets, behind a dash, a comma or "by", and before a colon or a dash. */
const ASIDES =
  /[([](?:name=)?([^()[\]]{2,80})[)\]]|(?: [–—|/>-]{1,2}|,|:| by| with| from| von| par| por) ([^()[\]–—,:]{2,60}?)(?= ?[([,]| [–—|-] |\.?$)|^([^:([–—]{2,40}?)(?::| [–—-]) /g;
/** Any label above a name may mean the presenter, except those of other duties. */
const LABELLED = /^(\p{L}[\p{L} ()]{1,24}?)(?: ?:|(?<=\bby)) (\S.{1,80})$/u;
const OTHER_DUTY =
  /next|week|locat|venue|place|room|member|scribe|note|minute|second|mov|propos|present$|attend|absen|apolog|regret|action|vot|favou?r|against|abst|nomin|elect|^(?:for|yes|no)$/i;
const LEADS = /present[ei]|speaker|\ble[ae]?d\b|referent|intervenant|ponente/i;
const USUAL_END =
  /next|upcoming|adjourn|clos|other business|\baob\b|action|nachste|sonstig|divers|prochain|proxim/;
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
  // Capitalised words in one title may be any name. In several titles, they follow a habit of the author's.
  const isHabit = items.filter(({ title }) => asidesOf(title).some(isSignature)).length > 1;
  const tagOf = (title: string): string | undefined =>
    [/[([](\p{Ll}{2,12}|\p{Lu}\p{Ll}\p{L}{0,12})[)\]]\W*$/u.exec(title.slice(-40))?.[1]].find(
      (tag) => tag && !REMARK.test(tag),
    );
  const isTagged = items.filter(({ title }) => tagOf(title)).length > 1;
  for (const item of items) {
    const { draft, duration, presenters } = item;
    const title = item.title.slice(0, 300).replace(/https?:\S+/g, '');
    // "Minutes of 12 May, 7pm" is about another meeting.
    const isUndated = findDates(title).length === 0;
    if (!duration && isUndated && LENGTH.test(title)) find('duration', item, 'import.finding.lengthInTitle');
    else if (draft.start === null && isUndated && !source.isMinutes && CLOCK.test(title))
      find('time', item, 'import.finding.timeInTitle');
    const lines = linesOfItem(draft);
    const [next] = lines.filter(({ line }) => line > draft.line);
    const isWrapped = /^.{50,}[\p{L},]$/u.test(title) && next?.line === draft.line + 1 && next.depth === 0;
    if (CUT_OFF.test(item.title) || (isWrapped && /^\p{Ll}[^:]*$|^[^:.]{1,40}$/u.test(next.text)))
      find('structure', item, 'import.finding.cutShort');
    const isPresenter = (name: string): boolean =>
      name.startsWith('@') ||
      source.isPerson(name) ||
      (isHabit && isSignature(name) && !title.startsWith(name)) ||
      (duration !== '' &&
        !title.startsWith(name) &&
        isPersonal(name) &&
        !CODE.test(name) &&
        !REMARK.test(name));
    const tag = isTagged && tagOf(title);
    const names = [
      asidesOf(title).filter(isPresenter),
      tag ? [tag] : [],
      title.match(/(?<=^|[/,:–—-] | by )@[\w-]+(?![\w/-])|(?<= )@[\w-]+$/g) ?? [],
    ].find(({ length }) => length > 0);
    if (presenters.length === 0 && names && !/\b(?:moved|motioned|seconded)\b/i.test(title))
      report.find(
        'presenter',
        draft.line,
        item.title,
        { key: 'import.finding.nameInTitle' },
        names.join(', ').replaceAll('@', ''),
      );
    else compareText(item, lines, source, report);
  }
}

/** What stands in brackets after a title, and is nobody. */
const REMARK =
  /^(?:all|slides?|links?|pdf|github|issues?|draft|optional|cont\w*|vote|info\w*|discussion|decision|none|tb[acd]|new|done|open|closed|public|private|confidential|\w+(?:ed|ing|ly|[^aeiou]s))$/i;

const isSignature = (name: string): boolean => name.startsWith('@') || (isFullName(name) && !CODE.test(name));

export const linesOfItem = ({ line, prep, notes }: ItemDraft): OutlineLine[] =>
  linesOfParts([{ kind: 'text', line, nodes: [...prep, ...notes] }]);

/** The names in a text that has nothing else; otherwise one name that is nobody's. */
function onlyNames(text: string): string[] {
  const { names, rest } = splitNames(text);
  const handles = rest.flatMap((one) => (text.includes(`@${one}`) ? `@${one}` : []));
  return names.length + handles.length > 0 && rest.length === handles.length ? [...names, ...handles] : [''];
}

/** What is set apart in a title and has the form of a name. */
const asidesOf = (title: string): string[] =>
  [...title.slice(0, 300).matchAll(ASIDES)].flatMap(([, bracket, behind, before]) =>
    bracket
      ? [...splitNames(bracket).names, ...(bracket.match(/(?<!\w)@\p{Ll}[\w-]*(?![\w/-])/gu) ?? [])]
      : onlyNames(behind ?? before ?? '').filter(Boolean),
  );

/** Looks in an item's text for its own duration and presenter, and for timed items that were taken for notes. */
function compareText(
  { duration, presenters }: Item,
  lines: readonly OutlineLine[],
  source: ItemSource,
  report: ReportDraft,
): void {
  for (const { line, text } of lines.slice(0, 3)) {
    if (
      !duration &&
      (ONLY_LENGTH.test(text) ||
        (text === lines[0]?.text && text.split(' ').length < 6 && LENGTH.test(text) && !source.isMinutes))
    )
      report.find('duration', line, text, { key: 'import.finding.lengthInText' });
  }
  const named = lines.find(({ text, depth }, i) => {
    const [, label = '', value = text] = LABELLED.exec(text) ?? [];
    // Further down, a speaker or a lead may be another event's.
    if (LEADS.test(label)) return (i < 3 || /^present/i.test(label)) && /^[\p{Lu}@]/u.test(value);
    if (i > (label ? 1 : 0) || OTHER_DUTY.test(label) || source.isPerson(label) || value.length > 80)
      return false;
    const isName = (name: string): boolean => source.isPerson(name) || (label !== '' && isSignature(name));
    // The first of several names is an entry of a list.
    const isAlone = label !== '' ? !LABELLED.test(lines[i + 1]?.text ?? '') || i === 0 : depth === 0;
    return isAlone && onlyNames(value.replace(/^[([](.*)[)\]]$/, '$1')).every(isName);
  });
  if (named && presenters.length === 0)
    report.find('presenter', named.line, named.text, { key: 'import.finding.nameInText' });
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
