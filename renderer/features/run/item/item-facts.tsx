// The line under an item's heading: who presents it, when it is planned or ran, and what it came from.

import { CircleSlash, Clock, Lock, Play, Ticket } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Person } from '../../../../shared/domain/meeting.ts';
import type { FoundItem } from '../../../../shared/domain/plan/find-item.ts';
import { hasPlannedLength } from '../../../../shared/domain/plan/plan-times.ts';
import { ownStays } from '../../../../shared/domain/run/carried-over.ts';
import { itemSpans } from '../../../../shared/domain/run/item-spans.ts';
import { isDayEnd, runOrder } from '../../../../shared/domain/run/run-order.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { isRoughTime, plannedDay, roughly } from '../../../session/meeting/agenda/day-plan.ts';
import { runDay } from '../../../session/meeting/run/run-day.ts';
import { useProjection } from '../../../session/meeting/run/use-projection.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Avatar } from '../../../ui/display/avatar.tsx';
import { Chip } from '../../../ui/display/chip.tsx';
import { TicketName, useTicketsIn } from '../../../ui/text/tickets.tsx';
import { RoomFact } from '../people/room-fact.tsx';
import { useRun } from '../run-context.tsx';
import { DiscussedBefore } from './discussed-before.tsx';
import { FromProposals } from './from-proposals.tsx';
import styles from './item-page.module.css';

export function ItemFacts(props: {
  readonly found: FoundItem;
  readonly people: readonly Person[];
  readonly isClosed: boolean;
}) {
  const { found, people, isClosed } = props;
  const { item, day } = found;
  const named = useTicketsIn(item.title);
  const { days, state, live, plans, zone, floating, times, confidential } = useRun();
  const slot = plans.get(day.id)?.slots.get(item.id);
  const asPlanned = plannedDay(times, day);
  const planned = slot && roughly(asPlanned.slot(slot.from, slot.to), isRoughTime(day, item.id));
  const wasTimed = live?.day.id === day.id || ownStays(day, state).length > 0;
  const spans = itemSpans({ ...item, slots: [] }, state).map((span) => {
    const held = runDay({ days, times, state, zone }, day, span.start);
    const isOtherDate =
      held.meetingDate !== day.date || (held.shownDate !== asPlanned.shownDate && !asPlanned.isForeignDate);
    const start = (isOtherDate ? `${held.bare.date('short')}, ` : '') + held.time(span.start);
    return span.end === null
      ? t('run.startedAt', { start })
      : t('run.startedAndEnded', { start, end: held.time(span.end) });
  });
  const presenters = item.presenters.flatMap((id) => people.find((person) => person.id === id) ?? []);
  return (
    <ul className={styles.facts}>
      {presenters.map((person) => (
        <li key={person.id}>
          <Avatar name={person.name} size="sm" />
          {person.name}
        </li>
      ))}
      {item.presenterNote && <li>{item.presenterNote}</li>}
      {item.cancelled !== null && (
        <Fact icon={<CircleSlash />}>
          {item.cancelled ? t('run.cancelledBecause', { reason: item.cancelled }) : t('run.cancelled')}
        </Fact>
      )}
      {spans.length === 0 && live?.day.id === day.id && <ExpectedStart found={found} />}
      {spans.length === 0 && planned && !wasTimed && (
        <Fact icon={<Clock />}>{floating ? t('run.noTimeZone', { time: planned }) : planned}</Fact>
      )}
      {spans.length > 0 && <Fact icon={<Play />}>{spans.join(' · ')}</Fact>}
      {confidential.has(item.id) && !isClosed && <Fact icon={<Lock />}>{t('run.confidential')}</Fact>}
      <RoomFact item={item} />
      {[...new Set([...item.tickets, ...named])].map((ticket) => (
        <li key={ticket}>
          <Chip icon={<Ticket aria-label={t('run.ticket')} />}>
            <TicketName name={ticket} />
          </Chip>
        </li>
      ))}
      <FromProposals item={item.id} people={people} />
      {!isClosed && <DiscussedBefore item={item.id} />}
    </ul>
  );
}

/** On the running day, the time that the agenda beside the page shows. */
function ExpectedStart({ found: { item, day } }: { readonly found: FoundItem }): ReactNode {
  const run = useRun();
  const projected = useProjection(run, day).items.get(item.id);
  if (!projected?.reached || !hasPlannedLength(day)) return null;
  const time = runDay(run, day).time(projected.start.at);
  return (
    <Fact icon={<Clock />}>
      {t('run.expectedAt', { time: roughly(time, projected.start.isRough === true) })}
    </Fact>
  );
}

/** Out of turn: for an item that is neither live nor what the large press would make live. */
export function StartThis({ found }: { readonly found: FoundItem }): ReactNode {
  const { item, day } = found;
  const { state, next, canControl, controls } = useRun();
  const canRun = runOrder([day]).some((each) => each.item.id === item.id && !isDayEnd(each));
  if (!canControl || !canRun || item.id === state.item || item.id === next?.item.id) return null;
  const again = state.done.has(item.id);
  return (
    <Button size="sm" icon={<Play size={14} />} onPress={() => controls.start(item.id)}>
      {again ? t('run.resumeItem') : state.item === null ? t('run.startItem') : t('run.moveToItem')}
    </Button>
  );
}

function Fact(props: { readonly icon: ReactNode; readonly children: ReactNode }) {
  return (
    <li>
      {props.icon}
      <span>{props.children}</span>
    </li>
  );
}
