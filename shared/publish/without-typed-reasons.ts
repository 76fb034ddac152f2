// Removes reasons for absence that were typed into a text: "Apologies: Ann Lee (ill)". The names stay. Part of redact.ts.

import type { MeetingRecord, Person } from '../domain/meeting.ts';
import { plainText } from '../domain/registers/registers.ts';
import { mapItems } from '../domain/versions/said.ts';
import { nameIn, splitAbsent } from '../grammar/absent-people.ts';
import { personNamed } from '../grammar/known-name.ts';
import { isFullName, isPersonal, looksLikeName } from '../grammar/names.ts';
import { anyOf, only } from '../grammar/words.ts';
import type { RichBlock, RichDoc } from '../text/rich-text.ts';
import { replaceText } from './replace-text.ts';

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

/** Returns the same record where there is nothing to remove. */
export function withoutTypedReasons(record: MeetingRecord): MeetingRecord {
  const { people } = record;
  const isKnown = (name: string): boolean => Boolean(personNamed(name, people));
  const isPerson = (name: string): boolean => isKnown(name) || isFullName(name);
  const cutEntry = (line: string): string | null => {
    const plain = spaced(line.trim());
    const name = nameOf(splitAbsent(plain, false)[0] ?? '');
    if (!isPerson(name) || !ENTRY_REST.test(plain.slice(name.length))) return null;
    return line.replace(new RegExp(UP_TO_END, 'u'), (list) => namesOnly(list, people));
  };
  let hasList = false;
  const cutLists = (text: RichDoc, title: string): RichDoc => {
    const content = cutBelowLabels(text.content, ALONE.test(title), cutEntry);
    hasList ||= content !== text.content;
    return content === text.content ? text : { ...text, content };
  };
  const listed = mapItems(record, (item) => ({
    ...item,
    prep: cutLists(item.prep, item.title),
    minutes: cutLists(item.minutes, item.title),
  }));
  const overview = record.overview && cutLists(record.overview, '');
  const cut = replaceText(hasList ? { ...listed, ...(overview && { overview }) } : record, [
    [LABELLED, (list) => namesOnly(list, people)],
    [TOLD, (words) => words.replace(TOLD, (all, told, subject) => (isPerson(subject) ? told : all))],
  ]);
  const present = replaceText(
    cut.people.map(({ remark }) => remark),
    [[WHY_LEFT, () => '']],
  );
  if (cut.people.every(({ remark }, i) => remark === present[i])) return cut;
  return { ...cut, people: cut.people.map((person, i) => ({ ...person, remark: present[i] ?? '' })) };
}

const spaced = (list: string): string => list.replace(/ ?[–—] ?/g, ' - ').replace(/\[(.*?)\]/g, '($1)');
/** "Ann Lee de baja" leaves a particle behind. */
const nameOf = (entry: string): string => nameIn(entry).replace(/(?<=\p{Lu}\S*) (?:de|del|al)$/u, '');

/** Words that do not begin with a name, as in "Apologies: none received", stay as they are. */
function namesOnly(list: string, people: readonly Person[]): string {
  const entries = splitAbsent(spaced(list), true).map((entry) => {
    const name = nameOf(entry);
    return { name, rest: entry.slice(name.length) };
  });
  const [first] = entries;
  const isName = (name: string): boolean =>
    Boolean(personNamed(name, people)) ||
    isFullName(name) ||
    ((isPersonal(name) || looksLikeName(name)) && ENTRY_REST.test(spaced(list).trim().slice(name.length)));
  // "Apologies from Ann Lee for the late report" is no absence.
  if (!first || !isName(first.name) || /^ - for the /.test(first.rest)) return list;
  if (entries.every(({ rest }) => rest === '' || OFFICE.test(rest))) return list;
  return entries.map(({ name, rest }) => (OFFICE.test(rest) ? name + rest : name)).join(', ');
}

/** A label alone in its line covers the list below it, or the lines below it up to the first that is no entry. */
function cutBelowLabels(
  blocks: readonly RichBlock[],
  startsBelow: boolean,
  cutEntry: (line: string) => string | null,
): readonly RichBlock[] {
  let isBelow = startsBelow;
  const cut = blocks.map((block): RichBlock => {
    if (block.type === 'bulletList' || block.type === 'orderedList') {
      const content = block.content.map((entry) => {
        const inner = cutBelowLabels(entry.content, isBelow, cutEntry);
        return inner === entry.content ? entry : { ...entry, content: inner };
      });
      isBelow = false;
      return content.every((entry, i) => entry === block.content[i]) ? block : { ...block, content };
    }
    if (block.type !== 'paragraph' && block.type !== 'heading') {
      isBelow = false;
      return block;
    }
    const entries = new Map<string, string>();
    for (const line of plainText(block).split('\n').filter(Boolean)) {
      const entry = isBelow ? cutEntry(line) : null;
      if (entry !== null) entries.set(line, entry);
      isBelow = entry !== null || ALONE.test(line);
    }
    return entries.size === 0 ? block : replaceText(block, [[/.+/g, (line) => entries.get(line) ?? line]]);
  });
  return cut.every((block, i) => block === blocks[i]) ? blocks : cut;
}
