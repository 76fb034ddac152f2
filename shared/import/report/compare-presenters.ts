// Finds names in or right below the title of an item that has no presenter.

import { CODE, isFullName, isPersonal, ROLE, splitNames } from '../../grammar/names.ts';
import type { ItemDraft } from '../recognise/agenda/agenda-draft.ts';
import type { ReportDraft } from './fidelity-report.ts';
import { linesOfItem, type OutlineLine } from './written-lines.ts';

/** Where a title may set its presenters apart: in brackets, behind a dash, a comma or "by", and before a colon or a dash. */
const ASIDES =
  /[([](?:name=)?([^()[\]]{2,80})[)\]]|(?: [–—|/>-]{1,2}|,|:| by| with| from| von| par| por) ([^()[\]–—,:]{2,60}?)(?= ?[([,]| [–—|-] |\.?$)|^([^:([–—]{2,40}?)(?=: | [–—-] )/g;
/** One word or two initials in the last brackets or behind the last dash, which is a nickname if other titles have one too, and it is no `REMARK`. */
const TAG =
  /(?<=[([])(?:\p{L}\p{Ll}\p{L}{0,12}|\p{Lu}{2})(?=[)\]]\W*$)|(?<= [–—-]{1,2} )\p{Lu}\p{Ll}{1,12}$/u;
const REMARK =
  /^(?:all|slides?|links?|pdf|github|issues?|draft|optional|cont\w*|vote|info\w*|discussion|decision|none|tb[acd]|new|done|open|public|private|confidential|\w{3,}(?:ed|ing|ly|[^aeiou]s))$/i;
/** Any label before a name may mean the presenter, except those of other duties. */
const LABELLED = /^(\p{L}[\p{L} ]{1,24}?)(?:(?:\(s\))? ?:|(?<=\bby)) (\S.{1,80})$/u;
const OTHER_DUTY =
  /next|week|locat|venue|place|room|member|scribe|note|minute|second|mov|propos|present$|attend|absen|apolog|regret|action|vot|favou?r|against|abst|nomin|elect|^(?:for|yes|no)$/i;
const LEADS = /present[ei]|speaker|\ble[ae]?d\b|referent|intervenant|ponente/i;
const INITIALS = /^(?!N\/A|TB[ACD]|OK|NO)\p{Lu}{2,3}(?: ?[/+&,] ?\p{Lu}{2,3})*$/u;

function isOfficer(name: string): boolean {
  const [, office = '', own = ''] = /^(.+) (\S+)$/.exec(name) ?? [];
  return ROLE.test(office) && isPersonal(own);
}

/** A handle, a full name, or a first name behind an office: "Treasurer Ann". */
const isSignature = (name: string): boolean =>
  name.startsWith('@') || isOfficer(name) || (isFullName(name) && !CODE.test(name));

/** The names, handles and initials in a text. Unless it `mayHaveMore`, none if it has other words. */
function namesIn(text: string, mayHaveMore = false): string[] {
  const { names, rest } = splitNames(text);
  const handles = rest.flatMap((one) =>
    /^[\w-]+$/.test(one) && text.includes(`@${one}`) ? `@${one}` : (INITIALS.exec(one) ?? []),
  );
  return mayHaveMore || rest.length === handles.length ? [...names, ...handles] : [];
}

export function comparePresenters(
  items: readonly ItemDraft[],
  isPerson: (name: string) => boolean,
  report: ReportDraft,
): void {
  const read = items.map((item) => {
    const title = item.title.slice(0, 300).replace(/https?:\S+/g, '');
    const asides = [...title.matchAll(ASIDES)].flatMap(([, bracket, behind, before]) =>
      namesIn(
        bracket ?? behind?.replace(/(?<=\S \p{Lu}\S+) \p{Ll}+$/u, '') ?? before ?? '',
        bracket !== undefined,
      ),
    );
    // "Ann Lee New pumps" had its name in bold.
    const [lead = ''] = /^\p{Lu}\S+ \p{Lu}\S+(?= \p{Lu})/u.exec(title) ?? [];
    if (isPerson(lead)) asides.push(lead);
    asides.push(...(/^@[\w-]+(?= )/.exec(title) ?? []));
    return { item, title, asides, tags: (title.match(TAG) ?? []).filter((tag) => !REMARK.test(tag)) };
  });
  // Capitalised words in one title may be any name. In several titles, they follow a habit of the author's.
  const isHabit = read.filter(({ asides, tags }) => tags[0] || asides.some(isSignature)).length > 1;
  const signed = read.flatMap(({ item, title, asides, tags }) => {
    const isNew = (name: string): boolean =>
      (isHabit && isSignature(name)) || (item.duration !== '' && isPersonal(name) && !REMARK.test(name));
    const found = asides.filter(
      (name) => /^@/.test(name) || isPerson(name) || (isNew(name) && !title.startsWith(name)),
    );
    const names = (found.length === 0 && isHabit ? tags : found).join(', ').replaceAll('@', '');
    // A longer list is of candidates or of those present.
    if (names === '' || asides.length > 3 || /\b(?:moved|motioned|seconded)\b/i.test(title))
      return namingLine(item, isPerson) ?? [];
    report.find('presenter', item.line, item.title, { key: 'import.finding.nameInTitle' }, names);
    return [];
  });
  // So it is with names below titles, unless their label says that they lead the item.
  for (const { line, text } of signed) {
    const isLikely = LEADS.test(LABELLED.exec(text)?.[1] ?? '') || signed.length > 1;
    report[isLikely ? 'find' : 'hint']('presenter', line, text, { key: 'import.finding.nameInText' });
  }
}

/** The line that may name an item's presenter: under a label, at the head of its text, or as initials that end it. */
function namingLine(item: ItemDraft, isPerson: (name: string) => boolean): OutlineLine | undefined {
  return linesOfItem(item).find(({ text, depth }, i, lines) => {
    const [, label = '', value = text] = LABELLED.exec(text) ?? [];
    // Further down, a speaker or a lead may be another event's.
    if (LEADS.test(label)) return (i < 3 || /^present/i.test(label)) && /^[\p{Lu}@]/u.test(value);
    if (i === lines.length - 1 && INITIALS.test(text)) return true;
    const [, bracket] = /^[([]([^()[\]]{2,80})[)\]]/.exec(value) ?? [];
    if (i > 1 || OTHER_DUTY.test(label) || isPerson(label) || (!label && (i > 0 || (depth > 0 && !bracket))))
      return false;
    const own = namesIn(bracket ?? value.slice(0, 200));
    return own.length > 0 && own.every((name) => isPerson(name) || (label !== '' && isSignature(name)));
  });
}
