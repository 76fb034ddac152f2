// The prefilled fields with which an import of several meetings starts a series.

import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { formatDate } from '../../../../shared/domain/calendar/display.ts';
import { type DayFormat, timeFormat } from '../../../../shared/domain/calendar/time-format.ts';
import { formatClock, parseClock } from '../../../../shared/domain/plan/plan-times.ts';
import { formatRecurrence, movedRule } from '../../../../shared/domain/series/recurrence.ts';
import { nextFirstDay } from '../../../../shared/domain/series/series.ts';
import type { CalendarDate, TimeZone } from '../../../../shared/domain/time.ts';
import { t } from '../../../../shared/i18n/translate.ts';
import { isCalendarDate } from '../../../../shared/text/rich-text-attrs.ts';
import { todayIn } from '../../../session/series/series-services.ts';
import { useServices } from '../../../session/services.tsx';
import { Checkbox } from '../../../ui/controls/checkbox.tsx';
import { type RuleField, useRuleField } from '../../../ui/controls/rule-field.tsx';
import { TextField } from '../../../ui/controls/text-field.tsx';
import { ZoneBox } from '../../../ui/controls/zone-box.tsx';
import { Notice } from '../import-page.tsx';
import { leavesRhythm } from './announced-meeting.ts';
import { CardPeople, hasBadAddress, type PeopleEdits, withEdit } from './card-people.tsx';
import type { ArchiveEntry } from './import-archive.ts';
import { proposeSeries } from './propose-series.ts';
import styles from './series-card.module.css';
import type { ConfirmedSeries } from './start-series.ts';

export interface SeriesCard {
  readonly fields: ReactNode;
  /** `null` if the import starts no series. */
  readonly series: ConfirmedSeries | null;
  readonly isValid: boolean;
  /** The zone that the user chose. Only such a zone is given to past minutes that name none. */
  readonly timeZone: TimeZone | null;
}

/** A rule, and the date that the next meeting had when it was chosen. */
interface PickedRule extends Pick<RuleField, 'rule'> {
  readonly date: CalendarDate;
}

/** `members` are the meetings of the series, in a stable array. Unless the series `isNew`, the card asks only for their zone. */
export function useSeriesCard(members: readonly ArchiveEntry[], isNew: boolean): SeriesCard {
  const services = useServices();
  const [apart, setApart] = useState<readonly string[]>([]);
  const proposal = useMemo(() => proposeSeries(services, members, apart), [services, members, apart]);
  const [timeZone, setZone] = useState<TimeZone | null>(null);
  const [picked, setPicked] = useState<PickedRule>();
  const [typedDate, setDate] = useState<string>();
  const [typedTime, setTime] = useState<string>();
  const [edits, setEdits] = useState<PeopleEdits>(new Map());
  const [closesOldTasks, setCloses] = useState(false);
  const [followsMinutes, setFollows] = useState(true);
  if (!proposal || !isNew) {
    const fields = (
      <ZoneBox label={t('import.defaultZone')} value={timeZone} at={services.now()} onZone={setZone} />
    );
    return { fields, series: null, isValid: true, timeZone };
  }

  const zone = timeZone ?? proposal.timeZone;
  const today = todayIn(services, zone);
  const suggested = proposal.rule?.anchor ?? nextFirstDay(proposal.dates, today);
  const text = typedDate ?? suggested;
  const isDate = isCalendarDate(text) && /^[12]/.test(text) && text >= today;
  const date = isDate ? (text as CalendarDate) : suggested;
  const wanted = picked ?? { rule: proposal.rule, date: suggested };
  const rule = wanted.rule && wanted.date !== date ? movedRule(wanted.rule, date) : wanted.rule;
  const time = typedTime ?? (proposal.start === null ? '' : formatClock(proposal.start));
  const start = parseClock(time);
  const { announced } = proposal;
  const differs = leavesRhythm({ rule: rule ?? null, start, announced });
  const fields = (
    <>
      <Rhythm
        key={`${date} ${proposal.rule && formatRecurrence(proposal.rule)}`}
        day={timeFormat({ ownZone: zone, zoneChoice: 'meeting' }, zone).day(date, start)}
        rule={rule}
        onRule={setPicked}
      />
      <div className={styles.pair}>
        {rule !== null && (
          <TextField
            label={t(differs && followsMinutes ? 'import.card.regularDate' : 'import.default.nextMeeting')}
            type="date"
            value={text}
            onChange={setDate}
            error={isDate ? '' : t('series.rule.invalid')}
          />
        )}
        <TextField label={t('import.card.time')} type="time" value={time} onChange={setTime} />
      </div>
      {announced?.date && differs && (
        <Checkbox
          label={t('import.card.announced', {
            when: [
              formatDate(announced.date, 'long'),
              announced.start === null ? [] : formatClock(announced.start),
            ]
              .flat()
              .join(', '),
          })}
          checked={followsMinutes}
          onChange={setFollows}
        />
      )}
      {announced?.date === null && <Notice>{t('import.card.notFollowed', { text: announced.text })}</Notice>}
      <ZoneBox label={t('import.meetingZone')} value={zone} at={services.now()} onZone={setZone} />
      <CardPeople
        people={proposal.people}
        edits={edits}
        onEdits={setEdits}
        onSeparate={(names) => setApart([...apart, ...names])}
      />
      {proposal.oldTasks > 0 && proposal.lastHeld && (
        <Checkbox
          label={t('import.card.closeOld', {
            count: proposal.oldTasks,
            date: formatDate(proposal.lastHeld, 'shortWithYear'),
          })}
          checked={closesOldTasks}
          onChange={setCloses}
        />
      )}
    </>
  );
  const people = proposal.people.map((each) => withEdit(each, edits));
  return {
    fields,
    series: {
      ...proposal,
      rule: rule ?? null,
      start,
      timeZone: zone,
      people,
      closesOldTasks,
      announced: followsMinutes ? announced : null,
    },
    isValid:
      (rule === null || (rule !== undefined && isDate)) &&
      !proposal.people.some(({ person }) => hasBadAddress(edits.get(person.name))),
    timeZone,
  };
}

/** The field of the Repeat form, which starts from `rule` and reports the user's changes. */
function Rhythm(props: {
  readonly day: DayFormat;
  readonly rule: RuleField['rule'];
  readonly onRule: (picked: PickedRule) => void;
}): ReactNode {
  const { onRule } = props;
  const date = props.day.meetingDate;
  const [first] = useState(props.rule ?? null);
  const { field, rule } = useRuleField(props.day, first, first === null);
  const isChanged = (rule && formatRecurrence(rule)) !== (props.rule && formatRecurrence(props.rule));
  useEffect(() => {
    if (isChanged) onRule({ rule, date });
  }, [isChanged, rule, date, onRule]);
  return field;
}
