// What is the same for whatever is pasted into a meeting: limits, its people behind the names, what was not understood.

import { fail, ok, type Result } from '../../base/result.ts';
import type { NewId } from '../../domain/ids.ts';
import type { Person } from '../../domain/meeting.ts';
import { foldName } from '../../domain/people/person-search.ts';
import { createPeopleBook, type PeopleBook } from '../recognise/people/people-book.ts';
import { draftReport, type Finding, type FindingKind, type ReportDraft } from '../report/fidelity-report.ts';
import { findLostWords } from '../report/lost-words.ts';
import { linesOfText } from '../report/written-lines.ts';
import { TooComplex } from '../tree/html-tree.ts';
import { markdownCells } from './markdown-cell.ts';
import { type Point, readOutline, withoutListTabs } from './outline.ts';
import type { OutlineContext } from './outline-agenda.ts';
import { type PastedParts, pastedParts } from './paste-rows.ts';

export interface PasteOptions extends Pick<OutlineContext, 'readLine'> {
  readonly newId: NewId;
  /** Of the meeting. */
  readonly people: readonly Person[];
  /** The name of a person for one that was pasted; the same where there is none. */
  readonly meant: (name: string) => string;
}

export interface Pasted {
  /** Those who are not of the meeting yet. */
  readonly people: readonly Person[];
  readonly findings: readonly Finding[];
}

export interface PasteContext {
  readonly report: ReportDraft;
  readonly people: PeopleBook;
}

export type PasteProblem = 'empty' | 'too-long';

export const LONGEST_PASTE = 200_000;

/** What a page should say, and a pasted text need not. */
const EXPECTED: readonly FindingKind[] = ['person', 'preparation', 'untimed', 'date', 'no-date'];

type Parts =
  | Extract<PastedParts, { kind: 'table' }>
  | { readonly kind: 'outline'; readonly points: readonly Point[] };

function partsOf(text: string): Parts {
  const parts = pastedParts(text, markdownCells());
  const isTable = parts.kind === 'table' && pastedParts(withoutListTabs(text)).kind === 'table';
  return isTable ? parts : { kind: 'outline', points: readOutline(text) };
}

type Read<Content> = (parts: Parts, context: PasteContext) => Result<Content, PasteProblem>;

/** Any text gives an answer; `read` says what its rows or lines are. */
export function readPasted<Content>(
  text: string,
  options: PasteOptions,
  read: Read<Content>,
): Result<Content & Pasted, PasteProblem> {
  if (text.trim() === '') return fail('empty');
  if (text.length > LONGEST_PASTE) return fail('too-long');
  const known = new Set(options.people.map(({ id }) => id));
  const readWith = (
    parts: Parts,
    names: ReadonlyMap<string, string>,
  ): Result<Content & Pasted, PasteProblem> => {
    const meant = (name: string): string => names.get(foldName(options.meant(name))) ?? options.meant(name);
    const report = draftReport();
    const book = createPeopleBook(options.newId, report, options.people);
    const people: PeopleBook = {
      ...book,
      name: (name, line, as) => book.name(meant(name), line, as),
      isKnown: (name) => names.has(foldName(name)) || book.isKnown(meant(name)),
    };
    const content = read(parts, { report, people });
    if (!content.ok) return content;
    const fresh = book.finish().filter(({ id }) => !known.has(id));
    const told = report.finish();
    const lost = findLostWords(linesOfText(text), [], [content.value, book.finish()], [told]);
    const findings = [...told.findings.filter(({ kind }) => !EXPECTED.includes(kind)), ...lost];
    return ok({ ...content.value, people: fresh, findings });
  };
  try {
    const parts = partsOf(text);
    const first = readWith(parts, new Map());
    // "Anna" may stand above the "Anna Berg" that she is: who is in a text is known when it has been read.
    return first.ok ? readWith(parts, namesIn(options.people, first.value.people)) : first;
  } catch (error) {
    if (error instanceof TooComplex) return fail('too-long');
    throw error;
  }
}

/** Full names by themselves and by each part that only one person has, as names that are typed are found. */
function namesIn(listed: readonly Person[], fresh: readonly Person[]): ReadonlyMap<string, string> {
  const names = new Map<string, string | null>();
  for (const { name } of [...listed, ...fresh]) {
    const whole = foldName(name);
    const parts = whole.split(' ');
    if (parts.length === 1) continue;
    for (const part of new Set([whole, ...parts])) names.set(part, names.has(part) ? null : name);
  }
  for (const { name, shortName = '' } of listed) {
    const short = foldName(shortName);
    if (short) names.set(short, names.has(short) && names.get(short) !== name ? null : name);
  }
  for (const { name } of listed) names.set(foldName(name), name);
  return new Map([...names].flatMap(([part, name]) => (name === null ? [] : [[part, name]])));
}
