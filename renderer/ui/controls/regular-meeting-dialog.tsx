import { type ReactNode, useState } from 'react';
import type { DayFormat } from '../../../shared/domain/calendar/time-format.ts';
import { parseClock } from '../../../shared/domain/plan/plan-times.ts';
import type { RegularMeeting } from '../../../shared/domain/series/series-plan.ts';
import type { CalendarDate } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { isCalendarDate } from '../../../shared/text/rich-text-attrs.ts';
import { Strip } from '../display/strip.tsx';
import { Dialog } from '../overlays/dialog.tsx';
import { useSubmit } from '../use-submit.ts';
import { Form } from './form.tsx';
import { useRuleField } from './rule-field.tsx';
import { TextField } from './text-field.tsx';

/** Asks for the regular meeting of a team, such as its weekly call. */
export function RegularMeetingDialog(props: {
  readonly today: CalendarDate;
  readonly suggested: CalendarDate;
  readonly dayOn: (date: CalendarDate) => DayFormat;
  /** The series has standing items, which the new agenda replaces. */
  readonly replaces: boolean;
  /** Says who gets the series. */
  readonly children?: ReactNode;
  readonly onAdd: (meeting: RegularMeeting) => Promise<unknown>;
  readonly onClose: () => void;
}): ReactNode {
  const { today, suggested, dayOn, onClose } = props;
  const [title, setTitle] = useState('');
  const [text, setText] = useState<string>(suggested);
  const [time, setTime] = useState('');
  const [agenda, setAgenda] = useState('');
  const date = isCalendarDate(text) && /^[12]/.test(text) && text >= today ? (text as CalendarDate) : null;
  const day = dayOn(date ?? suggested);
  const { field, rule } = useRuleField(day, null);
  const { busy, problem, submit } = useSubmit();
  const name = title.trim() || t('series.regular.name');
  const meeting = date && rule && { title: name, date, start: parseClock(time), rule, agenda };
  return (
    <Dialog title={t('series.regular.title')} size="sm" onClose={onClose}>
      <Form
        verb={t('common.add')}
        verbAt="end"
        onSubmit={!busy && !!meeting && (() => submit(() => props.onAdd(meeting).then(onClose)))}
      >
        <TextField
          label={t('common.title')}
          placeholder={t('series.regular.name')}
          description={t('series.regular.hint')}
          value={title}
          onChange={setTitle}
          autoFocus
        />
        <TextField
          label={day.in('meeting').labelDate(t('series.rule.starting'))}
          type="date"
          value={text}
          onChange={setText}
          error={date ? '' : t('series.rule.invalid')}
        />
        <TextField
          label={day.differs ? day.times.labelDate(t('series.regular.time')) : t('series.regular.time')}
          type="time"
          value={time}
          onChange={setTime}
        />
        {field}
        <TextField
          label={t('common.agenda')}
          multiline
          placeholder={t('series.regular.example')}
          description={t(props.replaces ? 'series.regular.agendaReplaces' : 'series.regular.agenda')}
          value={agenda}
          onChange={setAgenda}
        />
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
