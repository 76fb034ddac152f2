// Reads and writes the answers, Print or Leave out, to *doubts*: passages that may be secret (publish/doubts/screen.ts). An entry
// names its words by the ids of their characters, or by their entity and field, and holds neither the words nor a hash of them.
// Answers are outside undo, the lock and the seal.

import type * as Y from 'yjs';
import { entriesOf } from '../crdt/internals.ts';
import { type Answer, asAnswers, DOUBT_KINDS, type PlacedAnswer } from '../domain/doubts/answers.ts';
import { covers, linesIn, overlaps, type Range } from '../domain/doubts/lines.ts';
import { namesWhere } from '../domain/fields/field.ts';
import { MEETING } from '../domain/fields/tables.ts';
import type { PublicationId } from '../domain/ids.ts';
import type { MeetingRecord } from '../domain/meeting.ts';
import { type CharId, type IdRange, isTuples, keyOf } from '../text/crdt/char-ids.ts';
import { findIds, idsIn } from '../text/crdt/passages.ts';
import { layoutOf } from '../text/crdt/read/text-index.ts';
import { textOf } from '../text/runs.ts';
import { MAX_ENTRIES } from './check-document.ts';
import { command } from './entity.ts';
import { requireEntries } from './limits.ts';
import { keptLateLines, withheldLines } from './moved-lines.ts';
import { ENTITY_ROOTS, entityOf, metaOf, rootOf, updatesOf, VALUE_FIELDS } from './schema.ts';
import { allTexts } from './texts.ts';
import { unreadEdits, unreadWords } from './unread-edits.ts';
import { fieldOf, layerOf } from './values.ts';

/**
 * A key is `print` or `omit`, the kind, and then either `text OWNER FIRST-CHARACTER` with the ids as its value, or
 * `field ROOT ID FIELD` with the id of the write that set the field. So of two answers that were given apart, both stay.
 */
const answersOf = (doc: Y.Doc): Y.Map<unknown> => doc.getMap('answers');

interface StoredField {
  /** `ROOT ID FIELD`. */
  readonly name: string;
  /** The whole value, and each of its lines. */
  readonly lines: readonly string[];
  /** It changes whenever the field is written. */
  readonly write: CharId;
}

function storedFields(doc: Y.Doc): readonly StoredField[] {
  const field = (name: string, map: Y.Map<unknown>, key: string, value: unknown): StoredField[] => {
    const id = entriesOf(map).get(key)?.id;
    return typeof value === 'string' && value !== '' && id
      ? [{ name, lines: [...new Set([value, ...value.split('\n')])], write: id }]
      : [];
  };
  const fieldsOf = (owner: string, entity: Y.Map<unknown> | null, names: readonly string[]): StoredField[] =>
    entity
      ? names.flatMap((name) =>
          field(`${owner} ${name}`, entity, layerOf(entity, name), fieldOf(entity, name)),
        )
      : [];
  return [
    ...fieldsOf(
      'meta -',
      metaOf(doc),
      namesWhere(MEETING, ({ typed }) => typed),
    ),
    ...ENTITY_ROOTS.filter((root) => root !== 'publications').flatMap((root) =>
      [...rootOf(doc, root).keys()].flatMap((id) =>
        fieldsOf(`${root} ${id}`, entityOf(doc, root, id), VALUE_FIELDS[root]),
      ),
    ),
    ...[...updatesOf(doc)].flatMap(([id, update]) =>
      field(`updates ${id} to`, updatesOf(doc), id, Object(update).to),
    ),
  ];
}

/** Each entry with what it says today. Print says nothing once its words have changed. What cannot be read is passed over. */
function readEntries(doc: Y.Doc): readonly (readonly [key: string, answer: Answer])[] {
  if (answersOf(doc).size === 0) return [];
  const texts = Map.groupBy(allTexts(doc), ({ id }) => id);
  const fields = new Map(storedFields(doc).map((field) => [field.name, field]));
  const entries = [...answersOf(doc)].sort(([a], [b]) => (a < b ? -1 : 1)).slice(0, MAX_ENTRIES);
  return entries.flatMap(([key, value]): (readonly [string, Answer])[] => {
    const [verdict, named, anchor, ...rest] = key.split(' ');
    const [kind, print] = [DOUBT_KINDS.find((each) => each === named), verdict === 'print'];
    if (!kind) return [];
    if (anchor === 'field') {
      const field = fields.get(rest.join(' '));
      return field && (!print || keyOf(field.write) === value)
        ? field.lines.map((line) => [key, { kind, line, print }])
        : [];
    }
    if (!isTuples(value, 3)) return [];
    return (texts.get(rest[0] ?? '') ?? []).flatMap(({ text }) => {
      if (text.length === 0) return [];
      const layout = layoutOf(text);
      const ranges = findIds(layout, value as readonly IdRange[]);
      if (print && `${idsIn(layout, ranges)}` !== `${value}`) return [];
      return ranges.map(([at, from, to]) => {
        const answer: Answer = {
          kind,
          line: textOf(layout.lines[at]?.spans ?? []),
          range: [from, to],
          print,
        };
        return [key, answer] as const;
      });
    });
  });
}

/** The words and titles that were written during a closed session that their writer could not read, each with its answer. */
function unreadAnswers(doc: Y.Doc, given: readonly Answer[]): readonly Answer[] {
  const isUnread = unreadEdits(doc);
  if (!isUnread) return [];
  const inTexts = allTexts(doc).flatMap(({ text }) => {
    if (text.length === 0) return [];
    // A late line is asked about as a whole.
    const late = new Set([...withheldLines(text).keys(), ...keptLateLines(text).keys()]);
    return layoutOf(text).lines.flatMap((line, at) =>
      (late.has(at) ? [] : unreadWords(line, isUnread)).map((range) => ({ line: textOf(line.spans), range })),
    );
  });
  const inTitles = storedFields(doc).flatMap(({ name, lines: [line = ''], write }) =>
    name.endsWith(' title') && isUnread(write) ? { line, range: rangeOf({ line }) } : [],
  );
  return [...inTexts, ...inTitles].map(({ line, range }): Answer => {
    const own = given.filter((each) => each.kind === 'unread' && each.line === line);
    const isLeftOut = own.some((each) => !each.print && overlaps(rangeOf(each), range));
    const print = !isLeftOut && own.some((each) => covers(rangeOf(each), range));
    return { kind: 'unread', line, range, print, ...(!isLeftOut && !print && { isOpen: true }) };
  });
}

/** The late lines without an answer, so that a copy can count them. */
function openLateLines(doc: Y.Doc, given: readonly Answer[]): readonly Answer[] {
  return allTexts(doc)
    .flatMap(({ text }) =>
      [...withheldLines(text).keys()].map((at) => textOf(layoutOf(text).lines[at]?.spans ?? [])),
    )
    .filter((line) => !given.some((each) => each.kind === 'late' && each.line === line))
    .map((line) => ({ kind: 'late', line, print: false, isOpen: true }));
}

const rangeOf = ({ line, range }: Pick<Answer, 'line' | 'range'>): Range => range ?? [0, line.length];

/** Reads the answers to the questions before publishing, for the lines that `record` has. */
export function readAnswers(doc: Y.Doc, record: MeetingRecord): Pick<MeetingRecord, 'answers'> {
  const given = readEntries(doc).map(([, answer]) => answer);
  const answers = [...given, ...unreadAnswers(doc, given), ...openLateLines(doc, given)];
  const lines = new Set(
    answers.length > 0 ? linesIn(record).flatMap(({ text }) => [text, ...text.split('\n')]) : [],
  );
  return asAnswers(answers.filter(({ line }) => lines.has(line)));
}

/** The answers for the words of late lines, which a record may lack. */
export function readLateAnswers(doc: Y.Doc): readonly Answer[] {
  return readEntries(doc).flatMap(([, answer]) => (answer.kind === 'late' ? answer : []));
}

/** Stores each answer for every line and field with its words, in place of earlier ones. False if the document has none of them. */
export function writeAnswers(doc: Y.Doc, answers: readonly Answer[]): boolean {
  const texts = allTexts(doc).filter(({ text }) => text.length > 0);
  const fields = storedFields(doc);
  const added = answers.flatMap((answer): (readonly [string, unknown])[] => {
    const head = `${answer.print ? 'print' : 'omit'} ${answer.kind}`;
    const inTexts = texts.flatMap(({ id, text }) =>
      layoutOf(text).lines.flatMap(({ spans }, at) => {
        const ids = textOf(spans) === answer.line ? idsIn(layoutOf(text), [[at, ...rangeOf(answer)]]) : [];
        const [client, clock = 0] = ids[0] ?? [];
        return client === undefined ? [] : [[`${head} text ${id} ${keyOf({ client, clock })}`, ids] as const];
      }),
    );
    const inFields = fields.filter(({ lines }) => lines.includes(answer.line));
    return [
      ...inTexts,
      ...inFields.map(({ name, write }) => [`${head} field ${name}`, keyOf(write)] as const),
    ];
  });
  if (added.length === 0) return false;
  requireEntries(answersOf(doc).size + added.length);
  const replaced = readEntries(doc).filter(([, old]) =>
    answers.some(
      (each) => each.kind === old.kind && each.line === old.line && overlaps(rangeOf(each), rangeOf(old)),
    ),
  );
  command(doc, () => {
    for (const [key] of replaced) answersOf(doc).delete(key);
    for (const [key, value] of added) answersOf(doc).set(key, value);
  });
  return true;
}

/** Stores all the later answers of a published version. */
export function writeVersionAnswers(
  doc: Y.Doc,
  version: PublicationId,
  answers: readonly PlacedAnswer[],
): void {
  command(doc, () => entityOf(doc, 'publications', version)?.set('answers', answers));
}
