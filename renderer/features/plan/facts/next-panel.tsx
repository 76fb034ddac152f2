// How this meeting goes on: the next ones as announced, each planned with one press, and the way to those of the series
// that are on this computer.

import { CalendarPlus, Pencil, Plus, Repeat, Trash2 } from 'lucide-react';
import { useState } from 'react';
import { Link } from 'wouter';
import { useStore } from 'zustand';
import { removeNextMeeting } from '../../../../shared/doc/commands/next-meetings.ts';
import type { DayFormat } from '../../../../shared/domain/calendar/time-format.ts';
import type { NextMeeting } from '../../../../shared/domain/meeting.ts';
import { withOwnAgenda } from '../../../../shared/domain/series/own-agenda.ts';
import { currentRule } from '../../../../shared/domain/series/series-plan.ts';
import type { CalendarDate } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { useListedDays } from '../../../session/library/use-listed-days.ts';
import { useKeptMeetings } from '../../../session/library/use-meetings.ts';
import { useMeeting, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useMeetingCalendar } from '../../../session/meeting/use-time-format.ts';
import {
  datesWords,
  type NextEntry,
  neighboursOf,
  othersInSeries,
  type SeriesMeeting,
} from '../../../session/series/neighbours.ts';
import { seriesDocumentOf } from '../../../session/series/repeat.ts';
import { meetingAfter } from '../../../session/series/series-list.ts';
import { todayIn } from '../../../session/series/series-services.ts';
import { useEditableDocument, useSeriesOf } from '../../../session/series/use-series.ts';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { Ellipsis } from '../../../ui/display/dots-icons.tsx';
import { MenuButton } from '../../../ui/overlays/menu.tsx';
import { usePlan } from '../plan-context.tsx';
import { Section } from './fact.tsx';
import facts from './facts.module.css';
import styles from './next-panel.module.css';
import { modeLabel, NextMeetingDialog } from './next-panel-form.tsx';
import { PlanNextDialog } from './next-panel-plan.tsx';
import { AddRegularMeeting } from './regular-meeting.tsx';

type Asked =
  | { readonly kind: 'regular' }
  | { readonly kind: 'edit'; readonly entry: NextMeeting | null }
  | { readonly kind: 'plan'; readonly entry: NextMeeting | null };

export function NextPanel() {
  const { readOnly } = usePlan();
  const { id, sync } = useOpenMeeting();
  const meta = useMeeting((meeting) => meeting.meta);
  const announced = useMeeting((meeting) => meeting.next);
  const firstDay = useMeeting((meeting) => meeting.days[0]?.date ?? null);
  const lastDay = useMeeting((meeting) => meeting.days.at(-1)?.date ?? null);
  const { meetings: kept = [], all = [] } = useKeptMeetings() ?? {};
  const services = useServices();
  const isGuest = useStore(sync.room, ({ room }) => room?.guest === true && !room.invite.series);
  const [asked, setAsked] = useState<Asked | null>(null);
  const close = () => setAsked(null);
  const own = { ...meta, ...all.find((each) => each.id === id), id, firstDay, lastDay };
  const document = seriesDocumentOf(all, id);
  const series = useSeriesOf(id, meta.seriesId);
  const editable = useEditableDocument(series);
  // A quarterly goes on in the next quarterly, and not in the weekly calls between them.
  const extras = new Set(
    series && currentRule(series.plan) ? withOwnAgenda(series).map((each) => each.meeting) : [],
  );
  const meetings = extras.has(id) ? kept.filter((each) => extras.has(each.id)) : kept;
  const coming =
    document && lastDay && !extras.has(id)
      ? meetingAfter(document, all, lastDay, todayIn(services, meta.timeZone))
      : null;
  const { before, next } = neighboursOf(
    own,
    announced,
    coming?.isUntouched ? [...meetings, coming] : meetings,
  );
  const mayPlan = !readOnly && !isGuest;
  const mayAddRegular = series?.document
    ? editable && !series.mergedInto && series.plan.rules.length === 0
    : !series && !meta.repeat;
  if (meta.template || (readOnly && next.length === 0 && !before)) return null;
  return (
    <Section title={t('plan.next.title')}>
      <ul>
        {next.map((entry) => (
          <Entry
            key={entry.announced?.id ?? entry.planned?.id}
            entry={entry}
            onEdit={() => setAsked({ kind: 'edit', entry: entry.announced })}
            onPlan={mayPlan ? () => setAsked({ kind: 'plan', entry: entry.announced }) : null}
          />
        ))}
        {before && (
          <li className={styles.entry}>
            <span className={styles.quiet}>{t('plan.next.previous')}</span> <MeetingLink meeting={before} />
          </li>
        )}
      </ul>
      {!readOnly && (
        <div className={facts.adding}>
          <Button
            size="sm"
            variant="quiet"
            icon={<Plus size={14} />}
            onPress={() => setAsked({ kind: 'edit', entry: null })}
          >
            {t('plan.announce.open')}
          </Button>
          {firstDay !== null && mayPlan && !coming && (
            <Button
              size="sm"
              variant="quiet"
              icon={<CalendarPlus size={14} />}
              onPress={() => setAsked({ kind: 'plan', entry: null })}
            >
              {t('plan.next.open')}
            </Button>
          )}
          {firstDay !== null && mayPlan && mayAddRegular && (
            <Button
              size="sm"
              variant="quiet"
              icon={<Repeat size={14} />}
              onPress={() => setAsked({ kind: 'regular' })}
            >
              {t('series.regular.open')}
            </Button>
          )}
        </div>
      )}
      {asked?.kind === 'regular' && <AddRegularMeeting onClose={close} />}
      {asked?.kind === 'edit' && <NextMeetingDialog entry={asked.entry} onClose={close} />}
      {asked?.kind === 'plan' && (
        <PlanNextDialog entry={asked.entry} others={othersInSeries(own, meetings)} onClose={close} />
      )}
    </Section>
  );
}

function Entry(props: {
  readonly entry: NextEntry;
  readonly onEdit: () => void;
  readonly onPlan: (() => void) | null;
}) {
  const { doc, readOnly, undoable } = usePlan();
  const { announced, planned } = props.entry;
  const plannedOn = useDatesOf(planned);
  if (!announced) {
    return <li className={styles.entry}>{planned && <MeetingLink meeting={planned} />}</li>;
  }
  // It may have been moved since it was announced.
  const dates = plannedOn ?? datesWords(announced.dates);
  const name = announced.title || dates || t('plan.next.untitled');
  const { title, mode, note } = announced;
  // Pages often call a meeting by how it is held.
  const isSaid = title.toLowerCase().includes(mode.toLowerCase());
  const words = [title, isSaid ? '' : modeLabel(mode), note].filter((word) => word !== '').join(' · ');
  return (
    <li className={styles.entry}>
      <b>{dates || t('plan.dates.none')}</b>
      {words !== '' && <span className={styles.words}>{words}</span>}
      {planned ? (
        <Link
          href={pathOf(planned)}
          className={styles.link}
          aria-label={t('plan.next.plannedNamed', { title: planned.title || t('common.untitledMeeting') })}
        >
          {t('plan.next.planned')}
        </Link>
      ) : (
        props.onPlan && (
          <Button size="sm" aria-label={t('plan.next.planNamed', { name })} onPress={props.onPlan}>
            {t('plan.next.plan')}
          </Button>
        )
      )}
      {!readOnly && (
        <MenuButton
          label={t('plan.actionsFor', { name })}
          icon={<Ellipsis />}
          size="sm"
          items={[
            { label: t('plan.edit'), icon: <Pencil />, onAction: props.onEdit },
            {
              label: t('common.remove'),
              icon: <Trash2 />,
              danger: true,
              separated: true,
              onAction: () =>
                undoable(t('plan.removed', { name }), () => removeNextMeeting(doc, announced.id)),
            },
          ]}
        />
      )}
    </li>
  );
}

function MeetingLink({ meeting }: { readonly meeting: SeriesMeeting }) {
  const dates = useDatesOf(meeting);
  return (
    <Link href={pathOf(meeting)} className={styles.link}>
      {dates ?? (meeting.title || t('common.untitledMeeting'))}
    </Link>
  );
}

function useDatesOf(meeting: SeriesMeeting | null | undefined): string | null {
  const listed = useListedDays();
  const calendar = useMeetingCalendar();
  const { zoneChoice } = useServices();
  if (!meeting?.firstDay || !meeting.lastDay) return null;
  const dayOf = (date: CalendarDate): DayFormat => {
    const day = listed(meeting.id, date);
    // A date of the rule that nobody has opened is not in the library yet. It starts when this meeting does.
    return day.times.meetingZone === null && meeting.seriesId ? calendar(date).in(zoneChoice) : day;
  };
  const first = dayOf(meeting.firstDay);
  return first.times.dates(first, dayOf(meeting.lastDay));
}

function pathOf({ id }: SeriesMeeting): string {
  return `/m/${id}/plan`;
}
