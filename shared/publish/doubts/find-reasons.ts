// Finds reasons for absence that were typed into a text: "Apologies: Ann Lee (ill)". The names are no part of them.

import { type Range, rangesOf } from '../../domain/doubts/lines.ts';
import type { MeetingRecord } from '../../domain/meeting.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import { plainText } from '../../domain/registers/registers.ts';
import { nameIn, splitAbsent } from '../../grammar/absent-people.ts';
import { personNamed } from '../../grammar/known-name.ts';
import { isFullName, isPersonal, looksLikeName } from '../../grammar/names.ts';
import { anyOf, only } from '../../grammar/words.ts';
import type { RichBlock } from '../../text/rich-text.ts';
import type { Detector } from './screen.ts';

const LABEL = [
  '(?:absent with )?apologies(?: for absence)?(?: were)?(?: received| accepted| noted)?|regrets|excused|not present',
  '(?:nicht |un)?entschuldigt(?: fehl(?:t|en))?|abwesend|(?:absente?s? )?excusée?s?|absente?s?',
  'ausentes?|excusad[oa]s?|disculpas|ausencias(?: justificadas)?',
].join('|');
const ALONE = new RegExp(String.raw`^\s*(?:${LABEL})(?: from)?\s*:?\s*$`, 'iu');
/** A list ends with its sentence, which the dot of "Dr. Lee" or "A. Lee" does not end, or before "were accepted". */
const UP_TO_END = String.raw`(?:\([^()\n]*\)|(?!(?<=[\p{L}\d]{3}|\))(?<!\b(?:Mrs|Mme|Sra|Cllr|Prof|Rev))[.!?](?:\s|$)|\.$|,? (?:which )?(?:were|was|are|be) (?:accepted|approved|noted|received)).)+`;
const LABELLED = new RegExp(
  String.raw`(?<=(?<!\p{L})(?:${LABEL})(?:\s?:| [-–—]|(?<=apologies|absence|regrets|received|accepted|noted) from:?) ) *${UP_TO_END}`,
  'gimu',
);
const BECAUSE = String.raw`(?:because|due to|owing to|wegen|aufgrund|pour cause|en raison|por|debido a)\b`;
const EXCUSES = [
  '(?:sen[td]s?|gave) (?:(?:his|her|their) )?(?:apologies|regrets)|(?:is|was) (?:absent|excused)',
  '(?:ist|war|fehlte?) entschuldigt|(?:est|était) (?:excusé|absent)e?|(?:está|estuvo) ausente|se excus[aó]',
].join('|');
/** "Ann Lee sent apologies (ill)". The groups are the subject and all up to the reason. */
const TOLD = new RegExp(
  String.raw`(?<!\S)((\p{Lu}\S{1,30}(?: \p{Lu}\S{1,30})?) (?:${EXCUSES}))(?: \([^()\n]*\)|(?:,? (?:${BECAUSE}|as s?he)| [-–—]|:) ${UP_TO_END})`,
  'gmu',
);
const APOLOGISES = [
  '(?:ha[sd] |have |also )?(?:sen[td]s?|gave|given|offer(?:s|ed)) (?:(?:his|her|their) )?(?:apologies|regrets)',
  '(?:ist|war|fehlte?) entschuldigt|(?:est|était) excusée?|se excus[aó]',
].join('|');
/** "Tom sent his apologies as his mother has died". The groups are as in `TOLD`. */
const AFTER_APOLOGIES = new RegExp(
  String.raw`(?<!\S)((\p{Lu}\S{1,30}(?: \p{Lu}\S{1,30})?) (?:${APOLOGISES})(?: for absence|(?! for absence)))(?=[ ,;:]+\S)${UP_TO_END}`,
  'gmu',
);
/** In a note beside an attendee: "left at 7 for dialysis". */
const WHY_LEFT = new RegExp(
  String.raw`(?<=\b(?:(?:left|arrived|joined|ab|bis|parti|arrivé|salió|llegó)\D{0,9}\d[\d:.h]*(?: ?[ap]m| Uhr)?|left early|late)),? (?:${BECAUSE}|for(?! (?:the )?(?:item|vote)))[^;]*`,
  'giu',
);
/** A line below the label is an entry if it has a name and then one of these, and is no sentence about something else. */
const ENTRY_REST = new RegExp(
  String.raw`^(?:$| ?\([^()]*\)(?:$|[.,;]| ${anyOf('and')} )| - |, .*[^.]$|[,;] \p{Lu}| ${BECAUSE}| (?:is|was|ist|est|está) (?:off|on|in|im|en|de|ill|sick|away|unwell|krank|malade|enferm[oa])\b)`,
  'u',
);
const OFFICE = only(String.raw` \((?:${anyOf('office')})\)`);

const SEPARATOR = new RegExp(`(?:[,;]? (?:${anyOf('and')}|&) |[,;] ?| *)$`, 'u');

type People = Parameters<typeof personNamed>[1];

/** `isWide` also finds whatever follows a named person's apologies, which versions before revision 9 printed. */
export function createReasonFinder(
  {
    people,
    days = [],
    overview,
  }: { readonly people: People } & Partial<Pick<MeetingRecord, 'days' | 'overview'>>,
  isWide = true,
): Detector {
  const isPerson = (name: string): boolean => Boolean(personNamed(name, people)) || isFullName(name);
  const isEntry = (line: string): boolean => {
    const plain = spaced(line.trim());
    const name = nameOf(splitAbsent(plain, false)[0] ?? '');
    return isPerson(name) && ENTRY_REST.test(plain.slice(name.length));
  };
  const entries = new Set([
    ...entriesBelowLabels(overview?.content ?? [], false, isEntry),
    ...agendaItems(days).flatMap(({ title, prep, minutes }) =>
      [prep, minutes].flatMap(({ content }) => entriesBelowLabels(content, ALONE.test(title), isEntry)),
    ),
  ]);
  const inList = (list: string): readonly Range[] => besideNames(list, people, isWide);
  const inEntry = (line: string): readonly Range[] => {
    const list = entries.has(line) && new RegExp(UP_TO_END, 'u').exec(line);
    return list ? inList(list[0]).map(([from, to]) => [list.index + from, list.index + to]) : [];
  };
  const after = (text: string, pattern: RegExp, isSubject: (name: string) => boolean): readonly Range[] =>
    [...text.matchAll(pattern)].flatMap(({ index, 0: all, 1: told = '', 2: subject = '' }): Range[] =>
      isSubject(subject) ? [[index + told.length, index + all.length]] : [],
    );
  // The word before a first name may be that of the sentence: "Sadly Tom sent apologies".
  const isNamed = (subject: string): boolean => isPerson(subject) || isPersonal(subject.replace(/.* /, ''));
  return ({ text, root, field, isRich }) => [
    ...(isRich && entries.size > 0 ? rangesOf(text, /.+/g, inEntry) : []),
    ...rangesOf(text, LABELLED, inList),
    ...after(text, TOLD, isPerson),
    ...(isWide ? after(text, AFTER_APOLOGIES, isNamed) : []),
    ...(root === 'people' && field === 'remark' ? rangesOf(text, WHY_LEFT) : []),
  ];
}

const spaced = (list: string): string => list.replace(/ ?[–—] ?/g, ' - ').replace(/\[(.*?)\]/g, '($1)');
/** "Ann Lee de baja" leaves a particle behind. */
const nameOf = (entry: string): string => nameIn(entry).replace(/(?<=\p{Lu}\S*) (?:de|del|al)$/u, '');

/** All that stands between the names of a list. Words that do not begin with a name, as in "Apologies: none received", are no list. */
function besideNames(list: string, people: People, isWide: boolean): readonly Range[] {
  const entries = splitAbsent(spaced(list), true).map((entry) => {
    const name = nameOf(entry);
    return { name, rest: entry.slice(name.length) };
  });
  const [first] = entries;
  const isName = (name: string): boolean =>
    Boolean(personNamed(name, people)) ||
    isFullName(name) ||
    (isWide && isPersonal(name) && /^ - (?:as|who(?:se)?|since) /.test(first?.rest ?? '')) ||
    ((isPersonal(name) || looksLikeName(name)) && ENTRY_REST.test(spaced(list).trim().slice(name.length)));
  // "Apologies from Ann Lee for the late report" is no absence.
  if (!first || !isName(first.name) || /^ - for the /.test(first.rest)) return [];
  if (entries.every(({ rest }) => rest === '' || OFFICE.test(rest))) return [];
  const ranges: Range[] = [];
  let end = 0;
  for (const { name, rest } of entries) {
    const kept = OFFICE.test(rest) && list.includes(name + rest, end) ? name + rest : name;
    const start = kept === '' ? -1 : list.indexOf(kept, end);
    if (start < 0) continue;
    ranges.push([end, end + list.slice(end, start).replace(SEPARATOR, '').length]);
    end = start + kept.length;
  }
  return [...ranges, [end, list.trimEnd().length]];
}

/** A label alone in its line covers the list below it, or the lines below it up to the first that is no entry. */
function entriesBelowLabels(
  blocks: readonly RichBlock[],
  startsBelow: boolean,
  isEntry: (line: string) => boolean,
): readonly string[] {
  let isBelow = startsBelow;
  const entries: string[] = [];
  for (const block of blocks) {
    if (block.type === 'paragraph' || block.type === 'heading') {
      for (const line of plainText(block).split('\n').filter(Boolean)) {
        const isListed: boolean = isBelow && isEntry(line);
        if (isListed) entries.push(line);
        isBelow = isListed || ALONE.test(line);
      }
      continue;
    }
    if (block.type === 'bulletList' || block.type === 'orderedList')
      for (const { content } of block.content) entries.push(...entriesBelowLabels(content, isBelow, isEntry));
    isBelow = false;
  }
  return entries;
}
