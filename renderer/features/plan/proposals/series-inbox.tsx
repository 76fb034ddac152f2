import { Plus, X } from 'lucide-react';
import { type ReactNode, useId, useRef, useState } from 'react';
import type { DayId } from '../../../../shared/domain/ids.ts';
import type { InboxTopic } from '../../../../shared/domain/series/inbox.ts';
import type { Series } from '../../../../shared/domain/series/series-registers.ts';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import { useListedDays } from '../../../session/library/use-listed-days.ts';
import { useOwnSeries, useWaitingTopics } from '../../../session/meeting/agenda/use-waiting-topics.ts';
import { useMeeting } from '../../../session/meeting/meeting-context.tsx';
import { dismissTopic } from '../../../session/series/edit-series.ts';
import { useToday } from '../../../session/series/use-today.ts';
import { useServices } from '../../../session/services.tsx';
import { Button, IconButton } from '../../../ui/controls/button.tsx';
import { TopicFacts } from '../../../ui/display/topic-facts.tsx';
import { announce } from '../../../ui/overlays/live-region.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { TicketText } from '../../../ui/text/tickets.tsx';
import { usePlan } from '../plan-context.tsx';
import styles from './proposals.module.css';

const [FEW, MORE] = [5, 50];

const titleOf = ({ title }: InboxTopic): string => title || t('common.untitledItem');

/** The topics that wait in the series, for a meeting that is still to come. Nothing while there are none. */
export function SeriesInbox({ day }: { readonly day: DayId | null }): ReactNode {
  const { readOnly } = usePlan();
  const series = useOwnSeries();
  return series && !readOnly && <Topics series={series} day={day} />;
}

function Topics({ series, day }: { readonly series: Series; readonly day: DayId | null }): ReactNode {
  const services = useServices();
  const { show } = useToasts();
  const heading = useId();
  const section = useRef<HTMLElement>(null);
  const today = useToday(useMeeting(({ meta }) => meta.timeZone));
  const listed = useListedDays();
  const { topics, add: schedule } = useWaitingTopics(series);
  const [count, setCount] = useState(FEW);
  if (topics.length === 0) return null;
  const warn = (error: unknown): void => void show({ text: errorText(error), tone: 'warn' });
  const dismiss = (topic: InboxTopic): void => {
    // The button is about to go, and the focus must not go with it.
    section.current?.closest('aside')?.querySelector<HTMLElement>('[data-propose]')?.focus();
    const undo = (): void => void dismissTopic(services, series.id, topic.id, false).catch(warn);
    dismissTopic(services, series.id, topic.id).then(
      () => show({ text: t('series.inbox.dismissed', { title: titleOf(topic) }), undo }),
      warn,
    );
  };
  const add = (topic: InboxTopic): void =>
    void schedule(topic, day)?.then(
      () => announce(t('proposals.addedToAgenda', { title: topic.title })),
      warn,
    );
  return (
    <section ref={section} aria-labelledby={heading} className={styles.inbox}>
      <h3 id={heading}>{t('series.inbox')}</h3>
      <ul className={styles.cards}>
        {topics.slice(0, count).map((topic) => (
          <li key={topic.id} className={styles.card}>
            <h4 className={styles.cardTitle}>
              <TicketText text={titleOf(topic)} />
            </h4>
            <p className={styles.asked}>
              <TopicFacts topic={topic} today={today} dayOf={listed} />
            </p>
            <div className={styles.acts}>
              <Button
                size="sm"
                icon={<Plus size={14} />}
                aria-label={t('plan.labelled', { label: t('proposals.addToAgenda'), value: topic.title })}
                onPress={() => add(topic)}
              >
                {t('proposals.addToAgenda')}
              </Button>
              <IconButton
                size="sm"
                label={t('series.inbox.dismiss', { title: titleOf(topic) })}
                icon={<X size={14} />}
                onPress={() => dismiss(topic)}
              />
            </div>
          </li>
        ))}
      </ul>
      {topics.length > count && (
        <Button variant="quiet" size="sm" className={styles.more} onPress={() => setCount(count + MORE)}>
          {t('series.inbox.more')}
        </Button>
      )}
    </section>
  );
}
