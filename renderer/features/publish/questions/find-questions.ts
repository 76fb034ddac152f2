// The one list of questions that Run, Publish and Send show. Pure; it does not decide whether one may publish.

import { threadsOf } from '../../../../shared/domain/comments/threads.ts';
import type { ItemId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord, RecordItem } from '../../../../shared/domain/meeting.ts';
import { confidentialItems } from '../../../../shared/domain/plan/confidential.ts';
import { agendaItems } from '../../../../shared/domain/plan/find-item.ts';
import { numberText } from '../../../../shared/domain/registers/line-numbers.ts';
import { collectRegisters, plainText } from '../../../../shared/domain/registers/registers.ts';
import { outcomeOf } from '../../../../shared/domain/voting/tally.ts';
import { readOwners } from '../../../../shared/grammar/assignees.ts';
import { writingOn } from '../../../../shared/grammar/writing.ts';
import type { MessageKey } from '../../../../shared/i18n/message.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { hasMinutes, type PublishOptions } from '../../../../shared/publish/publish-options.ts';
import { LINE_KINDS } from '../../../../shared/text/line-kinds.ts';
import { mapBlocks } from '../../../../shared/text/map-blocks.ts';
import { findContradictions } from '../find-contradictions.ts';
import { findLineOffers } from './line-offers.ts';
import { attendanceQuestions, nameQuestions, sameQuestions } from './people-questions.ts';
import { type Facts, keyOf, type Place, type Question } from './question.ts';

export interface Scope
  extends Pick<PublishOptions, 'what'>,
    Partial<Pick<PublishOptions, 'confidential' | 'days'>> {
  /** A version is about to be published, which stores the confidential items too. */
  readonly isVersion?: boolean;
}

/**
 * Quotes no confidential word unless the export does. An export asks nothing about an item that it leaves out, and a version
 * only points to it.
 */
export function findQuestions(record: MeetingRecord, scope: Scope, facts: Facts = {}): readonly Question[] {
  if (scope.isVersion && !scope.confidential) {
    const secret = confidentialItems(record.days);
    return findQuestions(record, { ...scope, confidential: true }, facts).map((question) => {
      const { quote: _, offer: __, ...pointer } = question;
      return question.places?.some(({ item }) => secret.has(item)) ? pointer : question;
    });
  }
  const { conflicts = [], left = [] } = facts;
  const omitted = new Set([
    ...(scope.confidential ? [] : confidentialItems(record.days)),
    ...agendaItems(record.days.filter(({ id }) => scope.days && !scope.days.includes(id))).map(
      ({ id }) => id,
    ),
  ]);
  const items = agendaItems(record.days).filter(({ id }) => !omitted.has(id));
  const isShown = ({ item }: Place): boolean => !omitted.has(item);
  const same = sameQuestions(record.people).filter(({ key }) => !left.includes(key));
  const unsure = same.flatMap(({ offer }) => (offer?.kind === 'same' ? [offer.person, ...offer.others] : []));
  const disputed = conflicts.map((item): Place => ({ item, part: 'conflicts' })).filter(isShown);
  const all: readonly Question[] = [
    ...(disputed.length > 0 ? [{ ...pointTo(t('publish.conflicts'), disputed), stays: true }] : []),
    ...nameQuestions(record, facts),
    ...same,
    ...(hasMinutes(scope.what) ? ofMinutes(record, items, facts, isShown) : []),
    ...missingPictures(record, items, scope, facts),
  ];
  return [...new Map(all.map((question) => [question.key, question])).values()].filter(
    ({ key, places = [], offer }) =>
      !left.includes(key) &&
      places.every(isShown) &&
      // A closed session's people and attendance are those of the open meeting, which asks about them.
      !(record.meta.kind === 'closed' && offer && !('item' in offer)) &&
      // A merge may show that they came after all.
      !(offer?.kind === 'present' && unsure.includes(offer.person)),
  );
}

function pointTo(text: string, places: readonly Place[], quote?: string): Question {
  return { key: keyOf(text, places, quote), text, places, ...(quote && { quote }) };
}

function counted(key: MessageKey, places: readonly Place[]): readonly Question[] {
  return places.length > 0 ? [pointTo(t(key, { count: places.length }), places)] : [];
}

function ofMinutes(
  record: MeetingRecord,
  items: readonly RecordItem[],
  facts: Facts,
  isShown: (place: Place) => boolean,
): readonly Question[] {
  const { people, review, reviewNotes = [] } = record;
  const { actions, motions } = collectRegisters(record);
  const writing = writingOn(null, people);
  const at = (item: ItemId | null | undefined): readonly Place[] => (item ? [{ item }] : []);
  const contradictions = findContradictions(record).filter(({ item }) => at(item).every(isShown));
  const attendance = attendanceQuestions(record, facts, contradictions);
  const asked = attendance.flatMap(({ offer }) => (offer?.kind === 'present' ? offer.person.id : []));
  const offered = (facts.suggests === false ? [] : items).flatMap(({ id: item, minutes }) =>
    findLineOffers(minutes.content, writing).map(({ words, read }): Question => {
      const kind = read.kind === 'actionItem' ? read.kind : 'decision';
      const question = pointTo(t(`questions.line.${kind}.ask`), [{ item }], words);
      return { ...question, key: keyOf(item, words), offer: { kind, item, words } };
    }),
  );
  const unassigned = actions.flatMap(({ action: { attrs, content }, item }): readonly Question[] => {
    // It may have been assigned or finished since the meeting.
    const current = record.followUp?.tasks.find(({ id }) => id === attrs.id)?.current ?? attrs;
    if (
      [attrs, current].some(
        ({ assignees, status }) => assignees.length > 0 || !['open', 'in-progress'].includes(status),
      )
    )
      return [];
    const words = plainText(content.slice(0, 1));
    const named = readOwners(words, writing).assignees.map(writing.idOf);
    const owners = people.filter(({ id }) => named.includes(id));
    const question = pointTo(t('questions.assignee'), [{ item, part: attrs.id }], words);
    const offer = { kind: 'assignee', item, action: attrs.id, people: owners } as const;
    return [{ ...question, key: keyOf('assignee', attrs.id), offer }];
  });
  const unprinted = reviewNotes.filter(({ task }) => !review?.tasks.some(({ id }) => id === task));
  const count = Math.max(review?.missing ?? 0, unprinted.length);
  const reviewItem = review?.item ?? unprinted[0]?.item;
  const disputed = (review?.tasks ?? []).filter((task) => task.disputed);
  const doubtful = actions.filter(({ action }) =>
    record.laterNotes?.some(({ key, isDoubtful }) => isDoubtful && key.startsWith(`${action.attrs.id}/`)),
  );
  const threads = threadsOf(record.comments).flatMap(({ id, state, first: { passage } }) =>
    state === 'open' && passage ? { item: passage.item, part: id } : [],
  );
  return [
    ...(count > 0 && reviewItem ? [pointTo(t('publish.missing.reviewed', { count }), at(reviewItem))] : []),
    ...attendance,
    ...contradictions
      .filter(({ absent }) => !absent || !asked.includes(absent))
      .map(({ item, text }) => pointTo(text, at(item))),
    ...disputed.map(({ text }) => pointTo(t('questions.disputedTask'), at(review?.item), text)),
    ...doubtful.map(({ item, text }) => pointTo(t('questions.doubtfulNotes'), at(item), text)),
    ...motions
      .filter(({ motion }) => [null, 'tied'].includes(outcomeOf(motion.attrs.result)))
      .map((line) =>
        pointTo(
          t('questions.outcome', { motion: LINE_KINDS.motion.letter + numberText(line) }),
          [{ item: line.item, part: line.motion.attrs.id }],
          line.text,
        ),
      ),
    ...offered,
    ...unassigned,
    ...counted('questions.comments', threads.filter(isShown)),
  ];
}

function missingPictures(
  record: MeetingRecord,
  items: readonly RecordItem[],
  { what, confidential }: Scope,
  { lacking = [] }: Facts,
): readonly Question[] {
  const withheld = confidentialItems(confidential ? [] : record.days);
  const attachments = record.attachments.filter(({ item }) => !(item && withheld.has(item)));
  const here = attachments.flatMap(({ id, sha256 }) => (sha256 && !lacking.includes(sha256) ? id : []));
  const places: Place[] = [];
  for (const { id, prep, minutes } of items)
    for (const text of hasMinutes(what) ? [prep, minutes] : [prep])
      mapBlocks(text, (block) => {
        if (block.type === 'image' && !here.some((file) => file === block.attrs.file))
          places.push({ item: id });
        return block;
      });
  return counted('questions.pictures', places);
}
