// The registers of a meeting: every action item, decision and remark, in agenda order, found where they live: inside the texts.
// Derived each time, never stored. Knows nothing of screens or formats.

import { LINE_KINDS } from '../../text/line-kinds.ts';
import { isLine, kindOf, type SimpleLine } from '../../text/line-nodes.ts';
import type {
  ActionItemNode,
  DecisionNode,
  LineNode,
  ListItem,
  MotionNode,
  ProgressNote,
  RichBlock,
  RichDoc,
  RichInline,
  TableCell,
  TableRow,
} from '../../text/rich-text.ts';
import { unmarkedText } from '../../text/scripts.ts';
import { statedWords, struckIn } from '../../text/struck.ts';
import type { ItemId } from '../ids.ts';
import type { Language } from '../language.ts';
import type { AgendaItem, Meeting, MeetingRecord } from '../meeting.ts';
import { agendaItems } from '../plan/find-item.ts';
import { type Standing, standingsOf } from '../voting/motions.ts';
import { createNumbering, isLineName, type LineNumber, lineName } from './line-numbers.ts';

export interface RegisteredAction extends LineNumber {
  readonly action: ActionItemNode;
  readonly item: ItemId;
  /** What is to be done, in one line and without its progress notes. */
  readonly text: string;
}

export interface RegisteredDecision extends LineNumber {
  readonly decision: DecisionNode | MotionNode;
  readonly item: ItemId;
  /** Of a motion, as amended. */
  readonly text: string;
}

export interface RegisteredMotion extends LineNumber, Standing<MotionNode> {
  readonly item: ItemId;
  /** As amended. */
  readonly text: string;
}

export interface RegisteredRemark extends LineNumber {
  readonly remark: SimpleLine;
  readonly item: ItemId;
  readonly text: string;
}

export interface Registers {
  readonly actions: readonly RegisteredAction[];
  /** With the carried motions, which keep their own numbers. */
  readonly decisions: readonly RegisteredDecision[];
  /** With their amendments, whatever became of them. */
  readonly motions: readonly RegisteredMotion[];
  /** The lines of all other kinds, settled ones too. */
  readonly remarks: readonly RegisteredRemark[];
}

export type RichNode = RichDoc | RichBlock | ListItem | TableRow | TableCell | ProgressNote | RichInline;

/** Items are visited in agenda order, sub-slots after the text of their round; preparation comes before minutes. */
export function collectRegisters(record: MeetingRecord): Registers {
  const actions: RegisteredAction[] = [];
  const decisions: RegisteredDecision[] = [];
  const motions: RegisteredMotion[] = [];
  const remarks: RegisteredRemark[] = [];
  const numberOf = createNumbering(record.publications, record.numbers, record.meta);

  const visit = (doc: RichDoc, item: ItemId): void => {
    const standings = motionsIn(doc);
    for (const node of linesIn(doc)) {
      const standing = node.type === 'motion' ? standings.find(({ motion }) => motion === node) : undefined;
      const text = lineText(standing?.worded ?? node, record.meta.language);
      const entry = { item, text, ...numberOf(nameOf(node)) };
      if (node.type === 'actionItem') actions.push({ action: node, ...entry });
      else if (node.type !== 'decision' && node.type !== 'motion') remarks.push({ remark: node, ...entry });
      else if (!standing || standing.isDecision) decisions.push({ decision: node, ...entry });
      if (standing) motions.push({ ...standing, ...entry });
    }
  };

  for (const item of agendaItems(record.days)) {
    visit(item.prep, item.id);
    visit(item.minutes, item.id);
  }
  return { actions, decisions, motions, remarks };
}

export function linesIn(node: RichNode, found: LineNode[] = []): readonly LineNode[] {
  if (isLine(node)) found.push(node);
  else for (const child of childrenOf(node)) linesIn(child, found);
  return found;
}

/** The motions and amendments of one text. */
export function motionsIn(doc: RichDoc): readonly Standing<MotionNode>[] {
  const motions = linesIn(doc).filter((line) => line.type === 'motion');
  return standingsOf(motions, ({ attrs }) => attrs);
}

function nameOf(node: LineNode): string {
  return lineName(LINE_KINDS[kindOf(node)].letter, node.attrs.id);
}

/** The numbers of all lines that there are, by their names, in agenda order. */
export function numbersOfLines(record: MeetingRecord): ReadonlyMap<string, LineNumber> {
  const { actions, decisions, motions, remarks } = collectRegisters(record);
  const lines: readonly (readonly [string, LineNumber])[] = [
    ...actions.map((line) => [nameOf(line.action), line] as const),
    ...decisions.map((line) => [nameOf(line.decision), line] as const),
    ...motions.map((line) => [nameOf(line.motion), line] as const),
    ...remarks.map((line) => [nameOf(line.remark), line] as const),
  ];
  return new Map(lines.filter(([name]) => isLineName(name)));
}

export function namesOfLines(record: MeetingRecord): readonly string[] {
  return [...numbersOfLines(record).keys()];
}

/**
 * The numbers items are spoken of by: `2.3` is the third item of the second day, `2.3.1` the first sub-slot of a round.
 * Breaks and the close have none. A one-day meeting counts 1, 2, 3.
 */
export function itemNumbers(record: Pick<Meeting, 'days'>): ReadonlyMap<ItemId, string> {
  const numbers = new Map<ItemId, string>();
  const count = (items: readonly AgendaItem[], prefix: string): void => {
    let last = 0;
    for (const item of items) {
      if (item.kind === 'break' || item.kind === 'close') continue;
      last += 1;
      numbers.set(item.id, `${prefix}${last}`);
      count(item.slots, `${prefix}${last}.`);
    }
  };
  record.days.forEach((day, index) => {
    const items = day.blocks.flatMap((block) => block.items);
    count(items, record.days.length === 1 ? '' : `${index + 1}.`);
  });
  return numbers;
}

/** The words alone; blocks are separated by `\n`, and a hard break is one too. `spell` writes one run of text. */
export function plainText(nodes: RichNode | readonly RichNode[], spell = unmarkedText): string {
  const list: readonly RichNode[] = isList(nodes) ? nodes : [nodes];
  let text = '';
  let afterBlock = false;
  for (const node of list) {
    const inline = node.type === 'text' || node.type === 'hardBreak';
    const own = ownText(node, spell);
    if (!inline && own === '') continue;
    if (text !== '' && (afterBlock || !inline)) text += '\n';
    text += own;
    afterBlock = !inline;
  }
  return text;
}

/** An image that nobody described says at least that it is there: a text of images is not empty. */
function ownText(node: RichNode, spell: typeof unmarkedText): string {
  switch (node.type) {
    case 'text':
      return spell(node);
    case 'hardBreak':
      return '\n';
    case 'image':
      return node.attrs.alt.trim() || 'Image';
    default:
      return plainText(childrenOf(node), spell);
  }
}

/** What a line says, in one line; of an action, without its progress notes. */
export function lineText(line: LineNode | ProgressNote, language: Language = 'en'): string {
  if (line.type !== 'actionItem') return statedWords(line.content, struckIn(language));
  const words = line.content.flatMap(({ type, content = [] }): readonly RichInline[] =>
    type === 'paragraph' ? [...content, { type: 'hardBreak' }] : [],
  );
  // Its status already says that all of it is void.
  const isVoid = line.attrs.status === 'cancelled' && statedWords(words, () => '') === '';
  return statedWords(words, isVoid ? (text) => text : struckIn(language));
}

/** The dated notes on how an action went, oldest first as written. */
export function progressNotes(action: ActionItemNode): readonly ProgressNote[] {
  return action.content.filter((part) => part.type === 'progressNote');
}

type Dated = Pick<ProgressNote['attrs'], 'date'>;

export const NOTE_KEY: RegExp = /^[\w-]{1,128}\/\d{4}-\d\d-\d\d\/\d{1,6}$/;

/** Identifies a note without its words, which may be corrected or erased: by its action item, its date and its rank on that date. */
export function noteKey(task: string, { date }: Dated, earlier: readonly Dated[]): string {
  return `${task}/${date}/${earlier.filter((each) => each.date === date).length}`;
}

/** The notes of an action item by their keys, the oldest first. */
export function keyedNotes(action: ActionItemNode): readonly (readonly [string, ProgressNote])[] {
  const notes = progressNotes(action);
  const dates = notes.map(({ attrs }) => attrs);
  return notes.map((note, i) => [noteKey(action.attrs.id, note.attrs, dates.slice(0, i)), note]);
}

function childrenOf(node: RichNode): readonly RichNode[] {
  return 'content' in node && node.content ? node.content : [];
}

function isList(nodes: RichNode | readonly RichNode[]): nodes is readonly RichNode[] {
  return Array.isArray(nodes);
}

/** The number as it stands before `title`. Without the full stop, item 4 "3 new hires" would read "4 3 new hires". */
export function numberBefore(title: string, number: string): string {
  return number !== '' && /^\s*\d/.test(title) ? `${number}.` : number;
}
