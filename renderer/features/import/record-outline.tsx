// biome-ignore-all lint/suspicious/noArrayIndexKey: ids are new after each correction, and the focus has to stay

import { formatClock, formatClockRange, formatDate } from '../../../shared/domain/calendar/display.ts';
import { instantOf, zoneLabel } from '../../../shared/domain/calendar/zones.ts';
import type { PersonId } from '../../../shared/domain/ids.ts';
import type { Day, MeetingRecord, RecordItem } from '../../../shared/domain/meeting.ts';
import { formatEstimate, parseEstimate } from '../../../shared/domain/plan/estimate.ts';
import { type DayPlan, planDay } from '../../../shared/domain/plan/plan-times.ts';
import { collectRegisters } from '../../../shared/domain/registers/registers.ts';
import type { TimeZone } from '../../../shared/domain/time.ts';
import { motionWords, sayIn } from '../../../shared/domain/voting/motion-words.ts';
import { shownTitle } from '../../../shared/i18n/display-names.ts';
import { shownLanguage, t } from '../../../shared/i18n/translate.ts';
import { resultBeside } from '../../../shared/publish/layout/written-results.ts';
import { cx } from '../../ui/cx.ts';
import { Chip } from '../../ui/display/chip.tsx';
import { EditButton } from './edits/edit-button.tsx';
import styles from './import-view.module.css';
import { type Outcome, OutcomeLine } from './outcome-line.tsx';

type NamesOf = (ids: readonly PersonId[]) => string;

/** Days, blocks and items as they were understood: times, people, actions and decisions. */
export function RecordOutline({
  record,
  isDated,
}: {
  readonly record: MeetingRecord;
  readonly isDated: boolean;
}) {
  const byId = new Map(record.people.map((person) => [person.id, person.name]));
  const namesOf: NamesOf = (ids) => ids.flatMap((id) => byId.get(id) ?? []).join(', ');
  const outcomes = outcomesByItem(record, namesOf);
  return (
    <>
      {record.days.map((day, i) => (
        <DayOutline
          key={i}
          day={day}
          isDated={isDated}
          zone={record.meta.timeZone}
          namesOf={namesOf}
          outcomes={outcomes}
        />
      ))}
      {record.proposals.length > 0 && (
        <section className={styles.day}>
          <h3>{t('common.proposals')}</h3>
          <ul>
            {record.proposals.map((proposal) => (
              <li key={proposal.id} className={styles.item}>
                <span className={styles.quiet}>{proposal.estimate}</span>
                <span className={styles.itemTitle}>{proposal.title}</span>
                <span className={styles.who}>
                  {[namesOf(proposal.requestedBy), proposal.requestNote].filter(Boolean).join(', ')}
                </span>
              </li>
            ))}
          </ul>
        </section>
      )}
    </>
  );
}

function DayOutline(props: {
  readonly day: Day<RecordItem>;
  readonly isDated: boolean;
  readonly zone: TimeZone | null;
  readonly namesOf: NamesOf;
  readonly outcomes: ReadonlyMap<string, readonly Outcome[]>;
}) {
  const { day, namesOf } = props;
  const plan = planDay(day, props.zone);
  return (
    <section className={styles.day}>
      <h3>
        {props.isDated ? formatDate(day.date, 'shortWithYear') : t('import.dateUnconfirmed')}
        {day.title && `, ${day.title}`}
        {props.zone && (
          <span className={styles.who}>
            {' '}
            · {zoneLabel(props.zone, instantOf(day.date, 12 * 60, props.zone))}
          </span>
        )}
      </h3>
      {day.blocks.map((block, i) => (
        <div key={i}>
          {(block.title || block.moderators.length > 0) && (
            <div className={styles.block}>
              {[
                block.title,
                block.moderators.length > 0 && t('import.moderator', { names: namesOf(block.moderators) }),
              ]
                .filter(Boolean)
                .join(' · ')}
            </div>
          )}
          <ul>
            {block.items
              .flatMap((item) => [item, ...item.slots])
              .map((item, at) => (
                <ItemLine key={at} item={item} plan={plan} {...props} slot={!block.items.includes(item)} />
              ))}
          </ul>
        </div>
      ))}
    </section>
  );
}

function ItemLine(props: {
  readonly item: RecordItem;
  readonly slot: boolean;
  readonly plan: DayPlan;
  readonly namesOf: NamesOf;
  readonly outcomes: ReadonlyMap<string, readonly Outcome[]>;
}) {
  const { item, plan } = props;
  const at = plan.slots.get(item.id);
  const length = parseEstimate(item.duration);
  const who = [props.namesOf(item.presenters), item.presenterNote].filter(Boolean).join(', ');
  return (
    <li
      className={cx(
        styles.item,
        props.slot && styles.slot,
        item.cancelled !== null && styles.cancelled,
        (item.kind === 'break' || item.kind === 'close') && styles.quiet,
      )}
    >
      <time>
        {typeof at?.start === 'number'
          ? at.end !== null && at.end > at.start
            ? formatClockRange(at.start, at.end)
            : formatClock(at.start)
          : length && formatEstimate(length)}
      </time>
      <span>
        <span className={styles.itemTitle}>{shownTitle(item)}</span>
        {who && <span className={styles.who}> · {who}</span>}
      </span>
      <span className={styles.itemEnd}>
        {item.cancelled !== null && <Chip>{t('common.status.cancelled')}</Chip>}
        <EditButton form="editWords" id={item.id} text={shownTitle(item)} />
      </span>
      {props.outcomes.get(item.id)?.map((outcome, i) => (
        <OutcomeLine key={i} {...outcome} />
      ))}
    </li>
  );
}

function outcomesByItem(record: MeetingRecord, namesOf: NamesOf): ReadonlyMap<string, readonly Outcome[]> {
  const { actions, decisions, motions } = collectRegisters(record);
  const results = new Map<string, string>(
    motions.map(({ text, motion: { attrs } }) => {
      const words = motionWords(attrs, shownLanguage(), (id) => namesOf([id]), undefined, true);
      const result = resultBeside(text, attrs, words, sayIn(shownLanguage()));
      return [attrs.id, [result, words.movers].filter(Boolean).join(' · ')];
    }),
  );
  const all = [
    ...decisions.map(({ item, text, decision }) => ({
      item,
      text,
      id: decision.attrs.id,
      kind: 'decision' as const,
    })),
    ...motions.flatMap(({ item, text, motion, isDecision }) =>
      isDecision
        ? []
        : {
            item,
            text,
            id: motion.attrs.id,
            kind: 'motion' as const,
            label: sayIn(shownLanguage())(motion.attrs.amendment ? 'amendment' : 'motion'),
          },
    ),
    ...actions.map(({ item, text, action: { attrs } }) => ({
      item,
      text,
      id: attrs.id,
      kind: 'action' as const,
      who: namesOf(attrs.assignees),
      detail: [
        attrs.due && t('actions.dueOn', { date: formatDate(attrs.due, 'long') }),
        attrs.status !== 'open' && t(`common.status.${attrs.status}`),
      ]
        .filter(Boolean)
        .join(' · '),
    })),
  ];
  const detailed = all.map((one) => ({ detail: results.get(one.id) ?? '', ...one }));
  return Map.groupBy(detailed, ({ item }) => item);
}
