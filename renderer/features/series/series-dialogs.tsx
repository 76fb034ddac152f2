import { type ReactNode, useState } from 'react';
import { daysBetween } from '../../../shared/domain/calendar/zones.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { plannedDayOf } from '../../../shared/domain/run/held-dates.ts';
import { movedRule } from '../../../shared/domain/series/recurrence.ts';
import { nextFirstDay } from '../../../shared/domain/series/series.ts';
import { currentRule, regularDates, type SeriesPlan } from '../../../shared/domain/series/series-plan.ts';
import { nextDates } from '../../../shared/domain/series/series-registers.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { formatList, t } from '../../../shared/i18n/translate.ts';
import { isCalendarDate } from '../../../shared/text/rich-text-attrs.ts';
import { changeRule, mergeSeries, skipMeeting } from '../../session/series/edit-series.ts';
import { addMeeting } from '../../session/series/occurrences.ts';
import { type ListedSeries, listSeries, type MeetingSummary } from '../../session/series/series-list.ts';
import { useServices } from '../../session/services.tsx';
import { Form } from '../../ui/controls/form.tsx';
import { useRuleField } from '../../ui/controls/rule-field.tsx';
import { Select } from '../../ui/controls/select.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import { useSubmit } from '../../ui/use-submit.ts';
import styles from './series.module.css';
import { useReport, useSeriesPage } from './series-context.ts';

interface Props {
  readonly listed: ListedSeries;
  readonly plan: SeriesPlan;
  readonly all: readonly MeetingSummary[];
  readonly onClose: () => void;
}

/** While a year is typed, the field passes through ones like 0002. */
function dateOf(text: string): CalendarDate | null {
  return isCalendarDate(text) && /^[12]/.test(text) ? (text as CalendarDate) : null;
}

function likelyDate({ meetings }: ListedSeries, today: CalendarDate): CalendarDate {
  return nextFirstDay(
    meetings.flatMap((each) => plannedDayOf(each) ?? []),
    today,
  );
}

export function RuleDialog({ listed, plan, onClose }: Props): ReactNode {
  const { id, today, dayOn } = useSeriesPage();
  const services = useServices();
  const [suggested] = useState(() => {
    // A series that has ended goes on as it last did.
    const [first] = [plan.rules, plan.rules.filter(({ rule }) => rule).slice(-1)].flatMap((rules) => {
      const [date] = regularDates({ rules }, today);
      return date ?? [];
    });
    return first ?? likelyDate(listed, today);
  });
  const [text, setText] = useState<string>(suggested);
  const from = text >= today ? dateOf(text) : null;
  const { field, rule: chosen } = useRuleField(dayOn(from ?? suggested), currentRule(plan));
  // The same rule from another week on: that week has a meeting.
  const rule =
    from && chosen?.kind === 'weekly' && (chosen.days || daysBetween(chosen.anchor, from) % 7 === 0)
      ? movedRule(chosen, from)
      : chosen;
  const next = from && rule ? nextDates({ ...plan, rules: [{ from, rule }] }, listed.meetings, from) : [];
  const dates = next.map((date) => dayOn(date).in('meeting').date({ near: today }));
  return (
    <ChangeDialog
      title={t('plan.repeat.label')}
      action={t('common.save')}
      submit={from && rule !== undefined ? () => changeRule(services, id, from, rule) : null}
      onClose={onClose}
    >
      <TextField
        label={dayOn(suggested).in('meeting').labelDate(t('series.rule.starting'))}
        type="date"
        value={text}
        onChange={setText}
        error={from ? '' : t('series.rule.invalid')}
        autoFocus
      />
      {field}
      <p className={styles.quiet} aria-live="polite">
        {dates.length > 0 && t('plan.repeat.next', { date: formatList(dates) })}
      </p>
      <p className={styles.quiet}>{t('series.rule.hint')}</p>
    </ChangeDialog>
  );
}

export function AddMeetingDialog({ listed, plan, onClose }: Props): ReactNode {
  const { id, today, dayOn, onPlan } = useSeriesPage();
  const services = useServices();
  const repeats = currentRule(plan) !== null;
  const [text, setText] = useState<string>(() => (repeats ? today : likelyDate(listed, today)));
  const date = dateOf(text);
  const add = async (on: CalendarDate): Promise<void> => {
    if (plan.skipped.includes(on)) await skipMeeting(services, id, on, false);
    onPlan(await addMeeting(services, id, on));
  };
  return (
    <ChangeDialog
      title={t(repeats ? 'series.add.title' : 'series.planNext')}
      action={t('plan.next.create')}
      submit={date && (() => add(date))}
      onClose={onClose}
    >
      <TextField
        label={dayOn(today).in('meeting').labelDate(t('common.date'))}
        type="date"
        value={text}
        onChange={setText}
        description={t('series.add.hint')}
        autoFocus
      />
    </ChangeDialog>
  );
}

export function MergeDialog({ listed, all, onClose }: Props): ReactNode {
  const { id } = useSeriesPage();
  const services = useServices();
  const report = useReport();
  const others = listSeries(all).filter(({ key, document }) => document && key !== id);
  const [chosen, setChosen] = useState<string | null>(null);
  const other = others.find(({ key }) => key === chosen);
  const merge = ({ key, name }: ListedSeries): Promise<boolean> =>
    report(mergeSeries(services, id, key as MeetingId), {
      text: t('series.merge.done', { other: name, name: listed.name }),
      undo: () => mergeSeries(services, id, key as MeetingId, false),
    });
  return (
    <ChangeDialog
      title={t('series.merge.title')}
      action={t('series.merge.submit')}
      submit={other ? () => merge(other) : null}
      onClose={onClose}
    >
      {others.length > 0 && (
        <Select
          label={t('common.series')}
          items={others.map(({ key, name, meetings }) => ({
            id: key,
            label: t('series.withMeetings', { name, count: meetings.length }),
          }))}
          value={chosen}
          onChange={setChosen}
          autoFocus
        />
      )}
      <p className={styles.quiet}>
        {others.length > 0 ? t('series.merge.hint', { name: listed.name }) : t('series.merge.none')}
      </p>
    </ChangeDialog>
  );
}

function ChangeDialog(props: {
  readonly title: string;
  readonly action: string;
  /** `null` while the form is incomplete. */
  readonly submit: (() => Promise<unknown>) | null;
  readonly onClose: () => void;
  readonly children: ReactNode;
}): ReactNode {
  const { submit, onClose } = props;
  const { busy, problem, submit: attempt } = useSubmit();
  return (
    <Dialog title={props.title} size="sm" onClose={onClose}>
      <Form
        verb={props.action}
        verbAt="end"
        onSubmit={!busy && submit && (() => attempt(() => submit().then(onClose)))}
      >
        {props.children}
        {problem !== '' && (
          <Strip boxed tone="warn" role="status">
            <strong>{t('series.failed')}</strong> {problem}
          </Strip>
        )}
      </Form>
    </Dialog>
  );
}
