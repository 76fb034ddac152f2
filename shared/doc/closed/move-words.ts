// The steps that take a closed item's words from one document to another: read, copy, blank, erase. Each can be repeated.

import * as Y from 'yjs';
import { hadEarlierValue, writerOf } from '../../crdt/internals.ts';
import { isDerivedClient, SEED } from '../../crdt/ranks.ts';
import { CLOSED_TITLES, isClosedTitle } from '../../domain/closed/closed-title.ts';
import { type ItemWords, isBlankBlock, NO_WORDS, type Words, wordsOf } from '../../domain/closed/words.ts';
import { labelText } from '../../domain/disputes.ts';
import { filesInTexts } from '../../domain/files/text-files.ts';
import type { ItemId } from '../../domain/ids.ts';
import type { Language } from '../../domain/language.ts';
import type { Comment, MeetingRecord, Publication } from '../../domain/meeting.ts';
import { formatEstimate, parseEstimate } from '../../domain/plan/estimate.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import { plainText } from '../../domain/registers/registers.ts';
import { thaw } from '../../domain/versions/frozen.ts';
import { passagesIn } from '../../domain/versions/passages.ts';
import { conflictsIn } from '../../text/crdt/conflicts.ts';
import { LOST, type SharedText, type Strand } from '../../text/crdt/model.ts';
import { readRichText } from '../../text/crdt/read/read-rich-text.ts';
import { indexOf, layoutOf } from '../../text/crdt/read/text-index.ts';
import { hideChars } from '../../text/crdt/write/deletions.ts';
import { removeLines } from '../../text/crdt/write/edit-lines.ts';
import { draftsOf } from '../../text/crdt/write/write-rich-text.ts';
import { writing } from '../../text/crdt/write/writing.ts';
import { sameValue } from '../../text/flatten.ts';
import {
  EMPTY_RICH_DOC,
  type RichBlock,
  type RichDoc,
  type RichInline,
  type RichMark,
} from '../../text/rich-text.ts';
import { joinTexts } from '../../text/rich-text-check.ts';
import { DISPUTED, textOf } from '../../text/runs.ts';
import { writeComment } from '../comments/write-comment.ts';
import { addEntity, lastKey, membersOf, patchEntity, setMembers } from '../entity.ts';
import { writeUpdates } from '../follow-up/updates.ts';
import { lateSentences, movingLines, noteDestination, textsListedUnder } from '../moved-lines.ts';
import { readClaims } from '../people/read-claims.ts';
import { readLines } from '../read-minutes.ts';
import { readRecord, readRecordToMove } from '../record.ts';
import { isRemoved, markRemoved } from '../removal.ts';
import { readMeta } from '../rows.ts';
import { type Entity, type EntityRoot, entityOf } from '../schema.ts';
import { itemText, proposalNotes, writeRichText } from '../texts.ts';
import { clearTicketCache } from '../ticket-cache.ts';
import { fieldOf, setField, writerOfField } from '../values.ts';
import { readWriters } from '../writers.ts';
import { originOf } from './closed-items.ts';
import { noteCopiedLines, type Source, updateCopies } from './copied-lines.ts';
import { noteBlanked, partsOfStrand } from './erase-moved.ts';

const TEXTS = ['prep', 'minutes'] as const;
const SETS = ['tickets', 'presenters'] as const;
const TYPED = ['title', 'presenterNote', 'cancelled', 'duration'] as const;

const paragraph = (text: string): RichBlock => ({ type: 'paragraph', content: [{ type: 'text', text }] });
const linesOf = (text: SharedText | null) => (text?.length ? layoutOf(text).lines : []);
const plainLines = ({ content }: RichDoc): readonly string[] =>
  draftsOf(content).map(({ runs }) => textOf(runs));

/**
 * A record has only one side of a conflict, so the others follow as lines of their own. Words that were typed into a line
 * after it had moved are in conflict only with its erased rest, which is no dispute.
 */
function withRivals(doc: Y.Doc, content: RichDoc, text: SharedText | null): RichDoc {
  const rivals = linesOf(text).flatMap((line) =>
    conflictsIn(doc, line)
      .flatMap(({ kind, readings }) => readings.map(({ chars }) => ({ kind, words: textOf(chars) })))
      .flatMap(({ kind, words }) => (kind === 'deleted-line' && words.includes(LOST) ? [] : words))
      .map((words) => words.replaceAll(LOST, '').trim())
      .filter((words) => !textOf(line.spans).includes(words)),
  );
  if (rivals.length === 0) return undisputed(content);
  const labelled = labelText(content, readMeta(doc).language ?? 'en');
  return { ...labelled, content: [...labelled.content, ...rivals.map(paragraph)] };
}

function undisputed<T extends object>(node: T): T {
  const { content, marks, ...rest } = node as { content?: RichInline[]; marks?: RichMark[] };
  const kept = marks?.filter(({ type }) => type !== DISPUTED) ?? [];
  return {
    ...rest,
    ...(content && { content: joinTexts(content.map(undisputed)) }),
    ...(kept.length > 0 && { marks: kept }),
  } as T;
}

export function readWords(doc: Y.Doc, covered: readonly ItemId[]): Words {
  const words = wordsOf(readRecordToMove(doc, covered), covered);
  const claimed = Object.values(readClaims(doc)).map(({ person }) => person);
  return {
    ...words,
    items: words.items.map((item) => ({
      ...item,
      prep: withRivals(doc, item.prep, itemText(doc, item.id, 'prep')),
      minutes: withRivals(doc, item.minutes, itemText(doc, item.id, 'minutes')),
    })),
    proposals: words.proposals.map((each) => ({
      ...each,
      notes: withRivals(doc, each.notes, proposalNotes(doc, each.id)),
    })),
    people: words.people.filter(({ id }) => !claimed.includes(id)),
  };
}

/** A moved line of a session as words of the item that it came from, with what it refers to. `null` if it is gone. */
export function readMovedLine(
  doc: Y.Doc,
  item: ItemId,
  field: Source['field'],
  segment: string,
): Words | null {
  const [text, id] = [itemText(doc, item, field), originOf(doc, segment)];
  const at = text?.length ? layoutOf(text).lineOf.get(segment) : undefined;
  if (!text || !id || at === undefined) return null;
  const content = undisputed(readLines(text, (line) => line === at));
  const isSaid = (part: string): boolean => JSON.stringify(content).includes(`"${part}"`);
  const { attachments, people, updates = [] } = readRecord(doc);
  const blank = { title: '', presenters: [], presenterNote: '', duration: '', cancelled: null, tickets: [] };
  return {
    ...NO_WORDS,
    items: [{ id, ...blank, prep: EMPTY_RICH_DOC, minutes: EMPTY_RICH_DOC, [field]: content }],
    attachments: attachments.flatMap(({ confidential: _, ...file }) =>
      isSaid(file.id) ? { ...file, item: id } : [],
    ),
    people: people.filter((person) => isSaid(person.id)),
    updates: updates.filter(({ task }) => isSaid(task)),
  };
}

/** How the words of a move relate to what the target has. */
export interface Copying {
  /** The words that an outdated attempt has copied. */
  readonly earlier?: Words | undefined;
  /** The minutes were written before the session began. They follow those that have moved, and precede those typed there. */
  readonly isOlder?: boolean;
  /** The lines that the words were read from. */
  readonly sources?: readonly Source[];
}

/** The index of the block after the last one that a move has brought. */
function afterMoved(text: SharedText): number {
  const last = linesOf(text).findLastIndex(({ spans }) =>
    spans.some(({ client }) => isDerivedClient(client)),
  );
  return last < 0 ? 0 : (layoutOf(text).paths[last]?.[0] ?? 0) + 1;
}

/** `earlier` is an outdated copy of the blocks, which they replace if the text says nothing else. */
function copyText(
  text: SharedText | null,
  blocks: readonly RichBlock[],
  earlier: RichDoc | undefined,
  { isOlder = false, sources = [] }: Omit<Copying, 'earlier'>,
): void {
  if (!text || blocks.every(isBlankBlock)) return;
  const isCopy = (block: RichBlock): boolean =>
    isBlankBlock(block) || [...blocks, ...(earlier?.content ?? [])].some((each) => sameValue(each, block));
  const isReplaced = earlier !== undefined && text.length > 0 && readRichText(text).doc.content.every(isCopy);
  const [rest, fresh] = isReplaced ? [blocks, sources] : updateCopies(text, blocks, sources);
  if (isReplaced) writeRichText(text, { type: 'doc', content: blocks });
  else append(text, rest, isOlder);
  noteCopiedLines(text, fresh);
}

/** Appends the blocks that the text lacks. They keep their ids, so an action item stays the same one. */
function append(text: SharedText | null, blocks: readonly RichBlock[], isOlder = false): void {
  const present = text?.length ? readRichText(text).doc.content : [];
  if (!text || blocks.every(isBlankBlock)) return;
  const isReplaced = present.every(isBlankBlock);
  const idOf = (block: RichBlock): unknown => 'attrs' in block && 'id' in block.attrs && block.attrs.id;
  const added = blocks.flatMap((block) => {
    if (isBlankBlock(block) || present.some((each) => sameValue(each, block))) return [];
    // Of a line that has moved before, only the late words are left.
    const moved = present.find((each) => idOf(block) && idOf(each) === idOf(block));
    const words = plainText(block).trim();
    if (!moved) return block;
    return plainText(moved).includes(words) ? [] : paragraph(words);
  });
  const at = isOlder ? afterMoved(text) : present.length;
  const first = blocks.findIndex((block) => !isBlankBlock(block));
  const content = isReplaced ? blocks.slice(first) : present.toSpliced(at, 0, ...added);
  if (isReplaced || added.length > 0) writeRichText(text, { type: 'doc', content });
}

function copyItem(doc: Y.Doc, item: ItemWords, replaces: boolean, how: Copying): void {
  const earlier = how.earlier?.items.find(({ id }) => id === item.id);
  const entity = entityOf(doc, 'items', item.id);
  if (!entity) throw new Error('The words have no item to go to');
  const lines = TYPED.flatMap((name) => {
    const [value, present] = [item[name], fieldOf(entity, name)];
    if (!value || value === present) return [];
    if (!replaces && present) return paragraph(value);
    setField(entity, name, value);
    return [];
  });
  for (const name of SETS) setMembers(entity, name, [...membersOf(entity, name), ...item[name]]);
  for (const field of TEXTS) {
    const blocks = [...item[field].content, ...(field === 'prep' ? lines : [])];
    copyText(itemText(doc, item.id, field), blocks, earlier?.[field], {
      isOlder: field === 'minutes' && how.isOlder === true,
      sources: how.sources?.filter((each) => each.item === item.id && each.field === field) ?? [],
    });
  }
}

function lacks(doc: Y.Doc, root: EntityRoot, id: string): boolean {
  const entity = entityOf(doc, root, id);
  return !entity || isRemoved(entity);
}

function add(doc: Y.Doc, root: EntityRoot, id: string, fields: object): Entity | null {
  return lacks(doc, root, id) ? addEntity(doc, root, id, { ...fields, order: lastKey(doc, root, id) }) : null;
}

export function addPeople(doc: Y.Doc, people: Words['people']): void {
  for (const { id, name, kind } of people) add(doc, 'people', id, { name, kind });
}

/** The comment with its passage where those lines stand in `doc`. */
function placed(doc: Y.Doc, words: Words, comment: Comment): Comment {
  const { passage } = comment;
  if (!passage) return comment;
  const from = plainLines(
    words.items.find(({ id }) => id === passage.item)?.[passage.field] ?? EMPTY_RICH_DOC,
  );
  const to = linesOf(itemText(doc, passage.item, passage.field)).map(({ spans }) => textOf(spans));
  const ranges = passage.ranges.flatMap(([line, start, end]) => {
    const appended = line + to.length - from.length;
    const at = to[appended] === from[line] ? appended : to.lastIndexOf(from[line] ?? '');
    return at < 0 ? [] : [[at, start, end] as const];
  });
  return { ...comment, passage: { ...passage, ranges } };
}

/**
 * To be called in a transaction, on a document that has the items. Unless it `replaces`, a title or other field that
 * differs from the one that is there becomes a line of the preparation notes.
 */
export function copyWords(doc: Y.Doc, words: Words, replaces: boolean, how: Copying = {}): void {
  addPeople(doc, words.people);
  for (const { id, ...file } of words.attachments) {
    const item = file.item !== null && lacks(doc, 'items', file.item) ? null : file.item;
    add(doc, 'attachments', id, { ...file, item });
  }
  for (const item of words.items) copyItem(doc, item, replaces, how);
  for (const { id, notes, requestedBy, presenters, ...fields } of words.proposals) {
    const entity = add(doc, 'proposals', id, fields);
    if (entity) setMembers(entity, 'requestedBy', requestedBy);
    if (entity) setMembers(entity, 'presenters', presenters);
    const isRetitled =
      fields.title !== '' && fieldOf(entityOf(doc, 'proposals', id), 'title') !== fields.title;
    append(proposalNotes(doc, id), [...notes.content, ...(isRetitled ? [paragraph(fields.title)] : [])]);
  }
  for (const comment of words.comments)
    if (lacks(doc, 'comments', comment.id)) writeComment(doc, placed(doc, words, comment));
  writeUpdates(doc, { add: words.updates });
}

function blankItem(doc: Y.Doc, item: ItemWords): void {
  const { id, cancelled, duration } = item;
  const entity = entityOf(doc, 'items', id);
  if (!entity) return;
  const length = duration && parseEstimate(duration);
  patchEntity(entity, {
    presenterNote: '',
    ...(cancelled && { cancelled: '' }),
    ...(duration && { duration: length ? formatEstimate(length) : '' }),
  });
  // Yjs keeps the key of a deleted entry, and the members of a set are keys.
  for (const name of SETS.filter((each) => item[each].length > 0)) {
    entity.set(name, new Y.Map());
    entity.delete(SEED + name);
  }
  const own = TEXTS.map((field) => itemText(doc, id, field));
  for (const text of [...textsListedUnder(doc, id)]) {
    if (own.includes(text)) writeRichText(text, EMPTY_RICH_DOC);
    else blankStrays(doc, text, id);
  }
}

/** Removes the lines and sentences that move to `item`. A line's caret, and what is typed below it meanwhile, follow it. */
function blankStrays(doc: Y.Doc, text: SharedText, item: ItemId): void {
  const [moving, parts, lines] = [movingLines(text), lateSentences(text), linesOf(text)];
  if (![...moving.values()].includes(item)) return;
  const strays = lines.filter((_, at) => moving.get(at) === item && !parts.has(at));
  const sentences = [...parts].flatMap(([at, chars]) => (moving.get(at) === item ? chars : []));
  for (const [at, line] of lines.entries())
    if (strays.includes(line)) noteDestination(doc, line, { item, segment: '' });
    else if (!moving.has(at) || parts.has(at)) noteDestination(doc, line, null);
  const index = indexOf(text);
  const strandsOf = (all: readonly { readonly strand: string }[]): readonly Strand[] =>
    [...new Set(all.map(({ strand }) => strand))].map((id) => index.strand(id));
  noteBlanked(
    doc,
    strandsOf([...strays.flatMap(({ segments }) => segments), ...sentences]).flatMap(partsOfStrand),
  );
  if (sentences.length > 0) writing(index, strandsOf(sentences), () => hideChars(index, sentences, 'delete'));
  removeLines(text, new Set(strays.flatMap(({ segments }) => segments[0]?.id ?? [])));
}

/** To be called in a transaction. It only hides the words: an erasure has to follow. */
export function blankWords(doc: Y.Doc, covered: readonly ItemId[], words: Words, language: Language): void {
  const remove = (root: EntityRoot, parts: readonly { readonly id: string }[]): void => {
    for (const entity of parts.flatMap(({ id }) => entityOf(doc, root, id) ?? []))
      if (!isRemoved(entity)) markRemoved(entity);
  };
  const { comments, proposals, people, attachments, updates } = words;
  noteBlanked(doc, [
    ...[...comments, ...proposals, ...people, ...attachments].map(({ id }) => id),
    ...updates.map(({ task }) => task),
  ]);
  for (const item of words.items) blankItem(doc, item);
  for (const entity of covered.flatMap((id) => entityOf(doc, 'items', id) ?? []))
    if (!isClosedTitle(fieldOf(entity, 'title'))) setField(entity, 'title', CLOSED_TITLES[language]);
  remove('comments', words.comments);
  remove('proposals', words.proposals);
  remove('people', words.people);
  writeUpdates(doc, { add: [], remove: words.updates });
  // A picture that another item shows too stays for that one.
  const gone = new Set<string>([...covered, ...words.proposals.map(({ id }) => id)]);
  const shown =
    words.attachments.length > 0 ? filesInTexts(readRecord(doc), (id) => !gone.has(id)) : new Set();
  for (const file of words.attachments) {
    const entity = entityOf(doc, 'attachments', file.id);
    if (!shown.has(file.id)) remove('attachments', [file]);
    else if (entity && gone.has(file.item ?? '')) setField(entity, 'item', null);
  }
  if (words.items.length > 0) clearTicketCache(doc);
}

/** Whether the items ever had a text or a typed value, which the document's history would still hold. */
export function hadWords(doc: Y.Doc, covered: readonly ItemId[]): boolean {
  return covered.some((id) => {
    const entity = entityOf(doc, 'items', id);
    const isTyped =
      entity &&
      ['title', 'presenterNote'].some(
        (name) => hadEarlierValue(entity, name) && entity.get(name) !== undefined,
      );
    return isTyped || TEXTS.some((field) => itemText(doc, id, field)?.length);
  });
}

/** Whether a stale standing agenda has put a title under the one that is shown. */
export function hasCoveredTitle(doc: Y.Doc, covered: readonly ItemId[]): boolean {
  return covered.some((id) =>
    ['title', `${SEED}title`].some((key) => {
      const title = entityOf(doc, 'items', id)?.get(key);
      return title && !isClosedTitle(title);
    }),
  );
}

/** The users who wrote the lines that move to the items from others. */
export function writersOfStrays(doc: Y.Doc, items: readonly ItemId[]): readonly string[] {
  const writers = readWriters(doc);
  return items
    .flatMap((item) => [...textsListedUnder(doc, item)])
    .flatMap((text) =>
      [...movingLines(text)].flatMap(([line, home]) =>
        items.includes(home) ? (lateSentences(text).get(line) ?? linesOf(text)[line]?.spans ?? []) : [],
      ),
    )
    .flatMap(({ client }) => writers.get(client)?.user ?? []);
}

/** Whether the items' own minutes say anything. Withheld lines do not count. */
export function hasOwnMinutes(doc: Y.Doc, covered: readonly ItemId[]): boolean {
  return covered.some((id) => linesOf(itemText(doc, id, 'minutes')).some(({ spans }) => spans.length > 0));
}

/** The users who wrote the words. */
export function writersOfWords(doc: Y.Doc, words: Words): readonly string[] {
  const clients = [
    ...words.items.flatMap((item) => [
      ...TYPED.map((name) => item[name] && writerOfField(entityOf(doc, 'items', item.id), name)),
      ...TEXTS.flatMap((field) => linesOf(itemText(doc, item.id, field)))
        .flatMap(({ spans }) => spans)
        .map(({ client }) => client),
    ]),
    ...words.comments.map(({ id, text }) => text && writerOf(entityOf(doc, 'comments', id), 'text')),
    ...words.attachments.map(({ id }) => writerOf(entityOf(doc, 'attachments', id), 'name')),
  ];
  const writers = readWriters(doc);
  return [...new Set(clients.flatMap((client) => writers.get(Number(client))?.user ?? []))];
}

/** What a published version has of the items. */
export function passagesInVersion(publication: Publication, covered: readonly ItemId[]): readonly string[] {
  const record: MeetingRecord | undefined = thaw(publication)?.record;
  if (!record || !agendaItems(record.days).some(({ id }) => covered.includes(id))) return [];
  return [...passagesIn(wordsOf(record, covered), record.attachments).keys()];
}
