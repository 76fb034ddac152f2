import { Lock } from 'lucide-react';
import { type ReactNode, useMemo } from 'react';
import { formatDuration, formatEstimate, parseEstimate } from '../../../shared/domain/plan/estimate.ts';
import { standingItems, usualDuration } from '../../../shared/domain/series/inbox.ts';
import { confidentialStanding } from '../../../shared/domain/series/late-marks.ts';
import type { Series } from '../../../shared/domain/series/series-registers.ts';
import { type Duration, MINUTE } from '../../../shared/domain/time.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { cx } from '../../ui/cx.ts';
import { Chip } from '../../ui/display/chip.tsx';
import { Section } from './section.tsx';
import styles from './series.module.css';
import { useSeriesPage } from './series-context.ts';

export function StandingItems({ series }: { readonly series: Series }): ReactNode {
  const { id, mayEdit, meetingHref } = useSeriesPage();
  const items = standingItems(series);
  const secret = useMemo(() => confidentialStanding(series), [series]);
  return (
    <Section
      title={t('series.standing')}
      aside={
        mayEdit && (
          <a href={meetingHref(id, 'plan')} className={styles.link}>
            {t('series.standing.edit')}
          </a>
        )
      }
    >
      <ul className={styles.card}>
        {items.length === 0 && <li className={cx(styles.row, styles.quiet)}>{t('series.standing.none')}</li>}
        {items.map((item) => {
          const [planned, usual] = [parseEstimate(item.estimate ?? ''), usualDuration(series, item.id)];
          const times = [
            planned && formatEstimate(planned),
            usual && t('series.usually', { time: formatDuration(Math.max(usual, MINUTE) as Duration) }),
          ];
          return (
            <li key={item.id} className={styles.row}>
              <span className={styles.text}>
                {item.title || t('common.untitledItem')}{' '}
                {secret.has(item.id) && (
                  <Chip icon={<Lock aria-hidden />}>{t('plan.item.confidential')}</Chip>
                )}
              </span>
              <span className={styles.quiet}>{times.filter(Boolean).join(' · ')}</span>
            </li>
          );
        })}
      </ul>
    </Section>
  );
}
