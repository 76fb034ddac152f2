// Finds names that a source lists and the attendance lacks, and people in the result who are none.

import type { MeetingRecord } from '../../domain/meeting.ts';
import { isFullName, isPersonal, ORGANISATION, PARTICLES, ROLE } from '../../grammar/names.ts';
import type { ItemDraft } from '../recognise/agenda/agenda-draft.ts';
import { isPlanned } from '../recognise/agenda/item-line.ts';
import { fold } from '../recognise/label-key.ts';
import { CAME, ROSTER, STAYED_AWAY } from '../recognise/outline/non-topics.ts';
import { isQuestion, type ReportDraft, type WrittenLine } from './fidelity-report.ts';
import { isCorrected, linesOfItem, type OutlineLine, wordsOf } from './written-lines.ts';

const NOBODY =
  /^(?:none|nobody|no|n\/?a|tb[acd]|all|everyone|others?|keine?r?|niemand|aucun|ninguno|yes|x|name|etc)$/i;
/** A capitalised word behind another, or alone in its line. */
const SURNAME = /(?<=\p{Lu}[\p{L}.]{0,30} )\p{Lu}\p{Ll}+|^\p{Lu}\p{Ll}+$/gu;
const LONGEST_LIST = 200;
const HEAD_LINES = 40;

/** The pieces of a line that could be names, without what stands in brackets or after a dash. */
function namesIn(text: string): string[] {
  const pieces = text
    .slice(0, 2000)
    .replace(/\([^()]*\)|\[[ xX]?\]|<[^<>]*>|\S+@\S+|https?:\S+|^[^:,]{2,30}: (?=[^,]+,)/g, ' ')
    .split(/[,;]| (?:and|und|et|y|&) /)
    .map((piece) => piece.replace(/(?: [–—|/-]|:) .*/, '').replace(/^[^\p{L}@]+|[^\p{L}\d]+$/gu, ''))
    .filter(Boolean);
  const names = pieces.filter((piece) =>
    /^(?:@[\w-]+(?: .{0,40})?|\p{L}[\p{L}\d_.'’-]{1,24}|(?:\S+ )?\p{Lu}\S*(?: \p{Lu}\S*| \p{Ll}{2,3}(?= \p{Lu})){0,3}(?: \S*[@_\d]\S*)?)$/u.test(
      piece,
    ),
  );
  return names.length * 2 > pieces.length
    ? names.filter((name) => !NOBODY.test(name) && !ROLE.test(name))
    : [];
}

/**
 * Looks below each label that speaks of attendance, and at each run of names at the head. One finding is raised for those who
 * came, and one for those who did not.
 */
export function compareAttendance(
  { people }: MeetingRecord,
  lines: readonly OutlineLine[],
  items: readonly ItemDraft[],
  report: ReportDraft,
): void {
  const known = (...kinds: string[]): Set<string> =>
    new Set(
      people.flatMap(({ kind, name, remark, organisation, role, apology, shortName }) =>
        kinds.includes(kind) ? wordsOf([name, remark, organisation, role, apology, shortName].join(' ')) : [],
      ),
    );
  const [listed, absent] = [known('attendee', 'guest', 'absent'), known('absent')];
  const named = new Set(people.flatMap(({ name }) => wordsOf(name)));
  const attendees = people.filter(({ kind }) => kind === 'attendee').length;
  const present = attendees + people.filter(({ kind }) => kind === 'guest').length;
  const titles = new Set(items.map(({ title }) => title));
  const asked = new Set(report.finish().findings.flatMap((one) => (isQuestion(one) ? one.reason.key : [])));
  const ask = (isAbsent: boolean, found: readonly OutlineLine[]): void => {
    const key = isAbsent ? 'import.finding.unreadAbsent' : 'import.finding.unreadNames';
    if (asked.has(key) || found.length === 0 || found.some(isCorrected)) return;
    asked.add(key);
    for (const { line, text } of found) report.find('structure', line, text, { key });
  };
  const lacks = (words: Set<string>) => (name: string) => !wordsOf(name).some((word) => words.has(word));
  const isLabel = (text: string): boolean => [CAME, STAYED_AWAY, ROSTER].some((one) => one.test(fold(text)));
  const runFrom = (at: number, fits: (one: OutlineLine) => boolean): OutlineLine[] => {
    const next = lines.slice(at, at + LONGEST_LIST);
    const end = next.findIndex(
      (one) =>
        one.level > 0 ||
        one.part.kind === 'table' ||
        titles.has(one.text) ||
        one.depth < (next[0]?.depth ?? 0) ||
        !fits(one),
    );
    return next.slice(0, end < 0 ? undefined : end);
  };
  // An item for apologies names those who sent them, in whatever words.
  for (const item of items.filter(({ title }) => fold(title).search(STAYED_AWAY) === 0)) {
    const isAbsentee = (word: string): boolean => isPersonal(word) && !isLabel(word) && lacks(listed)(word);
    const own = linesOfItem(item).slice(0, 10);
    ask(
      true,
      own.filter(({ text }) => text.slice(0, 400).match(SURNAME)?.some(isAbsentee)),
    );
  }
  lines.forEach((one, at) => {
    const isHead = at < HEAD_LINES && one.line <= (items[1]?.line ?? Infinity);
    const [, label = '', count, beside = ''] =
      /^([^:]{2,100}?)(?: ?\((\d{1,3})\))? ?(?:(?::| [–—-] )(.*)|$)/.exec(one.text.slice(0, 2000)) ?? [];
    const longest = one.text.endsWith(':') ? 12 : one.depth > 0 ? 2 : 4;
    const isShort = wordsOf(label.replace(/\(.*\)/, '')).length <= longest;
    if (isShort && isLabel(label) && !label.includes(',') && (isHead || attendees < 2 || one.level > 0)) {
      const isAbsent = STAYED_AWAY.test(fold(label));
      const isList = (next: OutlineLine): boolean =>
        namesIn(next.text).length > 0 &&
        !/^[^(]*:(?: |$)/.test(next.text) &&
        !isLabel(next.text.replace(/[(,–—-].*/, '')) &&
        !/^(?:scribe|chair|agenda|minutes|notes)/i.test(next.text) &&
        (one.depth === 0 || next.depth > one.depth);
      const list = beside.trim() ? [one] : runFrom(at + 1, isList);
      const own = isAbsent && !CAME.test(fold(label)) ? absent : listed;
      const missing = list.filter((entry) => {
        const names = namesIn(entry === one ? beside : entry.text);
        // Several names may have ended up in somebody's remark.
        return names.some(lacks(own)) || (entry === one && names.filter(lacks(named)).length > 2);
      });
      // Without a list below it, the label itself is all that shows where the names are.
      const below = list.length === 0 && present === 0 && !isAbsent ? runFrom(at + 1, () => true) : [];
      const isPeopled = below.slice(0, 6).filter(({ text }) => /\p{Lu}\p{Ll}+ \p{Lu}\p{Ll}+|@\w/u.test(text));
      ask(isAbsent, isPeopled.length > 1 && one.depth === 0 ? [one] : missing);
      if (!isAbsent && present > 0 && Number(count) > present)
        report.find('structure', one.line, one.text, {
          key: 'import.finding.otherCount',
          values: { count: present },
        });
    } else if (isHead && present < 2 && !isPlanned(one.text)) {
      const isPeople = ({ text }: OutlineLine): boolean =>
        namesIn(text).some((name) => isFullName(name) || name.startsWith('@'));
      const run = runFrom(at, isPeople);
      const names = run
        .flatMap(({ text }) => namesIn(text))
        .filter((name) => isPersonal(name) || /^@/.test(name));
      if (names.filter(lacks(known('attendee', 'guest', 'absent', 'named'))).length > 2) ask(false, run);
      // "Those present were Ann Lee and Bo Ek."
      const [before = '', ...after] = fold(one.text.slice(0, 400)).split(CAME);
      const isTold =
        after.length > 0 && wordsOf(before).length < 6 && !/\b(?:to|will|must|should|please)\b/.test(before);
      const capitals =
        one.text.slice(before.length).match(/(?<=(?:,| and| und| et| y) )\p{Lu}\p{Ll}+/gu) ?? [];
      if (isTold && capitals.some(lacks(listed))) ask(false, [one]);
    }
  });
}

const NO_PERSON =
  / (?:Director|Manager|Officer|Lead|Chair|Secretary|Engineer|Consultant|Coordinator|Representatives?|Cent(?:er|re)|Institute|Labs?|Team|Group|Committee|Project|Board)$|^(?:Contact|Ask|Email|Call|Send|Check|Update|Review|Discuss|Add|Create) /;

/** "Ann spoke", unless the document writes its names in small letters. */
const endsInWord = (name: string): boolean =>
  / \p{Ll}{3,}$/u.test(name) && !PARTICLES.has(name.split(' ').at(-1) ?? '');

/** Reports a job title, an organisation or a piece of a sentence among the people. */
export function findOddNames(
  { people }: MeetingRecord,
  source: readonly WrittenLine[],
  report: ReportDraft,
): void {
  const { findings } = report.finish();
  const said = new Set(findings.flatMap(({ reason, text }) => (reason.key.endsWith('oddName') ? text : [])));
  const isCapitalised = people.filter(({ name }) => /^\p{Lu}/u.test(name)).length * 2 > people.length;
  for (const { name } of people.slice(0, 200)) {
    const isOdd =
      (!ROLE.test(name) && NO_PERSON.test(name)) ||
      ORGANISATION.test(name) ||
      NOBODY.test(name) ||
      (isCapitalised && endsInWord(name));
    if (!isOdd || said.has(name)) continue;
    const line = source.find(({ text }) => text.includes(name))?.line ?? null;
    report.find('structure', line, name, { key: 'import.finding.oddName' });
  }
}
