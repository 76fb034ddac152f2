// Compares the outline of a source with the agenda of the result: a list that is called the agenda, and items that are no topics.

import { findDates, withoutDates } from '../../grammar/dates.ts';
import type { ItemDraft } from '../recognise/agenda/agenda-draft.ts';
import { topicKey } from '../recognise/agenda/item-line.ts';
import { OTHER_MEETING } from '../recognise/dates/date-candidates.ts';
import { fold, labelKey } from '../recognise/label-key.ts';
import { namesMeeting } from '../recognise/outline/find-title.ts';
import type { PlacedPage } from '../recognise/placed-part.ts';
import { contains, textOf } from '../tree/html-text.ts';
import { linesWithin } from '../tree/lines.ts';
import type { PagePart } from '../tree/page.ts';
import { listEntries, numberedLines } from '../tree/sections.ts';
import type { ReportDraft } from './fidelity-report.ts';

const AGENDA = /\b(?:agenda|tagesordnung\w*|ordre du jour|orden del dia)\b(?!\+)/;
/** An item that deals with the agenda. */
const ABOUT_AGENDA =
  /review|bash|consent|future|addition|change|amend|accept|agree|genehmig|feststell|aproba/;
/** How many blocks may stand between a label and its list. */
const REACH = 4;

/** Reports a list that is introduced as the agenda, unless one such list has given items. */
export function findUnreadAgenda(
  { page, titleLine }: PlacedPage,
  items: readonly ItemDraft[],
  report: ReportDraft,
): void {
  const lists = page.parts.slice(0, 200).flatMap((part, i, parts) => {
    const label = part.kind === 'table' ? undefined : numberedLines(part).at(-1);
    if (!label || label.listed || label.text.length > 120) return [];
    const words = fold(label.text);
    const isLabel = part.kind === 'heading' ? part.line !== titleLine || part.level > 2 : /:$/.test(words);
    if (!isLabel || !AGENDA.test(words) || ABOUT_AGENDA.test(words) || OTHER_MEETING.test(words)) return [];
    const end = parts.findIndex((one, at) => at > i && one.kind === 'heading');
    const below = parts.slice(i + 1, end < 0 ? undefined : end);
    const entries = below.map((one) => (one.kind === 'text' ? listEntries([one]) : []));
    return [{ ...label, below, entries: entries.slice(0, REACH).flat().length > 0 ? entries.flat() : [] }];
  });
  const titles = new Set(items.map(({ title }) => topicKey(title)));
  const starts = new Set(items.map(({ line }) => line));
  const isRead = ({ line, below, entries }: (typeof lists)[number]): boolean =>
    entries.some((entry) => titles.has(topicKey(entry))) ||
    below.flatMap(numberedLines).some((one) => one.line !== line && starts.has(one.line));
  const unread = lists.some(isRead) ? undefined : lists.find(({ entries }) => entries.length > 1);
  if (unread) report.find('structure', unread.line, unread.text, { key: 'import.finding.unreadAgenda' });
}

/** Headings about the page, the call or the group, and not about this meeting's business. */
const ABOUT_PAGE = new RegExp(
  `^(?:${[
    '(?:\\S+ )?(?:links|resources|references|recordings?|transcripts?|footnotes|materials|reading)',
    '(?:(?:meeting|call|zoom|dial.?in|joining|connection|general|contact) )+(?:info\\w*|details|instructions)',
    '(?:time|date|when|where|location|place|venue|ort|zeit|datum|lieu|lugar|fecha|hora)(?:\\W+(?:and|und|et|y)?\\W*(?:time|date|when|where|location|place|venue|ort|zeit|datum|lieu|heure|lugar|fecha|hora))+',
    '(?:how to|joining) (?:join|attend|participate|the meeting|the call).*|about(?: us| this \\w+)?|contact(?: us)?|see also|licen[sc]e',
    'code of conduct|anti-?trust (?:policy|notice|statement).*|table of contents|navigation|search|share this|leave a (?:reply|comment)|related (?:posts|pages)',
  ].join('|')})$`,
);
const MONTH_AND_YEAR = /^\p{L}{3,10} (?:19|20)\d\d$/u;
const MONTH =
  /^(?:jan|f[eé][bv]|m[aä]r|a[pbv]r|ma[iy]|ju[nli]|aug|ao[uû]|ago|sep|o[ck]t|nov|d[eéi][czs]|ene)/i;

function isLinks({ notes, prep }: ItemDraft): boolean {
  const lines = linesWithin([...prep, ...notes], 0).filter(({ nodes }) => textOf(nodes) !== '');
  const linked = lines.filter(
    ({ nodes }) =>
      textOf(nodes).length < 200 &&
      (/https?:/.test(textOf(nodes)) || nodes.some((node) => contains(node, ({ tag }) => tag === 'a'))),
  );
  return lines.length > 2 && linked.length * 4 >= lines.length * 3;
}

/** Reports the items whose heading names a detail of the meeting, or opens the links at either end of a page. */
export function findFalseItems(
  parts: readonly PagePart[],
  items: readonly ItemDraft[],
  report: ReportDraft,
): void {
  const headings = new Set(parts.flatMap((part) => (part.kind === 'heading' ? part.line : [])));
  const said = new Set(
    report.finish().findings.flatMap(({ reason, line }) => (/oddTopic|outside/.test(reason.key) ? line : [])),
  );
  const numbered = new Set(
    parts.flatMap((part) => ('text' in part && /^\d+[.)]/.test(part.text) ? part.line : [])),
  );
  const open = items.filter(({ line }) => headings.has(line) && !numbered.has(line) && !said.has(line));
  const [links, more] = items.slice(0, 200).filter(isLinks);
  for (const item of open) {
    if (item.duration !== '' || item.start !== null || item.presenters.length > 0) continue;
    const title = item.title.slice(0, 200);
    const isDate =
      (findDates(title).length > 0 &&
        !/\p{L}{4}/u.test(withoutDates(title).replace(/\p{L}+(?:day|tag)\b/u, ''))) ||
      (MONTH_AND_YEAR.test(title) && MONTH.test(title));
    const isMargin = item === links && !more && (item === items[0] || item === items.at(-1));
    const isSubtitle =
      item === items[0] &&
      namesMeeting(title) &&
      findDates(title).some(({ year }) => year) &&
      !/^minutes/i.test(title);
    if (
      isDate ||
      ((isMargin || isSubtitle) && !OTHER_MEETING.test(title)) ||
      /^https?:\S+$/.test(title) ||
      ABOUT_PAGE.test(labelKey(title))
    )
      report.find('structure', item.line, item.title, { key: 'import.finding.notATopic' });
  }
}
