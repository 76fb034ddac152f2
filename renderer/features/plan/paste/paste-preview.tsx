import { CircleCheck } from 'lucide-react';
import type { DayFormat, TimeFormat } from '../../../../shared/domain/calendar/time-format.ts';
import type { Block, Day, Person, RecordItem } from '../../../../shared/domain/meeting.ts';
import { namesOf, type PeopleById } from '../../../../shared/domain/people/person-search.ts';
import type { DayPlan } from '../../../../shared/domain/plan/plan-times.ts';
import { plainText } from '../../../../shared/domain/registers/registers.ts';
import { t, translate } from '../../../../shared/i18n/translate.ts';
import type { Finding } from '../../../../shared/import/report/fidelity-report.ts';
import { dayPlan, plannedDay } from '../../../session/meeting/agenda/day-plan.ts';
import { Button } from '../../../ui/controls/button.tsx';
import { Chip } from '../../../ui/display/chip.tsx';
import { KIND_NAMES } from '../logic/kind-names.ts';
import styles from './paste.module.css';

export interface PreviewDay {
  /** As it will be: what is there, then what is added. */
  readonly day: Day;
  readonly isNew: boolean;
  readonly blocks: readonly Block<RecordItem>[];
}

/** The agenda as it would be added, with the times it would have. */
export function PastePreview(props: {
  readonly days: readonly PreviewDay[];
  readonly times: TimeFormat;
  readonly people: PeopleById;
}) {
  const { times } = props;
  const start = t('plan.paste.start');
  const differs = props.days.some(({ day }) => plannedDay(times, day).differs);
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          <th>{differs ? times.labelDate(start) : start}</th>
          <th>{t('plan.table.minutes')}</th>
          <th>{t('plan.topic')}</th>
          <th>{t('plan.table.presenters')}</th>
        </tr>
      </thead>
      {props.days.map(({ day, isNew, blocks }) => {
        const [plan, format] = [dayPlan(day, times.meetingZone), plannedDay(times, day)];
        return (
          <tbody key={day.id}>
            {(props.days.length > 1 || isNew) && (
              <tr>
                <th colSpan={4} scope="rowgroup" className={styles.day}>
                  {format.date('weekday')}
                  {isNew && <Chip>{t('plan.paste.newDate')}</Chip>}
                </th>
              </tr>
            )}
            {blocks.map((block) => (
              <BlockLines
                key={block.id}
                block={block}
                plan={plan}
                format={format.bare}
                people={props.people}
              />
            ))}
          </tbody>
        );
      })}
    </table>
  );
}

function BlockLines(props: {
  readonly block: Block<RecordItem>;
  readonly plan: DayPlan;
  readonly format: DayFormat;
  readonly people: PeopleById;
}) {
  const { block, plan, format, people } = props;
  const moderators = namesOf(block.moderators, people).join(', ');
  return (
    <>
      {(block.title !== '' || moderators !== '') && (
        <tr>
          <th colSpan={4} scope="rowgroup" className={styles.block}>
            {[
              block.title,
              moderators && t('plan.labelled', { label: t('plan.block.moderator'), value: moderators }),
            ]
              .filter(Boolean)
              .join(' · ')}
          </th>
        </tr>
      )}
      {block.items.map((item) => (
        <tr key={item.id} className={item.cancelled === null ? undefined : styles.cancelled}>
          <td className={styles.figures}>{format.slot(plan.slots.get(item.id)?.from ?? null)}</td>
          <td className={styles.figures}>{item.duration}</td>
          <td dir="auto" className={styles.topic}>
            {item.title}
            {item.kind !== 'topic' && <Chip>{t(KIND_NAMES[item.kind])}</Chip>}
            <p className={styles.notes}>{plainText(item.prep.content)}</p>
          </td>
          <td>{namesOf(item.presenters, people).join(', ')}</td>
        </tr>
      ))}
    </>
  );
}

/** Who is new, and what was not understood; a name that looks like somebody's is put right here. */
export function PasteFindings(props: {
  readonly people: readonly Person[];
  readonly findings: readonly Finding[];
  readonly onMeant: (written: string, person: string) => void;
}) {
  const { people, findings } = props;
  return (
    <div className={styles.findings}>
      {people.length > 0 && (
        <p className={styles.people}>
          <span>{t('plan.paste.newPeople')}</span>
          {people.map(({ id, name }) => (
            <Chip key={id} tone="accent">
              {name}
            </Chip>
          ))}
        </p>
      )}
      {findings.length === 0 ? (
        <p className={styles.fine}>
          <CircleCheck size={14} /> {t('plan.paste.noProblems')}
        </p>
      ) : (
        <>
          <h3>{t('plan.paste.review', { count: findings.length })}</h3>
          <ul>
            {findings.map((finding, i) => (
              // biome-ignore lint/suspicious/noArrayIndexKey: findings are made anew as a whole and hold no state
              <li key={i}>
                {finding.text !== '' && <q dir="auto">{shortened(finding.text)}</q>}{' '}
                {translate(finding.reason)}
                {finding.line !== null && (
                  <span className={styles.line}>{t('plan.paste.line', { line: finding.line })}</span>
                )}
                {finding.kind === 'look-alike' && finding.suggestion !== undefined && (
                  <Button
                    size="sm"
                    onPress={() => props.onMeant(finding.text, finding.suggestion ?? finding.text)}
                  >
                    {t('plan.paste.useName', { name: finding.suggestion })}
                  </Button>
                )}
              </li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}

const LONGEST = 120;

function shortened(text: string): string {
  return text.length > LONGEST ? `${text.slice(0, LONGEST)}…` : text;
}
