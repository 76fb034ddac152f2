// Under "Approve the minutes": the earlier minutes of the series, their open suggestions, and the step to approve them.
// A reader also gets their closed minutes. The item is public and may be on a shared screen, so it shows no word of those.

import { type ReactNode, useId, useMemo, useState } from 'react';
import { approveMinutes, withdrawApproval } from '../../../../shared/doc/commands/publish.ts';
import { readMeeting } from '../../../../shared/doc/read-meeting.ts';
import { currentRegion } from '../../../../shared/domain/calendar/region.ts';
import { type Session, twinsOf } from '../../../../shared/domain/closed/entries.ts';
import type { MeetingId } from '../../../../shared/domain/ids.ts';
import type { MeetingRecord } from '../../../../shared/domain/meeting.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import type { MeetingRegister } from '../../../../shared/domain/registers/register-lines.ts';
import { itemNumbers } from '../../../../shared/domain/registers/registers.ts';
import { approvalDate, minutesToApprove, withApprovals } from '../../../../shared/domain/series/approvals.ts';
import type { Approval } from '../../../../shared/domain/versions/version-facts.ts';
import { nextVersion } from '../../../../shared/domain/versions/versions.ts';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import { placeIn } from '../../../../shared/publish/closed-minutes.ts';
import { defaultPublishOptions } from '../../../../shared/publish/publish-options.ts';
import { latestPublished } from '../../../../shared/publish/published.ts';
import { editStored } from '../../../session/library/edit-stored.ts';
import { sharedPublishOptions } from '../../../session/library/exports/publish-settings.ts';
import type { Exception } from '../../../session/library/gate.ts';
import type { Act } from '../../../session/library/lock.ts';
import { isReadOnly } from '../../../session/library/rooms/room-memory.ts';
import { useSharingStates } from '../../../session/library/rooms/use-sharing-states.ts';
import { useListedDays } from '../../../session/library/use-listed-days.ts';
import { isApproved, useLocked, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import type { OpenMeeting } from '../../../session/meeting/open-meeting.ts';
import { type OpenReview, useReview } from '../../../session/meeting/use-review.ts';
import { useToday } from '../../../session/series/use-today.ts';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Strip } from '../../../ui/display/strip.tsx';
import { closedOutgoing, type Known, useKnown } from '../closed-outgoing.ts';
import { ConflictWarning } from '../conflict-warning.tsx';
import { outgoingOf } from '../outgoing.ts';
import { readerOptions } from '../reader-options.ts';
import { withLogoFile } from '../store-version.ts';
import styles from './approval-panel.module.css';
import { approvalWords, withdrawLabel } from './approval-state.tsx';
import { countOpenDoubts, type EarlierMinutes, publishAndApprove } from './earlier-minutes.ts';
import { OpenQuestions } from './open-questions.tsx';
import { Suggestions } from './suggestions.tsx';
import { useEarlierMinutes } from './use-earlier-minutes.ts';

interface PanelProps {
  readonly minutesHref: (meeting: MeetingId) => string;
}

export function ApprovalPanel(props: PanelProps): ReactNode {
  const review = useReview();
  return (
    review &&
    minutesToApprove(review.own, review.series).map((earlier) => (
      <Minutes key={earlier.meeting} {...props} review={review} earlier={earlier} />
    ))
  );
}

interface MinutesProps extends PanelProps {
  readonly review: OpenReview;
  readonly earlier: MeetingRegister;
}

/** The sessions of `around` that the user reads. A removed reader still has one, but its room has ended for them. */
function ClosedMinutes({ around, ...props }: MinutesProps & { readonly around: EarlierMinutes }): ReactNode {
  const [known, sharingOf] = [useKnown(), useSharingStates()];
  const isListed = (each: Session): boolean =>
    each.open === props.earlier.meeting &&
    !each.isReopened &&
    twinsOf(each, known?.sessions ?? [])[0] === each &&
    findItem(around.record.days, each.item)?.item.cancelled === null &&
    known?.all.registers.some(({ meeting }) => meeting === each.session) === true &&
    sharingOf(each.session).room?.ended !== 'removed';
  return known?.sessions
    .filter(isListed)
    .map((session) => <Minutes key={session.session} {...props} closed={{ session, known, around }} />);
}

function Minutes(
  props: MinutesProps & {
    readonly closed?: { readonly session: Session; readonly known: Known; readonly around: EarlierMinutes };
  },
): ReactNode {
  const listed = useListedDays();
  const { review, earlier } = props;
  const { own, series } = review;
  const { session, known, around } = props.closed ?? {};
  const id = session?.session ?? earlier.meeting;
  const services = useServices();
  const open = useOpenMeeting();
  const [heading, today] = [useId(), useToday()];
  const sharing = useSharingStates()(id);
  const mayEdit = !useLocked() && !isReadOnly(sharing.room);
  const [problem, setProblem] = useState('');
  const [isBusy, setBusy] = useState(false);
  const { minutes, refresh } = useEarlierMinutes(id, setProblem);
  const complete = useMemo(
    () =>
      known &&
      around &&
      ((of: Pick<OpenMeeting, 'id' | 'doc'>, words: MeetingRecord) =>
        closedOutgoing(known, { doc: around.doc, meeting: around.record }, of, words)),
    [known, around],
  );
  const published = useMemo(() => {
    if (!minutes) return null;
    const { doc, record } = minutes;
    return latestPublished(complete?.({ id, doc }, record).record ?? withApprovals(record, earlier, series));
  }, [id, minutes, complete, earlier, series]);

  async function edit(act: Act, exception: Exception = 'approval'): Promise<void> {
    if (isBusy) return;
    setBusy(true);
    setProblem('');
    try {
      const edited = await editStored(services)(id, act, exception);
      if (!edited.ok) setProblem(edited.error);
      await refresh();
    } catch (error) {
      setProblem(errorText(error));
    }
    setBusy(false);
  }
  const approval = (): Approval => ({
    ...{ at: services.now(), by: services.me.name },
    ...{ date: approvalDate(readMeeting(open.doc), services.ownZone, today), meeting: own.meeting },
  });
  async function publish(): Promise<void> {
    const chosen =
      minutes &&
      (await sharedPublishOptions(
        services.library.settings,
        { id: earlier.meeting, doc: (around ?? minutes).doc },
        series,
        {
          mayReveal: true,
        },
      ));
    const usual = {
      ...defaultPublishOptions('minutes', services.now()),
      paper: currentRegion().paper,
      ...chosen,
    };
    const options = {
      ...readerOptions(services.ownZone),
      ...(minutes?.options ?? (await withLogoFile(services, id, usual))),
      ...(minutes && around && { confidential: true, partOf: placeIn(around.record, minutes.record) }),
    };
    await edit(
      (doc) => publishAndApprove(services, { id, doc }, { series, options, approval: approval() }, complete),
      'publishing',
    );
  }

  const approved = published?.approved;
  const isHere = approved?.approval.meeting === own.meeting;
  const isOpen = !isHere && (!approved || approved.isAmended);
  const stored = minutes?.options ? published : null;
  const needsVersion = isOpen && (!stored || stored.isAmended);
  const version = published?.name ?? '';
  const doubts = useMemo(() => {
    if (!minutes || !needsVersion) return 0;
    const of = { id, doc: minutes.doc };
    return countOpenDoubts(
      minutes,
      complete?.(of, minutes.record) ?? outgoingOf(of, minutes.record, series, today),
    );
  }, [id, minutes, complete, needsVersion, series, today]);
  const date = earlier.firstDay && listed(earlier.meeting, earlier.firstDay).date('long');
  const title = date ? t('publish.approval.of', { date }) : t('common.minutes');
  const number = session && around && itemNumbers(around.record).get(session.item);
  const panel = (
    <section aria-labelledby={heading} aria-busy={!minutes || isBusy} className={styles.panel}>
      <h2 id={heading}>
        <a href={props.minutesHref(earlier.meeting)}>
          {session ? t('closed.approval.of', { title, number: number ?? '' }) : title}
        </a>
      </h2>
      {minutes && (
        <p role="status">
          {approved
            ? approvalWords(approved)
            : t(
                published
                  ? published.isAmended
                    ? 'publish.changedSince'
                    : 'publish.version'
                  : 'publish.draft',
                { version },
              )}
        </p>
      )}
      {minutes && !session && (
        <Suggestions threads={minutes.suggestions} edit={mayEdit ? edit : null} onProblem={setProblem} />
      )}
      {minutes && isOpen && <ConflictWarning record={(around ?? minutes).record} doc={minutes.doc} />}
      {minutes && needsVersion && !session && (
        <OpenQuestions meeting={id} minutes={minutes} series={series} href={props.minutesHref(id)} />
      )}
      {doubts > 0 && (
        <Strip tone="warn" boxed>
          <a href={props.minutesHref(earlier.meeting)}>
            {t('publish.doubts.beforeVersion', { count: doubts })}
          </a>
        </Strip>
      )}
      {problem && (
        <Strip tone="warn" role="alert" boxed>
          {problem}
        </Strip>
      )}
      {minutes && mayEdit && (
        <div className={styles.buttons}>
          {needsVersion && (
            <Button
              size="sm"
              isDisabled={isBusy || doubts > 0}
              onPress={() => void publish().catch((error: unknown) => setProblem(errorText(error)))}
            >
              {t('publish.approval.publishAndMark', { version: nextVersion(minutes.record) })}
            </Button>
          )}
          {isOpen && stored && !stored.publication.approval && (
            <Button
              size="sm"
              isDisabled={isBusy}
              onPress={() => void edit((doc) => approveMinutes(doc, stored.publication.id, approval()))}
            >
              {t('publish.approval.mark', { version })}
            </Button>
          )}
          {approved && isHere && isApproved(minutes.record) && (
            <Button
              size="sm"
              isDisabled={isBusy}
              variant="quiet"
              onPress={() => void edit((doc) => withdrawApproval(doc, approved.approval))}
            >
              {withdrawLabel(minutes.record.publications, approved.approval)}
            </Button>
          )}
        </div>
      )}
    </section>
  );
  return (
    <>
      {panel}
      {minutes && !session && earlier.hasClosed && <ClosedMinutes {...props} around={minutes} />}
    </>
  );
}
