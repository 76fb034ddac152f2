import { createContext, type ReactNode, use, useMemo } from 'react';
import type { AgendaItem } from '../../../../../shared/domain/meeting.ts';
import { formatDuration } from '../../../../../shared/domain/plan/estimate.ts';
import { itemEstimate } from '../../../../../shared/domain/plan/plan-times.ts';
import { standingItems, usualDuration } from '../../../../../shared/domain/series/inbox.ts';
import { type Duration, MINUTE, minutes } from '../../../../../shared/domain/time.ts';
import { t } from '../../../../../shared/i18n/translate.ts';
import { useMeeting, useOpenMeeting } from '../../../../session/meeting/meeting-context.tsx';
import { useSeriesOf } from '../../../../session/series/use-series.ts';
import styles from '../../plan-view.module.css';

const NONE: ReadonlyMap<string, Duration | null> = new Map();
const UsualContext = createContext(NONE);

/** Asks the series once for all rows. */
export function UsualTimes({ children }: { readonly children: ReactNode }): ReactNode {
  const series = useSeriesOf(
    useOpenMeeting().id,
    useMeeting(({ meta }) => meta.seriesId),
  );
  const times = useMemo(
    () => (series ? new Map(standingItems(series).map(({ id }) => [id, usualDuration(series, id)])) : NONE),
    [series],
  );
  return <UsualContext value={times}>{children}</UsualContext>;
}

/** How long a standing item usually takes, where that is not what is planned. */
export function UsualTime({ item }: { readonly item: AgendaItem }): ReactNode {
  const took = use(UsualContext).get(item.id);
  if (!took) return null;
  const usual = minutes(Math.max(1, Math.round(took / MINUTE)));
  const planned = itemEstimate(item);
  if (planned && planned.low <= usual && usual <= planned.high) return null;
  return <span className={styles.quiet}>{t('series.usually', { time: formatDuration(usual) })}</span>;
}
