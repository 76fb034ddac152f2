// The dialogs of the proposals: a place in a day, what covers it, a part of its own, who presents it, a reason, and the
// proposal in full. One of each for the whole column.

import { setProposalPresenters } from '../../../../shared/doc/commands/people.ts';
import { declineProposal } from '../../../../shared/doc/commands/proposals.ts';
import type { DayId, ProposalId } from '../../../../shared/domain/ids.ts';
import { namesOf } from '../../../../shared/domain/people/person-search.ts';
import type { MessageKey } from '../../../../shared/i18n/message.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Dialog } from '../../../ui/overlays/dialog.tsx';
import { announce } from '../../../ui/overlays/live-region.tsx';
import { PlaceForm } from '../days/dialogs/place-form.tsx';
import { PeoplePicker } from '../people-picker.tsx';
import { usePlan, usePlanPeople } from '../plan-context.tsx';
import styles from '../plan-view.module.css';
import { ReasonForm } from '../reason-form.tsx';
import { useSchedule } from '../use-schedule.ts';
import { MergeForm } from './merge-form.tsx';
import { type FormProps, ProposalForm } from './proposal-form.tsx';
import { SplitForm } from './split-form.tsx';

export type ProposalDialogKind = 'schedule' | 'merge' | 'split' | 'present' | 'decline' | 'edit';

export interface OpenDialog {
  readonly kind: ProposalDialogKind;
  readonly proposal: ProposalId;
  /** Where the focus goes when the proposal is no longer listed after it. */
  readonly focusBeside: () => void;
}

const TITLES: Readonly<Record<ProposalDialogKind, MessageKey>> = {
  schedule: 'proposals.addToAgenda',
  merge: 'proposals.merge.submit',
  split: 'proposals.split.submit',
  present: 'proposals.presenter.title',
  decline: 'proposals.decline.submit',
  edit: 'proposals.proposal',
};

export function ProposalDialogs(props: {
  readonly open: OpenDialog | null;
  readonly day: DayId | null;
  readonly onDay: (day: DayId) => void;
  readonly onClose: () => void;
}) {
  const { open, onClose } = props;
  const proposal = useMeeting((meeting) => meeting.proposals.find(({ id }) => id === open?.proposal) ?? null);
  const form = proposal && { proposal, onDone: onClose };
  return (
    <Dialog
      title={
        open && proposal
          ? t('plan.labelled', {
              label: t(TITLES[open.kind]),
              value: proposal.title || t('common.untitledProposal'),
            })
          : ''
      }
      size={open?.kind === 'edit' ? 'md' : 'sm'}
      isOpen={open !== null && proposal !== null}
      onClose={onClose}
    >
      {open?.kind === 'schedule' && form && <ScheduleForm {...form} day={props.day} onDay={props.onDay} />}
      {open?.kind === 'merge' && form && <MergeForm {...form} />}
      {open?.kind === 'split' && form && <SplitForm {...form} />}
      {open?.kind === 'present' && form && <PresenterForm {...form} />}
      {open?.kind === 'decline' && form && <DeclineForm {...form} />}
      {open?.kind === 'edit' && form && <ProposalForm {...form} />}
    </Dialog>
  );
}

function ScheduleForm(
  props: FormProps & { readonly day: DayId | null; readonly onDay: (day: DayId) => void },
) {
  const { proposal, onDay, onDone } = props;
  const schedule = useSchedule();
  return (
    <PlaceForm
      moving={[]}
      duration={proposal.estimate}
      startDay={props.day}
      verb={t('common.add')}
      onPlace={(place, day) => {
        if (!schedule(proposal.id, place)) return;
        announce(t('proposals.addedToAgenda', { title: proposal.title }));
        if (day) onDay(day);
        onDone();
      }}
    />
  );
}

function DeclineForm({ proposal, onDone }: FormProps) {
  const { doc, undoable } = usePlan();
  const title = proposal.title || t('common.untitledProposal');
  return (
    <ReasonForm
      description={t('proposals.decline.hint')}
      verb={t('proposals.decline.submit')}
      onReason={(reason) => {
        undoable(t('proposals.decline.done', { title }), () => declineProposal(doc, proposal.id, reason));
        onDone();
      }}
    />
  );
}

/** Who presents it instead of those who asked. Kept at once; whoever asked stays named. */
function PresenterForm({ proposal, onDone }: FormProps) {
  const { doc } = usePlan();
  const { byId } = usePlanPeople();
  const asked = namesOf(proposal.requestedBy, byId).join(', ');
  return (
    <div className={styles.form}>
      <p className={styles.quiet}>
        {asked === '' ? t('proposals.presenter.choose') : t('proposals.presenter.hint', { names: asked })}
      </p>
      <PeoplePicker
        label={t('plan.item.presenters', { name: proposal.title })}
        value={proposal.presenters}
        onChange={(people) => setProposalPresenters(doc, proposal.id, people)}
        newKind="attendee"
      />
      <div className={styles.formFoot}>
        <Button variant="primary" onPress={onDone}>
          {t('common.done')}
        </Button>
      </div>
    </div>
  );
}
