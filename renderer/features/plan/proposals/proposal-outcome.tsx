// What became of a proposal, and what hangs together with it: the item it became or that covers it, the proposal it went
// into, those that went into it, the one it was a part of. Each leads there.

import { ArrowRight, Merge, Split } from 'lucide-react';
import type { ReactNode } from 'react';
import type { TimeFormat } from '../../../../shared/domain/calendar/time-format.ts';
import type { DayId, ItemId, ProposalId } from '../../../../shared/domain/ids.ts';
import type { Meeting, Proposal } from '../../../../shared/domain/meeting.ts';
import { findItem } from '../../../../shared/domain/plan/find-item.ts';
import { mergedInto } from '../../../../shared/domain/plan/proposal-lineage.ts';
import type { MessageKey } from '../../../../shared/i18n/message.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { dayPlan, plannedDay } from '../../../session/meeting/agenda/day-plan.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useTimeFormat } from '../../../session/meeting/use-time-format.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { useShowProposal } from '../show-proposal.ts';
import styles from './proposals.module.css';

export function ProposalOutcome(props: {
  readonly proposal: Proposal;
  readonly onDay: (day: DayId) => void;
}) {
  const { proposal } = props;
  const { state, item, reason } = proposal;
  const covered = useMeeting((meeting) => mergedInto(meeting.proposals, proposal.id));
  return (
    <>
      {state === 'declined' && (
        <p className={styles.asked}>
          {reason === '' ? t('proposals.state.declined') : t('proposals.outcome.declined', { reason })}
        </p>
      )}
      {item && <ItemLink item={item} isMerged={state === 'merged'} onDay={props.onDay} />}
      {proposal.mergedInto && (
        <ProposalLink
          id={proposal.mergedInto}
          icon={<Merge size={14} />}
          words="proposals.outcome.mergedInto"
        />
      )}
      {proposal.splitFrom && (
        <ProposalLink
          id={proposal.splitFrom}
          icon={<Split size={14} />}
          words="proposals.outcome.splitFrom"
        />
      )}
      {covered.map(({ id }) => (
        <ProposalLink key={id} id={id} icon={<Merge size={14} />} words="proposals.outcome.includes" />
      ))}
    </>
  );
}

/** Where it stands in the agenda; goes there. */
function ItemLink(props: {
  readonly item: ItemId;
  readonly isMerged: boolean;
  readonly onDay: (day: DayId) => void;
}) {
  const times = useTimeFormat();
  const place = useMeeting((meeting) => placeOf(meeting, props.item, times));
  if (!place) return null;
  const show = () => {
    props.onDay(place.day);
    // The day may have to be drawn first.
    requestAnimationFrame(() => {
      const row = document.querySelector(`[data-item="${CSS.escape(props.item)}"]`);
      row?.scrollIntoView({ block: 'center' });
      row?.querySelector<HTMLElement>('[data-cell="title"]')?.focus();
    });
  };
  return (
    <>
      {place.cancelled !== null && (
        <p className={styles.asked}>
          {place.cancelled === ''
            ? t('plan.item.cancelled')
            : t('plan.item.cancelledBecause', { reason: place.cancelled })}
        </p>
      )}
      <Link icon={<ArrowRight size={14} />} onPress={show}>
        {props.isMerged
          ? t('proposals.outcome.mergedIntoItem', {
              title: place.title || t('common.untitledItem'),
              when: place.when,
            })
          : place.when}
      </Link>
    </>
  );
}

function ProposalLink(props: {
  readonly id: ProposalId;
  readonly icon: ReactNode;
  readonly words: MessageKey;
}) {
  const { id, icon, words } = props;
  const show = useShowProposal();
  const title = useMeeting(
    (meeting) => meeting.proposals.find((proposal) => proposal.id === id)?.title ?? null,
  );
  if (title === null) return null;
  return (
    <Link icon={icon} onPress={() => show(id)}>
      {t(words, { title: title || t('common.untitledProposal') })}
    </Link>
  );
}

function Link(props: { readonly icon: ReactNode; readonly onPress: () => void; readonly children: string }) {
  return (
    <Button size="sm" variant="quiet" className={styles.link} icon={props.icon} onPress={props.onPress}>
      <span>{props.children}</span>
    </Button>
  );
}

interface ItemPlace {
  readonly day: DayId;
  readonly title: string;
  readonly when: string;
  /** The reason; `null` while it is to take place. */
  readonly cancelled: string | null;
}

export function placeOf(meeting: Meeting, item: ItemId, times: TimeFormat): ItemPlace | null {
  const found = findItem(meeting.days, item);
  if (!found) return null;
  const { day } = found;
  const format = plannedDay(times, day);
  const time = format.slot(dayPlan(day, times.meetingZone).slots.get(item)?.from ?? null);
  const when = time ? `${format.bare.date('short')} ${time}` : format.date('short');
  return { day: day.id, title: found.item.title, when, cancelled: found.item.cancelled };
}
