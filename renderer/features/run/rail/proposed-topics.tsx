// What colleagues have proposed and nobody has scheduled, below Run's agenda: the meeting's open proposals, and the topics that
// were added to its series. People share their screens, so a confidential one is untitled until it is asked for.

import { Lock } from 'lucide-react';
import { memo, type ReactNode, useState } from 'react';
import type { Day } from '../../../../shared/domain/meeting.ts';
import { confidentialItems, confidentialProposals } from '../../../../shared/domain/plan/confidential.ts';
import { formatEstimate, parseEstimate } from '../../../../shared/domain/plan/estimate.ts';
import type { Series } from '../../../../shared/domain/series/series-registers.ts';
import { errorText, t } from '../../../../shared/i18n/translate.ts';
import { requestCaret } from '../../../editor/open-minutes.ts';
import { scheduleOnDay } from '../../../session/meeting/agenda/schedule.ts';
import { useOwnSeries, useWaitingTopics } from '../../../session/meeting/agenda/use-waiting-topics.ts';
import { useMeeting, useOpenMeeting } from '../../../session/meeting/meeting-context.tsx';
import { useServices } from '../../../session/services.tsx';
import { Button } from '../../../ui/controls/button.tsx';
import { isSecondClick } from '../../../ui/controls/second-click.ts';
import { announce } from '../../../ui/overlays/live-region.tsx';
import { useToasts } from '../../../ui/overlays/toast.tsx';
import { useUndoToast } from '../../../ui/overlays/use-undo-toast.ts';
import { useNames } from '../use-names.ts';
import styles from './rail.module.css';

interface Topic {
  readonly id: string;
  readonly title: string;
  readonly askedBy: string;
  readonly estimate: string;
  readonly isConfidential: boolean;
  /** Puts it on the agenda, and says `done` afterwards. */
  readonly add: (done: string) => void;
}

/** Memoised: the agenda around it renders again as time passes. */
export const ProposedTopics = memo(function ProposedTopics({ day }: { readonly day: Day }): ReactNode {
  const { doc, sync, undo } = useOpenMeeting();
  const { newId } = useServices();
  const tell = useUndoToast(undo);
  const names = useNames();
  const proposals = useMeeting((meeting) => meeting.proposals);
  const days = useMeeting((meeting) => meeting.days);
  const series = useOwnSeries();
  const secret = confidentialProposals(proposals, confidentialItems(days));
  const own = proposals
    .filter(({ state }) => state === 'open')
    .map(
      ({ id, title, estimate, requestedBy }): Topic => ({
        ...{ id, title, estimate, askedBy: names(requestedBy), isConfidential: secret.has(id) },
        add: (done) => {
          if (scheduleOnDay(doc, newId, id, day, { now: sync.clock.now() })) tell(done);
        },
      }),
    );
  return series ? <WithSeries series={series} day={day} own={own} /> : <TopicList topics={own} />;
});

function WithSeries(props: {
  readonly series: Series;
  readonly day: Day;
  readonly own: readonly Topic[];
}): ReactNode {
  const { topics, add } = useWaitingTopics(props.series);
  const { show } = useToasts();
  const warn = (error: unknown): void => void show({ text: errorText(error), tone: 'warn' });
  const added = topics
    .filter(({ of }) => of.kind === 'series')
    .map(
      (topic): Topic => ({
        ...{ id: topic.id, title: topic.title, estimate: topic.estimate ?? '' },
        ...{ askedBy: topic.requestedBy ?? '', isConfidential: topic.confidential === true },
        add: (done) => void add(topic, props.day.id)?.then(() => announce(done), warn),
      }),
    );
  return <TopicList topics={[...props.own, ...added]} />;
}

function TopicList({ topics }: { readonly topics: readonly Topic[] }): ReactNode {
  if (topics.length === 0) return null;
  return (
    <section aria-label={t('common.proposals')}>
      <div className={styles.block}>
        <h2>{t('common.proposals')}</h2>
      </div>
      <ul>
        {topics.map((topic) => (
          <TopicRow key={topic.id} topic={topic} />
        ))}
      </ul>
    </section>
  );
}

function TopicRow({ topic }: { readonly topic: Topic }): ReactNode {
  const [isUnfolded, setUnfolded] = useState(false);
  const isFolded = topic.isConfidential && !isUnfolded;
  const title = isFolded ? t('run.confidentialProposal') : topic.title || t('common.untitledProposal');
  const estimate = parseEstimate(topic.estimate);
  const facts = [!isFolded && topic.askedBy, estimate && formatEstimate(estimate)]
    .filter(Boolean)
    .join(' · ');
  const add = (): void => {
    // The next topic's button moves under the pointer.
    if (isSecondClick()) return;
    topic.add(t('proposals.addedToAgenda', { title }));
    requestCaret('change');
  };
  return (
    <li className={styles.topic}>
      <div className={styles.title}>
        {topic.isConfidential ? (
          <button
            type="button"
            className={styles.fold}
            aria-expanded={isUnfolded}
            onClick={() => setUnfolded(!isUnfolded)}
          >
            {title}
            <Lock size={12} className={styles.lock} aria-hidden />
          </button>
        ) : (
          title
        )}
        {facts && <p className={styles.second}>{facts}</p>}
      </div>
      <Button
        size="sm"
        aria-label={t('plan.labelled', { label: t('common.add'), value: title })}
        onPress={add}
      >
        {t('common.add')}
      </Button>
    </li>
  );
}
