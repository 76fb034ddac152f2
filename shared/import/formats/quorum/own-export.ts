// Quorum's own Word and PDF exports print some things twice, and decorate their lines. This turns the HTML of one back into
// plain minutes. It goes by bookmarks and styles, which outlast editing in Word.

import { ROW_BOOKMARK, rowChecksum } from '../../../domain/files/row-checksum.ts';
import { message } from '../../../i18n/message.ts';
import { createFinding, type Finding } from '../../report/fidelity-report.ts';
import { textOfHtml } from '../office-package.ts';

/** For mammoth. Link targets are listed for paper; the links themselves are in the text. */
export const OWN_STYLES: readonly string[] = [
  "p[style-name='Contents Entry'] => nav:fresh",
  "p[style-name='Link Targets'] => !",
];

export function isOwnExport(styles: string): boolean {
  return ['Contents Entry', 'Link Targets', 'Action Item'].every((name) =>
    styles.includes(`w:val="${name}"`),
  );
}

const CONTENTS = /<h2>[^<]*<\/h2>(?:<nav>.*?<\/nav>)+/s;
/** The first page's line about a table that follows the minutes: "Action items (27): see …". */
const POINTER =
  /<p><a href="#\w+">[^<]*\(\d+\)\s?: (?:see the table|siehe die Tabelle|voir le tableau|véase la tabla) (?:(?!<\/p>).)*<\/p>/g;
const LINK_NOTE = /(?<=<a href="[^#][^>]*>(?:(?!<\/a>).){1,500}<\/a>)<sup>\d{1,3}<\/sup>/g;
/** The footnote of a link's target has lost its words to `OWN_STYLES`. One that somebody added in Word has not. */
const LINK_FOOTNOTE = /<li id="footnote-(\d+)">(?:<p>)? ?<a href="#footnote-ref-\1">↑<\/a>(?:<\/p>)?<\/li>/g;
const FOOTNOTE_MARK = /<sup><a href="#footnote-(\d+)" id="footnote-ref-\1">\[\d+\]<\/a><\/sup>/g;
const ITEM_NUMBER = /<a id="item_\d+"><\/a>\d+(?= )/g;
const SUMMARY =
  /<h2><a id="(decisions|actions|questions|topics|cancelled|planned_actual|approval|amendments)"><\/a>([^<]*)<\/h2><table>(<thead>.*?<\/thead>)?(.*?)<\/table>/gs;
const CHECKSUM = new RegExp(`<a id="${ROW_BOOKMARK}([0-9a-f]+)_\\d+"></a>`, 'g');
const ACTION =
  /(<p>)?(?:<a id="\w+"><\/a>)*([☐☑☒]) (?:<a id="\w+"><\/a>)*<strong>A\d+[b-z]*<\/strong> (?:<strong>([^<]*):<\/strong> )?(.*?)(?:<\/p>|(?=<\/li>|<[uo]l>))/gs;
/** A task of an earlier meeting. It comes back as text, or it would be counted twice. */
const REVIEWED = /<a id="review_\d+"><\/a>[☐☑☒] /g;
/** The lists of earlier action items after the minutes, and the review's line about each. */
const MOVED_LISTS = [
  'Still open from earlier meetings|Aus früheren Sitzungen noch offen|Actions encore ouvertes des réunions précédentes|Tareas aún abiertas de reuniones anteriores',
  'Finished since the last meeting|Seit der letzten Sitzung abgeschlossen|Actions closes depuis la dernière réunion|Tareas cerradas desde la última reunión',
].map((titles) => ({
  pointer: new RegExp(`<p><a href="#\\w+">(?:${titles}) \\(\\d+\\)(?:(?!</p>).)*</p>`),
  section: new RegExp(`<h2>(?:<a id="\\w+"></a>)*(?:${titles})</h2>(.*?)(?=<h[1-6]>|$)`, 's'),
}));
/** The table of a list of action items, which has no minutes to repeat. */
const LIST = /(?<=<\/h2>)<table><thead>.*?<\/thead>(.*?)<\/table>/gs;

/** What follows an action's words, in the four languages. */
const FACTS = {
  carried: /^(?:carried from|übernommen aus|reprise de|procede de) (.+)$/,
  state:
    /^((?:Done|Erledigt|Terminé|Hecho|Cancelled|Gestrichen|Annulé|Cancelado|Overdue|Überfällig|En retard|Vencido)$|(?:In progress|In Arbeit|En cours|En curso)\b|(?:Deferred|Vertagt|Reporté|Aplazado)(?: |$).*)/,
  due: /^(?:due|bis|pour\sle|para\sel)\s(\d.+|\p{L}+\.?\s\d.+)$/u,
  helpers: /^(?:with|mit|avec|con) (.+)$/,
} as const;

/** Only a file that `isEditable` can have rows that were edited in its summary tables. */
export function withoutRepeats(html: string, isEditable = false): { html: string; findings: Finding[] } {
  const findings: Finding[] = [];
  const anchors = new Set([...html.matchAll(/<a id="(\w+)">/g)].map(([, id]) => id));
  const isRepeat = (row: string): boolean => anchors.has(/<a href="#(\w+)">/.exec(row)?.[1]);
  const checksums = new Set([...html.matchAll(CHECKSUM)].map(([, sum]) => sum));
  const known = new Set(isEditable && checksums.size === 0 ? wordsIn(html.replace(SUMMARY, '')) : []);
  // Up to 0.9.0, rows had no checksums: there only a word that the minutes lack shows an edit.
  const isEdited = (row: string): boolean =>
    checksums.size > 0
      ? !checksums.has(rowChecksum(textOfHtml(row.replace(/<[^>]*>/g, '')))) && cellsOf(row).length > 0
      : isEditable && isRepeat(row) && wordsIn(cellsOf(row)[1] ?? '').some((word) => !known.has(word));
  const plain = withWholeReview(withoutLinkFootnotes(html))
    .replace(CHECKSUM, '')
    .replace(CONTENTS, '')
    .replace(POINTER, '')
    .replace(LINK_NOTE, '')
    .replace(ITEM_NUMBER, '$&.')
    .replace(SUMMARY, (whole, id: string, title: string, head = '', body: string) => {
      const rows = body.match(/<tr>.*?<\/tr>/gs) ?? [];
      // A row that somebody added in Word links to nothing.
      const added = ['planned_actual', 'approval', 'amendments'].includes(id)
        ? []
        : rows.filter((row) => !isRepeat(row));
      if (added.length === rows.length) return whole;
      const reason = checksums.size > 0 ? 'import.finding.ownRows' : 'import.finding.ownSummary';
      findings.push(createFinding('furniture', null, title, message(reason)));
      // An edited row stays text, under a heading that makes it no decision or action item: its line is one already.
      const edited = rows
        .filter((row) => !added.includes(row) && isEdited(row))
        .map((row) => `<p>${cellsOf(row).join(' · ')}</p>`);
      return [
        added.length > 0 ? `<h2>${title}</h2><table>${head}${added.join('')}</table>` : '',
        edited.length > 0 ? `<h2>Word · ${title}</h2>${edited.join('')}` : '',
      ].join('');
    })
    .replace(LIST, (whole, body: string) => listedActions(body) ?? whole)
    .replace(REVIEWED, '')
    .replace(ACTION, (_, isParagraph, tick: string, who = '', rest: string) =>
      isParagraph ? `<ul><li>${actionLine(tick, who, rest)}</li></ul>` : actionLine(tick, who, rest),
    );
  return { html: plain, findings };
}

function withoutLinkFootnotes(html: string): string {
  const ids = new Set([...html.matchAll(LINK_FOOTNOTE)].map(([, id]) => id));
  return html
    .replace(FOOTNOTE_MARK, (mark, id: string) => (ids.has(id) ? '' : mark))
    .replace(LINK_FOOTNOTE, '')
    .replace(/<ol><\/ol>$/, '');
}

/** Moves the lists of earlier action items back under the review. */
function withWholeReview(html: string): string {
  return MOVED_LISTS.reduce((page, { pointer, section }) => {
    const list = pointer.test(page) ? section.exec(page)?.[1] : undefined;
    return list === undefined ? page : page.replace(section, '').replace(pointer, () => list);
  }, html);
}

/** The cells of a row that have text, without markup. */
function cellsOf(row: string): string[] {
  return row
    .split('</td>')
    .map((cell) =>
      cell
        .replace(/<\/p>|<br \/>/g, ' ')
        .replace(/<[^>]*>/g, '')
        .trim(),
    )
    .filter(Boolean);
}

function wordsIn(html: string): string[] {
  return (
    html
      .replace(/<\/(?:p|li|td|h\d)>|<br \/>/g, ' ')
      .replace(LINK_NOTE, '')
      .replace(/<[^>]*>/g, '')
      .match(/[\p{L}\p{N}]+/gu) ?? []
  );
}

interface Action {
  readonly tick: string;
  readonly who: string;
  readonly text: string;
  readonly facts: readonly [carried: string, state: string, due: string, helpers: string];
  /** The agenda item, where the line does not stand under it. */
  readonly item?: string;
}

export const isActionFact = (text: string): boolean => Object.values(FACTS).some((fact) => fact.test(text));

export function actionLine(tick: string, who: string, rest: string): string {
  const parts = rest.split(' · ');
  const [carried = '', state = '', due = '', helpers = ''] = Object.values(FACTS).map((fact) => {
    const value = parts.length > 1 ? fact.exec(parts.at(-1) ?? '')?.[1] : undefined;
    if (value !== undefined) parts.pop();
    return value;
  });
  return writeAction({ tick, who, text: parts.join(' · '), facts: [carried, state, due, helpers] });
}

/** `null` unless every row is an action item: number, words, assignees, date, state and agenda item. Up to 0.8.0, date and state shared a cell. */
function listedActions(body: string): string | null {
  const lines = (body.match(/<tr>.*?<\/tr>/gs) ?? []).map((row) => {
    const cells = [...row.matchAll(/<td>(?:<p>)?(.*?)(?:<\/p>)?<\/td>/gs)].map(([, cell = '']) => cell);
    const [number = '', words = '', people = ''] = cells;
    const [when, place] = [cells.slice(3, -1).join(' ').trim(), cells.at(-1)];
    if (![5, 6].includes(cells.length) || !/\bA\d+[b-z]*$/.test(number)) return null;
    const [text = '', title = ''] = words.split('</p><p>');
    const [who = '', helpers = ''] = people.split(/(?:^|\s|<br \/>)(?:with|mit|avec|con) /);
    const [, due = '', state = ''] =
      /^((?:\d|\p{L}+\.?\s\d).*?\d{4})?\s?(.*)/su.exec(when.replace('<br />', ' ')) ?? [];
    const [tick = ''] = /[☑☒]/.exec(number) ?? [];
    return `<li>${writeAction({ tick, who, text, facts: ['', state, due, helpers], item: `${place} ${title}`.trim() })}</li>`;
  });
  return lines.length > 0 && !lines.includes(null) ? `<ul>${lines.join('')}</ul>` : null;
}

/** In the form that any page's action items are read in. */
function writeAction({ tick, who, text, facts: [carried, state, due, helpers], item }: Action): string {
  const target = /^(?:Deferred to|Vertagt auf|Reporté à|Aplazado a) (.+)/.exec(state)?.[1];
  const isStarted = /^(?:In|En c)/.test(state);
  const note = target ? `Deferred to ${target}` : isStarted ? 'In progress' : '';
  const line = [
    who && `${asNames(who)}${helpers ? ` (with ${asNames(helpers)})` : ''}`,
    '—',
    text,
    carried && `(carried from ${carried})`,
    due && `(due ${due})`,
  ]
    .filter(Boolean)
    .join(' ');
  // A PDF's checkboxes are drawings, so only the words tell the state.
  const isDone = tick === '☑' || /^(?:Done|Erledigt|Terminé|Hecho)$/.test(state);
  const isCancelled = tick === '☒' || /^(?:Cancelled|Gestrichen|Annulé|Cancelado)$/.test(state);
  const notes = [note, item].flatMap((each) => (each ? `<li>${each}</li>` : [])).join('');
  return `${isDone ? '☑' : '☐'} ${isCancelled ? `<s>${line}</s>` : line}${notes && `<ul>${notes}</ul>`}`;
}

/** A single word counts as a name only as a mention. */
function asNames(list: string): string {
  return list.replace(/(?<=^|, )[^\s,]+(?=,|$)/g, '@$&');
}
