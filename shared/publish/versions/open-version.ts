// A published version as a record that can be read, compared and exported. Its content came from a peer or a file.

import * as v from 'valibot';
import { fail, ok, type Result } from '../../base/result.ts';
import {
  answersTo,
  asAnswers,
  type Doubt,
  overlay,
  type PlacedAnswer,
  placeAnswers,
  unplaceAnswers,
} from '../../domain/doubts/answers.ts';
import { readPlacedAnswers } from '../../domain/doubts/answers-schema.ts';
import type { MeetingRecord, Publication } from '../../domain/meeting.ts';
import { FROZEN_FORMAT, keptFiles, passagesOf, placesOf, thaw } from '../../domain/versions/frozen.ts';
import { passagesIn } from '../../domain/versions/passages.ts';
import { withOthersSecrets } from '../../domain/versions/reviewed-tasks.ts';
import { approvedVersions, type NamedVersion, versionsOf } from '../../domain/versions/versions.ts';
import { type Message, message } from '../../i18n/message.ts';
import { meetingSchema } from '../../import/formats/quorum/meeting-schema.ts';
import { defaultPublishOptions, type PublishOptions } from '../publish-options.ts';
import { latestPublished } from '../published.ts';
import { revisionOf } from '../revisions.ts';
import { countConfidential } from '../without-confidential.ts';
import { withEarlierCodes } from './earlier-codes.ts';
import { withLaterMarks, withoutDeletedSecrets, withoutMoved } from './later-marks.ts';
import { layoutOptions } from './layout-options.ts';

export interface OpenVersion {
  /** For exports: with today's confidential marks. */
  readonly record: MeetingRecord;
  /** As it was published, for members. */
  readonly original: MeetingRecord;
  /** The publisher's, with the version's date and logo. */
  readonly options: PublishOptions;
}

function validRecord(publication: Publication): MeetingRecord | null {
  const checked = v.safeParse(meetingSchema, thaw(publication)?.record, { abortEarly: true });
  // The schema is the types field by field; brands exist for the compiler only.
  return checked.success ? (checked.output as unknown as MeetingRecord) : null;
}

/** `today` is the meeting, with what it takes from its series. Fails with the reason for the user. */
export function openVersion(
  today: MeetingRecord,
  { name, publication }: NamedVersion,
): Result<OpenVersion, Message> {
  const [frozen, original] = [thaw(publication), validRecord(publication)];
  const format = frozen?.format ?? 1;
  if (!frozen || !original || ![1, 2, 3, 4, 5, FROZEN_FORMAT].includes(format)) {
    const key = publication.frozen === undefined ? 'publish.notStored' : 'publish.unreadable';
    return fail(message(key, { version: name }));
  }
  const marks = withLaterMarks(original, publication, today);
  const record = withEarlierCodes(withoutMoved(marks), today);
  const whole = withEarlierCodes(withOthersSecrets(original, today, format), today);
  const answers = overlay(
    overlay(
      unplaceAnswers(whole, publication.answers),
      unplaceAnswers(whole, readPlacedAnswers(frozen.answers)),
    ),
    // A quotation that became secret later stays out once its transcript is gone.
    today.answers?.filter(({ kind }) => kind === 'quote'),
  );
  const approved = !publication.approval && approvedVersions(original.publications).at(-1)?.publication.id;
  const all = versionsOf(today.publications);
  const upTo = all.slice(
    0,
    all.findIndex((each) => each.publication.id === publication.id),
  );
  const amended = upTo.find((each) => each.publication.id === approved && each.publication.approval);
  const amends = amended && openVersion(today, amended);
  const emails = new Map(today.people.map(({ id, email }) => [id, email]));
  const { frozen: _, withheld: __, answers: ___, ...own } = publication;
  // Those that were published apart under its number give it its name.
  const namesakes = upTo.filter((each) => each.publication.number === publication.number);
  const logoFile = keptFiles({ attachments: [], publications: [publication] }).find(
    ({ sha256 }) => sha256 === frozen.logo?.sha256,
  );
  return ok({
    original: withOthersSecrets(original, today, format),
    record: {
      ...record,
      ...asAnswers(answers),
      people: record.people.map((person) => ({ ...person, email: emails.get(person.id) ?? '' })),
      publications: [
        ...original.publications.map(({ approval, ...each }) =>
          approval && each.id === amended?.publication.id ? { ...each, approval } : each,
        ),
        ...namesakes.map(({ publication: { id, at } }) => ({ ...bare(own), id, at })),
        own,
      ],
      asVersion: {
        revision: revisionOf(frozen),
        isErased: frozen.isErased === true,
        isMarked: marks.isMarked,
        isWithheld: frozen.isWithheld === true || marks.moved.size > 0,
        moved: [...passagesIn(original, original.attachments).values()].flatMap(
          ({ words, picture }): Doubt[] => {
            const [print, line] = [marks.doubted.get(words), picture || words];
            return print === undefined
              ? []
              : [{ kind: 'moved', line, ranges: [[0, line.length]], owner: '', print }];
          },
        ),
        ...(amends?.ok && { amends: amends.value.record }),
      },
    },
    options: {
      ...defaultPublishOptions('minutes', publication.at),
      // A version without this switch printed the reasons.
      absenceReasons: true,
      ...layoutOptions(frozen.layout),
      // Formats 1 and 2 store neither switch. A placeholder would reveal an item that they kept secret.
      ...(format < 3 && { roomCounts: true, placeholders: false }),
      ...(logoFile && { logoFile }),
    },
  });
}

/** The later answers of a version, with one more. An answer about a version holds for that version only. */
export function withAnswer(
  today: MeetingRecord,
  publication: Publication,
  doubt: Doubt,
  print: boolean,
): readonly PlacedAnswer[] {
  const [frozen, original, given] = [thaw(publication), validRecord(publication), publication.answers ?? []];
  if (!frozen || !original) return given;
  const passages = passagesOf(frozen);
  const added =
    doubt.kind === 'moved'
      ? placesOf(frozen).flatMap(([place, words]) =>
          (passages.get(words)?.picture || words) === doubt.line
            ? { kind: doubt.kind, place, length: 0, print }
            : [],
        )
      : placeAnswers(
          withEarlierCodes(withOthersSecrets(original, today, frozen.format), today),
          answersTo(doubt, print),
        );
  const keyOf = ({ kind, place, range }: PlacedAnswer): string => `${kind} ${place} ${range}`;
  return [...new Map([...given, ...added].map((each) => [keyOf(each), each])).values()];
}

const bare = ({ approval: _, ...publication }: Publication): Publication => publication;

/** The version that stands for the minutes: the latest, while the meeting says the same. */
export function standingVersion(today: MeetingRecord): NamedVersion | null {
  const published = latestPublished(today);
  const stands = published && !published.isAmended && validRecord(published.publication);
  return stands ? (versionsOf(today.publications).at(-1) ?? null) : null;
}

/** What a JSON or Quorum file holds of the meeting. */
export function completeRecord(today: MeetingRecord, omitDeleted = false): MeetingRecord {
  if (!omitDeleted && countConfidential(today) > 0) return today;
  const isSound = (each: Publication): boolean => each.frozen === undefined || validRecord(each) !== null;
  if (today.publications.every(isSound)) return withoutDeletedSecrets(today);
  // Nobody can tell what is confidential in a version that cannot be read.
  const publications = today.publications.map((each) => (isSound(each) ? each : { ...each, frozen: '' }));
  return withoutDeletedSecrets({ ...today, publications });
}
