// The agenda at the left: what is done, what is live, what is to come and when. To click is to look at an
// item; it never moves the clock.

import { Check } from 'lucide-react';
import { memo, type ReactNode, use, useEffect, useRef, useState } from 'react';
import { Link } from 'wouter';
import type { DayId } from '../../../../shared/domain/ids.ts';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { isConfidentialSection } from '../../../../shared/domain/plan/confidential.ts';
import { agendaLines } from '../../../../shared/domain/plan/find-item.ts';
import { isMeetingOver } from '../../../../shared/domain/run/meeting-over.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { addEntry } from '../../../session/meeting/agenda/add-entry.ts';
import { PasteAgendaContext, takeAgenda } from '../../../session/meeting/agenda/copied.ts';
import { plannedDay } from '../../../session/meeting/agenda/day-plan.ts';
import { itemTitle } from '../../../session/meeting/agenda/item-title.ts';
import { useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { endOfDay } from '../../../session/meeting/run/moment-words.ts';
import { useProjection } from '../../../session/meeting/run/use-projection.ts';
import { useKeptEntry } from '../../../session/meeting/saving/use-kept-entry.ts';
import { useTimeFormat, useZoneOffer } from '../../../session/meeting/use-time-format.ts';
import { useServices } from '../../../session/services.tsx';
import { Form } from '../../../ui/controls/form.tsx';
import { Segmented } from '../../../ui/controls/segmented.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { ZoneSwitch } from '../../../ui/controls/zone-switch.tsx';
import { useFocusOnMove } from '../../../ui/keyboard/use-focus-on-move.ts';
import { announce } from '../../../ui/overlays/live-region.tsx';
import { useRun } from '../run-context.tsx';
import { TIMES } from '../times/times-view.tsx';
import { useNames } from '../use-names.ts';
import { ProposedTopics } from './proposed-topics.tsx';
import styles from './rail.module.css';
import { isDayDone, isStillPicked, type PickedDay } from './rail-days.ts';
import { RailRow } from './rail-row.tsx';
import { useRailMoves } from './use-rail-moves.ts';

export function Rail() {
  const offer = useZoneOffer();
  const { days, shown, state } = useRun();
  const [picked, setPicked] = useState<PickedDay | null>(null);
  const shownId = shown?.item.id ?? null;
  const isOutdated = picked !== null && !isStillPicked(picked, shownId, state);
  useEffect(() => {
    if (isOutdated) setPicked(null);
  }, [isOutdated]);
  const pick = (id: DayId): void => setPicked({ day: id, shown: shownId, turn: state.startEvent });
  const wanted = picked && !isOutdated ? picked.day : shown?.day.id;
  const day = days.find(({ id }) => id === wanted) ?? days[0];
  if (!day) return null;
  return (
    <nav aria-label={t('common.agenda')} className={styles.rail}>
      {offer && <ZoneSwitch {...offer} className={styles.zone} />}
      {days.length > 1 && <DayTabs day={day} onDay={pick} />}
      <DayLines day={day} />
      <RailFoot day={day} />
    </nav>
  );
}

function DayTabs(props: { readonly day: Day; readonly onDay: (day: DayId) => void }) {
  const { days, state, times, zone } = useRun();
  const options = days.map((day) => ({
    id: day.id,
    label: plannedDay(times.bare, day, days).date('dayOfMonth'),
    icon: isDayDone(days, day, state, zone) ? (
      <Check size={14} aria-label={t('common.status.done')} />
    ) : undefined,
  }));
  return (
    <Segmented
      label={t('run.day')}
      options={options}
      value={props.day.id}
      onChange={props.onDay}
      className={styles.days}
    />
  );
}

function DayLines({ day }: { readonly day: Day }) {
  const names = useNames();
  const { days, state, zone, folded, readOnly } = useRun();
  const projection = useProjection(useRun(), day);
  const { moves, mark, handlers } = useRailMoves();
  const lines = useRef<HTMLDivElement>(null);
  useFocusOnMove(lines);
  return (
    <div ref={lines} className={styles.lines} {...handlers}>
      {day.blocks.map((block, index) => {
        const isFolded =
          isConfidentialSection(block) &&
          agendaLines(block).every(({ id, kind }) => folded.has(id) || kind === 'break' || kind === 'close');
        const moderators = !isFolded && names(block.moderators);
        const title =
          (!isFolded && block.title) ||
          (day.blocks.length > 1 ? t('plan.block.named', { name: index + 1 }) : t('common.agenda'));
        return (
          <section key={block.id} aria-label={title} data-block={block.id}>
            <div className={styles.block}>
              <h2>{title}</h2>
              {moderators && <span title={t('run.moderator')}>{moderators}</span>}
            </div>
            <ul>
              {agendaLines(block).map((item) => (
                <RailRow
                  key={item.id}
                  item={item}
                  day={day}
                  block={block}
                  moves={moves}
                  mark={mark}
                  projected={projection.items.get(item.id)}
                />
              ))}
            </ul>
          </section>
        );
      })}
      {!readOnly && <AddItemField day={day.id} />}
      {!readOnly && !isMeetingOver(days, state) && !isDayDone(days, day, state, zone) && (
        <ProposedTopics day={day} />
      )}
    </div>
  );
}

function RailFoot({ day }: { readonly day: Day }) {
  const open = useOpenMeeting();
  const run = useRun();
  const { state } = run;
  const ends = endOfDay(run, day, useProjection(run, day).end);
  return (
    <div className={styles.foot}>
      {state.done.size > 0 && (
        <Link href={`/m/${open.id}/run/${TIMES}`} className={styles.times}>
          {t('run.times.title')}
        </Link>
      )}
      {ends && (
        <p className={styles.ends}>
          <span>{ends.verb}</span>
          <b>{ends.time}</b>
        </p>
      )}
    </div>
  );
}

/** Memoised: the agenda around it renders again as time passes. */
const AddItemField = memo(function AddItemField({ day }: { readonly day: DayId }): ReactNode {
  const { doc, meeting, sync } = useOpenMeeting();
  const { newId, me } = useServices();
  const times = useTimeFormat();
  const [[text = ''], setLines] = useKeptEntry(day);
  const paste = use(PasteAgendaContext);
  const [problem, setProblem] = useState('');
  const submit = (): void => {
    const added =
      text.trim() === '' ? null : addEntry(doc, { newId, me, times }, { day, now: sync.clock.now() }, text);
    if (added?.ok === false) return void setProblem(added.error);
    if (added?.value)
      announce(t('run.agenda.added', { title: itemTitle(meeting.getState().days, added.value) ?? '' }));
    setProblem('');
    setLines([]);
  };
  return (
    <Form className={styles.add} onSubmit={submit} data-adds-to={day}>
      <TextField
        label={t('run.newItem')}
        hideLabel
        placeholder={t('run.newItemHint')}
        value={text}
        error={problem}
        onPaste={(event) => {
          const copied = takeAgenda(event);
          if (copied) paste({ day, copied });
        }}
        onChange={(typed) => {
          setLines([typed]);
          setProblem('');
        }}
      />
    </Form>
  );
});
