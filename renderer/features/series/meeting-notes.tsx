import { Lock } from 'lucide-react';
import { memo, type ReactNode, use, useEffect, useState } from 'react';
import { whenSettled } from '../../../shared/base/disposer.ts';
import { labelDisputes } from '../../../shared/domain/disputes.ts';
import type { CuesByFile } from '../../../shared/domain/files/confidential-quotes.ts';
import { hasReviewWork } from '../../../shared/domain/follow-up/notes.ts';
import type { ItemId, MeetingId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { confidentialItems } from '../../../shared/domain/plan/confidential.ts';
import { agendaItems } from '../../../shared/domain/plan/find-item.ts';
import { plainText } from '../../../shared/domain/registers/registers.ts';
import { reviewItemOf } from '../../../shared/domain/series/standing.ts';
import { withSeries } from '../../../shared/domain/series/with-series.ts';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import { readSensitiveCues } from '../../../shared/import/read-transcript.ts';
import { publicName } from '../../../shared/publish/gate/public.ts';
import { printedNotes } from '../../../shared/publish/gate/records.ts';
import { redactLines } from '../../../shared/publish/gate/rows.ts';
import { listedDates, listedDay } from '../../session/library/meeting-times.ts';
import { registerStoreOf } from '../../session/library/register-store.ts';
import { seriesWhenRead, useRegisters } from '../../session/library/use-registers.ts';
import type { MeetingSummary } from '../../session/series/series-list.ts';
import { useServices } from '../../session/services.tsx';
import { usePrinted } from '../../stores/printing.ts';
import { Chip } from '../../ui/display/chip.tsx';
import { CurrentStates, RichTextView } from '../../ui/text/rich-text-view.tsx';
import { TicketText } from '../../ui/text/tickets.tsx';
import { useInView } from '../../ui/use-in-view.ts';
import styles from './series.module.css';
import { useSeriesPage } from './series-context.ts';

/** The record as of `updatedAt`, or why it could not be read. */
type Read = { readonly updatedAt: number; readonly content: Notes | string };

interface Notes {
  readonly record: MeetingRecord;
  readonly cues: CuesByFile;
}

/** The minutes of one meeting. Its document is read once it comes into view, and again when it changes there. */
export function MeetingNotes({ meeting }: { readonly meeting: MeetingSummary }): ReactNode {
  const { id, updatedAt, firstDay, lastDay, title } = meeting;
  const services = useServices();
  const { library } = services;
  const { meetingHref } = useSeriesPage();
  const [isInView, ref] = useInView();
  const [read, setRead] = useState<Read | null>(null);
  const hasMinutes = meeting.minutes !== 'none';
  const isDue = hasMinutes && isInView && read?.updatedAt !== updatedAt;
  useEffect(() => {
    if (!isDue) return;
    const reading = library
      .read(id)
      .then(async (record) => ({
        record: labelDisputes(record),
        cues: await readSensitiveCues(record, library.shelf(id).get),
      }))
      .catch(errorText);
    return whenSettled(reading, (content) => setRead({ updatedAt, content }));
  }, [isDue, library, id, updatedAt]);
  const [name, printed] = usePrinted(title, publicName);
  const date = !firstDay
    ? t('library.noDate')
    : lastDay && lastDay !== firstDay
      ? listedDates(meeting, services)
      : listedDay(meeting, firstDay, services).date('weekday');
  return (
    <article ref={ref} className={styles.notes} aria-busy={hasMinutes && !read}>
      <h4 {...printed}>
        <a href={meetingHref(id, 'run')}>
          {date} {title !== meeting.series && <span className={styles.quiet}>{name}</span>}
        </a>{' '}
        {meeting.isSkipped && <Chip>{t('series.skipped')}</Chip>}
        {meeting.live && <Chip tone="over">{t('library.state.live')}</Chip>}
      </h4>
      {!hasMinutes ? (
        <p className={styles.quiet}>{t('library.minutes.none')}</p>
      ) : !read || typeof read.content === 'string' ? (
        <p className={styles.quiet}>{read ? String(read.content) : t('series.notes.loading')}</p>
      ) : (
        <Minutes meeting={id} notes={read.content} />
      )}
    </article>
  );
}

const Minutes = memo(function Minutes(props: {
  readonly meeting: MeetingId;
  readonly notes: Notes;
}): ReactNode {
  const { meeting, notes } = props;
  const { library } = useServices();
  const { today } = useSeriesPage();
  const [record, printed] = usePrinted(notes.record, (stored) => {
    // Earlier meetings may mark items of this one.
    const { all } = registerStoreOf(library).getState();
    const own = all?.registers.find((each) => each.meeting === meeting);
    const series = seriesWhenRead(all, meeting, stored);
    return own && series !== undefined
      ? printedNotes(withSeries(stored, own, series, today), notes.cues)
      : null;
  });
  const current = use(CurrentStates);
  const hidden = confidentialItems(record.days);
  const reviewItem =
    hasReviewWork(record) && (record.reviewNotes?.[0]?.item ?? reviewItemOf(agendaItems(record.days))?.id);
  return agendaItems(record.days)
    .filter(
      ({ id, minutes }) =>
        id === reviewItem ||
        plainText(minutes).trim() !== '' ||
        minutes.content.some(({ type }) => type === 'image'),
    )
    .map(({ id, title, minutes }) => (
      <div key={id} {...printed}>
        <h5 dir="auto">
          <TicketText text={title || t('common.untitledItem')} />{' '}
          {hidden.has(id) && <Chip icon={<Lock aria-hidden />}>{t('plan.item.confidential')}</Chip>}
        </h5>
        {id === reviewItem && <ReviewWork record={record} item={id} isPrinted={record !== notes.record} />}
        {/* On paper these are minutes, which say what was agreed. */}
        <CurrentStates value={record === notes.record ? current : null}>
          <RichTextView doc={minutes} people={record.people} />
        </CurrentStates>
      </div>
    ));
});

/** The action items that a review gave a status or a note. */
function ReviewWork(props: {
  readonly record: MeetingRecord;
  readonly item: ItemId;
  readonly isPrinted: boolean;
}): ReactNode {
  const { record, item } = props;
  const { id: series } = useSeriesPage();
  const notes = new Map(
    record.reviewNotes?.flatMap((note) => (note.item === item ? [[note.task, note.text]] : [])),
  );
  const statuses = new Map(
    record.updates?.flatMap(({ task, field, to, inReview }) =>
      inReview && field === 'status' ? [[task, to]] : [],
    ),
  );
  const meetings = useRegisters()?.registers ?? [];
  const lines = meetings.flatMap((of) =>
    of.seriesId === series
      ? of.actions.flatMap((line) => (notes.has(line.id) || statuses.has(line.id) ? { ...line, of } : []))
      : [],
  );
  const latest = [...new Map(lines.map((line) => [line.id, line])).values()];
  return (props.isPrinted ? redactLines(latest, meetings) : latest).map(({ id, text, confidential }) => {
    const [note, status] = [notes.get(id), statuses.get(id)];
    return (
      <div key={id}>
        <p dir="auto" className={styles.quiet}>
          {text} {status && <Chip>{t(`common.status.${status}`)}</Chip>}{' '}
          {confidential && <Chip icon={<Lock aria-hidden />}>{t('plan.item.confidential')}</Chip>}
        </p>
        {note && <RichTextView doc={note} people={record.people} />}
      </div>
    );
  });
}
