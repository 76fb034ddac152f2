// What a meeting says, cut into the passages that search finds and leads to. Kept as a cache, derived from the meeting.
// An action item or decision is a passage of its own and no part of the text it stands in: nothing is found twice.

import { LINE_KINDS } from '../../text/line-kinds.ts';
import { chosenIn, isLine } from '../../text/line-nodes.ts';
import { mapBlocks } from '../../text/map-blocks.ts';
import type { ActionItemNode, RichBlock, RichDoc } from '../../text/rich-text.ts';
import { struckIn } from '../../text/struck.ts';
import { textLines } from '../../text/text-lines.ts';
import { FIXED_WORDING } from '../../text/wording.ts';
import { commentsOn } from '../comments/threads.ts';
import { namesWhere, valueIn } from '../fields/field.ts';
import { TABLES } from '../fields/tables.ts';
import { isTranscript, type TranscriptSpan, transcriptSpans } from '../files/transcript.ts';
import type { ItemId, PersonId, ProposalId } from '../ids.ts';
import { inLanguage, type Language } from '../language.ts';
import type { MeetingRecord, Person, RecordItem, RecordProposal } from '../meeting.ts';
import { numberText } from '../registers/line-numbers.ts';
import { collectRegisters, lineText, motionsIn, plainText, progressNotes } from '../registers/registers.ts';
import { datesOfItems, datesOfMeeting, statedIn } from '../run/held-dates.ts';
import type { CalendarDate } from '../time.ts';
import { motionFacts, motionWords } from '../voting/motion-words.ts';

export const PASSAGE_KINDS = [
  'overview',
  'item',
  'decision',
  'action',
  'minutes',
  'preparation',
  'proposal',
  'file',
  'transcript',
  'people',
  'plan',
] as const;
/** `plan` is what belongs to no item: names of days and blocks, ways to join, next meetings. */
export type PassageKind = (typeof PASSAGE_KINDS)[number];

export interface Passage {
  readonly kind: PassageKind;
  /** Where it leads; `null` is the meeting as a whole. */
  readonly item: ItemId | null;
  readonly proposal: ProposalId | null;
  /** Of the item or proposal; '' for what belongs to none. */
  readonly title: string;
  /** One line for each line of the text; '' where only the title says something. */
  readonly text: string;
  /** Of its day, as held; `null` for what belongs to no day. */
  readonly date: CalendarDate | null;
  /** Names of those it concerns: who presents, asked for it, or has to do it. */
  readonly people: readonly string[];
  /** As written in the plan: "ARCH-118", an address. */
  readonly tickets: readonly string[];
  /** The status of an action item, a decided proposal or a cancelled item; otherwise ''. */
  readonly outcome: ActionItemNode['attrs']['status'] | RecordProposal['state'] | '';
  /** The id of an action item, by which its updates are found. */
  readonly action?: string;
  /** The id of the update, if the passage is a note on that action item. */
  readonly update?: string;
  /** The number of an action item or decision, such as "A2". */
  readonly label?: string;
  /** The day that an action item is cited with, as in "8 Jan A2". */
  readonly citedOn?: CalendarDate | null;
  /** Other names of its people, which also find it. */
  readonly otherNames?: readonly string[];
  /** Of an open action item. */
  readonly due?: CalendarDate;
  /** On the passage of a transcript's file: what the search needs to read and split it. */
  readonly transcript?: { readonly sha256: string; readonly spans: readonly TranscriptSpan[] };
}

type Part = Partial<Passage> & Pick<Passage, 'kind'>;

const BLANK = {
  item: null,
  proposal: null,
  title: '',
  text: '',
  date: null,
  people: [],
  tickets: [],
  outcome: '',
} as const;

/** What texts said when they were last asked, with the language and names of that time: most do not change from one time to the next. */
const wordsIn = new WeakMap<RichDoc, { readonly key: string; readonly words: string }>();

/** The overview, the items in agenda order, then what else belongs to no item. Passages that say nothing are left out. */
export function passagesOf(record: MeetingRecord): readonly Passage[] {
  const names = new Map(record.people.map(({ id, name }) => [id, name]));
  const namesOf = (people: readonly PersonId[]) => people.flatMap((id) => names.get(id) || []);
  const language = record.meta.language ?? 'en';
  const key = JSON.stringify([language, ...names]);
  const nameOf = (id: PersonId): string => names.get(id) ?? '';
  const voteOf = (line: RichBlock, wording: string): string => {
    const facts =
      line.type === 'motion' && motionFacts(motionWords(line.attrs, language, nameOf, wording, true));
    return facts ? ` · ${facts}` : '';
  };
  const words = (doc: RichDoc) => {
    const last = wordsIn.get(doc);
    if (last?.key === key) return last.words;
    const undecided = new Map<RichBlock, string>(
      motionsIn(doc).flatMap(({ motion, worded, isDecision }) =>
        isDecision ? [] : [[motion, voteOf(motion, plainText(worded))]],
      ),
    );
    const text = textLines(
      mapBlocks(doc, (block) =>
        block.type === 'motion' && undecided.has(block)
          ? {
              type: 'paragraph',
              content: [...(block.content ?? []), { type: 'text', text: undecided.get(block) ?? '' }],
            }
          : said(block, language),
      ),
      nameOf,
      { ...FIXED_WORDING, struck: struckIn(language) },
    );
    const words = text.map((line) => line.words).join('\n');
    wordsIn.set(doc, { key, words });
    return words;
  };
  const { actions, decisions } = collectRegisters(record);
  const dates = datesOfItems(record);
  const meetingDates = datesOfMeeting(record);

  const ofItem = (item: RecordItem): readonly Part[] => {
    const { id, title, tickets, cancelled } = item;
    const dateIn = (line?: string): CalendarDate | null => {
      const date = dates.get(id)?.(line);
      return date ? statedIn(meetingDates, date) : null;
    };
    const at = { item: id, title, date: dateIn(), people: namesOf(item.presenters) };
    const outcome = cancelled === null ? '' : 'cancelled';
    const text = searched('items', item, 'title').join('\n');
    return [
      { kind: 'item', ...at, text, tickets, outcome },
      { kind: 'preparation', ...at, text: words(item.prep) },
      { kind: 'minutes', ...at, text: words(item.minutes) },
      ...(record.reviewNotes ?? [])
        .filter((note) => note.item === id)
        .map((note): Part => ({ kind: 'minutes', ...at, text: words(note.text) })),
      ...decisions
        .filter((entry) => entry.item === id)
        .map(
          (entry): Part => ({
            kind: 'decision',
            label: LINE_KINDS[entry.decision.type].letter + numberText(entry),
            ...at,
            date: dateIn(entry.decision.attrs.id),
            text: entry.text + voteOf(entry.decision, entry.text),
          }),
        ),
      ...actions
        .filter((entry) => entry.item === id)
        .map(({ action }): Part => {
          const people = namesOf([...action.attrs.assignees, ...action.attrs.helpers]);
          return {
            kind: 'action',
            ...at,
            date: dateIn(action.attrs.id),
            people,
            text: actionWords(action, language),
            action: action.attrs.id,
            ...actionState(action.attrs),
          };
        }),
      ...item.slots.flatMap(ofItem),
    ];
  };
  const ofProposal = (proposal: RecordProposal): Part => {
    const { id, item, title, state, requestedBy, presenters } = proposal;
    const comments = commentsOn(record, id);
    const text = [
      words(proposal.notes),
      ...searched('proposals', proposal, 'title'),
      ...comments.map(({ by, text }) => `${by}: ${text}`),
    ];
    const outcome = state === 'open' ? '' : state;
    const people = namesOf([...new Set([...requestedBy, ...presenters])]);
    return {
      kind: 'proposal',
      item,
      proposal: id,
      title,
      text: text.filter(Boolean).join('\n'),
      people,
      outcome,
    };
  };
  const parts: readonly Part[] = [
    { kind: 'overview', text: record.overview ? words(record.overview) : '' },
    ...record.days.flatMap(({ blocks }) => blocks.flatMap(({ items }) => items.flatMap(ofItem))),
    ...(record.updates ?? []).flatMap(({ id, field, to, date, by, task }): readonly Part[] =>
      field === 'note'
        ? [
            {
              kind: 'action',
              text: to,
              action: task,
              update: id,
              date,
              people: by ? [by] : [],
              item: actions.find(({ action }) => action.attrs.id === task)?.item ?? null,
            },
          ]
        : [],
    ),
    ...record.proposals.map(ofProposal),
    ...record.attachments.map((file): Part => {
      const { item, name, label, author, sha256 } = file;
      return {
        ...(sha256 !== null &&
          isTranscript(file) && { transcript: { sha256, spans: transcriptSpans(record, file) } }),
        kind: 'file',
        item,
        title: label || name,
        text: searched('attachments', file, label ? 'label' : 'name', 'author').join('\n'),
        people: author ? [author] : [],
      };
    }),
    { kind: 'people', text: record.people.map(personLine).filter(Boolean).join('\n') },
    { kind: 'plan', text: planWords(record) },
  ];
  // A list of action items has no agenda or people of its own.
  return parts
    .filter(({ kind }) => record.meta.kind !== 'tasks' || kind === 'action')
    .map((part) => ({ ...BLANK, ...part }))
    .filter(saysSomething);
}

function saysSomething({ kind, title, text }: Passage): boolean {
  const hasTitle = kind === 'item' || kind === 'proposal' || kind === 'file';
  return text !== '' || (hasTitle && title !== '');
}

/** The block without action items and decisions, and without the labels that `textLines` would add. */
function said(block: RichBlock, language: Language): RichBlock {
  if (block.type === 'actionItem' || block.type === 'decision' || block.type === 'motion')
    return { type: 'paragraph' };
  if (block.type === 'image')
    return { type: 'paragraph', content: [{ type: 'text', text: block.attrs.alt }] };
  if (!isLine(block)) return block;
  // A tick is no word, but a choice such as a result is.
  const chosen = chosenIn(block).flatMap(({ value, words }) =>
    value === true ? [] : inLanguage(words, language),
  );
  return {
    type: 'paragraph',
    content: [...(block.content ?? []), { type: 'text', text: ` ${chosen.join(' ')}` }],
  };
}

function actionWords(action: ActionItemNode, language: Language): string {
  return [action, ...progressNotes(action)]
    .map((part) => lineText(part, language))
    .filter(Boolean)
    .join('\n');
}

export function actionState({
  status,
  due,
}: Pick<ActionItemNode['attrs'], 'status' | 'due'>): Pick<Passage, 'outcome' | 'due'> {
  return { outcome: status, ...(status === 'open' && due && { due }) };
}

/** The texts of an entity's searched fields, `except` those that the index holds elsewhere. */
function searched(root: keyof typeof TABLES, entity: object, ...except: string[]): readonly string[] {
  const names = namesWhere(TABLES[root], (field) => field.searched).filter((name) => !except.includes(name));
  return names.flatMap((name) => valueIn(entity, name) || []).map(String);
}

/** A tab ends the name, which the search's Person filter lists. */
function personLine(person: Person): string {
  const details = searched('people', person, 'name').join(', ').replaceAll('\n', ' ');
  return details ? `${person.name}\t(${details})` : person.name;
}

function planWords({ meta, days, logistics, next }: MeetingRecord): string {
  return [
    ...searched('meta', meta, 'title', 'series'),
    ...days.flatMap((day) =>
      searched('days', day).concat(...day.blocks.map((each) => searched('blocks', each))),
    ),
    ...logistics.map((way) => searched('logistics', way).join(', ')),
    ...next.map((meeting) => searched('next', meeting).join(', ')),
  ]
    .filter(Boolean)
    .join('\n');
}
