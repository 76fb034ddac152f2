// Finds names in or right below the title of an item that has no presenter.

import { CODE, isFullName, isPersonal, splitNames } from '../../grammar/names.ts';
import type { ItemDraft } from '../recognise/agenda/agenda-draft.ts';
import type { ReportDraft } from './fidelity-report.ts';
import { linesOfItem } from './written-lines.ts';

/** Where a title may set its presenters apart: in brackets, behind a dash, a comma or "by", and before a colon or a dash. */
const ASIDES =
  /[([](?:name=)?([^()[\]]{2,80})[)\]]|(?: [–—|/>-]{1,2}|,|:| by| with| from| von| par| por) ([^()[\]–—,:]{2,60}?)(?= ?[([,]| [–—|-] |\.?$)|^([^:([–—]{2,40}?)(?::| [–—-]) /g;
/** One word in the last brackets or behind the last dash, which is a nickname if other titles have one too, and it is no `REMARK`. */
const TAG = /(?<=[([])\p{L}\p{Ll}\p{L}{0,12}(?=[)\]]\W*$)|(?<= [–—-]{1,2} )\p{Lu}\p{Ll}{1,12}$/u;
const REMARK =
  /^(?:all|slides?|links?|pdf|github|issues?|draft|optional|cont\w*|vote|info\w*|discussion|decision|none|tb[acd]|new|done|open|public|private|confidential|\w{3,}(?:ed|ing|ly|[^aeiou]s))$/i;
/** Any label before a name may mean the presenter, except those of other duties. */
const LABELLED = /^(\p{L}[\p{L} ]{1,24}?)(?:(?:\(s\))? ?:|(?<=\bby)) (\S.{1,80})$/u;
const OTHER_DUTY =
  /next|week|locat|venue|place|room|member|scribe|note|minute|second|mov|propos|present$|attend|absen|apolog|regret|action|vot|favou?r|against|abst|nomin|elect|^(?:for|yes|no)$/i;
const LEADS = /present[ei]|speaker|\ble[ae]?d\b|referent|intervenant|ponente/i;

const isSignature = (name: string): boolean => name.startsWith('@') || (isFullName(name) && !CODE.test(name));

/** The names and handles in a text. Unless it `mayHaveMore`, none if it has other words. */
function namesIn(text: string, mayHaveMore = false): string[] {
  const { names, rest } = splitNames(text);
  const handles = rest.flatMap((one) => (/^[\w-]+$/.test(one) && text.includes(`@${one}`) ? `@${one}` : []));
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
  for (const { item, title, asides, tags } of read) {
    const isNew = (name: string): boolean =>
      (isHabit && isSignature(name)) || (item.duration !== '' && isPersonal(name) && !REMARK.test(name));
    const found = asides.filter(
      (name) => /^@/.test(name) || isPerson(name) || (isNew(name) && !title.startsWith(name)),
    );
    const names = (found.length === 0 && isHabit ? tags : found).join(', ').replaceAll('@', '');
    const isInTitle = names !== '' && !/\b(?:moved|motioned|seconded)\b/i.test(title);
    const below = isInTitle
      ? undefined
      : linesOfItem(item).find(({ text, depth }, i) => {
          const [, label = '', value = text] = LABELLED.exec(text) ?? [];
          // Further down, a speaker or a lead may be another event's.
          if (LEADS.test(label)) return (i < 3 || /^present/i.test(label)) && /^[\p{Lu}@]/u.test(value);
          if (i > 1 || OTHER_DUTY.test(label) || isPerson(label) || (!label && (i > 0 || depth > 0)))
            return false;
          const own = namesIn(value.slice(0, 200).replace(/^[([](.*)[)\]]$/, '$1'));
          return own.length > 0 && own.every((name) => isPerson(name) || (label !== '' && isSignature(name)));
        });
    if (isInTitle)
      report.find('presenter', item.line, item.title, { key: 'import.finding.nameInTitle' }, names);
    if (below) report.find('presenter', below.line, below.text, { key: 'import.finding.nameInText' });
  }
}
