import { Lock } from 'lucide-react';
import type { ReactNode } from 'react';
import type { DayFormat } from '../../../shared/domain/calendar/time-format.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { formatEstimate, parseEstimate } from '../../../shared/domain/plan/estimate.ts';
import type { InboxTopic } from '../../../shared/domain/series/inbox.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { Chip } from './chip.tsx';

type DayOf = (meeting: MeetingId, date: CalendarDate) => DayFormat;

/** Where a topic of the inbox came from, how long it should take, and whether it is confidential. */
export function TopicFacts(props: {
  readonly topic: InboxTopic;
  readonly today: CalendarDate;
  readonly dayOf: DayOf;
  readonly href?: string | undefined;
}): ReactNode {
  const { topic, href } = props;
  const estimate = parseEstimate(topic.estimate ?? '');
  const origin = topicOrigin(topic, props.today, props.dayOf);
  return (
    <>
      {href ? <a href={href}>{origin}</a> : origin}
      {estimate && ` · ${formatEstimate(estimate)}`}{' '}
      {topic.confidential && <Chip icon={<Lock aria-hidden />}>{t('plan.item.confidential')}</Chip>}
    </>
  );
}

function topicOrigin(
  { id, kind, of, requestedBy: name, isUntimed, wasSkipped, day }: InboxTopic,
  today: CalendarDate,
  dayOf: DayOf,
): string {
  if (of.kind === 'series') return name ? t('series.inbox.askedBy', { name }) : t('series.inbox.added');
  const remark = kind === 'remark' ? of.remarks.find((each) => each.id === id) : undefined;
  const date = dayOf(of.meeting, remark?.day ?? day ?? of.firstDay ?? today).date({ near: today });
  if (remark)
    return t(remark.kind === 'question' ? 'series.inbox.question' : 'series.inbox.parked', { date });
  if (kind === 'proposal')
    return name ? t('series.inbox.proposedBy', { name, date }) : t('series.inbox.proposed', { date });
  if (of.isSkipped) return t('series.inbox.skipped', { date });
  if (wasSkipped) return t('series.inbox.notDiscussed', { date });
  return t(isUntimed ? 'series.inbox.noMinutes' : 'series.inbox.notReached', { date });
}
