// Asks what has to be known before a meeting is made of another: what it is called, when it is, and what it takes along.

import { useEffect, useState } from 'react';
import { whenSettled } from '../../../shared/base/disposer.ts';
import { timeFormat } from '../../../shared/domain/calendar/time-format.ts';
import { wallTime } from '../../../shared/domain/calendar/zones.ts';
import type { MeetingId } from '../../../shared/domain/ids.ts';
import { shiftDays } from '../../../shared/domain/plan/shift-dates.ts';
import type { CalendarDate, TimeZone } from '../../../shared/domain/time.ts';
import { errorText, t } from '../../../shared/i18n/translate.ts';
import { isCalendarDate } from '../../../shared/text/rich-text-attrs.ts';
import { useMeetings } from '../../session/library/use-meetings.ts';
import { useServices } from '../../session/services.tsx';
import { Form } from '../../ui/controls/form.tsx';
import { Segmented } from '../../ui/controls/segmented.tsx';
import { Switch } from '../../ui/controls/switch.tsx';
import { TextField } from '../../ui/controls/text-field.tsx';
import { Strip } from '../../ui/display/strip.tsx';
import { Dialog } from '../../ui/overlays/dialog.tsx';
import { useSubmit } from '../../ui/use-submit.ts';
import type { MakeQuestion } from './library-question.ts';
import styles from './make-dialog.module.css';
import { planNew, readSource, type Source, suggestFirstDay } from './make-meetings.ts';
import type { MeetingSummary } from './meeting-summary.ts';

export interface MakeDialogProps {
  readonly question: MakeQuestion;
  readonly onMade: (id: MeetingId) => void;
  readonly onClose: () => void;
}

export function MakeDialog(props: MakeDialogProps) {
  const { question, onClose } = props;
  const services = useServices();
  const meetings = useMeetings();
  const [source, setSource] = useState<Source | null>(null);
  const [problem, setProblem] = useState('');
  useEffect(() => {
    const from = question.kind === 'new-from' ? question.source : { kind: 'own' as const, id: question.id };
    return whenSettled(readSource(services, from), setSource, (error) => setProblem(errorText(error)));
  }, [services, question]);
  return (
    <Dialog
      title={question.kind === 'duplicate' ? t('common.duplicate') : t('library.newFromTemplate')}
      size="sm"
      onClose={onClose}
    >
      {problem !== '' && <Problem text={problem} />}
      {source && meetings && <MakeForm {...props} source={source} meetings={meetings} />}
    </Dialog>
  );
}

const SCOPES = ['plan', 'everything'] as const;

function MakeForm(
  props: MakeDialogProps & { readonly source: Source; readonly meetings: readonly MeetingSummary[] },
) {
  const { question, source } = props;
  const services = useServices();
  const isCopy = question.kind === 'duplicate';
  const [title, setTitle] = useState(source.title);
  const [text, setText] = useState<string>(() =>
    suggestFirstDay(source, props.meetings, wallTime(services.now(), services.ownZone).date),
  );
  const [taken, setTaken] = useState<(typeof SCOPES)[number]>('plan');
  const [proposals, setProposals] = useState(true);
  const { busy, problem, submit } = useSubmit();
  const date = isCalendarDate(text) ? (text as CalendarDate) : null;
  const hasDays = source.dates.length > 0;
  const isWhole = taken === 'everything';
  const make = async () => {
    const dates = date ? shiftDays(source.dates, date) : [];
    props.onMade(
      isWhole && isCopy
        ? await services.library.duplicate(question.id)
        : await planNew(services, source, { title, dates, proposals }),
    );
    props.onClose();
  };
  return (
    <Form
      className={styles.form}
      verb={t(isCopy ? 'common.duplicate' : 'library.create.submit')}
      verbAt="end"
      onSubmit={!busy && (isWhole || !hasDays || date !== null) && (() => submit(make))}
    >
      {isCopy && (
        <div className={styles.taken}>
          <Segmented
            label={t('library.create.include')}
            options={SCOPES.map((id) => ({ id, label: t(`library.create.scope.${id}`) }))}
            value={taken}
            onChange={setTaken}
          />
          <p className={styles.hint}>
            {isWhole ? t('library.create.everythingHint') : t('library.create.planHint')}
          </p>
        </div>
      )}
      {!isWhole && (
        <>
          <TextField label={t('common.title')} value={title} onChange={setTitle} autoFocus />
          {hasDays && (
            <TextField
              label={source.dates.length > 1 ? t('library.create.firstDay') : t('common.date')}
              type="date"
              value={text}
              onChange={setText}
            />
          )}
          {hasDays && (
            <Days zone={source.record.meta.timeZone} dates={date ? shiftDays(source.dates, date) : []} />
          )}
          {isCopy && source.openProposals > 0 && (
            <Switch
              label={t('library.create.proposals', { count: source.openProposals })}
              checked={proposals}
              onChange={setProposals}
            />
          )}
        </>
      )}
      {problem !== '' && <Problem text={problem} />}
    </Form>
  );
}

const MOST_DAYS = 5;

/** Each day that it will have: working days stay working days, so the distance alone does not say which they are. */
function Days({
  zone,
  dates,
}: {
  readonly zone: TimeZone | null;
  readonly dates: ReturnType<typeof shiftDays>;
}) {
  const times = timeFormat(useServices(), zone);
  const shown = dates
    .slice(0, MOST_DAYS)
    .map((date) => times.day(date, null).date(dates.length === 1 ? 'weekday' : 'short'));
  const more = dates.length - shown.length;
  return (
    <p className={styles.days} aria-live="polite">
      {dates.length === 0
        ? t('library.create.invalidDate')
        : [...shown, ...(more > 0 ? [t('library.create.moreDays', { count: more })] : [])].join(' · ')}
    </p>
  );
}

function Problem({ text }: { readonly text: string }) {
  return (
    <Strip boxed tone="warn" role="status">
      <strong>{t('library.failed.create')}</strong> {text}
    </Strip>
  );
}
