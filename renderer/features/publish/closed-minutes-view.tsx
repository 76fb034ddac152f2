// The minutes of a closed session, as a PDF of their own. They are saved and never sent, since Send addresses all attendees.

import { FileDown } from 'lucide-react';
import { type ReactNode, useCallback, useEffect, useEffectEvent, useMemo } from 'react';
import { useStore } from 'zustand';
import { currentRegion } from '../../../shared/domain/calendar/region.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { seriesOfMeeting } from '../../../shared/domain/series/series-registers.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { closedMinutes, placeIn } from '../../../shared/publish/closed-minutes.ts';
import type { PublishOptions } from '../../../shared/publish/publish-options.ts';
import { useRegisters } from '../../session/library/use-registers.ts';
import type { OwnSession } from '../../session/meeting/closed/use-closed.ts';
import { MeetingProvider, useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { optionsOf } from './choices.ts';
import { SaveStatus } from './export-progress.tsx';
import { Preview } from './preview.tsx';
import styles from './publish-view.module.css';
import { readerOptions } from './reader-options.ts';
import { SyncWarning } from './sync-warning.tsx';
import { useChoices } from './use-choices.ts';
import { useSave } from './use-save.ts';

interface ClosedMinutesProps {
  readonly session: OwnSession;
  /** The record of the closed session, not that of the meeting around it. */
  readonly record: MeetingRecord;
  readonly pdfWished: boolean;
  readonly onPdfAnswered: () => void;
}

/** The PDF uses the paper size, letterhead and parts that were chosen for the open minutes. */
export function ClosedMinutesView(props: ClosedMinutesProps): ReactNode {
  const { session } = props;
  const open = useOpenMeeting();
  const meeting = useStore(open.meeting);
  const { now, ownZone } = useServices();
  const all = useRegisters();
  const { seriesId } = meeting.meta;
  const series = useMemo(() => all && seriesOfMeeting(all, open.id, seriesId), [all, open.id, seriesId]);
  const [choices] = useChoices(meeting.meta.series, series);
  const complete = useCallback(
    (stored: MeetingRecord) =>
      closedMinutes(stored, { ...meeting, outside: session.outside }, session.participants),
    [session, meeting],
  );
  const record = useMemo(() => complete(props.record), [complete, props.record]);
  const options = useMemo(() => {
    if (!choices) return null;
    const chosen = { ...choices, meeting: { confidential: true } };
    return {
      ...optionsOf(chosen, 'pdf', record, { now: now(), paper: currentRegion().paper }),
      ...readerOptions(ownZone),
      partOf: placeIn(meeting),
    };
  }, [choices, record, meeting, now, ownZone]);
  return (
    options && (
      <MeetingProvider open={session.open}>
        <Pages {...props} {...{ record, options, complete }} />
      </MeetingProvider>
    )
  );
}

function Pages(
  props: ClosedMinutesProps & {
    readonly options: PublishOptions;
    readonly complete: (stored: MeetingRecord) => MeetingRecord;
  },
): ReactNode {
  const { record, options, pdfWished } = props;
  const saving = useSave(null, false, props.complete);
  const save = (): void => void saving.save('pdf', options);
  const answer = useEffectEvent((): void => {
    props.onPdfAnswered();
    save();
  });
  useEffect(() => void (pdfWished && answer()), [pdfWished]);
  return (
    <div className={styles.view}>
      <section className={styles.options} aria-label={t('publish.options')} data-region>
        <div className={styles.lead}>
          <h1>{t('closed.publish.heading')}</h1>
          <Button variant="primary" size="lg" icon={<FileDown />} onPress={save}>
            {t('publish.save.pdf')}
          </Button>
          <SaveStatus saving={saving} />
          <SyncWarning />
          <Strip tone="warn" boxed className={styles.warning}>
            {t('closed.publish.warning')}
          </Strip>
        </div>
      </section>
      <Preview format="pdf" record={record} options={options} />
    </div>
  );
}
