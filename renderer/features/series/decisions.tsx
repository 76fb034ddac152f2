import { Diamond, Lock } from 'lucide-react';
import { Fragment, type ReactNode, useState } from 'react';
import { formatNearDate } from '../../../shared/domain/calendar/display.ts';
import type { Series } from '../../../shared/domain/series/series-registers.ts';
import { t } from '../../../shared/i18n/translate.ts';
import { Button } from '../../ui/controls/button.tsx';
import { cx } from '../../ui/cx.ts';
import { Chip } from '../../ui/display/chip.tsx';
import { TicketName, useTicketsIn } from '../../ui/text/tickets.tsx';
import { Section } from './section.tsx';
import styles from './series.module.css';
import { useSeriesPage } from './series-context.ts';
import { latestDecisions } from './series-outline.ts';

const [FEW, MORE] = [5, 50];

export function Decisions({ series }: { readonly series: Series }): ReactNode {
  const { today, lineHref } = useSeriesPage();
  const [count, setCount] = useState(FEW);
  const decisions = latestDecisions(series, count + 1);
  return (
    <Section title={t('series.decisions')}>
      <ul className={styles.card}>
        {decisions.length === 0 && (
          <li className={cx(styles.row, styles.quiet)}>{t('series.decisions.none')}</li>
        )}
        {decisions.slice(0, count).map(({ line, of, isReplaced }) => (
          <li key={`${of.meeting}/${line.id}`} className={styles.row}>
            <Diamond size={14} className={styles.decision} />
            <div className={styles.text}>
              <a
                href={lineHref(of.meeting, line.item, line.id)}
                className={cx(isReplaced && styles.struck)}
                dir="auto"
              >
                {line.text || t('common.decision')}
              </a>{' '}
              <NamedTickets text={line.text} />
              {isReplaced && <Chip>{t('series.decisions.replaced')}</Chip>}{' '}
              {line.confidential && <Chip icon={<Lock aria-hidden />}>{t('plan.item.confidential')}</Chip>}
            </div>
            <span className={styles.quiet}>{formatNearDate(line.day, today)}</span>
          </li>
        ))}
      </ul>
      {decisions.length > count && (
        <Button variant="quiet" size="sm" className={styles.more} onPress={() => setCount(count + MORE)}>
          {t('series.decisions.more')}
        </Button>
      )}
    </Section>
  );
}

function NamedTickets({ text }: { readonly text: string }): ReactNode {
  return useTicketsIn(text).map((name) => (
    <Fragment key={name}>
      (<TicketName name={name} />){' '}
    </Fragment>
  ));
}
