// Carries today's confidential marks into a published version: by id, and for passages that may have moved.

import type { Markable, MeetingRecord, Publication, RecordItem } from '../../domain/meeting.ts';
import { confidentialItems, marked, withOwnMarks } from '../../domain/plan/confidential.ts';
import { agendaItems } from '../../domain/plan/find-item.ts';
import { placesOf, thaw, withoutPassages } from '../../domain/versions/frozen.ts';
import { movedPassages, type Sides } from '../../domain/versions/moved.ts';
import { passagesIn, withGaps } from '../../domain/versions/passages.ts';
import { withMissingTasks, withOthersSecrets } from '../../domain/versions/reviewed-tasks.ts';
import { mapItems } from '../../domain/versions/said.ts';
import { countConfidential, withoutConfidential } from '../without-confidential.ts';

export interface Marked {
  readonly record: MeetingRecord;
  readonly isMarked: boolean;
  /** The passages of its public items that may have gone into confidential ones, each with its answer: `true` is Print. */
  readonly doubted: ReadonlyMap<string, boolean | null>;
  /** The doubted passages that are left out. */
  readonly moved: ReadonlySet<string>;
}

/** The words of the public part, and those that only the confidential part has. */
function wordsOf(record: MeetingRecord): Sides {
  const open = new Set(passagesIn(withoutConfidential(record), record.attachments).keys());
  const secret: string[] = [];
  // As often as they stand there: one of two equal lines may be corrected.
  withGaps(record, record.attachments, ({ words }) => !open.has(words) && !secret.push(words));
  return { open, secret, people: record.people };
}

export function withLaterMarks(
  stored: MeetingRecord,
  publication: Publication,
  today: MeetingRecord,
): Marked {
  const frozen = thaw(publication);
  const version = withOthersSecrets(stored, today, frozen?.format);
  const own = withOwnMarks(today);
  const ids = new Set<string>([
    ...(publication.withheld ?? []),
    ...(today.withheldTasks ?? []),
    ...confidentialItems(today.days),
    ...[...own.proposals, ...own.attachments, ...(today.review?.tasks ?? [])].flatMap(
      ({ id, confidential }) => (confidential ? id : []),
    ),
  ]);
  const mark = <T extends Markable & { readonly id: string }>(part: T): T => marked(part, ids.has(part.id));
  const byId = {
    ...mapItems(version, mark),
    proposals: version.proposals.map(mark),
    attachments: version.attachments.map(mark),
    ...(version.review && { review: { ...version.review, tasks: version.review.tasks.map(mark) } }),
  };
  const [then, now] = [wordsOf(byId), wordsOf(withMissingTasks(today, byId))];
  const moved = new Set(movedPassages(byId, then, now));
  for (const [place, words] of frozen ? placesOf(frozen) : [])
    if (ids.has(place) && !now.open.has(words)) moved.add(words);
  const shown = new Set<string>(agendaItems(today.days).map(({ id }) => id));
  // An item may have become a confidential proposal, or a part of another item. Its place stays, with gaps for all it had.
  const isSuspect = ({ id, title }: RecordItem): boolean => !shown.has(id) && moved.has(title);
  const answers = movedAnswers(publication);
  const rest = wordsOf(mapItems(byId, (item) => marked(item, isSuspect(item)))).open;
  const doubted = [...then.open].filter(
    (words) => moved.has(words) || !(rest.has(words) || now.open.has(words)) || answers.get(words) === false,
  );
  return {
    record: mapItems(byId, (item) =>
      isSuspect(item) && !answers.get(item.title) ? { ...item, presenters: [] } : item,
    ),
    isMarked: countConfidential(withOwnMarks(byId)) > countConfidential(withOwnMarks(version)),
    doubted: new Map(doubted.map((words) => [words, answers.get(words) ?? null])),
    moved: new Set(doubted.filter((words) => !answers.get(words))),
  };
}

/** By the words of a passage. */
function movedAnswers(publication: Publication): ReadonlyMap<string, boolean> {
  const given = new Map(
    publication.answers?.flatMap(({ kind, place, print }) => (kind === 'moved' ? [[place, print]] : [])),
  );
  const frozen = given.size > 0 ? thaw(publication) : null;
  return new Map(
    (frozen ? placesOf(frozen) : []).flatMap(([place, words]) => {
      const print = given.get(place);
      return print === undefined ? [] : [[words, print]];
    }),
  );
}

export function withoutMoved({ record, moved }: Marked): MeetingRecord {
  return moved.size === 0
    ? record
    : withGaps(record, record.attachments, ({ words }) => moved.has(words), true);
}

/**
 * For a file of the whole meeting that has no deleted text, or shows nothing confidential: its versions lose the
 * confidential passages that the meeting itself no longer has. The same record where there are none.
 */
export function withoutDeletedSecrets(today: MeetingRecord): MeetingRecord {
  const publications = today.publications.map((publication) => {
    const version = thaw(publication)?.record;
    if (!version) return publication;
    const { record, moved } = withLaterMarks(version, publication, today);
    const held = passagesIn(today, today.attachments);
    const gone = new Set([...wordsOf(record).secret, ...moved].filter((words) => !held.has(words)));
    const isWithheld = [...moved].some((words) => gone.has(words));
    return withoutPassages(publication, (words) => gone.has(words), isWithheld ? { isWithheld } : {});
  });
  return publications.every((each, i) => each === today.publications[i]) ? today : { ...today, publications };
}
