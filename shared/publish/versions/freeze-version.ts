// Makes the next version of a meeting: the record as it leaves the app, with all that its exports depend on.

import { placeAnswers } from '../../domain/doubts/answers.ts';
import { withoutLaterNotes } from '../../domain/follow-up/old-notes.ts';
import type { Attachment, MeetingRecord, Publication } from '../../domain/meeting.ts';
import { impliedNextDate } from '../../domain/series/series-schedule.ts';
import { BY_RULE, FROZEN_FORMAT, type Frozen, freeze, MAX_FROZEN } from '../../domain/versions/frozen.ts';
import { withoutOthersSecrets } from '../../domain/versions/reviewed-tasks.ts';
import { nextVersion } from '../../domain/versions/versions.ts';
import { message } from '../../i18n/message.ts';
import { ExportError } from '../exported.ts';
import { meetingLanguage } from '../labels/meeting-language.ts';
import type { PublishOptions } from '../publish-options.ts';
import { publicationOf } from '../published.ts';
import { LATEST_REVISION } from '../revisions.ts';
import { withoutKnownCodes } from '../without-access.ts';
import { layoutOptions } from './layout-options.ts';

export interface Publishing extends Pick<Frozen, 'taskItems' | 'erasures' | 'deleted'> {
  readonly by: string;
  /** Of the minutes. `now` becomes the version's date. */
  readonly options: PublishOptions;
  readonly logo?: Attachment | undefined;
}

/** `record` has what it takes from its series. Throws an `ExportError` where it is too large. */
export function freezeVersion(record: MeetingRecord, how: Publishing): Omit<Publication, 'id'> {
  const { by, options, logo, ...rest } = how;
  // The schedule grows with the series, and minutes print only one date of it.
  const {
    schedule: _,
    withheldTasks: __,
    followUp: ___,
    seriesCalls,
    answers,
    updates = [],
    ...own
  } = withoutOthersSecrets(withoutLaterNotes(record, true));
  const reviewed = updates.filter(({ inReview }) => inReview);
  const dates = impliedNextDate(record);
  const frozen = freeze({
    format: FROZEN_FORMAT,
    revision: LATEST_REVISION,
    ...rest,
    ...(logo && { logo }),
    ...(answers && { answers: placeAnswers(own, answers) }),
    layout: layoutOptions(options),
    record: {
      ...own,
      meta: { ...own.meta, language: meetingLanguage(record, options.fallbackLanguage) },
      people: own.people.map((person) => ({ ...person, email: '' })),
      comments: [],
      // A guest of this meeting lacks the invitations that tell those codes from other words.
      ...(own.review && seriesCalls && { review: withoutKnownCodes(own.review, seriesCalls) }),
      ...(reviewed.length > 0 && { updates: reviewed }),
      next: dates ? [{ id: BY_RULE, title: '', dates, mode: '', note: '' }] : own.next,
      publications: own.publications.map(({ frozen: _, withheld: __, answers: ___, ...each }) => ({
        ...each,
        seal: '',
      })),
    },
  });
  if (frozen.length > MAX_FROZEN) throw new ExportError(message('publish.error.versionTooLarge'));
  return { at: options.now, by, ...publicationOf(record), number: nextVersion(record), frozen };
}
