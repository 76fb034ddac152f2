import type { ReactNode } from 'react';
import { conflictingRules } from '../../../shared/domain/series/conflicts.ts';
import type { RulePeriod, SeriesPlan } from '../../../shared/domain/series/series-plan.ts';
import { nextDates } from '../../../shared/domain/series/series-registers.ts';
import { formatList, t } from '../../../shared/i18n/translate.ts';
import { chooseRules } from '../../session/series/edit-series.ts';
import type { MeetingSummary } from '../../session/series/series-list.ts';
import { useServices } from '../../session/services.tsx';
import { Button } from '../../ui/controls/button.tsx';
import { cx } from '../../ui/cx.ts';
import { Chip } from '../../ui/display/chip.tsx';
import { Section } from './section.tsx';
import styles from './series.module.css';
import { useReport, useSeriesPage } from './series-context.ts';
import { ruleWords } from './series-outline.ts';

/** Changes of the rule that were made apart, until an editor keeps one. */
export function RuleConflict(props: {
  readonly plan: SeriesPlan;
  readonly meetings: readonly MeetingSummary[];
}): ReactNode {
  const { plan, meetings } = props;
  const { id, today, dayOn, mayEdit } = useSeriesPage();
  const services = useServices();
  const report = useReport();
  const choices = conflictingRules(plan, today);
  if (choices.length === 0) return null;
  const datesOf = (rules: readonly RulePeriod[]): string => {
    const dates = nextDates({ ...plan, rules }, meetings, today).map((date) =>
      dayOn(date).date({ near: today }),
    );
    return dates.length > 0 ? t('plan.repeat.next', { date: formatList(dates) }) : t('series.noNext');
  };
  return (
    <Section title={t('series.conflict.title')}>
      <ul className={styles.card}>
        <li className={cx(styles.row, styles.quiet)}>
          {t(mayEdit ? 'series.conflict.choose' : 'series.conflict.ask')}
        </li>
        {choices.map((rules) => {
          const words = ruleWords({ rules }, dayOn(today));
          return (
            <li key={JSON.stringify(rules)} className={styles.row}>
              <div className={styles.text}>
                <span className={styles.title}>{words}</span>
                <div className={styles.quiet}>{datesOf(rules)}</div>
              </div>
              {rules === plan.rules && <Chip>{t('series.conflict.current')}</Chip>}
              {mayEdit && (
                <Button
                  size="sm"
                  aria-label={t('plan.labelled', { label: t('series.conflict.keep'), value: words })}
                  onPress={() => void report(chooseRules(services, id, rules))}
                >
                  {t('series.conflict.keep')}
                </Button>
              )}
            </li>
          );
        })}
      </ul>
    </Section>
  );
}
