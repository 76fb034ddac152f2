// The open meeting on its way out of the app. Publish, its preview, Send and Print all take it from here.

import { type Context, createContext, useContext } from 'react';
import { readRecord } from '../../../shared/doc/record.ts';
import { readRegister } from '../../../shared/doc/series/read-register.ts';
import type { PublicationId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import type { MeetingRegister } from '../../../shared/domain/registers/register-lines.ts';
import { reviewOf } from '../../../shared/domain/series/review.ts';
import type { Series } from '../../../shared/domain/series/series-registers.ts';
import { withSeries } from '../../../shared/domain/series/with-series.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { versionsOf } from '../../../shared/domain/versions/versions.ts';
import { message, UserError } from '../../../shared/i18n/message.ts';
import type { PublishOptions } from '../../../shared/publish/publish-options.ts';
import { openVersion } from '../../../shared/publish/versions/open-version.ts';
import { useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import type { OpenMeeting } from '../../session/meeting/open-meeting.ts';
import { useFixNumbers } from '../../session/meeting/use-fix-numbers.ts';
import { todayIn } from '../../session/series/series-services.ts';
import { useServices } from '../../session/services.tsx';
import { useToasts } from '../../ui/overlays/toast.tsx';
import { passingAnswersOf, withPassingAnswers } from './passing-answers.ts';

export interface Outgoing {
  /** With what it takes from its series. */
  readonly record: MeetingRecord;
  /** The meeting itself, where `record` is a version of it. */
  readonly today?: MeetingRecord;
  /** As its document has it. */
  readonly stored: MeetingRecord;
  readonly series: Series | null;
  /** Its own register, and those where its reviewed tasks arose. */
  readonly numbered: readonly MeetingRegister[];
}

export interface CopyOptions extends PublishOptions {
  /** The copy is of this published version, not of the meeting as it is. */
  readonly version?: PublicationId | undefined;
}

export function outgoingOf(
  { id, doc }: Pick<OpenMeeting, 'id' | 'doc'>,
  stored: MeetingRecord,
  series: Series | null,
  today: CalendarDate,
  passing = passingAnswersOf(doc).getState(),
): Outgoing {
  const own = readRegister(id, doc, stored);
  const record = withPassingAnswers(withSeries(stored, own, series, today), passing);
  const origins = series && record.review ? reviewOf(own, series).tasks.map(({ origin }) => origin.of) : [];
  return { record, stored, series, numbered: [own, ...new Set(origins)] };
}

/** A closed session takes the rest of its minutes from the meeting around it, and not from a series. */
export const OutgoingContext: Context<typeof outgoingOf> = createContext(outgoingOf);

/** The meeting as it is at this moment, with its numbers fixed, or a version of it. Throws where that cannot be read. */
export function useHandOut(): (series: Series | null, version?: PublicationId) => Outgoing {
  const complete = useContext(OutgoingContext);
  const services = useServices();
  const open = useOpenMeeting();
  const fix = useFixNumbers(useToasts().show);
  return (series, id) => {
    const read = (): Outgoing => {
      const stored = readRecord(open.doc);
      return complete(open, stored, series, todayIn(services, stored.meta.timeZone));
    };
    const today = read();
    if (id === undefined) {
      fix(today.numbered);
      return read();
    }
    const version = versionsOf(today.record.publications).find(({ publication }) => publication.id === id);
    if (!version) throw new UserError(message('history.gone'));
    const opened = openVersion(today.record, version);
    if (!opened.ok) throw new UserError(opened.error);
    return { ...today, today: today.record, record: opened.value.record, numbered: [] };
  };
}
