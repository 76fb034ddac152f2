// The item on screen: its facts, the preparation, the minutes. Shows one item at a time, so at most two editors live.

import { CircleSlash, Clock, Lock, Play, Ticket } from 'lucide-react';
import type { ReactNode } from 'react';
import { itemText } from '../../../../shared/doc/texts.ts';
import type { Person } from '../../../../shared/domain/meeting.ts';
import type { FoundItem } from '../../../../shared/domain/plan/find-item.ts';
import { itemSpans } from '../../../../shared/domain/run/item-spans.ts';
import { isDayEnd, runOrder } from '../../../../shared/domain/run/run-order.ts';
import { shownTitle } from '../../../../shared/i18n/display-names.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { NoteCaretsContext } from '../../../editor/carets/caret-source.ts';
import { TextEditor } from '../../../editor/text-editor.tsx';
import { isRoughTime, plannedDay, roughly } from '../../../session/meeting/agenda/day-plan.ts';
import { useFilesView } from '../../../session/meeting/files/files-context.tsx';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { ReviewSlot } from '../../../session/meeting/review-slot.tsx';
import { runDay } from '../../../session/meeting/run/run-day.ts';
import { useTextServices } from '../../../session/meeting/text/use-text-services.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Avatar } from '../../../ui/display/avatar.tsx';
import { Chip } from '../../../ui/display/chip.tsx';
import { ConfidentialLine } from '../../../ui/display/confidential-line.tsx';
import { TicketName, useTicketsIn } from '../../../ui/text/tickets.tsx';
import { RoomFact } from '../people/room-fact.tsx';
import { useRun } from '../run-context.tsx';
import { usePeople } from '../use-names.ts';
import { WithItemAccess } from './closed-item.tsx';
import { DiscussedBefore } from './discussed-before.tsx';
import { FromProposals } from './from-proposals.tsx';
import { ItemDetails } from './item-details.tsx';
import styles from './item-page.module.css';
import { ItemTitle } from './item-title.tsx';
import { Preparation } from './preparation.tsx';
import { RoundOffer } from './round-offer.tsx';
import { useCaretSource } from './use-caret-source.ts';
import { useShownFromTop } from './use-shown-from-top.ts';

export function ItemPage({ found }: { readonly found: FoundItem }) {
  const page = useShownFromTop(found.item.id);
  return (
    <article ref={page} className={styles.sheet} data-files-of={found.item.id}>
      <WithItemAccess item={found.item}>
        {({ item, readers, hasWords }) =>
          hasWords ? (
            <Sheet found={{ ...found, item }} readers={readers} />
          ) : (
            <Cover found={found} readers={readers} />
          )
        }
      </WithItemAccess>
    </article>
  );
}

interface SheetProps {
  readonly found: FoundItem;
  readonly readers: ReactNode;
}

/** A closed item without its words. */
function Cover({ found, readers }: SheetProps): ReactNode {
  return (
    <>
      <h1>{shownTitle(found.item)}</h1>
      <Facts found={found} people={usePeople()} isClosed />
      {readers}
    </>
  );
}

function Sheet({ found, readers }: SheetProps): ReactNode {
  const { item } = found;
  const { doc } = useOpenMeeting();
  const services = useTextServices(item.id);
  const { readOnly, confidential } = useRun();
  const people = usePeople();
  const prep = itemText(doc, item.id, 'prep');
  const minutes = itemText(doc, item.id, 'minutes');
  const carets = useCaretSource(item.id, 'minutes');
  const title = shownTitle(item);
  const { listOf } = useFilesView();
  return (
    <>
      <ItemDetails item={item} prep={prep} start={<StartThis found={found} />}>
        <ItemTitle key={item.id} item={item} />
        <Facts found={found} people={people} isClosed={readers !== null} />
        {prep && <Preparation key={`prep ${item.id}`} item={item} text={prep} people={people} />}
      </ItemDetails>
      {readers ?? (
        <>
          {confidential.has(item.id) && <ConfidentialLine />}
          <NoteCaretsContext value={carets}>
            <ReviewSlot item={item.id} />
          </NoteCaretsContext>
        </>
      )}
      {minutes && (
        <section
          className={styles.minutes}
          aria-label={t('common.minutes')}
          data-minutes-of={item.id}
          data-current-minutes
        >
          <TextEditor
            key={item.id}
            text={minutes}
            minutesOf={item.id}
            carets={carets}
            label={t('run.minutesOf', { title })}
            heading={<h2 className={styles.heading}>{t('common.minutes')}</h2>}
            placeholder={t('run.minutesHint')}
            people={people}
            {...services}
            toolbar
            readOnly={readOnly}
          />
        </section>
      )}
      {listOf(item.id)}
    </>
  );
}

function Facts(props: {
  readonly found: FoundItem;
  readonly people: readonly Person[];
  readonly isClosed: boolean;
}) {
  const { found, people, isClosed } = props;
  const { item, day } = found;
  const named = useTicketsIn(item.title);
  const { days, state, plans, zone, floating, times, confidential } = useRun();
  const slot = plans.get(day.id)?.slots.get(item.id);
  const asPlanned = plannedDay(times, day);
  const planned = slot && roughly(asPlanned.slot(slot.from, slot.to), isRoughTime(day, item.id));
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
      {planned && spans.length === 0 && (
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
      <StartThis found={found} isFact />
      {!isClosed && <RoundOffer found={found} />}
    </ul>
  );
}

/** Out of turn: for an item that is neither live nor what the large press would make live. */
function StartThis({ found, isFact }: { readonly found: FoundItem; readonly isFact?: boolean }) {
  const { item, day } = found;
  const { state, next, canControl, controls } = useRun();
  const canRun = runOrder([day]).some((each) => each.item.id === item.id && !isDayEnd(each));
  if (!canControl || !canRun || item.id === state.item || item.id === next?.item.id) return null;
  const again = state.done.has(item.id);
  const button = (
    <Button size="sm" icon={<Play size={14} />} onPress={() => controls.start(item.id)}>
      {again ? t('run.resumeItem') : state.item === null ? t('run.startItem') : t('run.moveToItem')}
    </Button>
  );
  return isFact ? <li>{button}</li> : button;
}

function Fact(props: { readonly icon: ReactNode; readonly children: ReactNode }) {
  return (
    <li>
      {props.icon}
      <span>{props.children}</span>
    </li>
  );
}
