// The minutes of a closed session, with versions and a PDF of their own. They are saved and never sent, since Send addresses all attendees.

import { FileDown } from 'lucide-react';
import { type ReactNode, useCallback, useEffect, useEffectEvent, useMemo } from 'react';
import { useStore } from 'zustand';
import { currentRegion } from '../../../shared/domain/calendar/region.ts';
import type { ItemId } from '../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../shared/domain/meeting.ts';
import { seriesOfMeeting } from '../../../shared/domain/series/series-registers.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { placeIn } from '../../../shared/publish/closed-minutes.ts';
import type { PublishOptions } from '../../../shared/publish/publish-options.ts';
import { keepApproved } from '../../session/meeting/closed/keep-approved.ts';
import type { OwnSession } from '../../session/meeting/closed/use-closed.ts';
import { MeetingProvider, useOpenMeeting } from '../../session/meeting/meeting-context.tsx';
import type { OpenMeeting } from '../../session/meeting/open-meeting.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { DoubtList } from '../../ui/display/doubt-list.tsx';
import { Empty } from '../../ui/display/empty.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { optionsOf } from './choices.ts';
import { closedOutgoing, type Known, useKnown } from './closed-outgoing.ts';
import { SaveStatus } from './export-progress.tsx';
import { MinutesState } from './minutes-state.tsx';
import { OutgoingContext } from './outgoing.ts';
import { Preview } from './preview.tsx';
import styles from './publish-view.module.css';
import { readerOptions } from './reader-options.ts';
import { SyncWarning } from './sync-warning.tsx';
import { useChoices } from './use-choices.ts';
import { useDoubts } from './use-doubts.ts';
import { useSave } from './use-save.ts';
import { useShownVersion } from './use-shown-version.ts';
import { VersionPicker } from './version-picker.tsx';

interface ClosedMinutesProps {
  readonly session: OwnSession;
  /** The record of the closed session, not that of the meeting around it. */
  readonly record: MeetingRecord;
  readonly itemPath: (item: ItemId) => string;
  readonly pdfWished: boolean;
  readonly onPdfAnswered: () => void;
}

/** Render it in the scope of the session. */
export function ClosedMinutesView(props: ClosedMinutesProps): ReactNode {
  const [scope, known] = [useOpenMeeting(), useKnown()];
  const { around } = scope;
  const keep = useEffectEvent(() => around && keepApproved(around, props.session));
  useEffect(() => keep(), []);
  return (
    around &&
    known && (
      <MeetingProvider open={around}>
        <WithChoices {...props} {...{ scope, known }} />
      </MeetingProvider>
    )
  );
}

/** The PDF uses the paper size, letterhead and parts that were chosen for the open minutes. */
function WithChoices(
  props: ClosedMinutesProps & { readonly scope: OpenMeeting; readonly known: Known },
): ReactNode {
  const { scope, known, record: words } = props;
  const { id, doc, meeting: store } = useOpenMeeting();
  const meeting = useStore(store);
  const { now, ownZone } = useServices();
  const { seriesId } = meeting.meta;
  const series = useMemo(() => seriesOfMeeting(known.all, id, seriesId), [known, id, seriesId]);
  const [choices] = useChoices(meeting.meta.series, series);
  const read = useCallback(
    (open: Pick<OpenMeeting, 'id' | 'doc'>, stored: MeetingRecord) =>
      closedOutgoing(known, { doc, meeting }, open, stored),
    [known, doc, meeting],
  );
  const outgoing = useMemo(() => read(scope, words), [read, scope, words]);
  const options = useMemo(() => {
    if (!choices) return null;
    const chosen = { ...choices, meeting: { confidential: true } };
    return {
      ...optionsOf(chosen, 'pdf', outgoing.record, { now: now(), paper: currentRegion().paper }),
      ...readerOptions(ownZone),
      partOf: placeIn(meeting, words),
    };
  }, [choices, outgoing, meeting, words, now, ownZone]);
  return (
    options && (
      <MeetingProvider open={scope}>
        <OutgoingContext value={read}>
          <Pages {...props} {...{ outgoing, options }} />
        </OutgoingContext>
      </MeetingProvider>
    )
  );
}

function Pages(
  props: ClosedMinutesProps & {
    readonly outgoing: ReturnType<typeof closedOutgoing>;
    readonly options: PublishOptions;
  },
): ReactNode {
  const { outgoing, options: working, pdfWished } = props;
  const { record, passedOver } = outgoing;
  const versions = useShownVersion(outgoing);
  const shown = useMemo(() => {
    const version = versions.show(working);
    // The wording that an earlier release stored has no item numbers.
    return { ...version, options: { ...(working.partOf && { partOf: working.partOf }), ...version.options } };
  }, [versions, working]);
  const saving = useSave(null);
  const doubts = useDoubts(
    useMemo(() => (shown.problem ? [] : [shown]), [shown]),
    props.itemPath,
  );
  const save = (): void => void (doubts.mayLeave() && saving.save('pdf', shown.options));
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
          <Button
            variant="primary"
            size="lg"
            icon={<FileDown />}
            isDisabled={shown.problem !== ''}
            onPress={save}
          >
            {t('publish.save.pdf')}
          </Button>
          <VersionPicker publications={record.publications} shown={versions} />
          <SaveStatus saving={saving} />
          <SyncWarning />
          <Strip tone="warn" boxed className={styles.warning}>
            {t('closed.publish.warning')}
          </Strip>
        </div>
        <div className={styles.scroll}>
          <DoubtList {...doubts.list} />
          {passedOver > 0 && (
            <p className={styles.changes}>{t('closed.publish.passedOver', { count: passedOver })}</p>
          )}
          {working.what === 'minutes' && (
            <MinutesState options={working} record={record} series={null} itemPath={props.itemPath} />
          )}
        </div>
      </section>
      {shown.problem ? (
        <main aria-label={t('publish.preview.title')}>
          <Empty title={t('history.openFailed')} text={shown.problem} />
        </main>
      ) : (
        <Preview format="pdf" record={shown.outgoing.record} options={shown.options} />
      )}
    </div>
  );
}
